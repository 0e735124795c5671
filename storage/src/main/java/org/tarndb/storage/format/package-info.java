/** Checksums, section framing, records and errors shared by all database files. See docs/internals/file-format.md. */
@NullMarked
package org.tarndb.storage.format;

import org.jspecify.annotations.NullMarked;

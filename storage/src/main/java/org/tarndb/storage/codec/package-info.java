/**
 * Binary encodings of rows and keys. Trees, the journal and checkpoints share one row encoding. Encoded keys sort in
 * SQL order when compared as unsigned bytes. See docs/internals/file-format.md.
 */
@NullMarked
package org.tarndb.storage.codec;

import org.jspecify.annotations.NullMarked;

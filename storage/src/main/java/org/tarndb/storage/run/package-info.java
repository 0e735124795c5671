/**
 * Runs: immutable files of sorted entries, similar to SSTables, with their block cache and their lifetime. Keys and
 * values are opaque. The format is specified in docs/internals/file-format.md.
 */
@NullMarked
package org.tarndb.storage.run;

import org.jspecify.annotations.NullMarked;

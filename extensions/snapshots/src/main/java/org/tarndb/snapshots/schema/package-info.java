/**
 * The mapping of table columns to field IDs, file types and row arrays. It is shared by, and independent of, the
 * Parquet and Iceberg code. See docs/internals/snapshot-format.md for the type mapping.
 */
@NullMarked
package org.tarndb.snapshots.schema;

import org.jspecify.annotations.NullMarked;

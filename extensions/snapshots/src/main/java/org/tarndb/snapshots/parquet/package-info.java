/**
 * Reading and writing Apache Parquet data files. Columns are matched by field ID, never by name or position. Only this
 * package uses Parquet, and it needs no Hadoop classes at run time.
 */
@NullMarked
package org.tarndb.snapshots.parquet;

import org.jspecify.annotations.NullMarked;

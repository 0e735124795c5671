/**
 * Writing and reading Iceberg table snapshots. The source is an immutable database version, so publishing never blocks
 * writers.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A data file holds rows of one partition, in layout order.
 *   <li>A row key is live at most once per snapshot.
 *   <li>An attempt's files are deleted only if it definitely did not commit.
 * </ul>
 *
 * <p>See docs/internals/snapshot-format.md.
 */
@NullMarked
package org.tarndb.snapshots.table;

import org.jspecify.annotations.NullMarked;

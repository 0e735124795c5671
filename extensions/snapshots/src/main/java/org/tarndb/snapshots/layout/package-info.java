/**
 * Partitioning and sort orders: parsing the options, binding them to columns and applying them to Iceberg metadata.
 * Iceberg's own transforms compute the partition values. Each data file belongs to exactly one partition.
 */
@NullMarked
package org.tarndb.snapshots.layout;

import org.jspecify.annotations.NullMarked;

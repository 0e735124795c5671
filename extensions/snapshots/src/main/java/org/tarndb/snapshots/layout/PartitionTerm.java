package org.tarndb.snapshots.layout;

/** An element of {@code partition_by}, with the transform in Iceberg notation such as {@code bucket[16]}. */
record PartitionTerm(String transform, String column) {}

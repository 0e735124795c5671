package org.tarndb.snapshots.layout;

/** An element of {@code sort_by}. */
record SortTerm(String column, boolean descending, boolean nullsFirst) {}

package org.tarndb.snapshots.table;

import org.tarndb.snapshots.schema.RowConverter;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;

/** The definition and rows of a table in the version being published. */
record SourceTable(TableDef table, SortedStore rows, RowConverter converter) {}

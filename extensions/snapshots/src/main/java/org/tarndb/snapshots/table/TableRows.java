package org.tarndb.snapshots.table;

import org.tarndb.snapshots.schema.FileRows;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.Tree;

/** The definition and rows of a table in the version being published. */
record TableRows(TableDef table, Tree<byte[]> rows, FileRows inFiles) {}

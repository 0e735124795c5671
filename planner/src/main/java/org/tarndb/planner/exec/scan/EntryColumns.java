package org.tarndb.planner.exec.scan;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;

/** Utilities for locating table columns in index entries, for index-only scans. */
public final class EntryColumns {
    /** The sections of an index entry. */
    enum Section {
        INDEX_KEY,
        INCLUDED,
        ROW_KEY
    }

    /**
     * The location of a column in an index entry.
     *
     * @param position the column's ordinal within its section
     */
    record Source(Section section, int position) {}

    private EntryColumns() {}

    /** Returns whether the exact value of a column can be read from the index without fetching the row. */
    public static boolean covers(TableDef table, IndexDef index, int column) {
        return source(table, index, column) != null;
    }

    static @Nullable Source source(TableDef table, IndexDef index, int column) {
        if (column < 0) {
            return null;
        }
        int included = index.shape().included().indexOf(column);
        if (included >= 0) {
            return new Source(Section.INCLUDED, included);
        }
        if (!table.columns().get(column).type().hasLosslessKey()) {
            return null;
        }
        for (int part = 0; part < index.columns().size(); part++) {
            if (table.orderedColumn(index.columns().get(part)) == column) {
                return new Source(Section.INDEX_KEY, part);
            }
        }
        int part = table.primaryKey().indexOf(column);
        return part < 0 ? null : new Source(Section.ROW_KEY, part);
    }
}

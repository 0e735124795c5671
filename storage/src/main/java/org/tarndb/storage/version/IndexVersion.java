package org.tarndb.storage.version;

import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.store.SortedStore;

/**
 * The contents of an index in one database version.
 *
 * @param entries the entries for exactly the rows that the cursor covers, in the format of {@link IndexEntries}
 * @param cursor the build progress; {@link BuildCursor#END} for an active index
 */
public record IndexVersion(long indexId, SortedStore entries, BuildCursor cursor) {
    /** Returns the complete index of an empty table. */
    public static IndexVersion empty(long indexId) {
        return new IndexVersion(indexId, SortedStore.empty(), BuildCursor.END);
    }

    /** Returns an index whose online build has not yet processed any rows. */
    public static IndexVersion startBuild(long indexId) {
        return new IndexVersion(indexId, SortedStore.empty(), BuildCursor.START);
    }

    public boolean isComplete() {
        return cursor == BuildCursor.END;
    }

    public IndexVersion withEntries(SortedStore changed) {
        return changed == entries ? this : new IndexVersion(indexId, changed, cursor);
    }
}

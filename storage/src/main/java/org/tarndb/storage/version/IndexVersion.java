package org.tarndb.storage.version;

import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.store.SortedStore;

/**
 * The contents of an index in one database version.
 *
 * @param entries the entries for exactly the rows that the cursor covers, in the format of {@link IndexEntries}
 * @param cursor the build progress; {@link BuildCursor#END} for an active index
 * @param writtenKeys while a unique index is incomplete, entries without values for the rows that received their key
 *     during the build, on either side of the cursor
 */
public record IndexVersion(long indexId, SortedStore entries, BuildCursor cursor, SortedStore writtenKeys) {
    public IndexVersion(long indexId, SortedStore entries, BuildCursor cursor) {
        this(indexId, entries, cursor, SortedStore.empty());
    }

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
        return changed == entries ? this : new IndexVersion(indexId, changed, cursor, writtenKeys);
    }

    public IndexVersion withWrittenKeys(SortedStore changed) {
        return changed == writtenKeys ? this : new IndexVersion(indexId, entries, cursor, changed);
    }

    /** Returns the index after a build step. A complete index needs no written keys. */
    public IndexVersion advance(SortedStore changed, BuildCursor end) {
        return new IndexVersion(indexId, changed, end, end == BuildCursor.END ? SortedStore.empty() : writtenKeys);
    }
}

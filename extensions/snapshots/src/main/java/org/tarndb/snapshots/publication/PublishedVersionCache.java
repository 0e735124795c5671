package org.tarndb.snapshots.publication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.publication.PublicationStateFile.Entry;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.memory.Evictable;

/**
 * A cache of the table snapshot that this database last published to each location.
 *
 * <p>Each entry has two parts. The published rows stay in memory so that the next run can diff two trees; they are
 * evicted under memory pressure. The CSN and the snapshot ID are also saved to a file, so an unchanged table is
 * recognized after an eviction or a restart. Thread-safe.
 */
public final class PublishedVersionCache implements Evictable {
    /** The maximum number of entries. The least recently published location is evicted first. */
    static final int MAX_ENTRIES = 1000;

    private static final Logger LOGGER = System.getLogger(PublishedVersionCache.class.getName());

    private final @Nullable PublicationStateFile file;

    @GuardedBy("this")
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    @GuardedBy("this")
    private final Map<String, TableVersion> publishedRows = new LinkedHashMap<>();

    @GuardedBy("this")
    private boolean closed;

    private PublishedVersionCache(@Nullable PublicationStateFile file) {
        this.file = file;
    }

    /** Creates a cache that is not saved to a file. */
    public static PublishedVersionCache inMemory() {
        return new PublishedVersionCache(null);
    }

    /**
     * Loads the cache of a recovered database. Must be called before the first commit.
     *
     * @param csn the highest recovered CSN
     */
    static PublishedVersionCache open(PublicationStateFile file, long csn) {
        PublishedVersionCache cache = new PublishedVersionCache(file);
        List<Entry> saved = file.readUpTo(csn);
        synchronized (cache) {
            saved.forEach(entry -> cache.entries.put(entry.location(), entry));
        }
        return cache;
    }

    /** Returns the rows that were published as the snapshot, or null if they are not cached. */
    public synchronized @Nullable TableVersion cachedRows(String location, long snapshotId) {
        Entry entry = entries.get(location);
        return entry != null && entry.snapshotId() == snapshotId ? publishedRows.get(location) : null;
    }

    /** Returns the cached rows and large values, whose runs must be kept. */
    synchronized Collection<SortedStore> stores() {
        return publishedRows.values().stream()
                .flatMap(table -> Stream.concat(Stream.of(table.rows()), table.largeValues().stores().stream()))
                .toList();
    }

    /** Returns whether the snapshot is known to contain exactly the table's rows in {@code version}. */
    public synchronized boolean isUnchanged(String location, long snapshotId, long tableId, DatabaseVersion version) {
        Entry entry = entries.get(location);
        return entry != null
                && entry.snapshotId() == snapshotId
                && entry.tableId() == tableId
                && entry.csn() <= version.csn()
                && version.rowsCsn(tableId) <= entry.csn();
    }

    /** Records that the snapshot contains the table's rows in {@code version}. */
    public void put(String location, long snapshotId, long tableId, DatabaseVersion version) {
        try {
            record(location, snapshotId, tableId, version);
        } catch (TarnException e) { // The logger may wait, so it runs outside the monitor.
            LOGGER.log(
                    Logger.Level.DEBUG,
                    "could not save publication state; the first run after a restart will compare all published files",
                    e);
        }
    }

    private synchronized void record(String location, long snapshotId, long tableId, DatabaseVersion version) {
        TableVersion rows = version.table(tableId);
        if (rows != null && !closed) {
            publishedRows.put(location, rows);
        }
        if (!isUnchanged(location, snapshotId, tableId, version)) {
            entries.remove(location);
            entries.put(location, new Entry(location, tableId, version.csn(), snapshotId));
            evictOldest();
            write();
        }
    }

    @GuardedBy("this")
    private void evictOldest() {
        for (Iterator<String> oldest = entries.keySet().iterator(); entries.size() > MAX_ENTRIES; ) {
            publishedRows.remove(oldest.next());
            oldest.remove();
        }
    }

    /** Saves the entries. A failure is only logged because the snapshot is already published. */
    @GuardedBy("this")
    private void write() {
        if (file != null) {
            file.write(List.copyOf(entries.values()));
        }
    }

    /** Evicts all rows, and keeps no more. */
    synchronized void close() {
        closed = true;
        publishedRows.clear();
    }

    /** Evicts the rows of all entries, because measuring a single entry would require a full scan. */
    @Override
    public synchronized boolean evict(long bytes) {
        boolean evicted = !publishedRows.isEmpty();
        publishedRows.clear();
        return evicted;
    }
}

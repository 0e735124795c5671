package org.tarndb.txn.activity;

import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.tree.IdMap;

/** A session's recorder of activity. Other sessions see the counts at once. Not thread-safe. */
public final class SessionActivity {
    /** Records nothing. Thread-safe as long as no statement begins. */
    public static final SessionActivity NONE = new SessionActivity(null);

    /** The argument of {@link #shareClockReading} if the clock has not been read. */
    public static final long NO_READING = Long.MIN_VALUE;

    private static final long MAX_TIME_AGE_NANOS = 1_000_000;
    private static final int MAX_REUSED_TABLES = 12;
    private static final long[] ZEROS = new long[Counter.PER_RELATION];

    private final @Nullable DatabaseActivity database;
    private boolean inTransaction;
    /** A recent reading of the wall clock, which is too slow to read for every lookup. */
    private @Nullable Instant time;

    private long timeNanos;
    private long sharedNanos = NO_READING;
    /** Whether {@link #own} is maintained, which is unnecessary in auto-commit mode. */
    private boolean countsOwn;
    /** The counts of a table, which later transactions reuse. */
    private static final class OwnCounts {
        final long[] values = new long[Counter.PER_RELATION];
        long transactionNumber;
    }

    /** By table ID. An entry is outdated unless it has the current {@link #transactionNumber}. */
    private IdMap<OwnCounts> own = IdMap.empty();

    /** The counts of a part, whose work may yet be discarded and repeated. Null for a session. */
    private @Nullable Map<Counters, long[]> collected;

    private int ownSize;
    private long transactionNumber;

    public SessionActivity(@Nullable DatabaseActivity database) {
        this.database = database;
    }

    /** Creates a recorder for another thread that works for the current statement. It only collects its counts. */
    public SessionActivity newPart() {
        SessionActivity part = new SessionActivity(database);
        part.collected = new IdentityHashMap<>();
        return part;
    }

    /** Records the counts of a finished {@linkplain #newPart part}. */
    public void addPart(SessionActivity part) {
        Objects.requireNonNull(part.collected).forEach((counters, amounts) -> {
            for (Counter counter : Counter.values()) {
                add(counters, counter, counter.ordinal() < amounts.length ? amounts[counter.ordinal()] : 0);
            }
        });
    }

    /** Notes the start of a statement, which is also the start of a transaction unless one is open. */
    public void beginStatement(boolean autoCommits) {
        inTransaction = true;
        countsOwn |= !autoCommits;
    }

    /** Lets the first scan of a statement use the monotonic time of its start, instead of reading the clock again. */
    public void shareClockReading(long nanos) {
        sharedNanos = nanos;
    }

    /** Counts the outcome, unless no statement has begun since the last call. */
    public void endTransaction(boolean committed) {
        if (inTransaction && database != null) {
            database.add(committed ? Counter.COMMITS : Counter.ROLLBACKS, 1);
        }
        inTransaction = false;
        transactionNumber++;
        if (ownSize > MAX_REUSED_TABLES) {
            own = IdMap.empty();
            ownSize = 0;
        }
        countsOwn = false;
    }

    /** Returns the current transaction's count for a table and its indexes. */
    public long inTransaction(TableDef table, Counter counter) {
        OwnCounts counts = own.get(table.id());
        return counts == null || counts.transactionNumber != transactionNumber ? 0 : counts.values[counter.ordinal()];
    }

    /** Counts the scans of a whole table that have started, and the rows that such scans have read. */
    public void onSequentialScan(TableDef table, long scans, long rows) {
        if (database != null) {
            Counters counters = scanned(database, table.id(), table, scans);
            add(counters, Counter.SEQUENTIAL_SCANS, scans);
            add(counters, Counter.SEQUENTIAL_ROWS, rows);
        }
    }

    /** Counts searches of an index or, for null, of the primary key, with the entries and table rows that they read. */
    public void onIndexScan(TableDef table, @Nullable IndexDef index, long scans, long entries, long rows) {
        if (database != null) {
            Counters counters = scanned(database, DatabaseActivity.keyOf(table, index), table, scans);
            add(counters, Counter.INDEX_SCANS, scans);
            add(counters, Counter.INDEX_ONLY_ENTRIES, entries - rows);
            add(counters, Counter.INDEX_ROWS, rows);
        }
    }

    /** Counts one search for a single row. */
    public void onLookup(TableDef table, @Nullable IndexDef index, boolean found) {
        if (database != null) {
            Counters counters = scanned(database, DatabaseActivity.keyOf(table, index), table, 1);
            add(counters, Counter.INDEX_SCANS, 1);
            add(counters, Counter.INDEX_ROWS, found ? 1 : 0);
        }
    }

    /** Counts inserted, updated or deleted rows. */
    public void onWrite(long tableId, Counter counter, long rows) {
        if (database != null) {
            add(database.counters(tableId, tableId), counter, rows);
        }
    }

    private Counters scanned(DatabaseActivity shared, long key, TableDef table, long scans) {
        Counters counters = shared.counters(key, table.id());
        if (scans > 0) {
            long nanos = sharedNanos == NO_READING ? shared.clock.nanoTime() : sharedNanos;
            sharedNanos = NO_READING;
            if (time == null || nanos - timeNanos > MAX_TIME_AGE_NANOS) {
                time = shared.clock.now();
                timeNanos = nanos;
            }
            counters.onScan(time);
        }
        return counters;
    }

    private void add(Counters counters, Counter counter, long amount) {
        if (amount == 0) {
            return;
        }
        if (collected != null) {
            collected.computeIfAbsent(counters, unused -> new long[Counter.PER_RELATION])[counter.ordinal()] += amount;
            return;
        }
        counters.add(counter, amount);
        if (countsOwn) {
            ownCounts(counters.tableId).values[counter.ordinal()] += amount;
        }
    }

    private OwnCounts ownCounts(long tableId) {
        OwnCounts counts = own.get(tableId);
        return counts == null || counts.transactionNumber != transactionNumber ? resetCounts(tableId) : counts;
    }

    private OwnCounts resetCounts(long tableId) {
        OwnCounts counts = own.get(tableId);
        if (counts == null) {
            counts = new OwnCounts();
            own = own.with(tableId, counts);
            ownSize++;
        }
        counts.transactionNumber = transactionNumber;
        System.arraycopy(ZEROS, 0, counts.values, 0, ZEROS.length);
        return counts;
    }
}

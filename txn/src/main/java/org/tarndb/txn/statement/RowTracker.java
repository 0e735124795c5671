package org.tarndb.txn.statement;

import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.RowConversion.Step;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.isolation.IsolationLevel;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.shared.KeyMoves;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.VersionReadView;

/**
 * A tracker that finds the rows of a cursor after their primary keys have changed, and distinguishes a deleted row from
 * a later one with the same key. It follows the {@link KeyMoves} of other transactions, and then those of the cursor's
 * transaction. Not thread-safe.
 */
public final class RowTracker {
    /** The number of moves that a statement records for cursors, although it has locked their whole table. */
    public static final int MAX_BULK_MOVES = 256;

    private final TransactionState transaction;
    private final SoftReference<KeyMoves.Node> start;
    private final List<Map<LockKey, byte[]>> ownMoves;
    private final int firstOwnMove;

    /** The commits since the cursor's read version. Null if it has the transaction's read snapshot. */
    private KeyMoves.@Nullable Reader commits;

    private Catalog readCatalog = Catalog.empty();
    private boolean locksRows;
    private long lockReleasesAtFetch;

    /** The first batch of own moves with each key, so that a loop does not search all earlier batches for each row. */
    private final Map<LockKey, Integer> firstBatches = new HashMap<>();

    private int indexedEnd;
    private @Nullable Map<LockKey, byte[]> lastIndexed;

    RowTracker(TransactionState transaction, SoftReference<KeyMoves.Node> start, List<Map<LockKey, byte[]>> ownMoves) {
        this.transaction = transaction;
        this.start = start;
        this.ownMoves = ownMoves;
        this.firstOwnMove = ownMoves.size();
        this.indexedEnd = firstOwnMove;
    }

    /** Sets the cursor's view. A cursor that locks its rows returns their newest keys instead of those in the view. */
    public void setView(ReadView view, boolean locksRows) {
        this.locksRows = locksRows;
        if (transaction.isolation() == IsolationLevel.READ_COMMITTED) {
            commits = transaction.context().keyMoves.new Reader(start, view.csn());
            readCatalog = ((VersionReadView) view).version().catalog();
        }
    }

    /** Notes that the cursor has moved to another row. */
    public void afterFetch() {
        lockReleasesAtFetch = transaction.owner().lockReleases();
    }

    /**
     * Returns the key that a row of the cursor has in a later view, or null if the row has been deleted.
     *
     * @throws TarnException SERIALIZATION_FAILURE or FEATURE_NOT_SUPPORTED if the row cannot be followed
     */
    public byte @Nullable [] follow(TableDef table, byte[] readKey, ReadView view) {
        byte[] key = commits == null ? readKey : followCommits(commits, table, readKey, view);
        indexOwnMoves();
        LockKey whole = LockKey.table(table.id());
        int first = Math.min(
                firstBatches.getOrDefault(LockKey.row(table.id(), key), indexedEnd),
                firstBatches.getOrDefault(whole, indexedEnd));
        for (int i = first; i < indexedEnd && !KeyMoves.isGone(key); i++) {
            byte[] newKey = ownMoves.get(i).get(LockKey.row(table.id(), key));
            if (newKey == null
                    && isIncomplete(ownMoves.get(i))
                    && ownMoves.get(i).containsKey(whole)) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "WHERE CURRENT OF after a bulk deletion or key change in " + table.describe()
                                + " is not supported");
            }
            key = newKey == null ? key : newKey;
        }
        return KeyMoves.isGone(key) ? null : key;
    }

    private byte[] followCommits(KeyMoves.Reader log, TableDef table, byte[] readKey, ReadView view) {
        if (locksRows) {
            boolean mayBeUnlocked = transaction.owner().lockReleases() != lockReleasesAtFetch;
            if (mayBeUnlocked && log.mayHaveMoved(LockKey.row(table.id(), readKey))) {
                throw rowLost(table);
            }
            return readKey;
        }
        KeyMoves.Chain chain = log.chainOf(LockKey.row(table.id(), readKey));
        if (chain == null || log.mayHaveMoved(LockKey.table(table.id())) || mayBeRekeyedByJob(table, view)) {
            throw rowLost(table).withHint("Declare the cursor FOR UPDATE.");
        }
        byte[] key = readKey;
        for (byte[] next;
                !KeyMoves.isGone(key) && (next = chain.follow(LockKey.row(table.id(), key), view.csn())) != null; ) {
            key = next;
        }
        return key;
    }

    private static TarnException rowLost(TableDef table) {
        return new TarnException(
                ErrorCode.SERIALIZATION_FAILURE,
                "could not find the row of the cursor because of a concurrent change to " + table.describe());
    }

    /** Checks the jobs that started before the cursor. Only the start of a job is a key move, not its cut-over. */
    private boolean mayBeRekeyedByJob(TableDef table, ReadView view) {
        TableDef before = readCatalog.table(table.id());
        TableDef after = ((VersionReadView) view).version().catalog().table(table.id());
        return before != null
                && after != null
                && before.jobs().stream()
                        .filter(job -> after.jobs().find(job.id()) == null)
                        .flatMap(job -> job.conversion().steps().stream())
                        .anyMatch(Step::changesRowKey);
    }

    private static boolean isIncomplete(Map<LockKey, byte[]> batch) {
        return batch.size() >= MAX_BULK_MOVES;
    }

    @SuppressWarnings("ReferenceEquality") // A rollback replaces batches.
    private void indexOwnMoves() {
        if (lastIndexed != null && (indexedEnd > ownMoves.size() || ownMoves.get(indexedEnd - 1) != lastIndexed)) {
            firstBatches.clear();
            indexedEnd = firstOwnMove;
            lastIndexed = null;
        }
        for (; indexedEnd < ownMoves.size(); indexedEnd++) {
            Map<LockKey, byte[]> batch = ownMoves.get(indexedEnd);
            for (LockKey key : batch.keySet()) {
                if (key.kind() != LockKey.Kind.TABLE || isIncomplete(batch)) {
                    firstBatches.putIfAbsent(key, indexedEnd);
                }
            }
            lastIndexed = batch;
        }
    }
}

package org.tarndb.txn.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.store.StoreStatus;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.index.EntryScan;
import org.tarndb.txn.shared.DatabaseContext;
import org.tarndb.txn.statement.Sandbox;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.view.WriteSet;

/** The ordinary commits of bounded size with which a transaction fills shadow tables. Not thread-safe. */
final class ShadowWriter {
    /** The size of one commit, whose journal record delays other commits. */
    private static final long COMMIT_BYTES = 8 << 20;

    private static final long HEAP_COMMIT_BYTES = 256 << 10;
    private static final int MAX_LAYERS = 8;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final TransactionState transaction;
    private final DatabaseContext context;
    private final Cancellation cancellation;
    private final Runnable onRow;

    /** @param onRow runs for each row, and may wait or throw */
    ShadowWriter(TransactionState transaction, Cancellation cancellation, Runnable onRow) {
        this.transaction = transaction;
        this.context = transaction.context();
        this.cancellation = cancellation;
        this.onRow = onRow;
    }

    /**
     * Fills an empty shadow table with some runs of a store, which then need not be encoded again. Does nothing unless
     * they have most of its rows. Returns the shadow table's rows, some of which may be outdated.
     *
     * @param candidates runs whose rows have no large values
     */
    SortedStore share(TableDef into, SortedStore rows, List<Run> candidates) {
        NavigableMap<byte[], Run> disjoint = new TreeMap<>(Arrays::compareUnsigned);
        for (Run run :
                rows.runs().stream().filter(Set.copyOf(candidates)::contains).toList()) {
            Map.Entry<byte[], Run> next = disjoint.ceilingEntry(run.firstKey());
            if (run.tombstones() == 0
                    && run.sizeBytes() <= 2 * Sandbox.RUN_BYTES
                    && (next == null
                            || Keys.compare(run.lastKey(), next.getValue().firstKey()) < 0)) {
                disjoint.put(run.lastKey(), run);
            }
        }
        SortedStore shared = context.stores.space(into).storeOf(List.copyOf(disjoint.values()));
        if (shared.size() < rows.size() / 2 || !hasRuns(into)) {
            return SortedStore.empty();
        }
        StoreSpace space = context.stores.changeSpace(into);
        for (Run run : disjoint.values()) {
            for (long i = 0; i < run.entries(); i++) {
                onRow.run();
            }
            awaitCompaction(into);
            commit(Changes.ofRows(WriteSet.EMPTY.withAdoptable(into.id(), space.storeOf(List.of(run)), run.entries())));
        }
        return shared;
    }

    private boolean hasRuns(TableDef table) {
        return context.stores.engineOf(table) == TableEngine.LSM && context.stores.hasDirectory();
    }

    /** Applies the differences between two versions of a table to a shadow table that equals the first. */
    void copy(TableDef into, TableVersion before, TableVersion after, Runnable cancellationCheck) {
        if (before.rows() == after.rows()) {
            return;
        }
        try (Rows rows = open(into, lastKey -> WriteSet.EMPTY)) {
            if (before.rows().isEmpty()) {
                EntryScan.forEachRow(
                        after.rows(), transaction.sorts(), (key, row) -> rows.replace(after, key, null, row));
            } else {
                DiffCursor<byte[]> change = after.rows().changesSince(before.rows(), KeyRange.all(), cancellationCheck);
                while (change.next()) {
                    if (!Arrays.equals(change.before(), change.after())) {
                        rows.replace(after, change.key(), change.before(), change.after());
                    }
                }
            }
            rows.flush();
        }
    }

    /** @param withRows returns the additional changes of a commit, given the key of its last row */
    Rows open(TableDef into, Function<byte[], WriteSet> withRows) {
        return new Rows(into, withRows);
    }

    /** A receiver of changed rows in key order. Closing it discards the rows that have not been committed. */
    final class Rows implements AutoCloseable {
        private final TableDef into;
        private final Function<byte[], WriteSet> withRows;
        private final boolean hasRuns;
        private @Nullable StoreLoader loader;
        private byte[] lastKey = {};
        private long bytes;

        /** The rows of the next commit that are known to neither have nor replace large values, and how many they add. */
        private long plainRows;

        private long addedRows;

        private Rows(TableDef into, Function<byte[], WriteSet> withRows) {
            this.into = into;
            this.withRows = withRows;
            this.hasRuns = hasRuns(into);
        }

        /** Adds a row of a version, or null, given the row that the shadow table has. The commit then need not read that. */
        private void replace(TableVersion version, byte[] key, byte @Nullable [] oldRow, byte @Nullable [] newRow) {
            byte[] row = Objects.requireNonNullElse(Round.attachNew(into, version, newRow, oldRow), WriteSet.DELETED);
            plainRows += LargeValue.isReferencedBy(oldRow) || LargeValue.isReferencedBy(row) ? 0 : 1;
            addedRows += (row == WriteSet.DELETED ? 0 : 1) - (oldRow == null ? 0 : 1);
            put(key, row);
        }

        void put(byte[] key, byte[] row) {
            onRow.run();
            if (loader == null) {
                loader = (hasRuns ? context.stores.changeSpace(into) : StoreSpace.HEAP).loader(HEAP_COMMIT_BYTES);
            }
            loader.add(key, row);
            lastKey = key;
            bytes += key.length + row.length;
            if (bytes >= (hasRuns ? COMMIT_BYTES : HEAP_COMMIT_BYTES)) {
                flush();
            }
        }

        void flush() {
            if (loader != null) {
                SortedStore changed = loader.build();
                boolean isAdoptable = changed.hasRuns() && plainRows == changed.size();
                long added = addedRows;
                close();
                if (changed.hasRuns()) {
                    awaitCompaction(into);
                }
                WriteSet others = withRows.apply(lastKey);
                commit(Changes.ofRows(
                        isAdoptable
                                ? others.withAdoptable(into.id(), changed, added)
                                : others.with(into.id(), changed)));
            }
        }

        @Override
        public void close() {
            if (loader != null) {
                loader.close();
            }
            loader = null;
            bytes = 0;
            plainRows = 0;
            addedRows = 0;
        }
    }

    /** Waits briefly for compaction, because too many layers in the shadow table delay all commits. */
    private void awaitCompaction(TableDef into) {
        long deadline = context.env.clock().deadlineAfter(TimeUnit.SECONDS.toNanos(1));
        for (TableVersion data;
                (data = context.pipeline.confirmed().table(into.id())) != null
                        && StoreStatus.of(data.rows()).layers() > MAX_LAYERS
                        && context.env.clock().nanoTime() - deadline < 0; ) {
            cancellation.throwIfCancelled();
            context.env
                    .waits()
                    .awaitUninterruptibly(new Signal(), context.env.clock().deadlineAfter(POLL_NANOS));
        }
    }

    /** Commits changes beside the transaction's own, and returns the confirmed version that they create. */
    DatabaseVersion commit(Changes changes) {
        context.pipeline.awaitCapacity(context.env.waits());
        context.awaitWriteCapacity(cancellation);
        DatabaseVersion before = context.pipeline.confirmed();
        PendingCommit commit = context.pipeline.prepareFor(transaction, changes);
        DatabaseVersion after = commit.version();
        try {
            commit.awaitConfirmed(context.env.waits());
        } catch (TarnException e) {
            throw e.code() == ErrorCode.OUTCOME_UNKNOWN
                    ? new TarnException(ErrorCode.COMMIT_ROLLED_BACK, "could not store the rows of a backfill", e)
                    : e;
        } finally {
            commit.releaseWhenDecided();
        }
        context.afterCommitsSince(before, 0); // The write set has not counted the rows, whose layers need compaction.
        return after;
    }
}

package org.tarndb.txn.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.check.TableCheck;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.ManualClock;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.commit.Pipelines;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.IndexLoader;
import org.tarndb.txn.index.RowGate;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.view.WriteSet;

/** Tests changes that occur between a step's last catch-up round and its installation under the commit latch. */
class StepCommitTest {
    private static final int LATCHED_CHANGES = 3;
    private static final long SLICE_NANOS = 1_000_000;
    private static final JobOptions OPTIONS = new JobOptions(Long.MAX_VALUE, LATCHED_CHANGES, SLICE_NANOS, 1 << 20);
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName("public", "T"))
            .columns(List.of(
                    new ColumnDef("A", SqlType.INTEGER, false, null),
                    new ColumnDef("B", SqlType.INTEGER, true, null),
                    new ColumnDef("C", SqlType.INTEGER, true, null)))
            .primaryKey(List.of(0), "T_PKEY")
            .build();
    private static final IndexDef INDEX =
            new IndexDef(2, "I", 1, List.of(new IndexColumn(1, false, false)), true, false, IndexState.BUILDING);

    private final ControlledJournal journal = new ControlledJournal();
    private final CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, journal);

    @BeforeEach
    void registerIndex() {
        journal.start(pipeline);
        pipeline.prepare(Changes.ofCatalog(new CatalogChange.CreateTable(TABLE)), Durability.DEFAULT, null);
        write(1, 4);
        pipeline.prepare(Changes.ofCatalog(new CatalogChange.CreateIndex(INDEX)), Durability.DEFAULT, null);
        journal.acknowledgeAll();
    }

    /** Prepares rows {@code (a, a, 0)} for the keys from {@code first} to {@code last}, inclusive. */
    private PendingCommit write(long first, long last) {
        WriteSet writeSet = WriteSet.EMPTY;
        for (long a = first; a <= last; a++) {
            byte[] row = TABLE.layout().encode(new Object[] {a, a, 0L});
            writeSet = writeSet.edit(TABLE.id())
                    .put(TABLE.keyCodec().encode(a), null, row)
                    .build();
        }
        return pipeline.prepare(Changes.ofRows(writeSet), Durability.DEFAULT, null);
    }

    /** Returns a step over the next {@code rows} rows, ready to be installed. */
    private StepCommit step(long rows) {
        return step(rows, OPTIONS, new ManualClock());
    }

    private StepCommit step(long rows, JobOptions options, Clock clock) {
        BuildState state = BuildState.find(pipeline.tip(), INDEX);
        assertNotNull(state);
        BuildCursor end = rows >= state.rows().size()
                ? BuildCursor.END
                : BuildCursor.at(TABLE.keyCodec().encode(state.rowsCovered() + rows));
        StepTree tree = new StepTree(
                StoreSpace.HEAP, true, BuildState.upTo(end), state.rows(), load(state, BuildState.upTo(end)));
        return new StepCommit(state, tree, end, options, clock, new JobProgress());
    }

    private static SortedStore load(BuildState state, KeyRange range) {
        try (IndexLoader.Scan scan = IndexLoader.read(
                List.of(state.entries()),
                Map.of(),
                state.rows(),
                range,
                state.rows().estimate(range),
                SortSpace.HEAP,
                1 << 20,
                RowGate.reporting(read -> {}),
                () -> {})) {
            return Objects.requireNonNull(scan.loaders().get(0).mergeInto(SortedStore.empty(), false));
        }
    }

    private StepCommit.Cause assertAbandoned(StepCommit step) {
        DatabaseVersion tip = pipeline.tip();
        StepCommit.Cause cause = assertThrows(StepCommit.AbandonedException.class, () -> pipeline.prepare(step, null))
                .reason();
        assertSame(tip, pipeline.tip());
        return cause;
    }

    private void assertIndexMatchesRows() {
        for (DatabaseVersion version : pipeline.openVersions()) {
            TableDef table = version.catalog().table(TABLE.id());
            assertNotNull(table);
            TableCheck.check(version, table, Cancellation.never())
                    .forEach(result -> assertEquals(true, result.isOk(), result::toString));
        }
    }

    @Test
    void abandonsStepWhenPreviousStepRolledBack() {
        PendingCommit earlier = write(5, 5);
        pipeline.prepare(step(2), null);
        StepCommit next = step(2);
        journal.reject(earlier.csn());
        assertInstanceOf(StepCommit.Cause.Stale.class, assertAbandoned(next));
        pipeline.prepare(step(100), null);
        assertIndexMatchesRows();
    }

    @Test
    void appliesSmallBacklogUnderLatch() {
        StepCommit step = step(100);
        write(5, 4 + LATCHED_CHANGES - 1);
        pipeline.prepare(step, null);
        assertIndexMatchesRows();
    }

    @Test
    void abandonsStepWhenBacklogExceedsRowBudget() {
        StepCommit step = step(100);
        write(5, 4 + LATCHED_CHANGES);
        assertInstanceOf(StepCommit.Cause.TooFarBehind.class, assertAbandoned(step));
    }

    /** An abandoned attempt must leave the step's tree intact, so that a later attempt can succeed. */
    @Test
    void abandonsStepWhenBacklogExceedsTimeBudget() {
        JobOptions options = new JobOptions(Long.MAX_VALUE, 1_000, SLICE_NANOS, 1 << 20);
        StepCommit step = step(100, options, ticking(SLICE_NANOS / 10));
        write(5, 204);
        assertInstanceOf(StepCommit.Cause.TooFarBehind.class, assertAbandoned(step));
        assertInstanceOf(StepCommit.Cause.TooFarBehind.class, assertAbandoned(step));
        WriteSet deletions = WriteSet.EMPTY;
        for (long a = 5; a <= 204 - StepCommit.MIN_LATCHED_CHANGES; a++) {
            deletions = deletions
                    .edit(TABLE.id())
                    .put(TABLE.keyCodec().encode(a), null, WriteSet.DELETED)
                    .build();
        }
        pipeline.prepare(Changes.ofRows(deletions), Durability.DEFAULT, null);
        pipeline.prepare(step, null); // The remaining changes may take more than a slice.
        assertIndexMatchesRows();
    }

    @Test
    void abandonsStepWithFewSlowChangesButAllowsMoreTimeEachAttempt() {
        JobOptions options = new JobOptions(Long.MAX_VALUE, 1_000, SLICE_NANOS, 1 << 20);
        StepCommit step = step(100, options, ticking(15 * SLICE_NANOS));
        write(5, 8);
        assertInstanceOf(StepCommit.Cause.TooFarBehind.class, assertAbandoned(step));
        assertInstanceOf(StepCommit.Cause.TooFarBehind.class, assertAbandoned(step));
        pipeline.prepare(step, null);
        assertIndexMatchesRows();
    }

    /** Returns a clock that advances whenever it is read. */
    private static Clock ticking(long nanosPerRead) {
        ManualClock slow = new ManualClock();
        return new Clock() {
            @Override
            public long nanoTime() {
                slow.advanceNanos(nanosPerRead);
                return slow.nanoTime();
            }

            @Override
            public Instant now() {
                return slow.now();
            }
        };
    }

    @Test
    void appliesChangesToIncludedColumns() {
        IndexDef covering = new IndexDef(
                3,
                "J",
                1,
                new IndexShape(List.of(new IndexColumn(1, false, false)), false).withIncluded(List.of(2)),
                false,
                IndexState.BUILDING);
        pipeline.prepare(Changes.ofCatalog(new CatalogChange.CreateIndex(covering)), Durability.DEFAULT, null);
        BuildState state = BuildState.find(pipeline.tip(), covering);
        assertNotNull(state);
        StoreLoader entries = StoreSpace.HEAP.loader();
        Cursor<byte[]> row = state.rows().cursor(KeyRange.all());
        while (row.next()) {
            byte[] entry = state.entries().entry(row.value(), row.key());
            assertNotNull(entry);
            entries.add(entry, state.entries().value(row.value(), row.key()));
        }
        StepTree tree =
                new StepTree(StoreSpace.HEAP, true, BuildState.upTo(BuildCursor.END), state.rows(), entries.build());
        WriteSet writeSet = WriteSet.EMPTY
                .edit(TABLE.id())
                .put(TABLE.keyCodec().encode(2L), null, TABLE.layout().encode(new Object[] {2L, 2L, 7L}))
                .build();
        pipeline.prepare(Changes.ofRows(writeSet), Durability.DEFAULT, null);
        pipeline.prepare(
                new StepCommit(state, tree, BuildCursor.END, OPTIONS, new ManualClock(), new JobProgress()), null);
        assertIndexMatchesRows();
    }

    @Test
    void reportsDuplicateFoundUnderLatch() {
        StepCommit step = step(100);
        WriteSet writeSet = WriteSet.EMPTY
                .edit(TABLE.id())
                .put(TABLE.keyCodec().encode(9L), null, TABLE.layout().encode(new Object[] {9L, 1L, 0L}))
                .build();
        pipeline.prepare(Changes.ofRows(writeSet), Durability.DEFAULT, null);
        assertInstanceOf(StepCommit.Cause.Conflicting.class, assertAbandoned(step));
    }

    /** A follower restarts its build for each REINDEX, so the cursor alone does not reveal one. */
    @Test
    void abandonsStepWhenCentroidsChange() {
        IndexDef index = INDEX.withShape(INDEX.shape().withMethod(IndexMethod.BTREE, false, List.of("fillfactor=90")));
        pipeline.prepare(Changes.ofCatalog(new CatalogChange.DropIndex(INDEX)), Durability.DEFAULT, null);
        pipeline.prepare(Changes.ofCatalog(new CatalogChange.CreateIndex(index)), Durability.DEFAULT, null);
        StepCommit step = step(100);
        DatabaseVersion tip = pipeline.tip();
        DatabaseVersion retrained =
                tip.withCatalog(tip.catalog().after(new CatalogChange.Reindex(TABLE.id(), INDEX.id(), "other")));
        assertThrows(StepCommit.AbandonedException.class, () -> step.applyTo(retrained));
        step.applyTo(tip);
    }

    @Test
    void abandonsStepWhenIndexIsDropped() {
        StepCommit step = step(100);
        pipeline.prepare(Changes.ofCatalog(new CatalogChange.DropIndex(INDEX)), Durability.DEFAULT, null);
        assertInstanceOf(StepCommit.Cause.Stale.class, assertAbandoned(step));
    }
}

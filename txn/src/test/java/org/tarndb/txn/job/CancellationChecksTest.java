package org.tarndb.txn.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.ManualClock;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.ControlledJournal;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.Pipelines;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.index.RowGate;
import org.tarndb.txn.index.SortSpace;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.view.WriteSet;

/**
 * Tests that every loop of a build checks for cancellation at least once per {@link RowGate#CHECK_ROWS} rows, and that
 * every check can stop the build. {@code EntrySorterTest} covers the loops inside the sort.
 */
class CancellationChecksTest {
    private static final int ROWS = 9 * RowGate.CHECK_ROWS;
    private static final long SLICE_NANOS = 1_000_000;
    private static final TableDef TABLE = TableDef.builder(1, new ObjectName("public", "T"))
            .columns(List.of(
                    new ColumnDef("A", SqlType.INTEGER, false, null), new ColumnDef("B", SqlType.INTEGER, true, null)))
            .primaryKey(List.of(0), "T_PKEY")
            .build();
    private static final IndexDef INDEX =
            new IndexDef(2, "I", 1, List.of(new IndexColumn(1, false, false)), true, false, IndexState.BUILDING);
    private static final ForeignKeyDef KEY = new ForeignKeyDef(
            3,
            "K",
            List.of(0),
            1,
            ForeignKeyDef.PRIMARY_KEY,
            ReferentialAction.NO_ACTION,
            ReferentialAction.NO_ACTION,
            false,
            false,
            ForeignKeyDef.PRIMARY_KEY,
            ForeignKeyState.VALIDATING,
            false,
            List.of(),
            List.of());

    private final ControlledJournal journal = new ControlledJournal();
    private final CommitPipeline pipeline = Pipelines.create(DatabaseVersion.empty(), 0, journal);
    private final JobProgress progress = new JobProgress();
    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final MemoryAccount memory = new MemoryAccount(256 << 20);
    private long sortBytes;
    private final CountingPacer pacer = new CountingPacer();

    /** A pacer that counts cancellation checks by phase. */
    private final class CountingPacer extends JobPacer {
        private final Map<JobPhase, Long> checks = new EnumMap<>(JobPhase.class);
        private Runnable onCheck = () -> {};

        CountingPacer() {
            super(
                    new Env(
                            files,
                            new ManualClock(),
                            Env.system().waits(),
                            Env.system().threads(),
                            Entropy.system()),
                    pipeline,
                    progress,
                    Cancellation.never());
        }

        @Override
        long check(double minDutyCycle) {
            checks.merge(progress.phase(), 1L, Long::sum);
            onCheck.run();
            return 0;
        }

        long checks(JobPhase phase) {
            return checks.getOrDefault(phase, 0L);
        }

        long totalChecks() {
            return checks.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    @BeforeEach
    void registerIndex() {
        journal.start(pipeline);
        prepare(Changes.ofCatalog(new CatalogChange.CreateTable(TABLE)));
        prepare(Changes.ofCatalog(new CatalogChange.CreateIndex(INDEX)));
    }

    private void prepare(Changes changes) {
        pipeline.prepare(changes, Durability.DEFAULT, null);
        journal.acknowledgeAll();
    }

    /** Commits {@code count} rows {@code (a, a + offset)} with consecutive keys. */
    private void write(long first, long count, long offset) {
        WriteSet writeSet = WriteSet.EMPTY;
        for (long a = first; a < first + count; a++) {
            byte[] row = TABLE.layout().encode(new Object[] {a, a + offset});
            writeSet = writeSet.edit(TABLE.id())
                    .put(TABLE.keyCodec().encode(a), null, row)
                    .build();
        }
        prepare(Changes.ofRows(writeSet));
    }

    private IndexBuilder builder(JobOptions options) {
        sortBytes = options.sortMemoryBytes();
        SortSpace space = new SortSpace(SortFiles.in(files, Path.of("/db/tmp")), memory, StoreManager.HEAP);
        return new IndexBuilder(pipeline, List.of(INDEX), progress, options, space, new ManualClock(), pacer);
    }

    private static JobOptions options(long stepRows, long sortBytes) {
        return new JobOptions(stepRows, 1_000, SLICE_NANOS, sortBytes);
    }

    private void step(IndexBuilder builder) {
        pacer.checks.clear();
        progress.setPhase(JobPhase.SCANNING);
        assertInstanceOf(StepOutcome.Prepared.class, builder.step(sortBytes));
    }

    private void assertChecks(JobPhase phase, long rows) {
        long checks = pacer.checks(phase);
        assertTrue(checks >= rows / RowGate.CHECK_ROWS, checks + " checks in " + rows + " rows " + phase);
    }

    @ParameterizedTest
    @ValueSource(longs = {64 << 10, 64 << 20})
    void checksWhileScanningAndLoading(long sortBytes) {
        write(0, ROWS, 0);
        step(builder(options(ROWS, sortBytes)));
        assertChecks(JobPhase.SCANNING, ROWS);
        assertChecks(JobPhase.SORTING, ROWS);
    }

    @Test
    void checksWhileMergingWithEarlierSteps() {
        write(0, 2 * ROWS, 0);
        IndexBuilder builder = builder(options(ROWS, 64 << 20));
        step(builder);
        step(builder);
        assertChecks(JobPhase.SORTING, 2 * ROWS);
    }

    /** Expects one check for the merge, which skips most existing entries, and one after it. */
    @Test
    void checksWhileInsertingFewEntries() {
        write(0, ROWS, 0);
        step(builder(options(ROWS - 100, 64 << 20)));
        step(builder(options(ROWS, 64 << 20)));
        assertEquals(2, pacer.checks(JobPhase.SORTING));
    }

    /** Each changed row counts twice: once when it is applied and once when its key is checked for duplicates. */
    @Test
    void checksWhileCatchingUp() {
        write(0, ROWS, 0);
        int changes = 3 * RowGate.CHECK_ROWS;
        pacer.onCheck = () -> {
            pacer.onCheck = () -> {};
            write(0, changes, ROWS);
        };
        step(builder(options(ROWS, 64 << 20)));
        assertEquals(1, progress.rounds());
        assertChecks(JobPhase.CATCHING_UP, 2L * changes);
    }

    /** Installation needs only one check, because the options limit the rows applied under the latch. */
    @Test
    void checksBeforeInstalling() {
        write(0, 10, 0);
        step(builder(options(ROWS, 64 << 20)));
        assertEquals(1, pacer.checks(JobPhase.CATCHING_UP));
        assertThrows(
                IllegalArgumentException.class,
                () -> new JobOptions(ROWS, RowGate.CHECK_ROWS + 1, SLICE_NANOS, 64 << 20));
    }

    @Test
    void checksWhileValidatingForeignKey() {
        write(0, ROWS, 0);
        prepare(Changes.ofCatalog(new CatalogChange.AddForeignKey(TABLE.id(), KEY)));
        progress.setPhase(JobPhase.VALIDATING);
        ForeignKeyValidator validator = new ForeignKeyValidator(
                pipeline, StoreManager.HEAP, new ForeignKeyValidator.Target(TABLE.id(), KEY.id()), pacer);
        assertInstanceOf(StepOutcome.Complete.class, validator.validate());
        assertChecks(JobPhase.VALIDATING, ROWS);
    }

    @Test
    void cancellationAtAnyCheckReleasesResources() {
        write(0, ROWS, 0);
        long[] remaining = new long[1];
        long lastCanceled = -1;
        boolean canceled = true;
        for (long cancelAt = 0; canceled; cancelAt++) {
            remaining[0] = cancelAt;
            pacer.onCheck = () -> {
                if (remaining[0]-- == 0) {
                    throw new TarnException(ErrorCode.INDEX_BUILD_CANCELED, "test request");
                }
            };
            DatabaseVersion before = pipeline.tip();
            try {
                step(builder(options(ROWS, 64 << 10)));
                canceled = false;
            } catch (TarnException e) {
                assertEquals(ErrorCode.INDEX_BUILD_CANCELED, e.code());
                assertSame(before, pipeline.tip());
                lastCanceled = cancelAt;
            }
            assertEquals(List.of(), files.allFiles());
            assertEquals(0, memory.transactionBytes());
        }
        assertEquals(pacer.totalChecks() - 1, lastCanceled);
    }
}

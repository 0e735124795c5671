package org.tarndb.planner.exec;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.snapshot.SnapshotTable;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.TableView;

/** Utilities for running plans in tests. */
public final class PlanRunner {
    /**
     * A resolver for planning outside an execution. It always returns the current version and cannot open snapshots.
     */
    public static final VersionResolver CURRENT = new VersionResolver() {
        @Override
        public ReadView at(PointInTime point, ReadView current) {
            return current;
        }

        @Override
        public SnapshotTable tableSnapshot(SnapshotSource source) {
            throw TarnException.internal("cannot read a table snapshot outside a statement");
        }
    };

    private static final ReadView NO_TABLES = new ReadView() {
        @Override
        public long csn() {
            return 0;
        }

        @Override
        public Catalog catalog() {
            return Catalog.empty();
        }

        @Override
        public TableView table(TableDef table) {
            throw new AssertionError("unexpected table access");
        }
    };

    private static final long SPILLING_LIMIT_BYTES = 1500;

    private PlanRunner() {}

    static ExecutionContext context() {
        return context(0);
    }

    static ExecutionContext context(long memoryBytes) {
        return context(NO_TABLES, new Parameters(0), memoryBytes, Cancellation.never());
    }

    public static ExecutionContext context(
            ReadView view, Parameters parameters, long memoryBytes, Cancellation cancellation) {
        SessionMemory memory = new SessionMemory(
                new MemoryAccount(1L << 30), SortFiles.in(new SimulatedFileSystem(), Path.of("/tmp")));
        memory.setOperatorLimitBytes(memoryBytes);
        return new ExecutionContext(
                view,
                parameters,
                cancellation,
                Instant.EPOCH,
                memory.newQuery(),
                () -> new SessionInfo("USER", SearchPath.DEFAULT, "TEST", ZoneOffset.UTC, SessionServices.NONE),
                new Random(1)::nextLong,
                CURRENT);
    }

    /**
     * Returns all rows of a plan. Also checks that spilling does not change them, that no batch is empty and that
     * closing releases all memory.
     */
    public static List<List<@Nullable Object>> run(Plan plan) {
        List<List<@Nullable Object>> rows = run(plan, context());
        if (!sorted(rows).equals(sorted(run(plan, context(SPILLING_LIMIT_BYTES))))) {
            throw new AssertionError(
                    "spilling changed the result of " + Explainer.Node.of(plan).line());
        }
        return rows;
    }

    public static List<List<@Nullable Object>> run(Plan plan, ExecutionContext context) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        Operator operator = plan.open(context);
        try {
            Batch batch;
            while ((batch = operator.next()) != null) {
                if (batch.size() == 0) {
                    throw new AssertionError(
                            "empty batch from " + Explainer.Node.of(plan).line());
                }
                for (int row = 0; row < batch.size(); row++) {
                    rows.add(list(batch.row(row)));
                }
            }
        } finally {
            operator.close();
            operator.close();
            context.closeShared();
        }
        if (context.memory().usedBytes() != 0) {
            throw new AssertionError(context.memory().usedBytes() + " bytes were not released by "
                    + Explainer.Node.of(plan).line());
        }
        return rows;
    }

    public static List<@Nullable Object> list(@Nullable Object... values) {
        return Collections.unmodifiableList(new ArrayList<>(Arrays.asList(values)));
    }

    /** Formats and sorts rows for an order-insensitive comparison. */
    public static List<String> sorted(List<List<@Nullable Object>> rows) {
        return rows.stream().map(PlanRunner::text).sorted().toList();
    }

    static String text(List<@Nullable Object> row) {
        return Arrays.deepToString(row.toArray());
    }
}

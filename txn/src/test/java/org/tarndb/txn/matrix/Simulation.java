package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.TestStorage;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPhase;

/** A harness that runs a schedule against a real database and the reference model, comparing them after each event. */
final class Simulation implements AutoCloseable {
    static final ObjectName INDEX = new ObjectName("public", "I");

    static final TableSpec TABLE = TestDatabase.table(column("B"), column("C"), column("D"));
    private static final DatabaseOptions OPTIONS = DatabaseOptions.defaults().withLockTimeout(Duration.ofDays(1));

    private final TableSetup setup;
    private final TestDatabase db;
    /** Keeps the runs of the checker's snapshots. */
    private final Pin pin;

    private final ModelPipeline pipeline;
    private final ModelLocks locks = new ModelLocks();
    private final BuildDriver build;
    private final JournalDriver journal;
    private final DropDriver drop;
    private final ConsistencyChecker checker;
    private final Map<String, WriterDriver> writers = new LinkedHashMap<>();
    private final List<String> trace = new ArrayList<>();
    private Deque<Event> events = new ArrayDeque<>();

    Simulation(TableSetup setup, TestStorage storage) {
        this.setup = setup;

        JobOptions options = JobOptions.DEFAULT.withStepRows(setup.stepRows());
        db = new TestDatabase(1, storage.applyTo(OPTIONS), options, TABLE);
        pin = db.database.stores().pin();
        pipeline = new ModelPipeline(load());
        checker = new ConsistencyChecker(db, pipeline, setup);
        build = new BuildDriver(this, setup, options);
        journal = new JournalDriver(this);
        drop = new DropDriver(this);
    }

    private static ColumnDef column(String name) {
        return new ColumnDef(name, SqlType.INTEGER, true, null);
    }

    private TreeMap<Long, Row> load() {
        TreeMap<Long, Row> rows = new TreeMap<>();
        for (int i = 0; i < setup.rows().size(); i += 2) {
            long b = setup.rows().get(i + 1);
            Row row = new Row(setup.rows().get(i), b < 0 ? null : (Long) b, 0);
            rows.put(row.a, row);
        }
        db.insert(rows.values().stream().map(Row::values).toList());
        return rows;
    }

    TestDatabase db() {
        return db;
    }

    ModelPipeline pipeline() {
        return pipeline;
    }

    BuildDriver build() {
        return build;
    }

    JournalDriver journal() {
        return journal;
    }

    DropDriver drop() {
        return drop;
    }

    ConsistencyChecker checker() {
        return checker;
    }

    // Writers

    /** Begins a transaction in both the database and the model. */
    WriterDriver begin(String name, boolean repeatableRead) {
        WriterDriver writer = new WriterDriver(
                db, new ModelWriter(name, pipeline, locks, setup.kind(), setup.unique(), repeatableRead));
        writers.put(name, writer);
        return writer;
    }

    @Nullable
    WriterDriver writer(String name) {
        return writers.get(name);
    }

    Collection<WriterDriver> writers() {
        return writers.values();
    }

    void whenIdle(WriterDriver writer, Runnable action) {
        if (writer.isIdle() && pipeline.tip().hasTable) {
            action.run();
        }
    }

    void cancelStatement(WriterDriver writer) {
        if (writer.model.state() == ModelWriter.State.IN_STATEMENT) {
            writer.cancelStatement();
        }
    }

    // Running the schedule

    void play(List<Event> schedule) {
        events = new ArrayDeque<>(schedule);
        try {
            while (!events.isEmpty()) {
                playNext();
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    setup + "\n  " + String.join("\n  ", trace) + "\n  <- here; " + build + ", "
                            + writers.values().stream()
                                    .map(w -> w.model.toString())
                                    .toList() + "\n  model: "
                            + pipeline.openVersions() + "\n" + e.getMessage(),
                    e);
        }
    }

    private void playNext() {
        Event event = events.remove();
        trace.add(event.name());
        event.action().accept(this);
        settle();
    }

    /** Runs the events before the marker {@code end} and consumes it. Does nothing if the marker is absent. */
    void playUntil(Event end) {
        if (events.contains(end)) {
            while (events.peek() != end) {
                playNext();
            }
            events.remove();
            trace.add(end.name());
        }
    }

    /** Adds a line to the trace that is printed on failure. */
    void log(String message) {
        trace.add("  " + message);
    }

    /** Runs all participants until they block, in the same order in the database and the model, then compares them. */
    void settle() {
        for (int round = 0; round < 2 + writers.size(); round++) {
            build.proceed();
            drop.proceed();
            for (WriterDriver writer : writers.values()) {
                writer.proceed();
                writer.model.proceed();
            }
        }
        checker.check();
        writers.values().forEach(WriterDriver::check);
        build.check();
        drop.check();
    }

    /** Confirms pending commits, rolls back open transactions, finishes the build and checks for leaks. */
    void finish() {
        playLast("build is resumed", build::resume);
        for (int i = 0; i < 20 && !isQuiescent(); i++) {
            playLast("journal acknowledges all records", journal::logAll);
            writers.values().stream().filter(WriterDriver::isIdle).forEach(WriterDriver::rollback);
            playLast("build continues", build::run);
        }
        assertTrue(isQuiescent(), () -> "all participants must finish: " + build + " " + writers.values());
        checker.checkSnapshots();
        db.checkNoLeaks();
    }

    private void playLast(String name, Runnable action) {
        play(List.of(new Event(name, simulation -> action.run())));
    }

    private boolean isQuiescent() {
        return pipeline.limbo().isEmpty()
                && build.isQuiescent()
                && !drop.isWaiting()
                && writers.values().stream().allMatch(writer -> writer.model.state() == ModelWriter.State.ENDED);
    }

    /** Returns whether the writer committed changes successfully. */
    boolean isConfirmed(String name) {
        WriterDriver writer = Objects.requireNonNull(writers.get(name));
        return writer.model.isCommitted() && writer.call().failure() == null;
    }

    /** Returns the confirmed rows as a map from column A to column B. */
    Map<Long, @Nullable Long> rows() {
        Map<Long, @Nullable Long> rows = new TreeMap<>();
        pipeline.confirmed().rows.forEach((a, row) -> rows.put(a, row.b));
        return rows;
    }

    @Nullable
    JobPhase finalBuildPhase() {
        return build.finalPhase();
    }

    @Override
    public void close() {
        pin.close();
        db.close();
    }
}

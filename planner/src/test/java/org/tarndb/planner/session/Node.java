package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.TestStorage;

/** One life of a database process, on a deterministic scheduler and a virtual clock. */
final class Node implements AutoCloseable {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();

    final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    final Actor actor = scheduler.actor("client");
    final SimulatedFileSystem files;
    final SqlEngine engine;
    final Client client;

    Node(SimulatedFileSystem files, int seed) {
        this(files, TestStorage.forSeed(seed).options());
    }

    Node(SimulatedFileSystem files, DatabaseOptions options) {
        this.files = files;
        this.engine = call(() -> new SqlEngine(
                Database.open(DIRECTORY, InMemoryDatabase.env(scheduler).withFiles(files), options), () -> {}));
        this.client = new Client(engine);
    }

    static Node withRows(int rows, int seed) {
        Node node = new Node(new SimulatedFileSystem(), seed);
        node.run(
                "CREATE TABLE t (id int PRIMARY KEY, n int, v text)",
                "CREATE INDEX ON t (n)",
                "INSERT INTO t SELECT id, 0 FROM generate_series(1, " + rows + ") id");
        return node;
    }

    /** Runs an action, and advances the clock for as long as it waits. */
    <T> T call(Callable<T> action) {
        Call<T> call = actor.submit(action);
        scheduler.runUntilIdle();
        for (int i = 0; !call.isDone() && i < 10_000; i++) {
            pass(10);
        }
        return call.result();
    }

    void pass(long millis) {
        for (long i = 0; i < millis; i += 10) {
            scheduler.advance(TimeUnit.MILLISECONDS.toNanos(10));
            scheduler.runUntilIdle();
        }
    }

    /** Closes the database, and returns its files. */
    SimulatedFileSystem shutDown() {
        call(() -> {
            engine.close();
            engine.database().close();
            return true;
        });
        return files;
    }

    void run(String... statements) {
        List.of(statements).forEach(sql -> call(() -> client.run(sql)));
    }

    void expect(String outcome, String sql) {
        assertEquals(outcome, call(() -> client.outcome(sql)), sql);
    }

    @Override
    public void close() {
        scheduler.close();
    }
}

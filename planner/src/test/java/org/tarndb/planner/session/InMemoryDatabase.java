package org.tarndb.planner.session;

import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;

/** An in-memory database and its SQL engine, for one test. */
final class InMemoryDatabase implements AutoCloseable {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final Database database;
    private final SqlEngine engine;
    private final AtomicInteger shutdowns = new AtomicInteger();

    InMemoryDatabase() {
        this(Env.system(), DatabaseOptions.defaults());
    }

    InMemoryDatabase(DeterministicScheduler scheduler) {
        this(env(scheduler), DatabaseOptions.defaults());
    }

    InMemoryDatabase(Env env, DatabaseOptions options) {
        this(env, options, SqlEngine.PlanningPath.SIMPLE_FIRST);
    }

    InMemoryDatabase(SqlEngine.PlanningPath path) {
        this(Env.system(), DatabaseOptions.defaults(), path);
    }

    private InMemoryDatabase(Env env, DatabaseOptions options, SqlEngine.PlanningPath path) {
        this(Database.openInMemory("test" + NUMBER.incrementAndGet(), env, options), path);
    }

    InMemoryDatabase(Database database, SqlEngine.PlanningPath path) {
        this.database = database;
        this.engine = new SqlEngine(database, shutdowns::incrementAndGet, path);
    }

    static Env env(DeterministicScheduler scheduler) {
        Env system = Env.system();
        return new Env(system.files(), scheduler, scheduler, scheduler, system.entropy());
    }

    Client connect() {
        return new Client(engine);
    }

    Database database() {
        return database;
    }

    SqlEngine engine() {
        return engine;
    }

    /** Returns how many times SHUTDOWN was executed. */
    int shutdowns() {
        return shutdowns.get();
    }

    @Override
    public void close() {
        engine.close();
        database.close();
    }
}

package org.tarndb.planner.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.storage.testkit.DeterministicScheduler;

/** An in-memory database whose connections each run on a thread controlled by a deterministic scheduler. */
final class ScheduledDatabase implements AutoCloseable {
    final DeterministicScheduler scheduler = new DeterministicScheduler(1);
    final InMemoryDatabase db = new InMemoryDatabase(scheduler);
    private int connections;

    Connection connect() {
        return new Connection();
    }

    /** Advances the simulated clock and runs the threads that wake up. */
    void advanceSeconds(long seconds) {
        scheduler.advance(TimeUnit.SECONDS.toNanos(seconds));
        scheduler.runUntilIdle();
    }

    @Override
    public void close() {
        scheduler.runUntilIdle();
        scheduler.close();
    }

    /** A session and its thread. */
    final class Connection {
        final Client client = db.connect();
        private final Actor actor = scheduler.actor("connection " + ++connections);

        /** Starts a statement that may block. Its result is the rows as text, or the update count. */
        Call<String> start(String sql, @Nullable Object... parameters) {
            return actor.call(() -> {
                Result result = client.execute(sql, parameters);
                Rows rows = result.rows();
                return rows == null
                        ? Long.toString(result.updateCount())
                        : Client.readAll(rows).toString();
            });
        }

        /** Runs a statement and asserts that it does not block. */
        String run(String sql, @Nullable Object... parameters) {
            Call<String> call = start(sql, parameters);
            assertTrue(call.isDone(), () -> sql + " waits");
            return call.result();
        }

        /** Starts a statement and asserts that it blocks. */
        Call<String> startBlocked(String sql, @Nullable Object... parameters) {
            Call<String> call = start(sql, parameters);
            assertTrue(call.isBlocked(), () -> sql + " should block");
            return call;
        }

        /** Asserts that a statement fails with the error code, and returns the message. */
        String fails(ErrorCode code, String sql, @Nullable Object... parameters) {
            return failure(code, start(sql, parameters));
        }
    }

    static String failure(ErrorCode code, Call<?> call) {
        TarnException e = call.failure(TarnException.class);
        assertEquals(code, e.code(), e::toString);
        return String.valueOf(e.getMessage());
    }
}

package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.snapshots.testkit.FaultyStores;
import org.tarndb.snapshots.testkit.ScriptedFaults;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.snapshots.testkit.StoreCall;
import org.tarndb.snapshots.testkit.StoreCall.Operation;
import org.tarndb.snapshots.testkit.StoreFaults;
import org.tarndb.storage.testkit.Sweep;

/**
 * Tests tagging and expiry with concurrent changes and store failures at sampled calls. The reported outcome must match
 * the resulting state.
 */
@Tag("slow")
class ConcurrentTagSqlTest {
    private static final String OBJECT_STORE = "object_store";

    @TempDir
    Path directory;

    private SqlClient sql;
    private SqlClient other;
    private int locationCount;
    private String location = "";

    @BeforeEach
    void open() throws SQLException {
        String url = "jdbc:tarn:mem:tags_beside_others";
        sql = new SqlClient(url, SqlClient.directoryStore(directory.resolve("rows")));
        other = new SqlClient(url, SqlClient.directoryStore(directory.resolve("rows")));
        sql.run("CREATE TABLE t (id INT PRIMARY KEY, x INT)", "INSERT INTO t VALUES (1, 0)");
    }

    @AfterEach
    void close() throws SQLException {
        FaultyStores.use(new ScriptedFaults());
        other.close();
        sql.run("SHUTDOWN");
        sql.close();
    }

    /** Runs an event before or after a range of matching store calls. Not thread-safe. */
    private static final class Interference implements StoreFaults {
        private final Predicate<StoreCall> filter;
        private final int from;
        private final int to;
        private final boolean isAfter;
        private final Event event;
        private int calls;
        private boolean matched;
        private boolean running;

        /** Runs the event before the zero-based calls {@code from} (inclusive) to {@code to} (exclusive). */
        Interference(Predicate<StoreCall> filter, int from, int to, Event event) {
            this(filter, from, to, false, event);
        }

        Interference(Predicate<StoreCall> filter, int from, int to, boolean isAfter, Event event) {
            this.filter = filter;
            this.from = from;
            this.to = to;
            this.isAfter = isAfter;
            this.event = event;
        }

        @Override
        public void before(StoreCall call) throws IOException {
            if (running) {
                return; // ignore the event's own calls
            }
            // The hint cannot affect the outcome, and skipping its calls keeps the sweeps short.
            boolean counts = filter.test(call) && !call.target().contains("version-hint");
            matched = counts && calls >= from && calls < to;
            calls += counts ? 1 : 0;
            if (matched && !isAfter) {
                fire();
            }
        }

        @Override
        public void after(StoreCall call) throws IOException {
            if (matched && isAfter && !running) {
                fire();
            }
        }

        private void fire() throws IOException {
            running = true;
            try {
                event.fire();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            } finally {
                running = false;
            }
        }

        boolean wasReached() {
            return calls > from;
        }

        int times() {
            return Math.min(calls, to) - from;
        }
    }

    @FunctionalInterface
    private interface Event {
        void fire() throws SQLException, IOException;
    }

    private static boolean isClaim(StoreCall call) {
        return call.operation() == Operation.ROW_ADD
                || (call.operation() == Operation.PUT_IF_ABSENT && call.target().matches(".*/v\\d+\\.metadata\\.json"));
    }

    private void change() throws SQLException {
        sql.run("UPDATE t SET x = x + 1", "PUBLISH TABLE t TO " + location);
    }

    /** Publishes versions 1, 2 and 4 to a new location and tags version 2 as "old". */
    private void publish(String store) throws SQLException {
        String path = directory.resolve("t" + locationCount++).toString();
        location = store.equals(OBJECT_STORE)
                ? "'faulty-file://" + path + "'"
                : "'faulty-file://" + path + "?manifest_store=faulty'";
        FaultyStores.use(new ScriptedFaults());
        change();
        change();
        sql.run("CREATE TAG old ON " + location + " VERSION 2");
        change();
    }

    /** Returns the tags as "version=tag" pairs and asserts that every version is readable. */
    private String tags() throws SQLException {
        List<String> versions = sql.column("version", "SHOW SNAPSHOTS FROM " + location);
        List<String> tags = sql.column("tags", "SHOW SNAPSHOTS FROM " + location);
        List<String> tagged = new ArrayList<>();
        for (int i = 0; i < versions.size(); i++) {
            assertEquals(
                    List.of("1"),
                    sql.query("SELECT COUNT(*) FROM snapshot(" + location + ", " + versions.get(i) + ") WHERE x >= 0"));
            String versionTags = String.valueOf(tags.get(i));
            if (!versionTags.equals("null")) {
                tagged.add(versions.get(i) + "=" + versionTags);
            }
        }
        return String.join(" ", tagged);
    }

    /** Runs a statement and returns its error, or null on success. */
    private @Nullable SQLException failureOf(String statement) {
        try {
            other.run(statement.replace("#at", location));
            return null;
        } catch (SQLException e) {
            return e;
        }
    }

    /** Injects single and persistent failures around sampled calls, and compares the outcome with the tags. */
    private void assertOutcomeMatchesTags(String store, String statement, String before, String after)
            throws SQLException {
        int stride = Sweep.nightlyStride(13);
        int variant = 0;
        for (int length : List.of(1, Integer.MAX_VALUE)) {
            for (boolean afterCall : List.of(false, true)) {
                boolean wasReached = true;
                for (int call = variant++ % stride; wasReached; call += stride) {
                    publish(store);
                    assertEquals(before, tags());
                    Interference fault = failing(call, length, afterCall);
                    FaultyStores.use(fault);
                    SQLException failure = failureOf(statement);
                    FaultyStores.use(new ScriptedFaults());
                    String actual = tags();
                    String context = statement + ", call " + call + ", " + length + ", " + afterCall + ": " + failure;
                    if (failure == null) {
                        assertEquals(after, actual, context);
                    } else if (!"08007".equals(failure.getSQLState())) {
                        assertEquals(before, actual, context);
                    }
                    wasReached = fault.wasReached();
                }
            }
        }
    }

    private static Interference failing(int call, int length, boolean afterCall) {
        int to = length == 1 ? call + 1 : length;
        return new Interference(anyCall -> true, call, to, afterCall, () -> {
            throw new IOException("injected failure");
        });
    }

    @ParameterizedTest
    @CsvSource({
        OBJECT_STORE + ", CREATE TAG new ON #at VERSION 1, 2=old, 1=new 2=old",
        OBJECT_STORE + ", CREATE TAG old ON #at, 2=old, 4=old",
        OBJECT_STORE + ", DROP TAG old ON #at, 2=old, ''",
        "directory, CREATE TAG new ON #at VERSION 1, 2=old, 1=new 2=old",
        "directory, DROP TAG old ON #at, 2=old, ''"
    })
    void reportedOutcomeMatchesTags(String store, String statement, String before, String after) throws SQLException {
        assertOutcomeMatchesTags(store, statement, before, after);
    }

    /** Returns a repeatable concurrent operation. */
    private Event concurrentOperation(String operation) {
        return switch (operation) {
            case "publish" -> this::change;
            case "tag" -> () -> sql.run("CREATE TAG theirs ON " + location + " VERSION 1");
            case "expire" ->
                () -> {
                    change();
                    sql.run("EXPIRE SNAPSHOTS FROM " + location + " RETAIN 2 VERSIONS");
                };
            default -> throw new IllegalArgumentException(operation);
        };
    }

    @ParameterizedTest
    @CsvSource({
        OBJECT_STORE + ", publish, 1",
        OBJECT_STORE + ", expire, 1",
        OBJECT_STORE + ", expire, 3",
        "directory, publish, 1",
        "directory, expire, 1"
    })
    void toleratesConcurrentChangeAtAnyCall(String store, String operation, int times) throws SQLException {
        for (String statement : List.of(
                "CREATE TAG new ON #at VERSION 2",
                "CREATE TAG old ON #at",
                "DROP TAG old ON #at",
                "EXPIRE SNAPSHOTS FROM #at RETAIN 1 VERSIONS")) {
            boolean wasReached = true;
            for (int call = 0; wasReached; call += Sweep.nightlyStride(13)) {
                publish(store);
                Interference interference =
                        new Interference(anyCall -> true, call, call + times, concurrentOperation(operation));
                FaultyStores.use(interference);
                SQLException failure = failureOf(statement);
                FaultyStores.use(new ScriptedFaults());
                if (failure == null || !mayExpireClaim(store, operation)) {
                    assertEquals(null, failure, statement + ", call " + call + ": " + failure);
                    assertTagsAfter(statement);
                } else {
                    assertEquals("08007", failure.getSQLState(), statement + ", call " + call + ": " + failure);
                }
                wasReached = interference.wasReached();
            }
        }
    }

    /** Returns whether another writer can finalize and expire a claimed version, which leaves its outcome unknown. */
    private static boolean mayExpireClaim(String store, String operation) {
        return !store.equals(OBJECT_STORE) && operation.equals("expire");
    }

    private void assertTagsAfter(String statement) throws SQLException {
        String actual = tags();
        if (statement.startsWith("DROP")) {
            assertEquals("", actual);
        } else if (statement.equals("CREATE TAG old ON #at")) {
            assertTrue(actual.matches("\\d+=old"), actual);
        } else {
            assertEquals(statement.contains("new") ? "2=new, old" : "2=old", actual);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OBJECT_STORE, "directory"})
    void retriesRepeatedConflicts(String store) throws SQLException {
        for (String statement : Sweep.sample(
                List.of(
                        "CREATE TAG new ON #at VERSION 2",
                        "CREATE TAG old ON #at",
                        "DROP TAG old ON #at",
                        "EXPIRE SNAPSHOTS FROM #at RETAIN 1 VERSIONS"),
                4)) {
            publish(store);
            Interference interference =
                    new Interference(ConcurrentTagSqlTest::isClaim, 0, 10, concurrentOperation("publish"));
            FaultyStores.use(interference);
            SQLException failure = failureOf(statement);
            FaultyStores.use(new ScriptedFaults());
            assertEquals(null, failure, statement + ": " + failure);
            assertEquals(10, interference.times(), statement);
            assertTagsAfter(statement);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OBJECT_STORE, "directory"})
    void reportsAttemptCountWhenRetriesAreExhausted(String store) throws SQLException {
        for (String statement : List.of(
                "CREATE TAG new ON #at VERSION 2",
                "DROP TAG old ON #at",
                "EXPIRE SNAPSHOTS FROM #at RETAIN 1 VERSIONS")) {
            publish(store);
            Interference interference = new Interference(
                    ConcurrentTagSqlTest::isClaim, 0, Integer.MAX_VALUE, concurrentOperation("publish"));
            FaultyStores.use(interference);
            String message = other.fails("40001", statement.replace("#at", location));
            FaultyStores.use(new ScriptedFaults());
            assertTrue(message.contains(" " + interference.times() + " times"), interference.times() + ": " + message);
            assertTrue(message.contains("file://"), message);
            assertEquals("2=old", tags());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OBJECT_STORE, "directory"})
    void concurrentlyTaggedVersionSurvivesExpiry(String store) throws SQLException {
        int kept = 0;
        boolean wasReached = true;
        for (int call = 0; wasReached; call++) {
            publish(store);
            List<String> errorStates = new ArrayList<>();
            Interference interference = new Interference(anyCall -> true, call, call + 1, () -> {
                try {
                    concurrentOperation("tag").fire();
                } catch (SQLException e) {
                    errorStates.add(e.getSQLState());
                }
            });
            FaultyStores.use(interference);
            SQLException failure = failureOf("EXPIRE SNAPSHOTS FROM #at RETAIN 1 VERSIONS");
            FaultyStores.use(new ScriptedFaults());
            wasReached = interference.wasReached();
            assertEquals(null, failure, "call " + call + ": " + failure);
            boolean isTagged = wasReached && errorStates.isEmpty();
            assertEquals(isTagged ? "1=theirs 2=old" : "2=old", tags(), "call " + call);
            errorStates.forEach(state -> assertEquals("42704", state));
            kept += isTagged ? 1 : 0;
        }
        assertTrue(kept > 1, "the tag wins the race at some calls");
    }

    @Test
    void missingVersionErrorListsNearestVersions() throws SQLException {
        publish(OBJECT_STORE);
        change();
        sql.run("EXPIRE SNAPSHOTS FROM " + location + " RETAIN 2 VERSIONS"); // retains 2, 4 and 5
        for (String statement : List.of("SELECT * FROM snapshot(#at, #n)", "CREATE TAG x ON #at VERSION #n")) {
            String template = statement.replace("#at", location);
            String between = sql.fails("42704", template.replace("#n", "3"));
            assertTrue(between.matches("(?s).*no version 3\\s.*") && between.contains(" 2 and 4."), between);
            String above = sql.fails("42704", template.replace("#n", "6"));
            assertTrue(above.matches("(?s).*no version 6\\s.*") && above.contains(" 5."), above);
            String below = sql.fails("42704", template.replace("#n", "1"));
            assertTrue(below.matches("(?s).*no version 1\\s.*") && below.contains(" 2."), below);
        }
    }

    @Test
    void errorsAndPlansShowAbsoluteUri() throws SQLException {
        Path path = directory.resolve("whole");
        location = "'" + path + "'";
        change();
        String missing = sql.fails("42704", "DROP TAG x ON " + location);
        assertTrue(missing.contains("file://" + path), missing);
        String plan = String.join(" ", sql.column("QUERY PLAN", "EXPLAIN SELECT * FROM snapshot(" + location + ")"));
        assertTrue(plan.contains("file://" + path), plan);
    }

    @Test
    void rejectsShortOrphanAgeBeforeExpiring() throws SQLException {
        publish(OBJECT_STORE);
        String message = sql.fails(
                "22023",
                "EXPIRE SNAPSHOTS FROM " + location
                        + " RETAIN 1 VERSIONS WITH (orphans_older_than = INTERVAL '1' MINUTE)");
        assertTrue(message.contains("orphans_older_than") && message.contains("INTERVAL '1' HOUR"), message);
        assertEquals(3, sql.column("version", "SHOW SNAPSHOTS FROM " + location).size());
    }
}

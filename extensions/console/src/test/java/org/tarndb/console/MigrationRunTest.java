package org.tarndb.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the server reports the true outcome of each statement, and repeats nothing. */
class MigrationRunTest extends ConsoleFixture {
    private static final String IDS = "SELECT string_agg(id::text, ' ' ORDER BY id) FROM t";

    private String awaitStatuses(String session) throws IOException {
        JsonNode progress;
        do {
            progress = call("progress", session, "");
        } while (!progress.get("ended").asBoolean());
        return String.join(",", progress.findValuesAsText("status"));
    }

    /** In these scripts, +N inserts the row N. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            +2                                       | 1 2   | committed,committed
            +2; +1; +3                               | 1     | rolled back,failed,skipped,skipped
            +2; ROLLBACK                             | 1     | rolled back,rolled back
            +2; COMMIT; +3; +1                       | 1 2   | committed,committed,rolled back,failed,skipped
            +2; BEGIN; +3; COMMIT AND CHAIN; +1; END | 1 2 3 | committed,committed,committed,committed,failed,skipped
            SAVEPOINT a; +2; ROLLBACK TO A; +3       | 1 3   | committed,rolled back,committed,committed,committed
            SET autocommit = off; +2; BEGIN; ABORT   | 1     | committed,rolled back,rolled back,rolled back
            CREATE TABLE u (id int REFERENCES t INITIALLY DEFERRED); INSERT INTO u VALUES (9) | 1 | rolled back,rolled back,failed
            DO 'BEGIN +2; COMMIT; +1; END'; BEGIN; END | 1 2 | unknown,skipped,skipped
            """)
    void reportsOutcomeOfEachStatement(String script, String ids, String statuses) throws Exception {
        String session = open();
        call("migrate", session, script.replaceAll("\\+(\\d)", "INSERT INTO t VALUES ($1)"));
        assertEquals(statuses, awaitStatuses(session));
        assertEquals(ids, sql(IDS));
        assertEquals("08003", state(run(session, "SELECT 1")));
    }

    @Test
    void runsMigrationOfSessionOnce() throws Exception {
        String session = open();
        for (int i = 0; i < 2; i++) {
            call("migrate", session, "UPDATE t SET id = id + 1");
            assertEquals("committed,committed", awaitStatuses(session));
        }
        assertEquals("2", sql(IDS));
    }

    @Test
    void rejectsMigrationAfterReportingThatItHasNotStarted() throws Exception {
        String session = open();
        call("progress", session, "");
        call("migrate", session, "DELETE FROM t");
        assertEquals("", awaitStatuses(session));
        assertEquals("1", sql(IDS));
    }

    @Test
    void keepsRunningWithoutRequestsUntilCanceled() throws Exception {
        sql("SELECT pg_advisory_lock(1)");
        String session = open();
        call("migrate", session, "DELETE FROM t; SELECT pg_advisory_lock(1)");
        while (sql("SELECT count(*) FROM pg_locks WHERE NOT granted").equals("0")) {
            assertFalse(call("progress", session, "").get("ended").asBoolean());
        }
        console.sessions.expire(System.nanoTime() + Session.IDLE_NANOS);
        assertEquals("55006", state(run(session, "COMMIT")));
        call("cancel", session, "");
        assertEquals("rolled back,failed,skipped", awaitStatuses(session));
        assertEquals("1", sql("SELECT id FROM t FOR UPDATE NOWAIT"));
    }

    @Test
    void rejectsScriptThatLeavesTransactionOpen() throws Exception {
        for (String script : List.of("BEGIN; DELETE FROM t", "BEGIN; COMMIT AND CHAIN; DELETE FROM t")) {
            assertEquals("25001", state(call("migrate", open(), script)));
        }
    }

    @Test
    void cannotWriteInReadOnlyConsole() throws Exception {
        restart("", true);
        String session = open();
        call("migrate", session, "DELETE FROM t");
        assertEquals("failed,skipped", awaitStatuses(session));
    }

    @Test
    void fingerprintIgnoresSettingsAndPasswords() throws Exception {
        String first = fingerprint("CREATE USER ada PASSWORD 'one'");
        assertEquals(first, fingerprint("SET lock_timeout = '1s';\nCREATE  USER ada PASSWORD 'two'; COMMIT"));
        assertNotEquals(first, fingerprint("CREATE USER bob PASSWORD 'one'"));
    }

    /** Every user can read a fingerprint in the history, and test guesses against it. */
    @Test
    void fingerprintIgnoresAllSecrets() throws Exception {
        for (String script : List.of("DO $$BEGIN SET app.secret = '%s'; END$$", "UPDATE t SET api_key = '%s'")) {
            assertEquals(fingerprint(script.formatted("one")), fingerprint(script.formatted("two")));
        }
    }

    @Test
    void fingerprintDependsOnlyOnWhatIsApplied() throws Exception {
        String first = fingerprint("UPDATE t SET a = a || ' '");
        assertEquals(first, fingerprint("update T /* again */ set a=a||' '"));
        assertEquals(first, fingerprint("SAVEPOINT s; DELETE FROM t; ROLLBACK TO s; UPDATE t SET a = a || ' '"));
        assertNotEquals(first, fingerprint("UPDATE t SET a = a || '  '"));
        assertNotEquals(first, fingerprint("UPDATE \"T\" SET a = a || ' '"));
        assertNotEquals(first, fingerprint("SAVEPOINT s; UPDATE t SET a = a || ' '; ROLLBACK TO s"));
    }

    /** The history has neither a small insert, nor a transaction that has not changed anything yet. */
    @Test
    void listsTransactionsThatAreOrMayBeApplied() throws Exception {
        sql("SELECT pg_advisory_lock(1)");
        String session = open();
        call("migrate", session, "INSERT INTO t VALUES (2); COMMIT; SELECT pg_advisory_lock(1); DELETE FROM t");
        while (sql("SELECT count(*) FROM pg_locks WHERE NOT granted").equals("0")) {
            assertFalse(call("progress", session, "").get("ended").asBoolean());
        }
        assertEquals(List.of("committed", "unknown"), call("applied", "", "").findValuesAsText("outcome"));
        call("cancel", session, "");
        awaitStatuses(session);
        assertEquals(List.of("committed"), call("applied", "", "").findValuesAsText("outcome"));
    }

    /** In these scripts, ! is a change that blocks writers, and ? is an update that does. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET LOCAL online_ddl = prefer; !",
                "RESET ALL; ?",
                "DISCARD ALL; BEGIN; !; COMMIT",
                "SET online_dml = off; ?",
                "BEGIN; SET online_ddl = off; ROLLBACK; BEGIN; !; COMMIT",
                "DO $$BEGIN SET online_ddl = off; !; END$$",
                "DO $$BEGIN SET LOCAL online_dml = off; ?; END$$",
                "DO $$BEGIN PERFORM set_config('online_' || 'ddl', 'off', true); EXECUTE '!'; END$$",
                "DO $$BEGIN COMMIT; SET online_ddl = off; !; END$$; BEGIN; COMMIT",
                "CREATE PROCEDURE p() LANGUAGE sql SET online_ddl = off AS '!'; CALL p()",
                "CREATE FUNCTION f() RETURNS int LANGUAGE sql SET online_ddl = off AS '!; SELECT 1'; VALUES (f())",
                "LOCK TABLE t IN SHARE MODE",
                "DO $$BEGIN EXECUTE 'LOCK t'; END$$",
                "CREATE VIEW v AS TABLE t; LOCK v"
            })
    void scriptCannotBlockWriters(String script) throws Exception {
        JsonNode steps = migrateEnforced(script.replace("!", "ALTER TABLE t ADD n int; ?")
                .replace("?", "UPDATE t SET id = id + (SELECT max(id) FROM t)"));
        assertTrue(steps.toString().contains("statement would block writers"), steps::toString);
    }

    @Test
    void runsScriptThatBlocksNobody() throws Exception {
        JsonNode steps = migrateEnforced("""
                SET LOCAL online_ddl = prefer; SET online_ddl = require; SET online_dml = on;
                LOCK t IN ROW EXCLUSIVE MODE; CREATE TABLE u (); LOCK u; ALTER TABLE t ADD n int; UPDATE t SET n = id""");
        assertEquals(Set.of("committed"), Set.copyOf(steps.findValuesAsText("status")));
        assertEquals(
                List.of(1, 0, 0),
                Stream.of(0, 1, 2).map(i -> steps.get(i).get("notices").size()).toList());
    }

    @Test
    void runsJobIfBlockingIsForbidden() throws Exception {
        sql("ALTER TABLE t ADD n int");
        assertEquals(
                List.of("committed"),
                migrateEnforced("UPDATE t SET n = 1 ONLINE").findValuesAsText("status"));
        assertEquals("5000", sql("SELECT sum(n) FROM t"));
    }

    private JsonNode migrateEnforced(String script) throws Exception {
        sql("INSERT INTO t SELECT generate_series(2, 5000)"); // A small table never counts as blocked.
        String session = open();
        run(session, "SET online_ddl = enforce; SET online_dml = on");
        call("migrate", session, script);
        awaitStatuses(session);
        return call("progress", session, "").get("steps");
    }

    @Test
    void scriptCanChangeModeFreelyIfBlockingIsAllowed() throws Exception {
        String session = open();
        call(
                "migrate",
                session,
                "SET online_ddl = require; SET online_ddl = off; UPDATE t SET id = length(current_setting('online_ddl'))");
        awaitStatuses(session);
        assertEquals("3", sql(IDS));
    }

    @Test
    void keepsNoticesOfFailedStatement() throws Exception {
        String session = open();
        call("migrate", session, "DO $$BEGIN RAISE NOTICE 'row 7'; RAISE 'bad row'; END$$");
        assertEquals("failed,skipped", awaitStatuses(session));
        assertEquals(
                "row 7", call("progress", session, "").at("/steps/0/notices/0").asText());
    }

    @Test
    void limitsNumberOfStatements() throws Exception {
        assertEquals("54000", state(call("plan", "", "END;".repeat(5_001))));
    }

    private String fingerprint(String script) throws IOException {
        return call("plan", "", script).at("/steps/0/fingerprint").asText();
    }

    @Test
    void ignoresRequestThatBrowserRepeats() throws Exception {
        List<String> headers = headers(open());
        headers.add("Tarn-Request: 1");
        send("POST /api/run", headers, "UPDATE t SET id = id + 1");
        assertTrue(send("POST /api/run", headers, "UPDATE t SET id = id + 1")
                .body()
                .contains("repeated"));
        assertEquals("2", sql(IDS));
    }
}

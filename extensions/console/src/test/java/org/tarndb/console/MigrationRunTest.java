package org.tarndb.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            require | SET LOCAL online_ddl = prefer                 | 0A000
            require | RESET ALL                                     | 0A000
            require | SELECT set_config('online_ddl', 'off', false) | 0A000
            require | SELECT allow_blocking()                       | 0A000
            require | CALL prepare_migration()                      | 0A000
            require | DO 'BEGIN CALL prepare_migration(); END'      | 0A000
            prefer  | SET online_ddl = off                          | ""
            """)
    void scriptCannotAllowBlockingStatements(String mode, String setting, String state) throws Exception {
        sql("INSERT INTO t SELECT generate_series(2, 5000)"); // A small table never counts as blocked.
        sql("CREATE FUNCTION allow_blocking() RETURNS text RETURN set_config('online_ddl', 'off', false)");
        sql("CREATE PROCEDURE prepare_migration() LANGUAGE sql AS 'SET online_ddl = off'");
        String session = open();
        run(session, "SET online_ddl = " + mode + "; SET online_dml = on");
        call(
                "migrate",
                session,
                setting + "; SET online_dml = on; ALTER TABLE t ADD n int; UPDATE t SET n = (SELECT max(id) FROM t)");
        awaitStatuses(session);
        JsonNode steps = call("progress", session, "").get("steps");
        assertEquals(state, state(steps.get(3)));
        assertEquals(state.isEmpty() ? 0 : 1, steps.at("/0/notices").size());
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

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

package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of {@code tarn undo} on a directory, which each command opens anew. */
class UndoCommandTest {
    @TempDir
    Path directory;

    private String database() {
        return directory.resolve("db").toString();
    }

    private String sql(String script) {
        return ShellRun.csv(script, database());
    }

    private void dropColumn() {
        sql("""
                CREATE TABLE t (id int PRIMARY KEY, a int, b text NOT NULL);
                INSERT INTO t VALUES (1, 1, 'one'), (2, 2, 'two');
                SET online_ddl = require;
                ALTER TABLE t DROP b;
                """);
    }

    private ShellRun assertUndo(int exitCode, String expectedText, String... args) {
        ShellRun run = ShellRun.ofUndo(args);
        assertEquals(exitCode, run.exitCode(), run::toString);
        assertTrue((exitCode == 0 ? run.out() : run.err()).contains(expectedText), run::toString);
        return run;
    }

    @Test
    void printsScriptThatShellRuns() {
        dropColumn();
        sql("UPDATE t SET a = 20 WHERE id = 2");
        ShellRun printed = assertUndo(0, "COMMIT;", database());
        assertEquals("", printed.err());
        assertEquals("id,a\n1,1\n2,20\n", sql("TABLE t"));
        sql(printed.out());
        assertEquals("id,a,b\n1,1,one\n2,20,two\n", sql("TABLE t"));
    }

    @Test
    void appliesUndoOfListedMigration() {
        dropColumn();
        sql("SET online_ddl = require; CREATE TABLE later (a int)");
        String id = assertUndo(0, "committed", database(), "--list")
                .out()
                .replaceAll("(?s).*\n *(\\d+) [^\n]*ALTER TABLE t DROP b.*", "$1");
        assertEquals(
                "The undo is committed.\n",
                assertUndo(0, "COMMIT;", database(), id, "--apply").err());
        assertEquals("id,a,b\n1,1,one\n2,2,two\na\n", sql("TABLE t; TABLE later"));
        assertUndo(0, "undo of " + id, database(), "--list");
        sql("SET online_ddl = require; BEGIN; SELECT 1; -- Why\nALTER TABLE t DROP a; COMMIT");
        assertUndo(0, "| ALTER TABLE t DROP a", database(), "--list");
    }

    @Test
    void conflictNamesRowAndChangesNothing() {
        dropColumn();
        sql("INSERT INTO t VALUES (4711, 3)");
        assertFalse(assertUndo(1, "4711", database(), "--apply").err().contains("is committed"));
        assertEquals("id,a\n1,1\n2,2\n4711,3\n", sql("TABLE t"));
    }

    @Test
    void reportsMissingDatabaseOrMigration() {
        assertUndo(1, "does not exist", database());
        assertFalse(Files.exists(Path.of(database())));
        sql("CREATE TABLE t (a int)");
        assertUndo(1, "migration", database());
        assertUndo(1, "99", database(), "99", "--apply");
    }

    @Test
    void rejectsInvalidArguments() {
        assertUndo(2, "DATABASE");
        assertUndo(2, "ID", database(), "last");
        assertUndo(2, "--list cannot", database(), "--list", "--apply");
        assertUndo(2, "--list cannot", database(), "1", "--list");
    }
}

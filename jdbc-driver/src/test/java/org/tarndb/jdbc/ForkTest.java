package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code template} connection property. */
@Timeout(60)
class ForkTest {
    private final String name = UUID.randomUUID().toString();
    private final Connection template = connect(name);

    ForkTest() throws SQLException {
        run(template, """
                CREATE TABLE t (id serial PRIMARY KEY, code text UNIQUE);
                CREATE TABLE keyless (v int);
                CREATE VIEW codes AS SELECT code FROM t ORDER BY code;
                INSERT INTO t (code) VALUES ('a'), ('b');
                INSERT INTO keyless VALUES (1)""");
    }

    private static Connection connect(String address) throws SQLException {
        return DriverManager.getConnection("jdbc:tarn:mem:" + address + ";keep_open=false");
    }

    @AfterEach
    void close() throws SQLException {
        template.close();
    }

    @Test
    void copiesAreIndependent() throws SQLException {
        try (Connection fork = connect(";template=" + name)) {
            assertEquals(List.of(3), column(template, "INSERT INTO t (code) VALUES ('x') RETURNING id"));
            assertEquals(List.of(3), column(fork, "INSERT INTO t (code) VALUES ('y') RETURNING id"));
            assertState("23505", () -> run(fork, "INSERT INTO t (code) VALUES ('a')"));
            assertEquals(List.of("a", "b", "x"), column(template, "TABLE codes"));
            run(template, "DROP TABLE keyless");
            template.close();
            run(fork, "INSERT INTO keyless VALUES (2)");
            assertEquals(List.of("a", "b", "y"), column(fork, "TABLE codes"));
            assertEquals(List.of(1, 2), column(fork, "TABLE keyless"));
        }
    }

    @Test
    void rowAddressDenotesTheSameVersionInTheCopy() throws SQLException {
        String update = "UPDATE t SET code = code WHERE ctid = '"
                + column(template, "SELECT ctid::text FROM t WHERE id = 1").get(0) + "'";
        try (Connection fork = connect(";template=" + name)) {
            assertEquals(1, run(fork, update));
            assertEquals(0, run(fork, update));
            assertEquals(1, run(template, update));
        }
    }

    @Test
    void largeValuesAreIndependent() throws SQLException {
        run(template, "CREATE TABLE doc (id int PRIMARY KEY, body text)");
        run(template, "INSERT INTO doc VALUES (1, repeat('a', 5000))");
        run(template, "ALTER TABLE doc ALTER id TYPE int USING id + 1 ONLINE");
        try (Connection fork = connect(";template=" + name)) {
            run(template, "DELETE FROM doc");
            for (int i = 0; i < 20; i++) {
                run(fork, "BEGIN; INSERT INTO doc VALUES (1, repeat('b', 6000)); COMMIT");
                run(fork, "DELETE FROM doc WHERE id = 1");
            }
            assertEquals(List.of(5000), column(fork, "SELECT length(body) FROM doc"));
        }
    }

    @Test
    void domainsAreIndependent() throws SQLException {
        run(template, "CREATE DOMAIN d AS int CONSTRAINT positive CHECK (VALUE > 0); CREATE TABLE u (v d)");
        try (Connection fork = connect(";template=" + name)) {
            run(template, "ALTER DOMAIN d DROP CONSTRAINT positive");
            run(fork, "ALTER DOMAIN d SET NOT NULL");
            assertEquals(2, run(template, "INSERT INTO u VALUES (0), (NULL)"));
            assertState("23514", () -> run(fork, "INSERT INTO u VALUES (0)"));
            assertState("23502", () -> run(fork, "INSERT INTO u VALUES (NULL)"));
        }
    }

    @Test
    void routinesTriggersAndMaterializedViewsAreIndependent() throws SQLException {
        run(template, """
                CREATE TYPE pair AS (n int, s text);
                CREATE TABLE audit (p pair);
                CREATE FUNCTION label() RETURNS text RETURN 'old';
                CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN INSERT INTO audit (p.n, p.s) VALUES (new.v, label()); RETURN new; END';
                CREATE TRIGGER log AFTER INSERT ON keyless FOR EACH ROW EXECUTE FUNCTION log();
                INSERT INTO keyless VALUES (2);
                CREATE MATERIALIZED VIEW m AS SELECT p::text FROM audit ORDER BY 1;
                CREATE UNIQUE INDEX ON m (p)""");
        try (Connection fork = connect(";template=" + name)) {
            run(template, "CREATE OR REPLACE FUNCTION label() RETURNS text RETURN 'new'");
            run(fork, "ALTER TYPE pair ADD ATTRIBUTE extra int");
            for (Connection copy : List.of(template, fork)) {
                assertEquals(List.of("(2,old)"), column(copy, "TABLE m"));
                run(copy, "INSERT INTO keyless VALUES (3); REFRESH MATERIALIZED VIEW CONCURRENTLY m");
            }
            assertEquals(List.of("(2,old)", "(3,new)"), column(template, "TABLE m ORDER BY 1"));
            assertEquals(List.of("(2,old,)", "(3,old,)"), column(fork, "TABLE m ORDER BY 1"));
        }
    }

    @Test
    void omitsUncommittedChangesLocksAndTemporaryTables() throws SQLException {
        run(template, "CREATE TEMP TABLE scratch (id serial); INSERT INTO scratch DEFAULT VALUES");
        run(template, "BEGIN; DELETE FROM t");
        try (Connection fork = connect(";template=" + name)) {
            assertEquals(2, run(fork, "DELETE FROM t"));
            assertState("42P01", () -> column(fork, "TABLE scratch"));
        }
    }

    @Test
    void laterConnectionsShareTheFork() throws SQLException {
        String address = name + "-fork;template=" + name;
        try (Connection fork = connect(address)) {
            run(fork, "DELETE FROM t WHERE id = 1");
            template.close();
            try (Connection pooled = connect(address);
                    Connection nested = connect(";template=" + name + "-fork")) {
                assertEquals(List.of("b"), column(pooled, "TABLE codes"));
                assertEquals(List.of("b"), column(nested, "TABLE codes"));
            }
            assertState("08001", () -> connect(name + "-fork;template=other"));
        }
    }

    @Test
    void finishesBuildThatIsRunningInTemplate() throws SQLException {
        run(template, "INSERT INTO keyless SELECT generate_series(2, 5000)");
        run(template, "CREATE UNIQUE INDEX i ON keyless (v) WITH (max_rows_per_second = 1) ONLINE NOWAIT");
        try (Connection fork = connect(";template=" + name)) {
            run(fork, "ALTER JOB i SET (max_rows_per_second = 100000000)");
            Sql.await(() -> column(fork, "SELECT phase FROM information_schema.tarn_jobs")
                    .contains("DONE"));
            assertState("23505", () -> run(fork, "INSERT INTO keyless VALUES (4000)"));
        }
    }

    @Test
    void rejectsBadTemplateWithoutCreatingDatabase(@TempDir Path directory) {
        assertState("3D000", () -> connect(name + "-new;template=missing"));
        assertState("3D000", () -> connect(name + "-new;template=" + name + "-new"));
        assertState("3D000", () -> connect(name + "-new;template="));
        assertState("08001", () -> connect(name + "-new;create=false"));
        Path path = directory.resolve("db");
        assertState("08001", () -> DriverManager.getConnection("jdbc:tarn:" + path + ";template=" + name));
        assertFalse(Files.exists(path));
    }
}

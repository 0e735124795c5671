package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** Runs interleavings of a migration and a writer that once lost writes, embedded and over the network. */
class MigrationSessionsTest {
    private static final String WAITS = "SELECT count(*) FROM information_schema.tarn_locks WHERE is_granted = 'NO'";

    /** Runs each script under {@code prefer} with both engines and interfaces, in alternating pairs, and once without. */
    static Stream<Arguments> scripts() throws IOException {
        String[] scripts = Files.readString(Path.of("src/test/resources/migration-sessions.txt"))
                .split("\n\n", -1);
        return IntStream.range(1, scripts.length)
                .boxed()
                .flatMap(i -> i % 2 == 0
                        ? Stream.of(
                                Arguments.of(scripts[i], "prefer", "off", "embedded", "memory"),
                                Arguments.of(scripts[i], "prefer", "on", "extended", "lsm"),
                                Arguments.of(scripts[i], "require", "on", "embedded", "memory"))
                        : Stream.of(
                                Arguments.of(scripts[i], "prefer", "on", "embedded", "lsm"),
                                Arguments.of(scripts[i], "prefer", "off", "simple", "memory"),
                                Arguments.of(scripts[i], "off", "off", "embedded", "memory")));
    }

    @ParameterizedTest(name = "{index}: online_ddl={1}, online_dml={2}, {3}, {4}")
    @MethodSource("scripts")
    @Tag("slow")
    void losesNoWrite(String script, String setting, String dml, String protocol, String engine) throws SQLException {
        String address = "mem:" + UUID.randomUUID();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (TestServer server = new TestServer(address + ";keep_open=false;listen=0;default_engine=" + engine);
                Connection migration = connect(server, address, protocol);
                Connection writer = connect(server, address, protocol)) {
            TestServer.run(migration, "SET online_ddl = " + setting + "; SET online_dml = " + dml);
            TestServer.run(writer, "SET lock_timeout = 0"); // It may wait for several statements in a cold JVM.
            CompletableFuture<?> write = CompletableFuture.completedFuture("");
            String result = "";
            for (String line : script.lines().skip(1).toList()) {
                if (line.startsWith("M")) {
                    String values = runUnlessRejected(migration, line.replace("$result", result), setting);
                    if (values == null) {
                        break;
                    }
                    result = line.matches("M: (SELECT|EXECUTE|.* RETURNING) .*") ? values : result;
                    continue;
                }
                write = write.thenRunAsync(() -> run(writer, line), threads);
                while (!write.isDone() && server.run(WAITS).equals("0")) {
                    LockSupport.parkNanos(1_000_000);
                }
            }
            write.join();
        } finally {
            threads.shutdownNow();
        }
    }

    /** The writer would fail with a lock timeout if the migration made it wait. */
    @ParameterizedTest
    @ValueSource(strings = {"simple", "extended"})
    void dataStatementsRunOnline(String protocol) throws SQLException {
        try (TestServer server = new TestServer("mem:;listen=0");
                Connection migration = server.connect(
                        "options=-c%20online_ddl=require%20-c%20online_dml=on&preferQueryMode=" + protocol);
                PreparedStatement fill = migration.prepareStatement("UPDATE t SET m = n + ?")) {
            server.run("CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE old AS SELECT 1 AS id");
            server.run("INSERT INTO t SELECT i, i FROM generate_series(1, 2100) i");
            migration.setAutoCommit(false);
            fill.setInt(1, 10);
            for (String missing : List.of("NULL", "0")) {
                TestServer.run(migration, "ALTER TABLE t ADD m int");
                fill.executeUpdate();
                server.run("DELETE FROM t WHERE id <= 1");
                TestServer.run(migration, """
        ALTER TABLE t ALTER m SET NOT NULL; DELETE FROM t WHERE n > 2090;
        CREATE TABLE copy AS SELECT id, m FROM t; TRUNCATE old; INSERT INTO old SELECT id FROM t""");
                server.run("INSERT INTO t VALUES (0, " + missing + "); INSERT INTO old VALUES (-1)");
                if (missing.equals("NULL")) {
                    TestServer.assertState("23502", migration::commit);
                } else {
                    migration.commit();
                }
            }
            migration.setAutoCommit(true);
            TestServer.run(migration, "UPDATE t SET m = m + 1 ONLINE");
            assertEquals(
                    "2090,2090,2090",
                    server.run(
                            "SELECT count(*) FILTER (WHERE m = id + 11) FROM t"
                                    + " UNION ALL SELECT count(*) FROM copy WHERE m = id + 10 UNION ALL SELECT count(*) FROM old"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET updated = now() WHERE created <= now()",
                "DO $$ BEGIN UPDATE t SET updated = now() WHERE created <= now(); END $$",
                "CREATE TRIGGER touch BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION touch(); UPDATE t SET n = 1",
                "CREATE TRIGGER touch BEFORE UPDATE ON t FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*) EXECUTE FUNCTION touch();"
                        + " UPDATE t SET n = 1; UPDATE t SET n = 2 WHERE n = 1",
                "CREATE TRIGGER touch BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION touch_changed();"
                        + " UPDATE t SET n = 1; UPDATE t SET n = 2; UPDATE t SET n = 3",
                "CREATE TRIGGER touch BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION touch_changed();"
                        + " UPDATE t SET updated = now()",
                "UPDATE t SET updated = now(); UPDATE t SET n = 1 WHERE updated IS NULL",
                "DO $$ BEGIN RAISE NOTICE '%', now(); END $$; UPDATE t SET updated = now()",
                "DO $$ BEGIN ALTER TABLE t ADD c timestamptz DEFAULT now(); END $$; UPDATE t SET updated = now()",
                "UPDATE t SET updated = now() WHERE created <= now(); INSERT INTO history VALUES (now())",
                "UPDATE t SET updated = now(); SELECT at FROM history WHERE at < now() - interval '1 day'",
                "ALTER TABLE t ADD u uuid UNIQUE DEFAULT uuidv7(); CREATE TABLE c (u uuid REFERENCES t (u), v uuid);"
                        + " INSERT INTO c SELECT u FROM t; UPDATE c SET v = (SELECT u FROM t WHERE t.u = c.u);"
                        + " UPDATE t SET updated = now() FROM c WHERE c.v = t.u",
                "DO $$ BEGIN IF NOT EXISTS (SELECT FROM history) THEN INSERT INTO history VALUES (now()); END IF; END $$;"
                        + " UPDATE t SET updated = now()",
                "CREATE TABLE a AS SELECT created, now() FROM t; CREATE TABLE b AS SELECT created, now() FROM t;"
                        + " UPDATE t SET updated = created",
                "CREATE TABLE a (c timestamptz, at timestamptz DEFAULT now()); INSERT INTO a SELECT created FROM t;"
                        + " UPDATE t SET updated = coalesce(updated, now())",
                "UPDATE history SET at = coalesce(at, now()); UPDATE t SET updated = CASE WHEN n > 0 THEN created ELSE now() END",
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.updated := now();"
                        + " NEW.m := NEW.n + 1; RETURN NEW; END'; ALTER TABLE t ADD m int;"
                        + " CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f();"
                        + " UPDATE t SET n = 1; DELETE FROM history WHERE at <= now()",
                "ALTER TABLE t ADD CHECK (created <= now()); UPDATE t SET updated = created",
                "CREATE TABLE r (id int, at timestamptz); INSERT INTO r VALUES (1, now()), (2, now());"
                        + " UPDATE t SET updated = created, n = (SELECT min(id) FROM r)",
                "UPDATE t SET updated = coalesce(updated, now()); ALTER TABLE t ALTER updated SET NOT NULL",
                "INSERT INTO history VALUES (now()), (now() - interval '1 day'); UPDATE t SET updated = now() WHERE created <= now()",
                "CREATE TABLE r (id int, at timestamptz DEFAULT now()); INSERT INTO r VALUES (1, now()), (2, now());"
                        + " INSERT INTO r (id) VALUES (3), (4); INSERT INTO r SELECT 6, now();"
                        + " INSERT INTO r SELECT i, now() FROM generate_series(7, 9) i;"
                        + " UPDATE t SET updated = now() WHERE created <= now()",
                "CREATE FUNCTION f(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN NULL; RETURN $1; END';"
                        + " UPDATE t SET n = f(n), updated = now(); INSERT INTO history VALUES (now())",
                "CREATE TABLE a AS SELECT created FROM t WHERE created <= now() UNION ALL TABLE history;"
                        + " UPDATE t SET updated = created",
                "CREATE SEQUENCE s; UPDATE t SET n = nextval('s'), updated = CURRENT_TIMESTAMP"
            })
    void usualClockAndSequenceStayOnline(String sql) throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=require")) {
            server.run("""
                    CREATE TABLE t (created timestamptz DEFAULT now(), updated timestamptz CHECK (updated >= created));
                    CREATE INDEX ON t (created);
                    CREATE TABLE history (at timestamptz PRIMARY KEY);
                    CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql
                    AS $$ BEGIN NEW.updated := now(); RETURN NEW; END $$;
                    CREATE FUNCTION touch_changed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                        IF NEW IS DISTINCT FROM OLD AND NEW.updated IS NOT DISTINCT FROM OLD.updated THEN
                            NEW.updated := now();
                        END IF;
                        RETURN NEW;
                    END $$;
                    INSERT INTO t SELECT FROM generate_series(1, 2000)""");
            TestServer.run(migration, "BEGIN; ALTER TABLE t ADD n int;" + sql);
            server.run("INSERT INTO t DEFAULT VALUES");
            TestServer.run(migration, "COMMIT");
            assertEquals("2001", server.run("SELECT count(updated) FROM t"));
        }
    }

    /** A row that expires between two times would be neither archived nor kept, and its intervals would overlap. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE old AS SELECT * FROM t WHERE expires <= now(); DELETE FROM u WHERE expires <= now()",
                "UPDATE t SET n = CASE WHEN expires <= now() THEN 1 END; DELETE FROM t WHERE n IS NOT NULL",
                "CREATE TABLE old AS SELECT expires > now() AS live FROM u; DELETE FROM t WHERE expires <= now()",
                "DELETE FROM u WHERE expires <= now(); UPDATE t SET n = CASE WHEN expires <= now() THEN 1 END",
                "DELETE FROM u WHERE expires <= now(); ALTER TABLE t ALTER n TYPE bool USING expires > now()",
                "CREATE TABLE a (k int PRIMARY KEY, at timestamptz); INSERT INTO a VALUES (1, '2000-01-01Z');"
                        + " INSERT INTO a VALUES (1) ON CONFLICT (k) DO UPDATE SET at = NULL WHERE a.at <= now();"
                        + " DELETE FROM t WHERE expires <= now()",
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'DECLARE at timestamptz := now(); BEGIN"
                        + " IF NEW.expires <= at THEN NEW.n := NULL; END IF; RETURN NEW; END';"
                        + " CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f();"
                        + " DELETE FROM u WHERE expires <= now(); UPDATE t SET n = 1",
                "DELETE FROM u WHERE expires <= now(); UPDATE t SET n = sign(extract(epoch FROM expires - now()))",
                "DELETE FROM u WHERE expires <= now(); UPDATE t SET expires = least(expires, now())",
                "DELETE FROM t WHERE expires <= now();"
                        + " UPDATE u SET expires = CASE WHEN (SELECT max(expires) FROM t) > now() THEN 'infinity'::date END",
                "DELETE FROM u WHERE expires <= now();"
                        + " CREATE TABLE old AS SELECT expires FROM t LEFT JOIN (SELECT now() AS at) s ON true WHERE expires <= at",
                "CREATE FUNCTION f(at timestamptz) RETURNS bool IMMUTABLE LANGUAGE plpgsql AS 'BEGIN NULL; RETURN at <= now(); END';"
                        + " DELETE FROM u WHERE expires <= now(); DELETE FROM t WHERE f(expires)",
                "CREATE TABLE a (k int PRIMARY KEY, at timestamptz); INSERT INTO a VALUES (1, '2000-01-01Z');"
                        + " INSERT INTO a VALUES (1, now()) ON CONFLICT (k) DO UPDATE SET at = NULL WHERE a.at <= excluded.at;"
                        + " DELETE FROM t WHERE expires <= now()",
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'DECLARE at timestamptz := now(); BEGIN"
                        + " NEW.n := sign(extract(epoch FROM NEW.expires - at)); RETURN NEW; END';"
                        + " CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f();"
                        + " DELETE FROM u WHERE expires <= now(); UPDATE t SET n = 1",
                "CREATE TABLE a AS SELECT expires FROM t WHERE expires <= now() UNION ALL SELECT * FROM u WHERE expires > now()",
                "CREATE TABLE a AS SELECT expires <= now() FROM (SELECT expires FROM t UNION ALL TABLE u) s",
                "CREATE TABLE a AS SELECT 1 FROM t WHERE expires <= now() UNION ALL SELECT 2 WHERE now() < '2030-01-01Z'",
                "DELETE FROM t WHERE expires > now(); UPDATE t SET expires = now()",
                "CREATE TABLE next AS SELECT expires, now() AS opened FROM t; UPDATE t SET expires = now()"
            })
    void secondSelectionByTimeNeedsOneTime(String sql) throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=require%20-c%20online_dml=on")) {
            server.run("CREATE TABLE t AS SELECT now() AS expires; CREATE TABLE u AS TABLE t");
            TestServer.run(migration, "BEGIN; ALTER TABLE t ADD n int;" + sql);
            server.run("INSERT INTO t VALUES (now())");
            TestServer.assertState("0A000", () -> TestServer.run(migration, "COMMIT"));
        }
    }

    /** The time reaches the new table through each kind of operator. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT id, now() FROM t",
                "SELECT id, (SELECT now()) FROM t",
                "SELECT id, at FROM t LEFT JOIN (SELECT now() AS at) s ON true",
                "SELECT id, now() FROM t UNION ALL SELECT 0, NULL",
                "SELECT id, at FROM t, now() at",
                "SELECT id, at FROM t, (VALUES (1, now()), (2, now())) v (k, at)",
                "SELECT id, (array_agg(now()))[1] FROM t GROUP BY id",
                "SELECT id, first_value(now()) OVER (PARTITION BY id) FROM t"
            })
    void storedTimeIsOneWhenCompared(String query) throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=prefer")) {
            server.run("CREATE TABLE t AS SELECT 1 AS id");
            TestServer.run(migration, "BEGIN; ALTER TABLE t ADD n int; CREATE TABLE a (id, at) AS " + query);
            server.run("INSERT INTO t VALUES (2)");
            assertEquals("1", TestServer.run(migration, "SELECT count(DISTINCT at) FROM a"));
        }
    }

    @Test
    void comparedColumnIsSecondSelection() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=require%20-c%20online_dml=on")) {
            server.run("CREATE TABLE t AS SELECT now() AS expires; CREATE TABLE u AS TABLE t");
            TestServer.run(migration, "BEGIN; CREATE TABLE old AS SELECT * FROM u WHERE expires <= now()");
            server.run("INSERT INTO t VALUES (now())");
            TestServer.run(migration, "ALTER TABLE t ADD at timestamptz DEFAULT now()");
            TestServer.assertState("0A000", () -> TestServer.run(migration, "DELETE FROM t WHERE expires <= at"));
        }
    }

    /** Either statement may be the one with the older time, and no repair evaluates it again. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM t WHERE has_expired(expires)",
                "UPDATE t SET at = now() WHERE has_expired(expires)",
                "UPDATE t SET n = CASE WHEN now() > '2030-01-01Z' THEN 1 END",
                "UPDATE t SET n = coalesce(late, n) FROM (SELECT CASE WHEN now() > '2030-01-01Z' THEN 1 END AS late) s",
                "INSERT INTO t SELECT at FROM (VALUES (timestamptz '2000-01-01Z'), ('2030-01-01Z')) v (at) WHERE at <= now()",
                "INSERT INTO own SELECT at FROM (VALUES (timestamptz '2000-01-01Z'), ('2030-01-01Z')) v (at) WHERE at <= now()",
                "INSERT INTO t SELECT generate_series('2020-01-01Z', now(), '1 year')",
                "INSERT INTO own SELECT generate_series('2020-01-01Z', now(), '1 year')",
                "INSERT INTO own VALUES (CASE WHEN now() > '2030-01-01Z' THEN now() END)",
                "CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION through_field(); UPDATE t SET n = 1",
                "CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION after_date(); UPDATE t SET n = 1",
                "UPDATE t SET n = phase()",
                "INSERT INTO t (n) VALUES (phase())",
                "ALTER TABLE t ADD m int DEFAULT phase()",
                "ALTER TABLE t ADD m bool DEFAULT (now() > '2030-01-01Z')",
                "CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION by_call(); UPDATE t SET n = 1",
                "CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION by_query(); UPDATE t SET n = 1",
                "CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION by_execute(); UPDATE t SET n = 1",
                "CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION by_equality(); UPDATE t SET n = 1"
            })
    void selectionsOnUnrelatedTablesNeedOneTime(String sql) throws SQLException {
        String other = "DELETE FROM u WHERE expires <= now()";
        for (List<String> pair : List.of(List.of(other, sql), List.of(sql, other))) {
            try (TestServer server = new TestServer();
                    Connection migration = server.connect("options=-c%20online_ddl=require%20-c%20online_dml=on")) {
                server.run("""
                        CREATE TABLE t AS SELECT now() AS expires, 0 AS n; CREATE TABLE u AS TABLE t; CREATE TABLE w ();
                        CREATE TYPE moment AS (epoch numeric);
                        CREATE FUNCTION has_expired(at timestamptz) RETURNS bool IMMUTABLE LANGUAGE plpgsql
                        AS 'BEGIN NULL; RETURN at <= now(); END';
                        CREATE FUNCTION through_field() RETURNS trigger LANGUAGE plpgsql AS 'DECLARE m moment; BEGIN
                            m.epoch := extract(epoch FROM now()); NEW.n := sign(NEW.n - m.epoch); RETURN NEW; END';
                        CREATE FUNCTION after_date() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                            IF now() > '2030-01-01Z' THEN NEW.n := NULL; END IF; RETURN NEW; END $$;
                        CREATE FUNCTION phase() RETURNS int STABLE LANGUAGE plpgsql AS $$ BEGIN
                            IF now() > '2030-01-01Z' THEN RETURN 2; END IF; RETURN 1; END $$;
                        CREATE FUNCTION by_call() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                            NEW.n := phase(); RETURN NEW; END $$;
                        CREATE FUNCTION by_query() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE v bool; BEGIN
                            SELECT now() > '2030-01-01Z' INTO v; NEW.n := v::int; RETURN NEW; END $$;
                        CREATE FUNCTION by_execute() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                            EXECUTE 'SELECT (now() > ''2030-01-01Z'')::int' INTO NEW.n; RETURN NEW; END $$;
                        CREATE FUNCTION by_equality() RETURNS trigger LANGUAGE plpgsql AS $$
                        DECLARE today date := current_date; BEGIN
                            IF today = '2030-01-01' THEN NEW.n := NULL; END IF; RETURN NEW; END $$""");
                TestServer.run(
                        migration,
                        "BEGIN; ALTER TABLE t ADD at timestamptz; CREATE TABLE own (at timestamptz);" + pair.get(0));
                server.run("INSERT INTO w DEFAULT VALUES");
                TestServer.assertState(
                        "0A000",
                        () -> TestServer.run(migration, "ALTER TABLE w ADD n int;" + pair.get(1) + "; COMMIT"));
            }
        }
    }

    @Test
    void partialKeySeesOneTime() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=prefer")) {
            server.run("CREATE TABLE t (k int); INSERT INTO t VALUES (1), (1); CREATE TABLE u (id int)");
            TestServer.run(
                    migration, "BEGIN; ALTER TABLE t ADD a timestamptz, ADD b timestamptz; UPDATE t SET a = now()");
            server.run("INSERT INTO u VALUES (1)");
            TestServer.run(migration, "ALTER TABLE u ADD n int; UPDATE t SET b = now()");
            TestServer.assertState(
                    "23505", () -> TestServer.run(migration, "CREATE UNIQUE INDEX ON t (k) WHERE a = b; COMMIT"));
        }
    }

    @Test
    void uniqueKeyRejectsEqualTimes() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=prefer")) {
            server.run("CREATE TABLE t (id int); INSERT INTO t VALUES (1)");
            TestServer.run(migration, "BEGIN; ALTER TABLE t ADD at timestamptz UNIQUE; UPDATE t SET at = now()");
            server.run("INSERT INTO t VALUES (2)");
            TestServer.assertState("23505", () -> TestServer.run(migration, "COMMIT"));
        }
    }

    /** Each migration fails if it runs alone, and would pass if its statements had different times. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET b = now(); ALTER TABLE t ADD CHECK (b > a)",
                "ALTER TABLE t ADD CHECK (b > a); UPDATE t SET b = now()",
                "ALTER TABLE t ADD CHECK (a < now())",
                "ALTER TABLE t ADD CHECK (a < now() OR id > 0); UPDATE t SET id = 0",
                "ALTER TABLE t ADD ms numeric UNIQUE; UPDATE t SET ms = extract(epoch FROM now());"
                        + " ALTER TABLE v ADD n int; INSERT INTO t (ms) VALUES (extract(epoch FROM now()))"
            })
    void constraintSeesOneTime(String sql) throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=prefer")) {
            server.run("CREATE TABLE t AS SELECT 1 AS id; CREATE TABLE u (id int); CREATE TABLE v (id int)");
            TestServer.run(
                    migration, "BEGIN; ALTER TABLE t ADD a timestamptz, ADD b timestamptz; UPDATE t SET a = now()");
            server.run("INSERT INTO u VALUES (1)");
            TestServer.run(migration, "ALTER TABLE u ADD n int");
            server.run("INSERT INTO v VALUES (1)");
            TestServer.assertState(
                    sql.contains("UNIQUE") ? "23505" : "23514", () -> TestServer.run(migration, sql + "; COMMIT"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE t ADD n int; SELECT count(*) FROM t",
                "ALTER TABLE t ADD n int; SELECT pg_total_relation_size('t')",
                "ALTER TABLE t ADD n int; REINDEX TABLE t",
                "UPDATE t SET id = 2; CREATE TYPE e AS ENUM ('a'); ALTER TABLE t ADD n e",
                "UPDATE t SET id = 2; SELECT 1; ALTER TABLE t ADD n int"
            })
    void warnsOnceWhenWritersOfAnAlteredTableWait(String sql) throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=prefer");
                Statement statement = migration.createStatement()) {
            server.run("CREATE TABLE t AS SELECT 1 AS id; SET lock_timeout = '1ms'");
            statement.execute("BEGIN;" + sql + "; SELECT count(*) FROM t");
            assertTrue(statement.getWarnings().getMessage().contains("blocks writers: "));
            assertNull(statement.getWarnings().getNextWarning());
            TestServer.assertState("55P03", () -> server.run("INSERT INTO t VALUES (3)"));
        }
    }

    @Test
    void warnsWhenAnEarlierReadLocksTheAlteredTable() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=prefer");
                Statement statement = migration.createStatement()) {
            server.run("CREATE TABLE t (id int)");
            statement.execute("BEGIN; SELECT count(*) FROM t; ALTER TABLE t ADD n int");
            assertTrue(statement.getWarnings().getMessage().contains("has already read the table"));
        }
    }

    /** The migration cannot follow the writer, so it blocks, unless it would then discard the writer's row. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            prefer  | ALTER TABLE t ADD n int                   |
            prefer  | ALTER TABLE t ALTER v TYPE text           |
            prefer  | DO 'BEGIN ALTER TABLE t ADD n int; END'   |
            prefer  | UPDATE t SET v = 0; CREATE INDEX ON t (v) |
            prefer  | DROP TABLE t                              | 40001
            prefer  | TRUNCATE t                                | 40001
            prefer  | ALTER TABLE t ADD n int; TRUNCATE t       | 40001
            prefer  | ALTER TABLE t DROP v                      | 40001
            prefer  | ALTER TABLE t RENAME TO old               | 40001
            require | ALTER TABLE t ADD n int                   | 0A000
            """)
    void staleReadBeforeCopy(String setting, String ddl, @Nullable String error) throws SQLException, IOException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=" + setting);
                Statement statement = migration.createStatement()) {
            server.run("CREATE TABLE t (id int, v int); CREATE TABLE copy (id int, v int)");
            statement.execute("BEGIN; INSERT INTO copy TABLE t");
            migration
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn("COPY copy FROM STDIN", new StringReader("1\t1\n"));
            server.run("INSERT INTO t VALUES (2, 2); SET lock_timeout = '1ms'");
            if (error == null) {
                statement.execute(ddl);
                assertTrue(statement.getWarnings().getMessage().contains("cannot be repeated"));
                TestServer.assertState("55P03", () -> server.run("INSERT INTO t VALUES (3)"));
                statement.execute("COMMIT");
            } else {
                TestServer.assertState(error, () -> statement.execute(ddl + "; COMMIT"));
                statement.execute("ROLLBACK");
            }
            assertEquals("2", server.run("SELECT id FROM t"));
            assertEquals(error == null ? "1" : "0", server.run("SELECT count(*) FROM copy"));
        }
    }

    /** Each routine reaches the changed object in another way, and both rows must show its new meaning. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            BEGIN RETURN g(i); END                              | CREATE FUNCTION g(int) RETURNS int RETURN 2
            BEGIN RETURN (SELECT g(i)); END                     | CREATE FUNCTION g(int) RETURNS int RETURN 2
            BEGIN EXECUTE 'SELECT g(1)' INTO i; RETURN i; END | CREATE FUNCTION g(int) RETURNS int RETURN 2
            BEGIN RETURN cardinality(enum_range(NULL::e)); END  | ALTER TYPE e ADD VALUE 'b'
            DECLARE r o%ROWTYPE; BEGIN r := jsonb_populate_record(r, '{}'); RETURN length(r::text) - 1; END | ALTER TABLE o ADD b int
            """)
    void allRowsUseOneMeaningOfAName(String body, String change) throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=require")) {
            server.run("""
                    CREATE TABLE t AS SELECT 1 AS id; CREATE TABLE o (a int); CREATE TYPE e AS ENUM ('a');
                    CREATE FUNCTION g(bigint) RETURNS int RETURN 1;
                    CREATE FUNCTION f(i int) RETURNS int LANGUAGE plpgsql AS $$""" + body + "$$");
            TestServer.run(migration, "BEGIN; ALTER TABLE t ADD n int; UPDATE t SET n = f(id)");
            server.run(change);
            server.run("INSERT INTO t VALUES (2)");
            TestServer.run(migration, "COMMIT");
            assertEquals("2,2", server.run("SELECT n FROM t"));
        }
    }

    @Test
    void validationAcceptsNewerRows() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=require")) {
            server.run("CREATE TABLE t (at timestamptz); ALTER TABLE t ADD CONSTRAINT k CHECK (at <= now()) NOT VALID");
            TestServer.run(migration, "BEGIN; CREATE TABLE other ()");
            server.run("INSERT INTO t VALUES (now())");
            TestServer.run(migration, "ALTER TABLE t VALIDATE CONSTRAINT k; COMMIT");
            assertEquals("t", server.run("SELECT convalidated FROM pg_constraint WHERE conname = 'k'"));
        }
    }

    @Test
    void repairSendsNoNotices() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=require");
                Statement statement = migration.createStatement()) {
            server.run("""
                    CREATE TABLE t AS SELECT 1 AS id;
                    CREATE FUNCTION f(i int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE 'row'; RETURN i; END $$""");
            statement.execute("BEGIN; ALTER TABLE t ADD n int; UPDATE t SET n = f(id)");
            assertEquals("row", statement.getWarnings().getMessage());
            server.run("UPDATE t SET id = 2");
            statement.execute("COMMIT");
            assertNull(statement.getWarnings());
            assertEquals("2", server.run("SELECT n FROM t"));
        }
    }

    @Test
    void writesToOtherTablesDoNotMoveTheTime() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=require")) {
            server.run("CREATE TABLE other (id int)");
            TestServer.run(migration, "BEGIN; CREATE TABLE mark AS SELECT now() AS at");
            server.run("INSERT INTO other VALUES (1)");
            TestServer.run(migration, "ALTER TABLE mark ADD n int; DELETE FROM mark WHERE at < now(); COMMIT");
            assertEquals("1", server.run("SELECT count(*) FROM mark"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "simple", "extended"})
    void fallbackWarnsAndIsCounted(String protocol) throws SQLException {
        String address = "mem:" + UUID.randomUUID();
        try (TestServer server = new TestServer(address + ";keep_open=false;listen=0");
                Connection migration = connect(server, address, protocol);
                Statement statement = migration.createStatement()) {
            server.run("""
                    CREATE TABLE t (id int); CREATE TABLE odd (id int); INSERT INTO t VALUES (2);
                    CREATE FUNCTION f(i int) RETURNS int LANGUAGE plpgsql
                    AS $$ BEGIN IF i % 2 = 1 THEN INSERT INTO odd VALUES (i); END IF; RETURN i; END $$""");
            statement.execute("SET online_ddl = prefer");
            statement.execute("BEGIN; DO $$ BEGIN RAISE NOTICE 'once'; END $$; CREATE TABLE created ()");
            statement.execute("ALTER TABLE t ADD n int; UPDATE t SET n = f(id)");
            String oid = TestServer.run(migration, "SELECT 'created'::regclass::oid");
            server.run("INSERT INTO t VALUES (3)");
            statement.execute("COMMIT");
            SQLWarning warning = statement.getWarnings();
            assertEquals("01000", warning.getSQLState());
            assertTrue(
                    warning.getMessage().contains("statement \"UPDATE t SET n = f(id)\" blocks writers: "),
                    warning.getMessage());
            assertNull(warning.getNextWarning());
            assertEquals(oid + ",3", server.run("SELECT 'created'::regclass::oid, id FROM odd"));
            assertEquals(
                    "1",
                    server.run(
                            "SELECT value::int FROM information_schema.tarn_metrics WHERE name = 'migrations.fallbacks'"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "extended"})
    void noRowIsNewerThanTheTimeThatTheClientHasRead(String protocol) throws SQLException {
        String address = "mem:" + UUID.randomUUID();
        try (TestServer server = new TestServer(address + ";keep_open=false;listen=0");
                Connection migration = connect(server, address, protocol)) {
            server.run("CREATE TABLE t (at timestamptz DEFAULT now()); SET lock_timeout = '1ms'");
            TestServer.run(migration, "SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n int");
            server.run("INSERT INTO t DEFAULT VALUES");
            String now = TestServer.run(migration, "SELECT now()::text");
            TestServer.assertState("55P03", () -> server.run("INSERT INTO t DEFAULT VALUES"));
            TestServer.run(migration, "DELETE FROM t WHERE at > '" + now + "'; COMMIT");
            assertEquals("1", server.run("SELECT count(*) FROM t"));
        }
    }

    @Test
    void timeThatTheClientHasReadBeforeTheFirstDdlStays() throws SQLException {
        try (TestServer server = new TestServer();
                Connection migration = server.connect("options=-c%20online_ddl=prefer");
                Statement statement = migration.createStatement()) {
            server.run("CREATE TABLE t (at timestamptz DEFAULT now()); SET lock_timeout = '1ms'");
            statement.execute("BEGIN");
            String now = TestServer.run(migration, "SELECT now()::text");
            statement.execute("ALTER TABLE t ADD n int");
            assertEquals("01000", statement.getWarnings().getSQLState());
            TestServer.assertState("55P03", () -> server.run("INSERT INTO t DEFAULT VALUES"));
            assertEquals(now, TestServer.run(migration, "SELECT now()::text"));
            statement.execute("COMMIT; BEGIN; ALTER TABLE t ADD m int");
            server.run("INSERT INTO t DEFAULT VALUES");
        }
    }

    private static Connection connect(TestServer server, String address, String protocol) throws SQLException {
        return protocol.equals("embedded")
                ? DriverManager.getConnection("jdbc:tarn:" + address)
                : server.connect("preferQueryMode=" + protocol);
    }

    /** Returns the result, or null after rolling back a migration that {@code require} has rejected. */
    private static @Nullable String runUnlessRejected(Connection migration, String line, String setting) {
        try {
            return run(migration, line);
        } catch (CompletionException e) {
            if (!(setting.equals("require")
                    && e.getCause() instanceof SQLException error
                    && "0A000".equals(error.getSQLState()))) {
                throw e;
            }
            run(migration, "M: ROLLBACK");
            return null;
        }
    }

    private static String run(Connection connection, String line) {
        String[] step = line.substring("M: ".length()).split(" --> ", 2);
        try {
            String values = TestServer.run(connection, step[0]);
            assertEquals(step.length > 1 ? step[1] : values, values, line);
            return values;
        } catch (SQLException e) {
            throw new CompletionException(line, e);
        }
    }
}

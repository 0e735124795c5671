package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.PostgresServer;

/** Tests of servers with several databases. */
class DatabasesTest {
    private static final String NAMES = "SELECT datname FROM pg_database WHERE oid > 5 ORDER BY 1";

    @TempDir
    Path directory;

    private interface Connector {
        Connection connect(String database, String user) throws SQLException;

        /** Runs statements in a new session of the administrator, and returns the last result. */
        default String in(String database, String... statements) throws SQLException {
            try (Connection connection = connect(database, "tarn")) {
                String result = "";
                for (String sql : statements) {
                    result = run(connection, sql);
                }
                return result;
            }
        }
    }

    private static Connector overNetwork(String port) {
        return (database, user) -> DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/" + database, user, TestServer.PASSWORD);
    }

    private static Connector inProcess(Object address) {
        return (database, user) -> DriverManager.getConnection(
                InProcessSocketFactory.url(address.toString()).replaceFirst("/tarn\\?", "/" + database + "?"),
                user,
                "");
    }

    @Test
    void behavesLikePostgres() throws SQLException {
        try (TestServer server = new TestServer()) {
            scenario(overNetwork("" + server.port));
        }
    }

    @Test
    void onlyAdministratorCopiesUnfinishedStatement() throws SQLException {
        try (TestServer server = new TestServer()) {
            Connector connector = overNetwork("" + server.port);
            connector.in("tarn", "CREATE DATABASE source IS_TEMPLATE true", "CREATE ROLE copier CREATEDB");
            connector.in(
                    "source",
                    "CREATE TABLE t AS SELECT generate_series(1, 5000) n",
                    "UPDATE t SET n = abs(n) ONLINE NOWAIT WITH (max_rows_per_second = 1)");
            assertState(
                    "55006", () -> connector.in("tarn", "SET ROLE copier", "CREATE DATABASE copied TEMPLATE source"));
            connector.in("tarn", "CREATE DATABASE copied TEMPLATE source");
        }
    }

    @Test
    @Tag("slow")
    void behavesLikePostgresInProcessAndOnDisk() throws SQLException {
        try (Connection keeper = DriverManager.getConnection("jdbc:tarn:" + directory)) {
            scenario(inProcess(directory));
        }
    }

    @Test
    @Tag("interop")
    void postgresIsTheControl() throws SQLException {
        scenario((database, user) -> DriverManager.getConnection(
                PostgresServer.url().replaceFirst("(\\d)/.*", "$1/" + database),
                user.equals("tarn") ? "postgres" : user,
                ""));
    }

    private static void scenario(Connector server) throws SQLException {
        try (Connection admin = server.connect("postgres", "tarn")) {
            run(admin, "CREATE USER d_owner PASSWORD '" + TestServer.PASSWORD + "'");
            run(
                    admin,
                    "CREATE DATABASE d_app WITH OWNER = d_owner ENCODING 'utf8' TEMPLATE template0 CONNECTION LIMIT 1");
            run(admin, "ALTER DATABASE d_app SET search_path TO extra, public");
            settingsAndComments(server, admin);
            assertState("42P04", () -> run(admin, "CREATE DATABASE d_app"));
            assertState("3D000", () -> run(admin, "CREATE DATABASE d_x TEMPLATE d_none"));
            assertState("42704", () -> run(admin, "CREATE DATABASE d_x OWNER d_none"));
            assertState("42601", () -> run(admin, "CREATE DATABASE d_x color red"));
            assertState("25001", () -> run(admin, "DO 'BEGIN CREATE DATABASE d_x; END'"));
            assertState("25001", () -> server.in("postgres", "BEGIN", "DROP DATABASE d_app"));
            assertState("55006", () -> run(admin, "DROP DATABASE postgres"));
            assertState("42809", () -> run(admin, "DROP DATABASE template1"));
            assertState("3D000", () -> run(admin, "DROP DATABASE d_none"));
            assertState("55000", () -> server.in("template0"));
            assertState("3D000", () -> server.in("d_none"));
            run(admin, "DROP DATABASE IF EXISTS d_none");

            try (Connection owner = server.connect("d_app", "d_owner")) {
                assertState("53300", () -> server.connect("d_app", "d_owner"));
                assertState("42501", () -> run(owner, "CREATE DATABASE d_x"));
                run(owner, "CREATE TABLE t (id serial PRIMARY KEY); INSERT INTO t DEFAULT VALUES");
                assertEquals(
                        "d_app,extra, public,1,d_app,t",
                        run(
                                owner,
                                "SELECT current_database(), current_setting('search_path'), id, table_catalog,"
                                        + " 'd_app.public.t'::regclass FROM d_app.public.t, information_schema.tables WHERE table_name = 't'"));
                assertEquals(
                        "d_app",
                        run(
                                admin,
                                "SELECT datname FROM pg_stat_activity WHERE usename = 'd_owner' AND datid = (SELECT oid FROM pg_database WHERE datname = 'd_app') LIMIT 1"));
            }
            assertState("42P01", () -> run(admin, "SELECT nextval('t_id_seq')"));
            run(admin, "CREATE DATABASE d_copy TEMPLATE d_app");
            assertEquals("2", server.in("d_copy", "INSERT INTO t DEFAULT VALUES RETURNING id"));
            assertEquals("1", server.in("d_app", "TABLE t"));
            assertEquals(
                    "t,f",
                    run(
                            admin,
                            "SELECT pg_database_size('d_copy') > 0, has_database_privilege('d_owner', 'd_copy', 'create')"));

            // Roles are shared, and change with the transaction of any database.
            try (Connection copy = server.connect("d_copy", "tarn")) {
                String count = "SELECT count(*) FROM pg_roles WHERE rolname = 'd_user'";
                run(copy, "BEGIN; CREATE USER d_user; ROLLBACK");
                run(
                        copy,
                        "BEGIN; CREATE USER d_user PASSWORD '" + TestServer.PASSWORD
                                + "'; GRANT SELECT ON t TO d_user");
                assertEquals("0", run(admin, count));
                assertState("55P03", () -> server.in("d_app", "SET lock_timeout = 1", "CREATE USER d_user"));
                run(copy, "COMMIT");
                assertEquals("1", run(admin, count));
                assertState("2BP01", () -> run(admin, "DROP USER d_user"));
                assertEquals(
                        "d_copy",
                        run(
                                admin,
                                "SELECT datname FROM pg_shdepend JOIN pg_database d ON d.oid = dbid WHERE refobjid = 'd_user'::regrole"));
                run(copy, "BEGIN; GRANT UPDATE ON t TO d_user; SAVEPOINT s; ALTER USER d_user LOGIN; ROLLBACK TO s");
                run(admin, "ALTER USER d_user PASSWORD '" + TestServer.PASSWORD + "'");
                run(copy, "COMMIT");
                assertEquals(
                        "t",
                        run(admin, "SELECT passwd LIKE 'SCRAM-SHA-256$%' FROM pg_shadow WHERE usename = 'd_user'"));
                run(admin, "REVOKE CONNECT ON DATABASE d_copy FROM PUBLIC");
                assertState("42501", () -> server.connect("d_copy", "d_user"));
                server.connect("d_app", "d_user").close();
                run(copy, "DROP OWNED BY d_user");
                run(copy, "BEGIN; GRANT INSERT ON t TO d_user");
                assertState("55P03", () -> server.in("d_app", "SET lock_timeout = 1", "DROP USER d_user"));
                run(admin, "DROP DATABASE d_copy WITH (FORCE)");
                assertFalse(copy.isValid(10));
            }
            run(admin, "DROP USER d_user");
            run(admin, "ALTER DATABASE d_app RENAME TO d_new");
            assertEquals("d_new", server.in("d_new", "SELECT current_catalog FROM t"));
            server.in("d_new", "BEGIN", "REASSIGN OWNED BY d_owner TO CURRENT_USER", "DROP USER d_owner", "COMMIT");
            assertEquals("10", run(admin, "SELECT datdba FROM pg_database WHERE datname = 'd_new'"));
            run(admin, "DROP DATABASE d_new");
        }
    }

    private static void settingsAndComments(Connector server, Connection admin) throws SQLException {
        run(admin, "CREATE DATABASE d_set TEMPLATE template0 ENCODING 'unicode' LC_COLLATE 'C' LC_CTYPE 'C'");
        run(admin, "CREATE ROLE d_group; CREATE USER d_member IN ROLE d_group PASSWORD '" + TestServer.PASSWORD + "'");
        run(admin, """
                ALTER ROLE ALL IN DATABASE d_set SET a.x = 'database'; ALTER DATABASE d_set SET a.y = 'database';
                ALTER DATABASE d_set SET a.z = 'database'; ALTER ROLE d_member SET a.y = 'role';
                ALTER USER d_member SET a.z TO 'role'; ALTER ROLE d_member IN DATABASE d_set SET a.z = 'both';
                ALTER ROLE d_member SET session_replication_role = replica; ALTER ROLE d_member SET ROLE d_group;
                COMMENT ON DATABASE d_set IS 'it''s mine'; COMMENT ON ROLE d_group IS 'staff'""");
        String show =
                "SELECT current_user, current_setting('a.x', true), current_setting('a.y'), current_setting('a.z'),"
                        + " current_setting('session_replication_role')";
        try (Connection member = server.connect("d_set", "d_member")) {
            assertEquals("d_group,database,role,both,replica", run(member, show));
            run(member, "SET a.z = 1; SET ROLE NONE; RESET ALL");
            assertEquals("d_member,database,role,both,replica", run(member, show));
            for (String sql : List.of(
                    "ALTER ROLE d_group SET work_mem = 100",
                    "ALTER ROLE d_member SET a.x = 1",
                    "ALTER ROLE d_member SET session_replication_role = replica",
                    "ALTER ROLE d_member RESET session_replication_role",
                    "ALTER ROLE ALL IN DATABASE d_set RESET ALL",
                    "COMMENT ON DATABASE d_set IS NULL",
                    "COMMENT ON ROLE d_member IS 'me'")) {
                assertState("42501", () -> run(member, sql));
            }
            assertState("3D000", () -> run(member, "ALTER ROLE d_member IN DATABASE d_none RESET ALL"));
            assertState("22023", () -> run(member, "ALTER ROLE d_member SET work_mem = 'much'"));
            run(member, "ALTER ROLE CURRENT_USER RESET ALL; ALTER ROLE d_member SET TIME ZONE 'Asia/Tokyo'");
        }
        assertEquals(
                "TimeZone=Asia/Tokyo,a.y=role,a.z=role,session_replication_role=replica",
                run(admin, "SELECT unnest(rolconfig) FROM pg_roles WHERE rolname = 'd_member' ORDER BY 1"));
        assertEquals(
                "it's mine,staff",
                server.in(
                        "d_set",
                        "SELECT shobj_description(oid, 'pg_database'), (SELECT description FROM pg_shdescription WHERE objoid ="
                                + " 'd_group'::regrole) FROM pg_database WHERE datname = 'd_set'"));
        run(admin, "DROP DATABASE d_set");
        assertEquals("0", run(admin, "SELECT setdatabase FROM pg_db_role_setting WHERE setrole = 'd_member'::regrole"));
        run(admin, "DROP ROLE d_member, d_group");
    }

    @Test
    @Tag("slow")
    void convertsOnlyAsciiLettersInLocaleC() throws Exception {
        Connector server = inProcess(directory);
        server.in("postgres", "CREATE DATABASE c_locale ENCODING 'UTF8' TEMPLATE template0 LOCALE 'C'");
        server.in(
                "c_locale",
                "CREATE TABLE t (a text PRIMARY KEY, b varchar(9) CHECK (upper(b) <> 'É'))",
                "CREATE UNIQUE INDEX ON t (lower(a))",
                "INSERT INTO t VALUES ('Éa', 'é'), ('éa', 'b')");
        server.in("postgres", "CREATE DATABASE c_copy TEMPLATE c_locale");
        for (String name : List.of("c_locale", "c_copy")) {
            assertEquals(
                    "C,C",
                    server.in(name, "SELECT datcollate, datctype FROM pg_database WHERE datname = current_database()"));
            assertEquals(
                    "éA,éA,É,false,false",
                    server.in(
                            name,
                            "SELECT upper('éa'), upper(a), upper('é' COLLATE pg_c_utf8), (a ILIKE 'ÉA')::text, ('é' ~ '[[:alpha:]]')::text FROM t WHERE lower(a) = 'éa' AND a = 'éa'"));
            assertEquals(
                    "2",
                    server.in(
                            name,
                            "WITH RECURSIVE r (s) AS (SELECT 'x' UNION SELECT a FROM r, t WHERE b = 'b') SELECT count(*) FROM r"));
            assertState("23505", () -> server.in(name, "INSERT INTO t VALUES ('ÉA')"));
        }
        server.in("postgres", "DROP DATABASE c_copy", "DROP DATABASE c_locale");
    }

    @Test
    @Tag("slow")
    void rejectsDatabaseInUseAndOtherLocales() throws SQLException {
        try (TestServer server = new TestServer()) {
            server.run("CREATE DATABASE app LC_COLLATE 'C' LC_CTYPE 'en_US.UTF-8'");
            server.run("CREATE DATABASE ascii TEMPLATE template0 LOCALE_PROVIDER libc LOCALE 'C'");
            try (Connection client = overNetwork("" + server.port).connect("ascii", "tarn")) {
                assertEquals("Aé", run(client, "SELECT upper('aé')"));
            }
            try (Connection client = overNetwork("" + server.port).connect("app", "tarn")) {
                assertState("55006", () -> server.run("DROP DATABASE app"));
                run(client, "CREATE DATABASE copied TEMPLATE app");
                assertEquals(
                        "C,en_US.UTF-8",
                        run(client, "SELECT datcollate, datctype FROM pg_database WHERE datname = 'copied'"));
                for (String sql : List.of(
                        "CREATE DATABASE x ENCODING 'LATIN1'",
                        "CREATE DATABASE x LC_COLLATE 'en_US.UTF-8'",
                        "CREATE DATABASE x LOCALE 'de_DE.UTF-8'",
                        "DROP DATABASE tarn")) {
                    assertState("0A000", () -> run(client, sql));
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void copiesSurviveTheirTemplateAndRestarts() throws Exception {
        Connector server = inProcess(directory); // Each call opens and closes all databases.
        server.in("template1", "CREATE TABLE t (id int PRIMARY KEY, v text)", "CREATE INDEX ON t (v)");
        server.in("postgres", "CREATE DATABASE a");
        server.in(
                "a",
                "INSERT INTO t SELECT i, md5(i::text) FROM generate_series(1, 20000) i",
                "CHECKPOINT",
                "INSERT INTO t SELECT i, repeat(md5(i::text), 1 + i % 2 * 200) FROM generate_series(-500, 0) i",
                "CREATE TEMP TABLE scratch AS SELECT 1 AS n",
                "CREATE DATABASE b TEMPLATE a",
                "DELETE FROM t",
                "VACUUM FULL");
        server.in("b", "CREATE USER u", "DROP DATABASE a");
        assertEquals("20501,1", server.in("b", "SELECT count(*), count(*) FILTER (WHERE v = md5('7')) FROM t"));
        assertFalse(server.in("b", "CHECK TABLE t").isEmpty());
        assertEquals("b,tarn", server.in("tarn", NAMES));
        assertEquals(3, list(directory.resolve("databases")).size());
    }

    @Test
    @Tag("slow")
    void backupCoversAllDatabases() throws Exception {
        for (String address : List.of(directory.resolve("old").toString(), "mem:backupCoversAllDatabases")) {
            Path files = Files.createTempDirectory(directory, "files");
            Connector server = inProcess(address + ";allowed_locations=" + files);
            server.in("tarn", "CREATE USER u", "CREATE DATABASE a OWNER u", "CREATE DATABASE b");
            server.in("postgres", "CREATE TABLE t AS SELECT 5 AS n");
            server.in(
                    "a", "CREATE TABLE t AS SELECT 7 AS n", "ALTER TABLE t OWNER TO u", "BACKUP TO '" + files + "/a'");
            server.in(
                    "tarn",
                    "BACKUP TO '" + files + "/main'",
                    "RESTORE FROM '" + files + "/main' TO '" + files + "/new'",
                    "RESTORE FROM '" + files + "/a' TO '" + files + "/alone'",
                    "SHUTDOWN");
            Connector restored = inProcess(files.resolve("new"));
            assertEquals("a,7", restored.in("a", "SELECT current_database(), n FROM t"));
            assertEquals("5", restored.in("postgres", "TABLE t"));
            assertEquals("a,b,tarn", restored.in("b", NAMES));
            assertEquals("tarn", inProcess(files.resolve("alone")).in("tarn", "TABLE t", NAMES));
        }
    }

    @Test
    @Tag("slow")
    void archiveCoversAllDatabases() throws Exception {
        Connector server = inProcess(directory.resolve("old") + ";allowed_locations=" + directory);
        String backups = "'" + directory + "/backups'";
        String restore = "RESTORE FROM " + backups + " TO '" + directory + "/%s' %s";
        server.in("tarn", "CREATE DATABASE a", "SET DATABASE archive " + backups);
        server.in("a", "CREATE TABLE t AS SELECT 1 AS n");
        String csn =
                server.in("tarn", "BACKUP TO " + backups, "SELECT confirmed_csn FROM information_schema.tarn_database");
        server.in("a", "UPDATE t SET n = 2", "CREATE DATABASE b TEMPLATE a");
        server.in("b", "CREATE ROLE r", "ALTER TABLE t OWNER TO r", "UPDATE t SET n = 3");
        String time = server.in("a", "SELECT clock_timestamp()::text");
        server.in("b", "UPDATE t SET n = 4");
        server.in("tarn", restore.formatted("latest", ""), "DROP DATABASE a");
        server.in("tarn", restore.formatted("then", "WITH (time = '" + time + "')"));
        server.in("tarn", restore.formatted("first", "WITH (csn = " + csn + ")"));
        assertEquals("2", inProcess(directory.resolve("latest")).in("a", "TABLE t"));
        assertEquals("4", inProcess(directory.resolve("latest")).in("b", "TABLE t"));
        assertEquals("2", inProcess(directory.resolve("then")).in("a", "TABLE t"));
        assertEquals("3", inProcess(directory.resolve("then")).in("b", "TABLE t"));
        assertEquals("1", inProcess(directory.resolve("first")).in("a", "TABLE t"));
        assertEquals("a,tarn", inProcess(directory.resolve("first")).in("a", NAMES));

        server.in("tarn", "BACKUP TO " + backups + " RETAIN 1 VERSIONS", restore.formatted("retained", ""));
        assertEquals("4", inProcess(directory.resolve("retained")).in("b", "TABLE t"));
        try (Stream<Path> files = Files.walk(directory.resolve("backups"))) {
            assertEquals(
                    2, files.filter(file -> file.toString().endsWith(".backup")).count());
        }
    }

    @Test
    @Tag("slow")
    void concurrentClientsCreateAndDropDatabasesAndRoles() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(4);
        try (TestServer test = new TestServer(directory + ";listen=0")) {
            Connector server = overNetwork("" + test.port);
            List<Callable<String>> clients = new ArrayList<>();
            for (String name : List.of("a", "b", "c", "d")) {
                clients.add(() -> {
                    for (int i = 0; i < 4; i++) {
                        server.in("postgres", "CREATE DATABASE " + name);
                        server.in(
                                name,
                                "CREATE ROLE " + name + i,
                                "CREATE TABLE t (n int)",
                                "GRANT ALL ON t TO " + name + i);
                        server.in("postgres", "DROP DATABASE " + name, i == 0 ? "SELECT 1" : "DROP ROLE " + name + i);
                    }
                    return name;
                });
            }
            for (Future<String> client : pool.invokeAll(clients)) {
                client.get();
            }
            assertEquals(
                    "a0,b0,c0,d0,tarn", test.run("SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_' ORDER BY 1"));
            assertEquals("5", test.run("SELECT count(DISTINCT oid) FROM pg_roles WHERE rolname !~ '^pg_'"));
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    @Tag("slow")
    void forceDropsDatabaseWhoseClientsReconnect() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(4);
        Connector server = inProcess("mem:forced");
        try (Connection admin = DriverManager.getConnection("jdbc:tarn:mem:forced;keep_open=false")) {
            run(admin, "CREATE DATABASE app");
            CountDownLatch connected = new CountDownLatch(4);
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                clients.add(pool.submit(() -> {
                    while (!pool.isShutdown()) {
                        try (Connection client = server.connect("app", "tarn")) {
                            connected.countDown();
                            run(client, "SELECT pg_sleep(60)");
                        } catch (SQLException e) {
                            if ("3D000".equals(e.getSQLState())) {
                                return;
                            }
                        }
                    }
                }));
            }
            connected.await();
            run(admin, "DROP DATABASE app WITH (FORCE)");
            for (Future<?> client : clients) {
                client.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void loginWaitsForDrop() throws Exception {
        Connector server = inProcess("mem:dropping");
        try (Connection admin = DriverManager.getConnection("jdbc:tarn:mem:dropping;keep_open=false")) {
            run(admin, "CREATE DATABASE app");
            Future<?> drop;
            Future<?> login;
            try (Connection client = server.connect("app", "tarn")) {
                drop = startAndAwait("awaitUnused", () -> run(admin, "DROP DATABASE app"));
                login = startAndAwait("logIn", () -> {
                    assertState("3D000", () -> server.connect("app", "tarn"));
                    return null;
                });
                assertEquals("1", run(client, "SELECT 1"));
            }
            drop.get();
            login.get();
        }
    }

    /** Starts a task, and returns when it has ended or some thread is blocked in a method. */
    private static Future<?> startAndAwait(String method, Callable<?> body) {
        FutureTask<?> task = new FutureTask<>(body);
        new Thread(task).start();
        while (!task.isDone()
                && Thread.getAllStackTraces().values().stream()
                        .filter(stack ->
                                stack.length > 0 && stack[0].getMethodName().equals("park"))
                        .flatMap(Arrays::stream)
                        .noneMatch(frame -> frame.getMethodName().equals(method))) {
            Thread.onSpinWait();
        }
        return task;
    }

    @Test
    @Tag("slow")
    void databasesShareOneMemoryPool() throws SQLException {
        try (TestServer server = new TestServer();
                Connection other = overNetwork("" + server.port).connect("postgres", "tarn")) {
            String used = "SELECT transaction_bytes > 100000 FROM information_schema.tarn_database";
            run(other, "CREATE TABLE t (v text)");
            run(other, "BEGIN; INSERT INTO t SELECT repeat('x', 1000) FROM generate_series(1, 200)");
            assertTrue(server.run(used).startsWith("t"));
            run(other, "ROLLBACK");
            assertTrue(server.run(used).startsWith("f"));
        }
    }

    private static List<Path> list(Path path) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.toList();
        }
    }
}

package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.largeobject.LargeObject;
import org.postgresql.largeobject.LargeObjectManager;

/** Large objects through pgjdbc, which uses the fast-path call. */
class LargeObjectTest {
    private TestServer server;

    @Entity(name = "doc")
    static class Doc {
        @Id
        long id = 1;

        @Lob
        String body = "größe ".repeat(5000);

        @Lob
        byte[] image = {0, 1, 2};
    }

    @BeforeEach
    void start() throws SQLException {
        server = new TestServer("mem:;listen=0;default_engine=lsm");
    }

    @AfterEach
    void stop() throws SQLException {
        server.close();
    }

    private Connection begin() throws SQLException {
        Connection connection = server.connect("");
        connection.setAutoCommit(false);
        return connection;
    }

    private static LargeObjectManager manager(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getLargeObjectAPI();
    }

    @Test
    void errorsDoNotNameHiddenTables() throws SQLException {
        server.run("CREATE USER u; SELECT lo_create(1), lo_create(2)");
        try (Connection first = begin();
                Connection second = begin()) {
            String serializable = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; ";
            assertFailure(first, "SET ROLE u; TABLE pg_largeobject", "permission denied for table pg_largeobject");
            execute(first, "SELECT lo_put(1, 0, 'a')");
            assertFailure(second, "SET lock_timeout = 1; SELECT lo_unlink(1)", "on large object 1, blocked by");
            execute(second, serializable + "SELECT lo_get(1)");
            first.commit();
            assertFailure(second, "SELECT lo_unlink(1)", "Large object 1 was changed");
            execute(second, serializable + "SELECT lo_get(1), lo_put(2, 0, 'b')");
            execute(first, serializable + "SELECT lo_get(2), lo_put(1, 0, 'c'); COMMIT");
            assertFailure(second, "COMMIT", "changed large object 1, which");
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void assertFailure(Connection connection, String sql, String text) throws SQLException {
        String message =
                assertThrows(SQLException.class, () -> execute(connection, sql)).getMessage();
        assertTrue(message.contains(text) && !message.contains("large_object"), message);
        connection.rollback();
    }

    @Test
    void storesJpaLobs() {
        try (SessionFactory factory = new Configuration()
                .addAnnotatedClass(Doc.class)
                .setProperty("hibernate.connection.url", server.url(""))
                .setProperty("hibernate.connection.username", "tarn")
                .setProperty("hibernate.connection.password", TestServer.PASSWORD)
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .buildSessionFactory()) {
            factory.inTransaction(session -> session.persist(new Doc()));
            factory.inTransaction(session -> session.find(Doc.class, 1L).body += "end");
            Doc found = factory.fromTransaction(session -> session.find(Doc.class, 1L));
            assertEquals(new Doc().body + "end", found.body);
            assertArrayEquals(new Doc().image, found.image);
        }
    }

    @Test
    void behavesLikeByteArray() throws SQLException {
        Random random = new Random(1);
        byte[] model = new byte[0];
        try (Connection connection = begin()) {
            LargeObject object = manager(connection).open(manager(connection).createLO());
            for (int i = 0; i < 150; i++) {
                int offset = random.nextInt(6) * 2048 + Math.max(0, random.nextInt(3000) - 1000);
                byte[] data = new byte[1 + random.nextInt(5000)];
                random.nextBytes(data);
                if (random.nextInt(4) == 0) {
                    object.truncate(offset);
                    model = Arrays.copyOf(model, offset);
                } else {
                    object.seek(offset);
                    object.write(data);
                    model = Arrays.copyOf(model, Math.max(model.length, offset + data.length));
                    System.arraycopy(data, 0, model, offset, data.length);
                }
                int from = random.nextInt(model.length + 1);
                object.seek(from);
                assertArrayEquals(Arrays.copyOfRange(model, from, model.length), object.read(model.length));
                assertEquals(model.length, object.size64());
            }
        }
    }

    @Test
    void readerKeepsItsSnapshot() throws SQLException {
        server.run("SELECT lo_from_bytea(7, 'before')");
        try (Connection connection = begin()) {
            LargeObject object = manager(connection).open(7L, LargeObjectManager.READ);
            server.run("CHECKPOINT; SELECT lo_put(7, 0, 'after!'); SELECT lo_unlink(7)");
            server.run("VACUUM");
            assertArrayEquals(new byte[] {'b', 'e', 'f', 'o', 'r', 'e'}, object.read(100));
        }
    }

    @Test
    void firstWritersDoNotWaitForEachOther() throws SQLException {
        try (Connection first = begin();
                Connection second = begin()) {
            run(second, "SELECT count(*) FROM pg_largeobject_metadata");
            run(first, "SELECT lo_from_bytea(0, 'a')");
            run(second, "SELECT lo_from_bytea(0, 'b')");
            second.commit();
            first.rollback();
        }
        assertEquals("b", server.run("SELECT encode(lo_get(oid), 'escape') FROM pg_largeobject_metadata"));
    }

    @Test
    void firstObjectNeedsNoRetry() throws SQLException {
        server.run("SET default_transaction_isolation = serializable");
        assertState("22012", () -> server.run("SELECT lo_create(i)::int / (2 - i) FROM generate_series(1, 2) i"));
        assertEquals("7", server.run("SELECT lo_from_bytea(7, 'a')"));
    }

    @Test
    void outdatedSnapshotCannotWrite() throws SQLException {
        server.run("SELECT lo_from_bytea(7, 'ab')");
        for (String change : List.of("SELECT lo_put(7, 5000, 'x')", "SELECT lo_unlink(7)")) {
            try (Connection connection = begin()) {
                run(connection, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT lo_get(7)");
                server.run("SELECT lo_put(7, 0, 'c')");
                assertState("40001", () -> run(connection, change));
            }
        }
    }

    @Test
    void concurrentWritersLoseNothing() throws Exception {
        List<Callable<Void>> writers = new ArrayList<>();
        server.run("SELECT lo_create(7)");
        for (int i = 0; i < 4; i++) {
            int writer = i;
            writers.add(() -> {
                try (Connection connection = begin()) {
                    for (int offset = writer; offset < 100; offset += 4) {
                        manager(connection).open(manager(connection).createLO()).write(new byte[3000]);
                        LargeObject shared = manager(connection).open(7L);
                        shared.seek(offset);
                        shared.write(new byte[] {'x'});
                        connection.commit();
                    }
                }
                return null;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Void> writer : threads.invokeAll(writers)) {
                writer.get();
            }
        } finally {
            threads.shutdown();
        }
        assertEquals("x".repeat(100), server.run("SELECT encode(lo_get(7), 'escape')"));
        assertEquals("101,300100", server.run("SELECT count(DISTINCT loid), sum(length(data)) FROM pg_largeobject"));
    }

    @Test
    void skipsRestoredOids() throws SQLException {
        server.run("SELECT lo_create(i) FROM generate_series(16384, 16500) i");
        assertEquals(
                "t,t", server.run("SELECT (lo_creat(-1) > 16500)::text::char, (lo_creat(-1) > 16500)::text::char"));
    }

    @Test
    void worksInMigration() throws SQLException {
        server.run(
                "CREATE TABLE t (id int PRIMARY KEY, v bytea); INSERT INTO t VALUES (1, 'a'), (2, 'b'); CREATE ROLE r");
        try (Connection connection = begin()) {
            run(connection, "SET online_ddl = prefer");
            run(connection, "ALTER TABLE t ADD o oid");
            run(connection, "UPDATE t SET o = lo_from_bytea(0, v)");
            run(connection, "SELECT lo_create(7)");
            run(connection, "ALTER LARGE OBJECT 7 OWNER TO r");
            run(connection, "DROP OWNED BY r");
            run(connection, "DROP ROLE r");
            connection.commit();
        }
        assertEquals("2", server.run("SELECT count(*) FROM t WHERE lo_get(o) = v"));
        assertEquals("2", server.run("SELECT count(*) FROM pg_largeobject_metadata"));
    }

    @Test
    void administratorInheritsFromRoleDroppedInAnotherDatabase() throws SQLException {
        server.run("CREATE ROLE r; SELECT lo_create(7); ALTER LARGE OBJECT 7 OWNER TO r");
        try (Connection other = DriverManager.getConnection(
                server.url("").replace("/tarn?", "/postgres?"), "tarn", TestServer.PASSWORD)) {
            run(other, "DROP ROLE r");
        }
        assertEquals("tarn", server.run("SELECT pg_get_userbyid(lomowner) FROM pg_largeobject_metadata"));
    }

    @Test
    void fastPathChecksItsMessage() throws Exception {
        int close = Integer.parseInt(server.run("SELECT oid FROM pg_proc WHERE proname = 'lo_close'"));
        short zero = 0;
        try (WireClient client = server.logIn()) {
            client.parse("", "SELECT 1").sync();
            assertEquals("E(42883) Z(I)", client.send('F', 1, zero, zero, zero).until('Z'));
            assertEquals(
                    "E(08P01) Z(I)", client.send('F', close, zero, zero, zero).until('Z'));
            assertEquals(
                    "E(42704) Z(I)",
                    client.send('F', close, zero, (short) 1, 1, new byte[] {'5'}, zero)
                            .until('Z'));
            assertEquals(
                    "2 D(1) C(SELECT 1) Z(I)",
                    client.bind("", "").execute("", 0).sync());
        }
    }
}

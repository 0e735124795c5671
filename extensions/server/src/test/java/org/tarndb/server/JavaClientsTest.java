package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.server.TestServer.assertState;
import static org.tarndb.server.TestServer.run;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.copy.CopyManager;
import org.postgresql.util.PGobject;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLWarning;

/** pgjdbc, HikariCP and Hibernate with its PostgreSQL dialect. */
class JavaClientsTest {
    private TestServer server;

    @BeforeEach
    void start() throws SQLException {
        server = new TestServer();
        server.run("CREATE TABLE t (id serial PRIMARY KEY, v varchar(9))");
    }

    @AfterEach
    void stop() throws SQLException {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "prepareThreshold=5",
                "prepareThreshold=-1",
                "preferQueryMode=simple",
                "protocolVersion=3.2&targetServerType=primary"
            })
    void preservesValues(String options) throws SQLException {
        List<Object> values = List.of(
                true,
                (short) 1,
                2,
                3L,
                1.5f,
                1e300,
                new BigDecimal("-10000.00100"),
                "größe",
                new UUID(1, 2),
                LocalDate.of(1, 2, 3),
                LocalTime.NOON,
                LocalDateTime.of(1999, 2, 3, 4, 5),
                OffsetDateTime.parse("2026-01-02T03:04:05.000006Z"));
        try (Connection connection = server.connect(options);
                PreparedStatement echo = connection.prepareStatement("SELECT ?")) {
            for (Object value : values) {
                for (int i = 0; i < 7; i++) {
                    echo.setObject(1, value);
                    ResultSet row = echo.executeQuery();
                    assertTrue(row.next());
                    assertEquals(value, row.getObject(1, value.getClass()));
                }
            }
        }
    }

    @Test
    void receivesCursorsNoticesAndErrorContextsFromRoutines() throws SQLException {
        try (Connection connection = server.connect("");
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    CREATE FUNCTION numbers(n int) RETURNS refcursor LANGUAGE plpgsql AS $$ DECLARE c refcursor; BEGIN
                        RAISE NOTICE 'opening %', 2 / n USING HINT = 'Fetch it.';
                        OPEN c FOR SELECT generate_series(7, 7 + n);
                        RETURN c;
                    END $$""");
            statement.execute("DO $$ BEGIN INSERT INTO t VALUES (1); COMMIT; DELETE FROM t; ROLLBACK; END $$");
            connection.setAutoCommit(false);
            ResultSet result = statement.executeQuery("SELECT numbers(id) FROM t");
            assertEquals(
                    "Fetch it.",
                    ((PSQLWarning) statement.getWarnings())
                            .getServerErrorMessage()
                            .getHint());
            assertTrue(result.next());
            ResultSet cursor = (ResultSet) result.getObject(1);
            assertTrue(cursor.next() && cursor.next());
            assertEquals(8, cursor.getInt(1));
            PSQLException error = assertThrows(PSQLException.class, () -> statement.execute("SELECT numbers(0)"));
            assertEquals(
                    "PL/pgSQL function numbers(integer) line 2 at RAISE",
                    error.getServerErrorMessage().getWhere());
        }
    }

    @Test
    void receivesNotificationsWhileIdle() throws SQLException {
        try (Connection connection = server.connect("");
                Statement statement = connection.createStatement()) {
            statement.execute("LISTEN jobs");
            server.run("BEGIN; NOTIFY jobs, 'undone'; ROLLBACK; SELECT pg_notify('jobs', 'größe')");
            PGNotification[] received = connection.unwrap(PGConnection.class).getNotifications(0);
            assertEquals(1, received.length);
            assertEquals("jobs größe", received[0].getName() + " " + received[0].getParameter());
        }
    }

    @Test
    void procedureCannotCommitInMessageWithSeveralStatements() throws SQLException {
        try (Connection connection = server.connect("preferQueryMode=simple");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE PROCEDURE commits() LANGUAGE plpgsql AS 'BEGIN COMMIT; END'");
            for (String sql :
                    List.of("CALL commits(); SELECT 1", "SELECT 1; CALL commits()", "COMMIT; CALL commits()")) {
                assertEquals(
                        "2D000",
                        assertThrows(SQLException.class, () -> statement.execute(sql))
                                .getSQLState(),
                        sql);
            }
            statement.execute("CALL commits();");
        }
    }

    @Test
    void portalLocksAndEvaluatesOnlyTheFetchedRows() throws SQLException {
        try (Connection worker = server.connect("defaultRowFetchSize=2");
                Connection other = server.connect("");
                Statement statement = worker.createStatement();
                Statement observer = other.createStatement()) {
            observer.execute("CREATE TABLE chore (id serial PRIMARY KEY); INSERT INTO chore VALUES (1), (2), (3), (4)");
            statement.setMaxRows(1);
            statement.executeQuery("SELECT nextval('chore_id_seq') FROM chore").close();
            statement.setMaxRows(0);
            worker.setAutoCommit(false);
            statement
                    .executeQuery("SELECT id FROM chore ORDER BY id FOR UPDATE")
                    .next();
            try (ResultSet free = observer.executeQuery(
                    "SELECT id, nextval('chore_id_seq') FROM chore ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED")) {
                free.next();
                assertEquals(List.of(3, 2), List.of(free.getInt(1), free.getInt(2)));
            }
        }
    }

    @Test
    void batchesStreamsAndCopies() throws Exception {
        try (Connection connection = server.connect("defaultRowFetchSize=7");
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO t (v) VALUES (?)", new String[] {"id"})) {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            for (int i = 0; i < 700; i++) {
                insert.setString(1, "v" + i);
                insert.addBatch();
            }
            assertEquals(700, IntStream.of(insert.executeBatch()).sum());
            assertTrue(insert.getGeneratedKeys().next());
            assertEquals(
                    1,
                    connection
                            .unwrap(PGConnection.class)
                            .getCopyAPI()
                            .copyIn("COPY t (v) FROM STDIN", new StringReader("x\n")));
            assertEquals(701, run(connection, "SELECT id FROM t").split(",", -1).length);
            assertTrue(connection
                    .createStatement()
                    .executeQuery("SELECT * FROM generate_series(1, 100000000000)")
                    .next());
            connection.commit();
        }
        assertEquals("701", server.run("SELECT count(*) FROM t"));
    }

    @Test
    void preparesAgainAfterSchemaChange() throws SQLException {
        server.run("CREATE TYPE mood AS ENUM ('sad')");
        try (Connection connection = server.connect("prepareThreshold=1&stringtype=unspecified");
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO t (v) VALUES (?::mood::text) RETURNING *")) {
            insert.setString(1, "sad");
            insert.execute();
            server.run("ALTER TYPE mood ADD VALUE 'ok'");
            insert.setString(1, "ok");
            insert.execute();
            server.run("ALTER TABLE t ADD w int");
            assertEquals(3, insert.executeQuery().getMetaData().getColumnCount());
        }
        assertEquals("sad,ok,ok", server.run("SELECT v FROM t ORDER BY id"));
    }

    @Test
    void honorsDeclaredUserTypeOfParameter() throws SQLException {
        server.run("CREATE TYPE stage AS ENUM ('new', 'done')");
        try (Connection connection = server.connect("prepareThreshold=1");
                PreparedStatement compare = connection.prepareStatement("SELECT ? < 'done'")) {
            for (String label : List.of("new", "paid")) {
                server.run("ALTER TYPE stage ADD VALUE IF NOT EXISTS '" + label + "' BEFORE 'done'");
                PGobject value = new PGobject();
                value.setType("stage");
                value.setValue(label);
                compare.setObject(1, value);
                try (ResultSet rows = compare.executeQuery()) {
                    assertTrue(rows.next() && rows.getBoolean(1), label);
                }
            }
        }
    }

    @Test
    void checksParameterThatIsDeclaredAsDomain() throws SQLException {
        server.run("CREATE DOMAIN positive AS int NOT NULL CHECK (VALUE > 0); CREATE TABLE amounts (n int)");
        try (Connection connection = server.connect("prepareThreshold=1");
                PreparedStatement insert = connection.prepareStatement("INSERT INTO amounts VALUES (? + ?)")) {
            for (String rejected : new String[] {"-1", null}) {
                for (String text : new String[] {"1", rejected}) {
                    PGobject value = new PGobject();
                    value.setType("positive");
                    value.setValue(text);
                    insert.setInt(1, 5);
                    insert.setObject(2, value);
                    insert.addBatch();
                }
                SQLException error = assertThrows(SQLException.class, insert::executeBatch);
                assertEquals(rejected == null ? "23502" : "23514", error.getSQLState());
            }
            assertEquals("0", server.run("SELECT count(*) FROM amounts"));
            PGobject value = new PGobject();
            value.setType("positive");
            value.setValue("2");
            insert.setObject(2, value);
            insert.addBatch();
            insert.addBatch();
            insert.executeBatch();
        }
        assertEquals("7,7", server.run("SELECT n FROM amounts"));
    }

    @Test
    void checksFieldsOfParameterThatIsDeclaredAsComposite() throws SQLException {
        server.run("CREATE DOMAIN size AS int CHECK (VALUE > 0); CREATE TYPE crate AS (n size)");
        try (Connection connection = server.connect("prepareThreshold=1");
                PreparedStatement select = connection.prepareStatement("SELECT ?")) {
            PGobject value = new PGobject();
            value.setType("crate");
            value.setValue("(0)");
            select.setObject(1, value);
            assertEquals(
                    "23514",
                    assertThrows(SQLException.class, select::executeQuery).getSQLState());
        }
    }

    @Test
    void transfersCompositeValues() throws SQLException, IOException {
        server.run("CREATE TYPE pair AS (n int, s varchar(3)); CREATE TABLE p (one pair, many pair[])");
        try (Connection connection = server.connect("prepareThreshold=1&stringtype=unspecified");
                PreparedStatement insert = connection.prepareStatement("INSERT INTO p VALUES (?, ?) RETURNING one")) {
            insert.setString(1, "(1,a b)");
            insert.setString(2, "{\"(2,)\",NULL}");
            assertEquals(Types.STRUCT, insert.executeQuery().getMetaData().getColumnType(1));
            CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
            ByteArrayOutputStream binary = new ByteArrayOutputStream();
            copy.copyOut("COPY p TO STDOUT (FORMAT binary)", binary);
            copy.copyIn("COPY p FROM STDIN (FORMAT binary)", new ByteArrayInputStream(binary.toByteArray()));
        }
        assertEquals(
                "2", server.run("SELECT count(*) FROM p WHERE one::text || many::text = '(1,\"a b\"){\"(2,)\",NULL}'"));
    }

    @Test
    void readsMetadata() throws SQLException {
        try (Connection connection = server.connect("")) {
            ResultSetMetaData columns = connection.prepareStatement("TABLE t").getMetaData();
            assertEquals(9, columns.getPrecision(2));
            assertEquals("t", columns.getTableName(1));
            assertTrue(columns.isAutoIncrement(1));
            DatabaseMetaData database = connection.getMetaData();
            for (ResultSet rows : List.of(
                    database.getColumns(null, null, "t", "%"),
                    database.getPrimaryKeys(null, null, "t"),
                    database.getIndexInfo(null, null, "t", true, true))) {
                assertTrue(rows.next());
                assertEquals("id", rows.getString("COLUMN_NAME"));
            }
        }
    }

    @Test
    void cancelsAfterQueryTimeout() throws SQLException {
        try (Connection connection = server.connect("");
                Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(1);
            assertState("57014", () -> statement.execute("SELECT pg_sleep(600)"));
            assertTrue(connection.isValid(0));
        }
    }

    @Entity(name = "Account")
    static class Account {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;

        @Version
        int version;

        BigDecimal balance = BigDecimal.TEN;
        Instant opened = Instant.EPOCH;
        String[] tags = {"a", "b c"};
    }

    @Test
    @Tag("slow")
    void runsHibernateThroughPool() throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(server.url(""));
            pool.setUsername("tarn");
            pool.setPassword(TestServer.PASSWORD);
            Configuration configuration = new Configuration()
                    .addAnnotatedClass(Account.class)
                    .setProperty("hibernate.hbm2ddl.auto", "create-only");
            configuration.getProperties().put("hibernate.connection.datasource", pool);
            try (SessionFactory factory = configuration.buildSessionFactory()) {
                factory.inTransaction(session -> IntStream.range(0, 10).forEach(i -> session.persist(new Account())));
                factory.inTransaction(session -> {
                    session.createQuery("from Account order by id", Account.class)
                            .setFirstResult(1)
                            .setMaxResults(7)
                            .list()
                            .forEach(session::remove);
                    Account first = session.find(Account.class, 1L);
                    assertEquals(Instant.EPOCH, first.opened);
                    assertEquals(List.of("a", "b c"), List.of(first.tags));
                    first.balance = BigDecimal.ONE;
                });
                assertEquals("21.00,1", server.run("SELECT sum(balance), max(version) FROM account"));
                factory.getSchemaManager().validateMappedObjects();
            }
        }
    }
}

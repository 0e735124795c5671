package org.tarndb.testcontainers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.testcontainers.Queries.value;
import static org.tarndb.testcontainers.Queries.valueAndClose;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.JdbcDatabaseContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.MountableFile;

@ExtendWith(NoDocker.class)
@Testcontainers
class TarnContainerTest {
    private static final String INIT = "/docker-entrypoint-initdb.d/";
    private static final String IDENTITY = "SELECT concat_ws(' ', current_user, current_database(), rolsuper,"
            + " pg_get_userbyid(datdba)) FROM pg_roles, pg_database"
            + " WHERE rolname = current_user AND datname = current_database()";

    @Container
    static PostgreSQLContainer postgres = new TarnContainer("postgres:18-alpine").withInitScript("schema.sql");

    @Test
    void hasDefaultsOfPostgreSqlContainer() throws SQLException {
        assertEquals("test test t test", value(postgres, IDENTITY));
        assertEquals("from the init script", value(postgres, "SELECT name FROM item"));
        assertEquals(postgres.getMappedPort(5432), postgres.getFirstMappedPort());
        assertThrows(IllegalArgumentException.class, () -> postgres.getMappedPort(80));
    }

    @ParameterizedTest
    @CsvSource({"test, wrong", "tarn, test", "postgres, test"})
    void checksPassword(String user, String password) {
        SQLException error = assertThrows(
                SQLException.class, () -> DriverManager.getConnection(postgres.getJdbcUrl(), user, password));
        assertEquals("28P01", error.getSQLState());
    }

    @ParameterizedTest
    @CsvSource({"postgres, postgres", "tarn, tarn", "Shop-Owner, My_Shop-1"})
    void appliesUserAndDatabase(String user, String database) throws SQLException {
        try (var container =
                new TarnContainer().withUsername(user).withPassword("it's \\ é").withDatabaseName(database)) {
            container.start();
            assertEquals(user + " " + database + " t " + user, value(container, IDENTITY));
        }
    }

    @Test
    void admitsClientsWithoutPasswordOnRequest() throws SQLException {
        try (var container = new TarnContainer().withPassword("").withEnv("POSTGRES_HOST_AUTH_METHOD", "trust")) {
            container.start();
            assertEquals("test", value(container, "SELECT current_user"));
        }
    }

    @Test
    void suppliesExtensionsOfImage() throws SQLException {
        try (var container = new TarnContainer("pgvector/pgvector:pg17")
                .withCopyToContainer(Transferable.of("CREATE EXTENSION vector"), INIT + "vector.sql")) {
            container.start();
            assertEquals("5", value(container, "SELECT '[0,0]'::vector <-> '[3,4]'"));
            assertEquals("'run':1", value(container, "SELECT to_tsvector('english', 'running')"));
        }
    }

    @Test
    void stopEndsConnectionsAndDiscardsData() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        try (var container = new TarnContainer()) {
            container.setPortBindings(List.of(port + ":5432"));
            container.start();
            String id = container.getContainerId();
            container.start();
            assertEquals(id, container.getContainerId());
            assertEquals(port, container.getMappedPort(5432));
            try (Connection open = container.createConnection("")) {
                open.createStatement().execute("CREATE TABLE t ()");
                container.stop();
                assertFalse(open.isValid(0));
            }
            assertFalse(container.isRunning());
            assertThrows(IllegalStateException.class, container::getJdbcUrl);
            SQLException closed = assertThrows(
                    SQLException.class,
                    () -> DriverManager.getConnection("jdbc:tarn:mem:container-" + id + ";create=false"));
            assertTrue(closed.getMessage().contains("does not exist"), closed::getMessage);
            container.start();
            assertNotEquals(id, container.getContainerId());
            assertEquals("t", value(container, "SELECT to_regclass('t') IS NULL"));
        }
    }

    @Test
    void appliesParametersBelowThoseOfDatabase() throws SQLException {
        try (var container = new TarnContainer()
                .withCommand(
                        "postgres",
                        "-N",
                        "50",
                        "-c",
                        "shared_buffers=1GB",
                        "-c",
                        "log_statement=all",
                        "-c",
                        "wal_level=logical",
                        "-c",
                        "search_path=a, public",
                        "--statement-timeout=1h",
                        "-c",
                        "app.x=1")
                .withCopyToContainer(
                        Transferable.of(
                                "ALTER DATABASE test SET app.x = 2; CREATE TABLE t AS SELECT current_setting('search_path') || ' ' || current_setting('timezone') AS s"),
                        INIT + "a.sql")) {
            container.start();
            assertEquals("a, public UTC", value(container, "TABLE t"));
            assertEquals("1h", value(container, "SHOW statement_timeout"));
            assertEquals("2", value(container, "SHOW app.x"));
        }
    }

    @Test
    void keepsCarriageReturnsInStrings(@TempDir Path directory) throws IOException, SQLException {
        Files.writeString(
                directory.resolve("1.sql"), "CREATE TABLE t AS SELECT 'a\rb' v;\r\nCOPY t FROM stdin;\r\nc\r\n\\.\r\n");
        try (TarnContainer container = new TarnContainer("postgres:18")) {
            container
                    .withFileSystemBind(directory.toString(), "/docker-entrypoint-initdb.d", BindMode.READ_ONLY)
                    .start();
            try (Connection connection = container.createConnection("");
                    ResultSet rows =
                            connection.createStatement().executeQuery("SELECT string_agg(v, ',' ORDER BY v) FROM t")) {
                assertTrue(rows.next());
                assertEquals("a\rb,c", rows.getString(1));
            }
        }
    }

    @Test
    void runsScriptsOfImageInOrderOfName(@TempDir Path directory) throws IOException, SQLException {
        Path bound = Files.createDirectory(directory.resolve("bound"));
        Files.writeString(bound.resolve("README.md"), "ignored");
        Files.writeString(bound.resolve("1.sql"), """
                \\restrict key
                CREATE TABLE log (id serial, line text); -- a comment
                CREATE FUNCTION note(line text) RETURNS void LANGUAGE plpgsql AS $$
                BEGIN
                    INSERT INTO log (line) VALUES (line);
                END $$;
                COPY log (line) FROM stdin;
                it's;
                \\N
                \\.
                CREATE DATABASE other; CREATE USER guest;
                \\connect other guest
                \\c test test
                SELECT note('a;
                \\b')
                """);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(bound.resolve("4.sql.gz")))) {
            out.write("SELECT note('4');".getBytes(UTF_8));
        }
        Path copied = Files.writeString(directory.resolve("3.sql"), "SELECT note('3');");
        try (var container = new TarnContainer()
                .withFileSystemBind(bound.toString(), "/docker-entrypoint-initdb.d", BindMode.READ_ONLY)
                .withCopyFileToContainer(MountableFile.forHostPath(copied), INIT)
                .withCopyToContainer(Transferable.of("SELECT note('2');"), INIT + "2.sql")
                .withCopyToContainer(Transferable.of("ignored"), "/tmp/5.sql")) {
            container.start();
            assertEquals("it's;|a;\n\\b|2|3|4", value(container, "SELECT string_agg(line, '|' ORDER BY id) FROM log"));
        }
    }

    @Test
    void reportsWhatCannotStart() {
        assertFails("a.sql failed at line 2: division by zero", withScript("a.sql", "SELECT 1;\nSELECT 1 / 0;"));
        assertFails("psql command \\i b.sql is not supported", withScript("a.sql", "\\i b.sql"));
        assertFails("a.sh is not supported", withScript("a.sh", "true"));
        assertFails("missing.sql", new TarnContainer().withInitScript("missing.sql"));
        assertFails("work_mme", new TarnContainer().withCommand("postgres -c work_mme=1MB"));
        assertFails("empty password", new TarnContainer().withPassword(""));
        assertFails("Docker network", new TarnContainer().withNetwork(Network.SHARED));
        PostgreSQLContainer clash = new TarnContainer();
        clash.setPortBindings(List.of(postgres.getFirstMappedPort() + ":5432"));
        assertFails("could not listen", clash);
    }

    private static PostgreSQLContainer withScript(String name, String text) {
        return new TarnContainer().withCopyToContainer(Transferable.of(text), INIT + name);
    }

    private static void assertFails(String message, PostgreSQLContainer container) {
        ContainerLaunchException error = assertThrows(ContainerLaunchException.class, container::start);
        assertTrue(error.getMessage().contains(message), error::getMessage);
        assertFalse(container.isRunning());
    }

    @Test
    void opensUrl() throws SQLException {
        String url = "jdbc:tc:tarn:18:///shop?TC_INITSCRIPT=schema.sql";
        try (Connection first = DriverManager.getConnection(url)) {
            first.createStatement().execute("INSERT INTO item VALUES (2)");
            assertEquals(
                    "shop 2",
                    valueAndClose(
                            DriverManager.getConnection(url),
                            "SELECT current_database() || ' ' || count(*) FROM item"));
        }
        assertEquals("1", valueAndClose(DriverManager.getConnection(url), "SELECT count(*) FROM item"));
        assertEquals(
                "me",
                valueAndClose(
                        DriverManager.getConnection("jdbc:tc:tarn:///a?user=me&password=x"), "SELECT current_user"));
    }

    static Stream<JdbcDatabaseContainer<?>> containers() {
        return Stream.of(new TarnContainer(), new LegacyTarnContainer<>());
    }

    /** {@link NoDocker} reports a method that looks for Docker. */
    @ParameterizedTest
    @MethodSource("containers")
    void noMethodLooksForDocker(JdbcDatabaseContainer<?> container) throws Exception {
        container.start();
        for (Method method : container.getClass().getMethods()) {
            // The deprecated getTestHostIpAddress would run docker-machine.
            if (method.getParameterCount() == 0
                    && method.getName().matches("(get|is|to|hash).*")
                    && !method.getName().equals("getTestHostIpAddress")) {
                try {
                    method.invoke(container);
                } catch (InvocationTargetException e) {
                    assertEquals(
                            UnsupportedOperationException.class, e.getCause().getClass(), method.getName());
                }
            }
        }
        assertThrows(UnsupportedOperationException.class, () -> container.execInContainer("psql"));
        assertThrows(UnsupportedOperationException.class, () -> container.followOutput(frame -> {}));
        assertThrows(UnsupportedOperationException.class, () -> container.copyFileFromContainer("/a", in -> 0));
        assertEquals("1", value(container, "SELECT 1"));
    }
}

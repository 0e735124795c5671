package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGResultSetMetaData;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TypeInfo;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Compares what pgjdbc, psql and psycopg learn from {@code pg_catalog} in Tarn and in PostgreSQL. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CatalogClientsTest {
    private static final Path RESOURCES = Path.of("src/test/resources/catalog");
    /** The metadata columns that hold statistics. */
    private static final Set<String> IGNORED = Set.of("CARDINALITY", "PAGES");

    private TestServer server;

    @BeforeAll
    void createSchemas() throws IOException, SQLException {
        String schema = Files.readString(RESOURCES.resolve("schema.sql"));
        server = new TestServer();
        server.run(schema);
        if (ExternalPrograms.ENABLED) {
            try (Connection connection = DriverManager.getConnection(PostgresServer.url())) {
                TestServer.run(connection, "CREATE USER tarn SUPERUSER");
                TestServer.run(connection, "CREATE DATABASE tarn OWNER tarn");
            }
            try (Connection connection = DriverManager.getConnection(postgresUrl())) {
                TestServer.run(connection, schema);
            }
        }
    }

    @AfterAll
    void stop() throws SQLException {
        server.close();
    }

    private static String postgresUrl() {
        return PostgresServer.url().replace("/postgres?user=postgres", "/tarn?user=tarn");
    }

    /** The extended tier checks the expected text against PostgreSQL, and replaces it with {@code -Drecord=true}. */
    @Test
    @Tag("both-tiers")
    void pgjdbcReportsSameMetadata() throws IOException, SQLException {
        Path expected = RESOURCES.resolve("pgjdbc-metadata.txt");
        try (Connection connection =
                ExternalPrograms.ENABLED ? DriverManager.getConnection(postgresUrl()) : server.connect("")) {
            List<String> lines = new ArrayList<>();
            describeDatabase(connection.getMetaData(), lines);
            lines.replaceAll(line -> line.replaceFirst("_\\d{5,}$", "_OID")); // The specific name of a routine
            describeResult(connection, lines);
            describeTypes(connection.unwrap(BaseConnection.class).getTypeInfo(), lines);
            if (ExternalPrograms.ENABLED && Boolean.getBoolean("record")) {
                Files.write(expected, lines);
            }
            assertIterableEquals(Files.readAllLines(expected), lines);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "extended"})
    void pgjdbcCallsProcedureThatCommits(String mode) throws SQLException {
        try (Connection connection = server.connect("preferQueryMode=" + mode + "&escapeSyntaxCallMode=call");
                CallableStatement call = connection.prepareCall("{call app.tally(?)}")) {
            call.setLong(1, 1);
            call.registerOutParameter(1, Types.BIGINT);
            call.execute();
            assertEquals(2, call.getLong(1));
            connection.setAutoCommit(false);
            assertEquals(
                    "2D000", assertThrows(SQLException.class, call::execute).getSQLState());
        }
    }

    private static void describeDatabase(DatabaseMetaData metadata, List<String> lines) throws SQLException {
        add(lines, metadata.getSchemas());
        for (String schema : List.of("public", "app")) {
            add(lines, metadata.getTables(null, schema, "%", null));
            add(lines, metadata.getColumns(null, schema, "%", "%"));
            add(lines, metadata.getUDTs(null, schema, "%", new int[] {Types.DISTINCT}));
            add(lines, metadata.getProcedures(null, schema, "%"));
            add(lines, metadata.getFunctions(null, schema, "%"));
            add(lines, metadata.getFunctionColumns(null, schema, "%", "%"));
        }
        for (String table : List.of("customer", "orders")) {
            add(lines, metadata.getPrimaryKeys(null, "public", table));
            add(lines, metadata.getImportedKeys(null, "public", table));
            add(lines, metadata.getExportedKeys(null, "public", table));
            add(lines, metadata.getIndexInfo(null, "public", table, false, true));
            add(lines, metadata.getBestRowIdentifier(null, "public", table, DatabaseMetaData.bestRowSession, true));
            add(lines, metadata.getTablePrivileges(null, "public", table));
            add(lines, metadata.getColumnPrivileges(null, "public", table, "email"));
        }
        lines.add(List.of(
                        metadata.getMaxColumnsInIndex(),
                        metadata.getMaxTableNameLength(),
                        metadata.getDefaultTransactionIsolation(),
                        metadata.getSQLKeywords().contains("ilike"),
                        metadata.getTypeInfo().next(),
                        metadata.getCatalogs().next())
                .toString());
    }

    private static void add(List<String> lines, ResultSet rows) throws SQLException {
        try (rows) {
            while (rows.next()) {
                StringJoiner line = new StringJoiner("|");
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    line.add(IGNORED.contains(rows.getMetaData().getColumnLabel(i)) ? "" : rows.getString(i));
                }
                lines.add(line.toString());
            }
        }
    }

    private static void describeResult(Connection connection, List<String> lines) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("SELECT *, 1 FROM customer, orders, names")) {
            ResultSetMetaData columns = statement.getMetaData();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                lines.add(List.of(
                                columns.getTableName(i),
                                columns.unwrap(PGResultSetMetaData.class).getBaseColumnName(i),
                                columns.getColumnTypeName(i),
                                columns.getColumnType(i),
                                columns.getPrecision(i),
                                columns.isNullable(i),
                                columns.isAutoIncrement(i))
                        .toString());
            }
        }
    }

    private static void describeTypes(TypeInfo types, List<String> lines) throws SQLException {
        for (String name : List.of("mood", "public.mood", "interval", "jsonb")) {
            int array = types.getPGArrayType(name);
            lines.add(List.of(
                            types.getSQLType(name),
                            types.getSQLType(array),
                            types.getArrayDelimiter(array),
                            types.getPGArrayElement(array) == types.getPGType(name))
                    .toString());
        }
    }

    @ParameterizedTest
    @Tag("interop")
    @ValueSource(
            strings = {
                "d",
                "dt",
                "dt app.*",
                "di",
                "dv",
                "ds",
                "dn+",
                "dn app",
                "du+ reader",
                "dp",
                "dT+",
                "dD",
                "db none",
                "df+ app.*",
                "sf app.digits",
                "dx none",
                "d public.*",
                "d app.*",
                "d+ customer*",
                "d+ orders*",
                "d+ names"
            })
    void psqlPrintsSameDescription(String command) throws IOException {
        String expected = psql(command, postgresUrl());
        assertEquals(expected, psql(command, tarnUrl()));
    }

    /** Sizes and locales differ from PostgreSQL's. */
    @ParameterizedTest
    @Tag("interop")
    @CsvSource({"dt+, 0 bytes|People", "di+, permanent|btree", "l+, tarn|tarn|UTF8"})
    void psqlPrintsOwnDetails(String command, String expected) throws IOException {
        String output = psql(command, tarnUrl());
        assertTrue(output.contains(expected), output);
    }

    @Test
    @Tag("interop")
    void psycopgFindsTypes() throws IOException {
        String script = """
                import sys, psycopg
                from psycopg.types import TypeInfo, enum
                with psycopg.connect(sys.argv[1]) as c:
                    t = TypeInfo.fetch(c, 'timestamptz')
                    print(t.oid, t.array_oid, t.regtype, TypeInfo.fetch(c, 'absent'), enum.EnumInfo.fetch(c, 'mood').labels)
                """;
        assertEquals(
                ExternalPrograms.run("clients-python", "-c", script, address(postgresUrl())),
                ExternalPrograms.run("clients-python", "-c", script, address(tarnUrl())));
    }

    private String tarnUrl() {
        return server.url("user=tarn&password=" + TestServer.PASSWORD.replace(" ", "%20"));
    }

    private static String address(String url) {
        return url.substring("jdbc:".length());
    }

    private static String psql(String command, String url) throws IOException {
        return String.join("\n", ExternalPrograms.run("psql", "-XA", "-c", "\\" + command, address(url)));
    }
}

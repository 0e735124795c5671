package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DatabaseMetaDataTest {
    private Connection connection;
    private DatabaseMetaData metadata;

    @BeforeEach
    void open() throws Exception {
        connection = Sql.connect();
        run(connection, "CREATE SCHEMA s");
        run(connection, "CREATE TABLE s.parts (a INT, b VARCHAR(10) NOT NULL, c DATE, PRIMARY KEY (b, a), UNIQUE (c))");
        run(connection, "CREATE INDEX by_c ON s.parts (c DESC, a)");
        run(connection, "INSERT INTO s.parts VALUES (1, 'x', NULL), (2, 'y', DATE '2024-01-01')");
        metadata = connection.getMetaData();
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
    }

    @Test
    void listsTablesAndColumns() throws Exception {
        assertEquals(List.of("parts"), column(metadata.getTables(null, "s", "p%", new String[] {"TABLE"}), 3));
        assertEquals(List.of("a", "b", "c"), column(metadata.getColumns(null, "s", "parts", "%"), 4));
        try (ResultSet rows = metadata.getColumns(null, "s", "parts", "b")) {
            assertTrue(rows.next());
            assertEquals(Types.VARCHAR, rows.getInt("DATA_TYPE"));
            assertEquals(10, rows.getInt("COLUMN_SIZE"));
            assertEquals("NO", rows.getString("IS_NULLABLE"));
            assertEquals(2, rows.getInt("ORDINAL_POSITION"));
        }
    }

    @Test
    void listsColumnPrivileges() throws Exception {
        run(connection, "CREATE ROLE r; GRANT SELECT (c), UPDATE (c) ON s.parts TO r; REVOKE ALL ON s.parts FROM tarn");
        assertEquals(List.of("SELECT", "UPDATE"), column(metadata.getColumnPrivileges(null, "s", "parts", "%"), 7));
        assertEquals(List.of("r", "r"), column(metadata.getColumnPrivileges(null, "s", "parts", "c"), 6));
        assertEquals(List.of(), column(metadata.getColumnPrivileges(null, "s", "parts", "a"), 6));
    }

    @Test
    void listsKeysAndIndexes() throws Exception {
        try (ResultSet rows = metadata.getPrimaryKeys(null, "s", "parts")) {
            assertTrue(rows.next());
            assertEquals("a", rows.getString("COLUMN_NAME"));
            assertEquals(2, rows.getShort("KEY_SEQ"));
            assertTrue(rows.next());
            assertEquals("b", rows.getString("COLUMN_NAME"));
            assertEquals(1, rows.getShort("KEY_SEQ"));
        }
        List<@Nullable Object> unique = column(metadata.getIndexInfo(null, "s", "parts", true, true), 9);
        assertEquals(3, unique.size());
        try (ResultSet rows = metadata.getIndexInfo(null, "s", "parts", false, true)) {
            List<String> byC = new ArrayList<>();
            while (rows.next()) {
                assertEquals(2, rows.getLong("CARDINALITY"));
                if ("by_c".equals(rows.getString("INDEX_NAME"))) {
                    assertTrue(rows.getBoolean("NON_UNIQUE"));
                    byC.add(rows.getString("COLUMN_NAME") + rows.getString("ASC_OR_DESC"));
                }
            }
            assertEquals(List.of("cD", "aA"), byC);
        }
    }

    /** INCLUDE columns are not part of the key and are not listed. */
    @Test
    void describesPartialExpressionIndex() throws Exception {
        run(connection, "CREATE INDEX s.by_b ON s.parts (LOWER(b) DESC, c) INCLUDE (a) WHERE c IS NOT NULL");
        try (ResultSet rows = metadata.getIndexInfo(null, "s", "parts", false, true)) {
            List<String> parts = new ArrayList<>();
            while (rows.next()) {
                if ("by_b".equals(rows.getString("INDEX_NAME"))) {
                    assertEquals("c IS NOT NULL", rows.getString("FILTER_CONDITION"));
                    parts.add(rows.getString("COLUMN_NAME") + " " + rows.getString("ASC_OR_DESC"));
                }
            }
            assertEquals(List.of("lower(b) D", "c A"), parts);
        }
    }

    @Test
    void includesUncommittedTables() throws Exception {
        connection.setAutoCommit(false);
        run(connection, "CREATE TABLE s.mine (id INT PRIMARY KEY)");
        assertEquals(List.of("mine", "parts"), column(metadata.getTables(null, "s", null, null), 3));
        connection.rollback();
        assertEquals(List.of("parts"), column(metadata.getTables(null, "s", null, null), 3));
    }

    @Test
    void listsSchemasAndCatalogs() throws Exception {
        assertEquals(List.of("information_schema", "public", "s"), column(metadata.getSchemas(), 1));
        assertEquals(List.of(connection.getCatalog()), column(metadata.getCatalogs(), 1));
        assertEquals(
                List.of(
                        "MATERIALIZED VIEW",
                        "PARTITIONED TABLE",
                        "SEQUENCE",
                        "TABLE",
                        "TEMPORARY SEQUENCE",
                        "TEMPORARY TABLE",
                        "TEMPORARY VIEW",
                        "VIEW"),
                column(metadata.getTableTypes(), 1));
    }

    @Test
    void listsSystemViews() throws Exception {
        List<@Nullable Object> views =
                column(metadata.getTables(null, "information_schema", null, new String[] {"VIEW"}), 3);
        assertTrue(views.containsAll(List.of("columns", "tables", "tarn_jobs")), views.toString());
        assertTrue(column(metadata.getTables(null, null, null, null), 3).containsAll(List.of("parts", "tables")));
        assertEquals(
                List.of("catalog_name", "schema_name"),
                column(metadata.getColumns(null, "information\\_schema", "schemata", null), 4)
                        .subList(0, 2));
        assertEquals(List.of("parts"), column(metadata.getTables(null, null, null, new String[] {"TABLE"}), 3));
    }

    @Test
    void catalogNameMatchesSql() throws Exception {
        assertEquals(
                List.of(connection.getCatalog()),
                column(connection, "SELECT DISTINCT catalog_name FROM information_schema.schemata"));
        assertEquals(List.of(connection.getCatalog()), column(connection, "VALUES (CURRENT_CATALOG)"));
    }

    @Test
    void implementsEveryMethod() throws Exception {
        for (Method method : DatabaseMetaData.class.getMethods()) {
            if (method.getDeclaringClass() != DatabaseMetaData.class || Modifier.isStatic(method.getModifiers())) {
                continue;
            }
            @Nullable Object[] arguments = new @Nullable Object[method.getParameterCount()];
            for (int i = 0; i < arguments.length; i++) {
                Class<?> type = method.getParameterTypes()[i];
                arguments[i] = type == int.class ? (Object) 1 : type == boolean.class ? (Object) false : null;
            }
            Object answer = method.invoke(metadata, arguments);
            if (answer instanceof ResultSet rows) {
                assertTrue(rows.getMetaData().getColumnCount() > 0, method.getName());
                rows.close();
            }
        }
    }

    @Test
    void reportsProductAndCapabilities() throws Exception {
        assertSame(connection, metadata.getConnection());
        assertEquals("jdbc:tarn:mem:", metadata.getURL());
        assertEquals("PostgreSQL", metadata.getDatabaseProductName());
        assertEquals(TarnDriver.NAME, metadata.getDriverName());
        assertTrue(metadata.getDatabaseProductVersion()
                .startsWith(metadata.getDatabaseMajorVersion() + "." + metadata.getDatabaseMinorVersion() + " (Tarn "));
        assertFalse(metadata.usesLocalFiles());
        assertTrue(metadata.supportsTransactionIsolationLevel(Connection.TRANSACTION_REPEATABLE_READ));
        assertTrue(metadata.supportsTransactionIsolationLevel(Connection.TRANSACTION_SERIALIZABLE));
        assertFalse(metadata.supportsTransactionIsolationLevel(Connection.TRANSACTION_NONE));
        assertTrue(metadata.supportsSelectForUpdate());
        assertTrue(metadata.supportsAlterTableWithAddColumn());
        assertTrue(metadata.supportsAlterTableWithDropColumn());
        assertTrue(metadata.supportsIntegrityEnhancementFacility());
        assertTrue(metadata.storesLowerCaseIdentifiers());
        assertEquals("\"", metadata.getIdentifierQuoteString());
    }
}

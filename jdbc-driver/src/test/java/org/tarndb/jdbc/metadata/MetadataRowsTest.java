package org.tarndb.jdbc.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.DatabaseMetaData;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.jdbc.metadata.CatalogRows.TableName;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.storage.type.BuiltinTypes;

class MetadataRowsTest {
    private final Session session = SessionFactory.load().open(ConnectionSettings.of("mem:"));

    @BeforeEach
    void createTables() {
        run("CREATE TABLE orders (id BIGINT, line INT DEFAULT 1, total DECIMAL(12, 2), note VARCHAR(40), at TIMESTAMP,"
                + " CONSTRAINT orders_pk PRIMARY KEY (line, id), CONSTRAINT at_once UNIQUE (at, total))");
        for (int id = 0; id < 77; id++) {
            run("INSERT INTO orders (id) VALUES (" + id + ")");
        }
        run("CREATE INDEX by_note ON orders (note DESC)");
        run("CREATE UNIQUE INDEX unfinished ON orders (at) ONLINE NOWAIT WITH (max_rows_per_second = 1)");
        run("ALTER JOB unfinished PAUSE");
        run("CREATE SCHEMA audit");
        run("CREATE TABLE audit.log_1 (line VARCHAR)");
        run("CREATE TABLE logx1 (x BOOLEAN)");
    }

    @AfterEach
    void close() {
        session.close();
    }

    private void run(String sql) {
        session.execute(session.prepare(sql), new Parameters(0), 0);
    }

    private static List<Map<String, @Nullable Object>> read(Rows rows) {
        List<Map<String, @Nullable Object>> all = new ArrayList<>();
        while (rows.next()) {
            Map<String, @Nullable Object> row = new LinkedHashMap<>();
            for (int i = 0; i < rows.columns().size(); i++) {
                row.put(rows.columns().get(i).label(), rows.get(i));
            }
            all.add(row);
        }
        return all;
    }

    private static List<@Nullable Object> column(Rows rows, String name) {
        return read(rows).stream().<@Nullable Object>map(row -> row.get(name)).toList();
    }

    @ParameterizedTest
    @CsvSource({
        ",,'log_1,logx1,orders'",
        "public,,'logx1,orders'",
        "%,log_1,'log_1,logx1'",
        "%,log\\_1,log_1",
        "au%,%,log_1",
        ",%r_e%,orders",
        ",ORDERS,''",
        ",'',''",
        "'',,''",
    })
    void filtersTablesByPattern(@Nullable String schema, @Nullable String table, String expected) {
        List<@Nullable Object> names =
                column(CatalogRows.tables(session, null, schema, table, new String[] {"TABLE"}), "TABLE_NAME");
        assertEquals(
                expected, String.join(",", names.stream().map(String::valueOf).toList()));
    }

    @Test
    void filtersTablesByCatalogAndType() {
        assertEquals(
                3
                        + read(CatalogRows.tables(session, null, "information_schema", null, null))
                                .size(),
                read(CatalogRows.tables(session, "tarn", null, null, new String[] {"VIEW", "TABLE"}))
                        .size());
        assertEquals(
                0, read(CatalogRows.tables(session, "OTHER", null, null, null)).size());
        assertEquals(0, read(CatalogRows.tables(session, "", null, null, null)).size());
        assertEquals(
                0,
                read(CatalogRows.tables(session, null, "public", null, new String[] {"VIEW"}))
                        .size());
    }

    @Test
    void describesColumnTypeSizeAndPosition() {
        List<Map<String, @Nullable Object>> rows = read(CatalogRows.columns(session, null, null, "orders", null));
        assertEquals(5, rows.size());
        Map<String, @Nullable Object> line = rows.get(1);
        assertEquals("line", line.get("COLUMN_NAME"));
        assertEquals((long) Types.INTEGER, line.get("DATA_TYPE"));
        assertEquals(10L, line.get("COLUMN_SIZE"));
        assertEquals(10L, line.get("NUM_PREC_RADIX"));
        assertEquals((long) DatabaseMetaData.columnNoNulls, line.get("NULLABLE"));
        assertEquals("NO", line.get("IS_NULLABLE"));
        assertEquals("1", line.get("COLUMN_DEF"));
        assertEquals(2L, line.get("ORDINAL_POSITION"));
        Map<String, @Nullable Object> total = rows.get(2);
        assertEquals(12L, total.get("COLUMN_SIZE"));
        assertEquals(2L, total.get("DECIMAL_DIGITS"));
        assertEquals("YES", total.get("IS_NULLABLE"));
        assertNull(total.get("COLUMN_DEF"));
        Map<String, @Nullable Object> note = rows.get(3);
        assertEquals("varchar", note.get("TYPE_NAME"));
        assertEquals(40L, note.get("COLUMN_SIZE"));
        assertEquals(160L, note.get("CHAR_OCTET_LENGTH"));
        assertEquals((long) "2024-12-31 23:59:59.123456".length(), rows.get(4).get("COLUMN_SIZE"));
    }

    @Test
    void filtersColumnsByPattern() {
        assertEquals(
                List.of("log_1", "orders"),
                column(CatalogRows.columns(session, null, null, null, "lin_"), "TABLE_NAME"));
    }

    @Test
    void ordersPrimaryKeyByColumnName() {
        List<Map<String, @Nullable Object>> rows =
                read(CatalogRows.primaryKeys(session, new TableName(null, "public", "orders")));
        assertEquals(
                List.of("id", "line"),
                rows.stream().map(row -> row.get("COLUMN_NAME")).toList());
        assertEquals(
                List.of(2L, 1L), rows.stream().map(row -> row.get("KEY_SEQ")).toList());
        assertEquals("orders_pk", rows.get(0).get("PK_NAME"));
        assertTrue(read(CatalogRows.primaryKeys(session, new TableName(null, "audit", "log_1")))
                .isEmpty());
        assertTrue(read(CatalogRows.primaryKeys(session, new TableName(null, null, "ord%")))
                .isEmpty());
    }

    @Test
    void listsUniqueIndexesFirstAndOmitsUnfinishedOnes() {
        List<Map<String, @Nullable Object>> rows =
                read(CatalogRows.indexInfo(session, new TableName(null, null, "orders"), false));
        // JDBC orders by NON_UNIQUE, then TYPE, so the clustered primary key comes first.
        assertEquals(
                List.of("orders_pk", "orders_pk", "at_once", "at_once", "by_note"),
                rows.stream().map(row -> row.get("INDEX_NAME")).toList());
        assertEquals(
                List.of("line", "id", "at", "total", "note"),
                rows.stream().map(row -> row.get("COLUMN_NAME")).toList());
        assertEquals(
                List.of(1L, 2L, 1L, 2L, 1L),
                rows.stream().map(row -> row.get("ORDINAL_POSITION")).toList());
        assertEquals("D", rows.get(4).get("ASC_OR_DESC"));
        assertEquals(true, rows.get(4).get("NON_UNIQUE"));
        assertEquals(77L, rows.get(0).get("CARDINALITY"));
        assertFalse(column(CatalogRows.indexInfo(session, new TableName(null, null, "orders"), true), "INDEX_NAME")
                .contains("by_note"));
    }

    @Test
    void usesPrimaryKeyAsBestRowIdentifier() {
        assertEquals(
                List.of("line", "id"),
                column(
                        CatalogRows.bestRowIdentifier(session, new TableName(null, null, "orders"), false),
                        "COLUMN_NAME"));
        assertTrue(read(CatalogRows.bestRowIdentifier(session, new TableName(null, null, "log_1"), true))
                .isEmpty());
    }

    @Test
    void leavesTransactionAsItWas() {
        session.setAutoCommit(false);
        CatalogRows.schemas(session, null, null);
        assertFalse(session.inTransaction());

        run("CREATE TABLE pending (codes varchar(9)[])");
        assertEquals(List.of(9L), column(CatalogRows.columns(session, null, null, "pending", null), "COLUMN_SIZE"));
        assertTrue(session.inTransaction());
    }

    @Test
    void includesInformationSchema() {
        assertEquals(
                List.of("audit", "information_schema", "public"),
                column(CatalogRows.schemas(session, null, null), "TABLE_SCHEM"));
        assertEquals(List.of("public"), column(CatalogRows.schemas(session, "tarn", "p%"), "TABLE_SCHEM"));
    }

    @Test
    void ordersTypesByJdbcCode() {
        List<Map<String, @Nullable Object>> rows = read(MetadataRows.typeInfo());
        assertTrue(rows.size() >= BuiltinTypes.all().size());
        List<Long> numbers =
                rows.stream().map(row -> (Long) row.get("DATA_TYPE")).toList();
        assertEquals(numbers.stream().sorted().toList(), numbers);
    }
}

package org.tarndb.snapshots.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.iceberg.Table;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.hadoop.HadoopTables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.snapshots.testkit.SqlClient;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Looks up UUIDs whose signed and unsigned orders differ, with readers that use either order. */
class UuidFiltersTest {
    private static final List<UUID> TENANTS = Stream.of("1", "7", "9", "f")
            .map(digit -> UUID.fromString(digit + "0000000-0000-4000-" + digit + "000-000000000000"))
            .toList();

    @TempDir
    Path directory;

    static List<String> layouts() {
        return List.of("", "tenant", "bucket(4, tenant)");
    }

    /** Publishes 100 rows for each tenant, so that {@code tenant} has a dictionary and {@code id} has none. */
    private void publish(String layout) throws SQLException {
        try (SqlClient sql = new SqlClient()) {
            sql.run("CREATE TABLE t (id uuid PRIMARY KEY, tenant uuid)");
            for (UUID tenant : TENANTS) {
                sql.run("INSERT INTO t SELECT ('" + tenant.toString().substring(0, 34)
                        + "' || to_char(i, 'FM00'))::uuid, '" + tenant + "' FROM generate_series(0, 99) i");
            }
            String publish = "PUBLISH TABLE t TO '" + directory + "' WITH (partition_by = '" + layout + "')";
            sql.run(publish, "DELETE FROM t WHERE id::text LIKE '%99'", publish);
            for (UUID tenant : TENANTS) {
                assertEquals(
                        List.of("99"),
                        sql.query(
                                "SELECT count(*) FROM snapshot('" + directory + "') WHERE tenant = '" + tenant + "'"));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void icebergJavaFindsEveryValue(String layout) throws Exception {
        publish(layout);
        Table table = new HadoopTables(new Configuration()).load(directory.toString());
        for (UUID tenant : TENANTS) {
            assertEquals(99, count(table, Expressions.equal("tenant", tenant)));
            assertEquals(1, count(table, Expressions.equal("id", tenant)));
            assertEquals(3 * 99, count(table, Expressions.notEqual("tenant", tenant)));
        }
        assertEquals(4, count(table, Expressions.in("id", TENANTS)));
        assertEquals(4 * 99, count(table, Expressions.notNull("tenant")));
    }

    @Test
    void rewritesFilesThatMayHaveBoundsOnce() throws Exception {
        try (SqlClient sql = new SqlClient()) {
            String publish = "PUBLISH TABLE t TO '" + directory + "'";
            sql.run("CREATE TABLE t AS SELECT gen_random_uuid() id", publish);
            Table table = new HadoopTables(new Configuration()).load(directory.toString());
            table.updateProperties().remove("tarn.uuid-bounds").commit();
            assertEquals(List.of("1"), sql.column("files", publish));
            assertEquals(List.of("0"), sql.column("files", publish));
        }
    }

    private static int count(Table table, Expression filter) throws Exception {
        return IcebergRows.of(IcebergGenerics.read(table).where(filter)).size();
    }

    @ParameterizedTest
    @MethodSource("layouts")
    @Tag("interop")
    void pyIcebergFindsEveryValue(String layout) throws Exception {
        publish(layout);
        String filter = TENANTS.stream()
                .map(tenant -> "(tenant = '" + tenant + "' and id = '" + tenant + "')")
                .collect(Collectors.joining(" or "));
        assertEquals(
                4,
                ExternalPrograms.run("python", "src/test/python/read_table.py", directory.toString(), filter, "*")
                        .size());
    }
}

package org.tarndb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.cli.support.Commands;
import org.tarndb.storage.testkit.ExternalPrograms;
import org.tarndb.storage.testkit.PostgresServer;

/** Loads the output of a real pg_dump through the shell, and compares the result with the original database. */
@Tag("interop")
class PgDumpTest {
    private static final List<String> QUERIES = List.of(
            "SELECT c::text FROM customer c ORDER BY id",
            "SELECT o::text FROM \"Sales\".\"order\" o ORDER BY id",
            "SELECT r::text FROM revenue r ORDER BY id",
            "SELECT r::text FROM ranking r ORDER BY id",
            "SELECT (oid, md5(lo_get(oid)), obj_description(oid, 'pg_largeobject'))::text FROM pg_largeobject_metadata ORDER BY oid",
            "SELECT a::text FROM article a WHERE title = 'FIRST' AND attributes ? 'b' AND plain(body) % 'hotel'",
            "SELECT indexdef FROM pg_indexes WHERE tablename = 'article' ORDER BY 1",
            "SELECT obj_description('customer'::regclass) || col_description('customer'::regclass, 2)",
            "INSERT INTO customer (email) VALUES ('new@example.org') RETURNING (id, tier, profile, score)::text",
            "INSERT INTO \"Sales\".\"order\" (customer, price, quantity) VALUES (3, 2, 4) RETURNING (id, ticket, total)::text");
    private static final List<String> VIOLATIONS = List.of(
            "INSERT INTO customer (email) VALUES ('BO@example.com')",
            "INSERT INTO article VALUES ('first')",
            "INSERT INTO shift VALUES (1, '11:00')",
            "DROP EXTENSION unaccent",
            "UPDATE customer SET tier = 'other'",
            "UPDATE customer SET referrer = 99",
            "UPDATE \"Sales\".\"order\" SET id = 1",
            "UPDATE \"Sales\".\"order\" SET price = 0",
            "DROP SEQUENCE ticket",
            "DROP TYPE \"Sales\".status");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "plain, --format=plain, 1",
        "inserts, --column-inserts --quote-all-identifiers, 1",
        "clean, --clean --if-exists, 2"
    })
    void loadsDump(String name, String options, int loads) throws Exception {
        String postgres = PostgresServer.url().replace("/postgres?", "/dump_" + name + "?");
        execute(PostgresServer.url(), "CREATE DATABASE dump_" + name);
        execute(postgres, Files.readString(Path.of("src/test/sql/pg-dump-source.sql")));
        Path dump = directory.resolve("dump.sql");
        List<String> arguments = new ArrayList<>(List.of(options.split(" ", -1)));
        arguments.addAll(List.of("--no-owner", "--no-privileges", "--file=" + dump, postgres.replace("jdbc:", "")));
        ExternalPrograms.run("pg_dump", arguments.toArray(String[]::new));

        String tarn = "jdbc:tarn:" + directory.resolve("db");
        for (int i = 0; i < loads; i++) {
            ShellRun.output("", tarn, "-f", dump.toString());
        }

        for (String sql : QUERIES) {
            assertEquals(execute(postgres, sql), execute(tarn, sql), sql);
        }
        for (String sql : VIOLATIONS) {
            assertEquals(failure(postgres, sql), failure(tarn, sql), sql);
        }
    }

    /** PostgreSQL rejects a grant option for the grantor's own grantor, and a grantor who cannot use the schema. */
    @Test
    void postgresLoadsPrivilegesThatTheirGrantorCannotGrant() throws Exception {
        String tarn = "jdbc:tarn:" + directory.resolve("db");
        execute(tarn, """
                CREATE ROLE dump_x; CREATE ROLE dump_y; CREATE ROLE dump_z; CREATE ROLE dump_owner;
                SELECT lo_create(1); ALTER LARGE OBJECT 1 OWNER TO dump_owner;
                CREATE SCHEMA s; GRANT USAGE ON SCHEMA s TO PUBLIC; CREATE TABLE s.t (n int); CREATE TABLE t (n int)""");
        for (String object : List.of("t", "s.t", "LARGE OBJECT 1")) {
            execute(tarn, """
                    GRANT SELECT ON %1$s TO dump_x WITH GRANT OPTION;
                    SET ROLE dump_x; GRANT SELECT ON %1$s TO dump_y WITH GRANT OPTION;
                    SET ROLE dump_y; GRANT SELECT ON %1$s TO dump_x, dump_z WITH GRANT OPTION""".formatted(object));
        }
        execute(tarn, "REVOKE USAGE ON SCHEMA s FROM PUBLIC");
        StringWriter script = new StringWriter();
        assertEquals(0, Commands.create(new DumpCommand(script)).execute(tarn));
        Path dump = Files.writeString(directory.resolve("dump.sql"), script.toString());

        String postgres = PostgresServer.url().replace("/postgres?", "/dump_grantors?");
        execute(PostgresServer.url(), "CREATE DATABASE dump_grantors");
        ExternalPrograms.run("psql", "-v", "ON_ERROR_STOP=1", "--file=" + dump, postgres.replace("jdbc:", ""));
        assertEquals(List.of("t"), execute(postgres, """
                SELECT has_table_privilege('dump_z', 't', 'SELECT') AND has_table_privilege('dump_z', 's.t', 'SELECT')
                    AND has_largeobject_privilege('dump_z', 1, 'SELECT')"""));
    }

    private static String failure(String url, String sql) {
        return assertThrows(SQLException.class, () -> execute(url, sql), sql).getSQLState();
    }

    private static List<String> execute(String url, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }
}

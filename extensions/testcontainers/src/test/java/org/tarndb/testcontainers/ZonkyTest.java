package org.tarndb.testcontainers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.testcontainers.Queries.valueAndClose;

import io.zonky.test.db.postgres.embedded.DatabaseConnectionPreparer;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import io.zonky.test.db.postgres.junit5.EmbeddedPostgresExtension;
import io.zonky.test.db.postgres.junit5.PreparedDbExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "requires a POSIX shell")
class ZonkyTest {
    private static final DatabaseConnectionPreparer SCHEMA =
            connection -> connection.createStatement().execute("CREATE TABLE t (a int PRIMARY KEY)");

    @RegisterExtension
    PreparedDbExtension prepared =
            EmbeddedPostgresExtension.preparedDatabase(SCHEMA).customize(ZonkyTest::useTarn);

    private static EmbeddedPostgres.Builder useTarn(EmbeddedPostgres.Builder builder) {
        return builder.setPgBinaryResolver(ZonkyBinaries.INSTANCE).setPGStartupWait(Duration.ofMinutes(2));
    }

    @RepeatedTest(2)
    void copiesPreparedDatabaseForEachTest() throws SQLException {
        assertEquals(
                "1", valueAndClose(prepared.getTestDatabase().getConnection(), "INSERT INTO t VALUES (1) RETURNING a"));
    }

    @Test
    void startsAndStops() throws IOException, SQLException {
        String url;
        try (EmbeddedPostgres postgres = useTarn(EmbeddedPostgres.builder())
                .setServerConfig("statement_timeout", "1h")
                .start()) {
            url = postgres.getJdbcUrl("postgres", "postgres");
            assertTrue(valueAndClose(DriverManager.getConnection(url), "SELECT version()")
                    .contains("Tarn"));
            assertEquals("1h", valueAndClose(postgres.getPostgresDatabase().getConnection(), "SHOW statement_timeout"));
            assertEquals(
                    "28000",
                    assertThrows(SQLException.class, postgres.getDatabase("nobody", "postgres")::getConnection)
                            .getSQLState());
        }
        assertEquals(
                "08001",
                assertThrows(SQLException.class, () -> DriverManager.getConnection(url))
                        .getSQLState());
    }

    @Test
    void keepsDataInGivenDirectory(@TempDir Path directory) throws IOException, SQLException {
        for (int starts = 1; starts <= 2; starts++) {
            try (EmbeddedPostgres postgres = useTarn(EmbeddedPostgres.builder())
                            .setDataDirectory(directory.resolve("it's here"))
                            .setCleanDataDirectory(false)
                            .start();
                    Connection connection = postgres.getPostgresDatabase().getConnection()) {
                connection.createStatement().execute("CREATE TABLE IF NOT EXISTS s (a int); INSERT INTO s VALUES (1)");
                assertEquals("" + starts, valueAndClose(connection, "SELECT count(*) FROM s"));
            }
        }
    }
}

package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.testkit.ExternalPrograms;

/** Tests that an undo right after its migration restores the output of the real pg_dump. */
@Tag("interop")
class UndoPgDumpTest {
    private static final Path CASES = Path.of("../../jdbc-driver/src/test/resources/undo");

    /** A difference remains after the later undos, so one run of pg_dump checks a whole paragraph of migrations. */
    @Test
    void restoresDump(@TempDir Path directory) throws IOException, SQLException {
        try (TestServer server = new TestServer(directory.resolve("db") + ";listen=0;sync=off");
                Connection connection = server.connect("");
                Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(CASES.resolve("schema.sql")));
            statement.execute("SET online_ddl = prefer; SET online_dml = on");
            String before = dump(server);
            assertTrue(before.contains("COPY public.orders"), before);
            for (String paragraph : Files.readString(CASES.resolve("migrations.sql")).split("\n\n", -1)) {
                List<String> migrations = paragraph.lines().skip(1).toList();
                for (String migration : migrations) {
                    statement.execute("BEGIN; " + migration + "; COMMIT");
                    ResultSet script = statement.executeQuery("SELECT tarn_undo()");
                    assertTrue(script.next());
                    statement.execute(script.getString(1));
                }
                assertEquals(before, dump(server), paragraph);
            }
        }
    }

    private static String dump(TestServer server) throws IOException {
        String address =
                "postgresql://tarn:" + TestServer.PASSWORD.replace(" ", "%20") + "@127.0.0.1:" + server.port + "/tarn";
        return String.join("\n", ExternalPrograms.run("pg_dump", "--restrict-key=test", address));
    }
}

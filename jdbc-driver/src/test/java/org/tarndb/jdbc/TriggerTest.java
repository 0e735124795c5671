package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.column;
import static org.tarndb.jdbc.Sql.run;

import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code routines/triggers.sql} cannot: batches, COPY and the memory limit. */
class TriggerTest {
    private static final String SETUP = """
            CREATE TABLE t (id int PRIMARY KEY, pad text);
            CREATE TABLE log (n serial, entry text);
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$
            BEGIN
                INSERT INTO log (entry) VALUES (concat(tg_name, new.id));
                RETURN CASE WHEN new.id > 0 THEN new END;
            END $$""";

    private static final String LOG = "SELECT string_agg(entry, ' ' ORDER BY n) FROM log";

    @Test
    void batchFiresForEachEntry() throws SQLException {
        try (Connection connection = Sql.connect()) {
            run(connection, SETUP);
            connection.setAutoCommit(false);
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
                // The batch is combined on the plan from before the triggers.
                run(connection, "CREATE TRIGGER b BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION note()");
                run(connection, "CREATE TRIGGER s AFTER INSERT ON t EXECUTE FUNCTION note()");
                for (int id : new int[] {1, 0, 2}) {
                    insert.setInt(1, id);
                    insert.addBatch();
                }
                assertArrayEquals(new int[] {1, 0, 1}, insert.executeBatch());
            }
            assertEquals(List.of("b1 s b0 s b2 s"), column(connection, LOG));
        }
    }

    @Test
    void copyFiresLikeInsert() throws SQLException {
        try (Connection connection = Sql.connect()) {
            run(connection, SETUP + """
                    ;
                    CREATE VIEW v AS SELECT DISTINCT id FROM t;
                    CREATE TRIGGER i INSTEAD OF INSERT ON v FOR EACH ROW EXECUTE FUNCTION note();
                    CREATE TRIGGER s BEFORE INSERT ON t EXECUTE FUNCTION note();
                    CREATE TRIGGER b BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION note();
                    CREATE TRIGGER a AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION note()""");
            for (String target : List.of("t", "v")) {
                connection.unwrap(CopyStreams.class).setCopyInput(new StringReader("1\n0\n2\n"));
                assertEquals(2, run(connection, "COPY " + target + " (id) FROM STDIN"));
            }
            assertEquals(List.of("s b1 b0 b2 a1 a2 i1 i0 i2"), column(connection, LOG));
        }
    }

    @Test
    @Tag("slow")
    void eventsSpillOrFail(@TempDir Path directory) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:" + directory + ";memory_limit=8MB")) {
            run(connection, SETUP + """
                    ;
                    CREATE FUNCTION total() RETURNS trigger LANGUAGE plpgsql AS $$
                    BEGIN
                        INSERT INTO log (entry) SELECT sum(length(a.pad)) FROM added a JOIN added b USING (id);
                        RETURN NULL;
                    END $$;
                    CREATE TRIGGER a AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION note();
                    CREATE TRIGGER s AFTER INSERT ON t REFERENCING NEW TABLE added EXECUTE FUNCTION total();
                    CREATE CONSTRAINT TRIGGER d AFTER INSERT OR UPDATE ON t INITIALLY DEFERRED
                        FOR EACH ROW EXECUTE FUNCTION note()""");
            run(connection, "INSERT INTO t SELECT i, repeat('x', 1000) FROM generate_series(1, 10000) i");
            assertEquals(
                    List.of("a1 a10000 10000000 d1 d10000"),
                    column(connection, LOG + " WHERE n IN (1, 10000, 10001, 10002, 20001, 20002)"));

            run(connection, "TRUNCATE t");
            run(connection, "ALTER TABLE t SET (engine = 'memory')");
            run(connection, "INSERT INTO t SELECT i, repeat('x', 1000) FROM generate_series(1, 500) i");
            assertState(
                    "53200",
                    () -> run(connection, "DO 'BEGIN FOR i IN 1..20 LOOP UPDATE t SET id = id; END LOOP; END'"));
            assertEquals(500, run(connection, "UPDATE t SET id = id"));
        }
    }
}

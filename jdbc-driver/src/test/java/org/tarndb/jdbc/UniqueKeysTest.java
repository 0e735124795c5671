package org.tarndb.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tarndb.jdbc.Sql.assertState;
import static org.tarndb.jdbc.Sql.run;

import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Unique keys among the rows that one transaction has written. */
class UniqueKeysTest {
    @Test
    void findsDuplicatesInWriteSetsOfAnySize() throws SQLException {
        try (Connection db = Sql.connect()) {
            run(db, "CREATE TABLE t (id int PRIMARY KEY, code numeric UNIQUE, note text)");
            run(db, "INSERT INTO t VALUES (0, 0)");
            db.setAutoCommit(false);
            run(db, "UPDATE t SET note = 'written' WHERE id = 0");
            for (int id = 1; id <= 40; id++) {
                String insert = "INSERT INTO t VALUES (" + id + ", ";
                String previous = (id - 1) + ".00)";
                assertState("23505", () -> run(db, insert + "0)"));
                assertState("23505", () -> run(db, insert + previous));
                assertEquals(1, run(db, insert + id + ")"));
                assertEquals(1, run(db, "DELETE FROM t WHERE id = " + id));
                assertEquals(1, run(db, "INSERT INTO t VALUES (-" + id + ", " + id + ")"));
            }
            db.commit();
        }
    }
}

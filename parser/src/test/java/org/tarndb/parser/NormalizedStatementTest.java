package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NormalizedStatementTest {
    private static long hash(String sql) {
        return NormalizedStatement.of(sql).hash();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT a - 1, -2.5 FROM t WHERE b = 'x' LIMIT 3;    | SELECT a - $1, $2 FROM t WHERE b = $3 LIMIT $4
            SELECT 1 FROM t WHERE a = $2 AND b = $1             | SELECT $3 FROM t WHERE a = $2 AND b = $1
            SELECT 1 FROM t WHERE a IN (?, ?) AND b = ?         | SELECT $4 FROM t WHERE a IN ($1 /*, ... */) AND b = $3
            SELECT a IN (1, b), ARRAY[1, 2], j ? 'k'            | SELECT a IN ($1, b), ARRAY[$2 /*, ... */], j ? $3
            SELECT a::numeric(5, 2), 7 FROM t ORDER BY 2, 1     | SELECT a::numeric(5, 2), $1 FROM t ORDER BY 2, 1
            SELECT true, a IS NOT NULL, f(NULL), b IS FALSE     | SELECT $1, a IS NOT NULL, f($2), b IS FALSE
            ALTER USER u /* secret */ PASSWORD 'secret'         | ALTER USER u PASSWORD $1
            DO $x$ BEGIN ALTER USER u PASSWORD 'secret'; END $x$ | DO $$BEGIN ALTER USER u PASSWORD $1; END$$
            SELECT E'secret', U&'secret', N'secret', X'5e'      | SELECT $1, $2, $3, $4
            """)
    void replacesConstants(String sql, String expected) {
        assertEquals(expected, NormalizedStatement.of(sql).text());
    }

    @Test
    void hashIgnoresOnlyConstantsAndSpelling() {
        assertEquals(hash("SELECT a FROM t WHERE b IN (1, 2)"), hash("select A\nfrom T where b in(-3,'4',5) -- x"));
        assertNotEquals(hash("SELECT a, b FROM t ORDER BY 1"), hash("SELECT a, b FROM t ORDER BY 2"));
        assertNotEquals(hash("SELECT \"a\""), hash("SELECT \"A\""));
        assertNotEquals(hash("SELECT a b"), hash("SELECT ab"));
    }

    @Test
    void shortensTextButHashesAllOfIt() {
        String start = "SELECT " + "a, ".repeat(9000);
        assertTrue(NormalizedStatement.of(start + "b").text().length() < 8200);
        assertNotEquals(hash(start + "b"), hash(start + "c"));
    }
}

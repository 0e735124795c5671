package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.testkit.Samples;
import org.tarndb.parser.testkit.Trees;

/** Tests that printed SQL parses back to the same tree. */
class RoundTripTest {

    private static final SqlParser PARSER = new SqlParser();

    static List<String> statements() {
        return Samples.statements();
    }

    static Stream<String> printable() {
        return statements().stream().filter(sql -> {
            Statement statement = PARSER.parse(sql);
            return statement instanceof Query
                    || statement instanceof DmlStatement
                    || statement instanceof OnlineDml
                    || statement instanceof WithStatement;
        });
    }

    @ParameterizedTest
    @MethodSource("printable")
    void roundTripsStatement(String sql) {
        Statement statement = PARSER.parse(sql);
        String printed = SqlPrinter.print(statement);
        Statement reparsed = PARSER.parse(printed);
        assertEquals(Trees.format(statement), Trees.format(reparsed), printed);
        assertEquals(printed, SqlPrinter.print(reparsed));
    }

    @ParameterizedTest
    @MethodSource("statements")
    void recordsConsistentNodePositions(String sql) {
        String[] lines = sql.split("\n", -1);
        for (Node node : Trees.nodes(PARSER.parse(sql))) {
            Position position = node.position();
            assertTrue(position.offset() >= 0 && position.offset() < sql.length(), node.toString());
            int lineStart = 0;
            for (int line = 1; line < position.line(); line++) {
                lineStart += lines[line - 1].length() + 1;
            }
            assertEquals(position.offset(), lineStart + position.column() - 1, node.toString());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "select a,b c from t where(a=1)and((b))  | SELECT a, b AS c FROM t WHERE a = 1 AND b",
                "SELECT a AS \"b\" FROM \"t\"            | SELECT a AS \"b\" FROM \"t\"",
                "SELECT ((a + b)) * c, a + (b * c)       | SELECT (a + b) * c, a + b * c",
                "SELECT a::int, 1.50, 'it''s'            | SELECT CAST(a AS INTEGER), 1.50, 'it''s'",
                "SELECT - - a                            | SELECT - -a",
                "SELECT 1 FROM a, b left outer join c using(d) | SELECT 1 FROM a, b LEFT JOIN c USING (d)",
                "SELECT 1 OFFSET 2 ROWS FETCH NEXT 3 ROWS ONLY | SELECT 1 LIMIT 3 OFFSET 2",
                "DELETE FROM t x WHERE x.a IN (1,2)      | DELETE FROM t AS x WHERE x.a IN (1, 2)",
                "INSERT INTO t(a) VALUES(default)        | INSERT INTO t (a) VALUES (DEFAULT)",
            })
    void printsCanonicalForm(String sql, String expected) {
        assertEquals(expected, SqlPrinter.print(PARSER.parse(sql)));
    }

    @Test
    void printsStandaloneExpression() {
        assertEquals("a + $1 * 2", SqlPrinter.print(PARSER.parseExpression("a + ? * 2")));
    }
}

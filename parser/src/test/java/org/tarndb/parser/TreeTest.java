package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.testkit.Trees;

/**
 * Compares parsed statements with the trees in {@code trees.txt}. This covers the statements that cannot be printed,
 * and catches errors that the parser and the printer share, which round-trip tests miss.
 */
class TreeTest {

    @ParameterizedTest
    @MethodSource("org.tarndb.parser.testkit.Samples#trees")
    void buildsExpectedTree(String block) {
        String[] lines = block.split("\n");
        assertEquals(lines[1], Trees.format(new SqlParser().parse(lines[0])));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT j ? k FROM t | 0",
                "SELECT ?, (SELECT ?) LIMIT ? | 3",
                "DELETE FROM t WHERE $4 = $2 | 4",
                "CREATE TABLE t AS SELECT $2 | 2",
                "EXPLAIN UPDATE t SET a = ? | 1"
            })
    void countsParameters(String sql, int expected) {
        assertEquals(expected, new SqlParser().parse(sql, () -> {}).parameterCount());
    }

    @Test
    void copiesListsDefensively() {
        List<Expression> values = new ArrayList<>(List.of(new Literal.NullLiteral(Position.NONE)));
        RowConstructor row = new RowConstructor(values, Position.NONE);
        values.clear();
        assertEquals(1, row.values().size());
        assertThrows(UnsupportedOperationException.class, () -> row.values().clear());
    }
}

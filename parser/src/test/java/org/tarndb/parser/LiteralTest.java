package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.testkit.Trees;

/** Tests the values of parsed literals and the numbering of parameters. */
class LiteralTest {

    private static final SqlParser PARSER = new SqlParser();

    @ParameterizedTest
    @CsvSource({
        "1, 1",
        "1.50, 1.50",
        "1., 1",
        ".5, 0.5",
        "007, 7",
        "99999999999999999999999999999999999999, 99999999999999999999999999999999999999"
    })
    void preservesScaleOfExactNumber(String sql, BigDecimal expected) {
        assertEquals(expected, literal(sql, Literal.ExactNumber.class).value());
    }

    @Test
    void unescapesDoubledQuotes() {
        assertEquals("it's", literal("'it''s'", Literal.StringLiteral.class).value());
        assertEquals("", literal("''", Literal.StringLiteral.class).value());
        assertEquals("'", literal("''''", Literal.StringLiteral.class).value());
        assertEquals(
                "a\nb -- c", literal("'a\nb -- c'", Literal.StringLiteral.class).value());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '`', textBlock = """
            1.5e3                              # 1500E0
            -0x1_F                             # -31
            E'a\\'\\x41\\303\\251\\U00000042'  # 'a''AéB'
            U&'!0061!!' UESCAPE '!'            # 'a!'
            $x$a$$'$x$                         # 'a$$'''
            N'a'                               # CAST('a' AS bpchar)
            TIME WITH TIME ZONE '12:00'        # CAST('12:00' AS timetz)
            INTERVAL '1 2' DAY TO SECOND(3)    # CAST('1 2' AS INTERVAL DAY TO SECOND(3))
            j ?? ? AND j?|? AND a<-?           # j ? $1 AND j ?| $2 AND a < -$3
            """)
    void normalizesLiteralForms(String sql, String expected) {
        assertEquals(expected, SqlPrinter.print(PARSER.parseExpression(sql)));
    }

    @Test
    void numbersParametersInTextualOrder() {
        String sql = "SELECT ? FROM t WHERE a = ? AND b IN (?, ?) ORDER BY ? LIMIT ? OFFSET ?";
        List<Integer> numbers = Trees.nodes(PARSER.parse(sql)).stream()
                .filter(Parameter.class::isInstance)
                .map(Parameter.class::cast)
                .sorted((left, right) -> Integer.compare(
                        left.position().offset(), right.position().offset()))
                .map(Parameter::index)
                .toList();
        assertEquals(List.of(0, 1, 2, 3, 4, 5, 6), numbers);
    }

    @Test
    void rejectsOverlongNumber() {
        assertThrows(ParseException.class, () -> PARSER.parseExpression("1".repeat(200_000)));
    }

    private static <T extends Expression> T literal(String sql, Class<T> kind) {
        return assertInstanceOf(kind, PARSER.parseExpression(sql));
    }
}

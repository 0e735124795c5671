package org.tarndb.parser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.testkit.RandomExpressions;
import org.tarndb.parser.testkit.Samples;
import org.tarndb.parser.testkit.Trees;

/**
 * Randomized tests: generated expressions survive a print-parse round trip, and mutated SQL fails only with
 * {@link ParseException}.
 */
class RandomExpressionTest {

    private static final SqlParser PARSER = new SqlParser();

    @Test
    void roundTripsRandomExpressions() {
        for (long seed = 0; seed < 1_000; seed++) {
            Expression expression = new RandomExpressions(new Random(seed)).expression(5);
            String printed = SqlPrinter.print(expression);
            Expression parsed = parse(printed, "seed " + seed + ": " + printed);
            assertEquals(Trees.format(expression), Trees.format(parsed), "seed " + seed + ": " + printed);
        }
    }

    private static Expression parse(String sql, String message) {
        try {
            return PARSER.parseExpression(sql);
        } catch (ParseException e) {
            throw new AssertionError(message, e);
        }
    }

    @Test
    @Tag("slow")
    void parsesOrRejectsMutatedSql() {
        for (String sql : Samples.statements()) {
            Random random = new Random(sql.hashCode());
            for (int i = 0; i < 5; i++) {
                String mutated = mutate(sql, random);
                try {
                    PARSER.parse(mutated);
                } catch (ParseException e) {
                    assertValidPosition(mutated, e);
                } catch (RuntimeException e) {
                    throw new AssertionError(mutated, e);
                }
            }
        }
    }

    /** Asserts that the error's offset is within the text and agrees with its line and column. */
    private static void assertValidPosition(String sql, ParseException error) {
        int line = 1
                + (int) sql.substring(0, error.offset())
                        .chars()
                        .filter(c -> c == '\n')
                        .count();
        assertEquals(line, error.line(), sql);
        assertEquals(error.offset() - sql.lastIndexOf('\n', error.offset() - 1), error.column(), sql);
    }

    private static String mutate(String sql, Random random) {
        int from = random.nextInt(sql.length());
        int to = Math.min(sql.length(), from + random.nextInt(8));
        String[] fragments = {"", " ", ",", "(", ")", "'", "SELECT ", " FROM ", "1", "a", ";", "/*", "=", "NOT ", "?"};
        return sql.substring(0, from) + fragments[random.nextInt(fragments.length)] + sql.substring(to);
    }
}

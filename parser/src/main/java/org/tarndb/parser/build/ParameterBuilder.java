package org.tarndb.parser.build;

import java.util.Map;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnParser.ParameterContext;

/** Builder for parameters. A statement uses either {@code ?} markers, numbered in textual order, or {@code $n}. */
final class ParameterBuilder {
    /** PostgreSQL's limit. It prevents a short statement from declaring a huge parameter list. */
    private static final int MAX_NUMBER = 65_535;

    private final SourceText source;
    private final Map<Token, Integer> markers;
    private int count;

    ParameterBuilder(SourceText source, Map<Token, Integer> markers) {
        this.markers = markers;
        this.source = source;
    }

    Parameter parameter(ParameterContext context) {
        Integer index = markers.get(context.getStart());
        int number = index != null ? index + 1 : number(context);
        count = Math.max(count, number);
        return new Parameter(number - 1, source.position(context));
    }

    /** Returns the highest parameter number so far. */
    int count() {
        return count;
    }

    /** Forgets the parameters so far, which belong to a routine and not to the statement that defines it. */
    void reset() {
        count = 0;
    }

    private int number(ParameterContext context) {
        if (!markers.isEmpty()) {
            throw source.error(context, "cannot mix ? and $n parameters", null);
        }
        double number = Double.parseDouble(context.getText().substring(1));
        if (number < 1 || number > MAX_NUMBER) {
            throw ParseException.of("42P02", source.position(context), "there is no parameter " + context.getText());
        }
        return (int) number;
    }
}

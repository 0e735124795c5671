package org.tarndb.parser.print;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.expression.JsonExpression.Action;
import org.tarndb.parser.ast.expression.JsonExpression.Behavior;
import org.tarndb.parser.ast.expression.JsonExpression.Constructor;
import org.tarndb.parser.ast.expression.JsonExpression.ConstructorFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Format;
import org.tarndb.parser.ast.expression.JsonExpression.Handling;
import org.tarndb.parser.ast.expression.JsonExpression.Input;
import org.tarndb.parser.ast.expression.JsonExpression.IsJson;
import org.tarndb.parser.ast.expression.JsonExpression.ItemType;
import org.tarndb.parser.ast.expression.JsonExpression.Output;
import org.tarndb.parser.ast.expression.JsonExpression.PathQuery;
import org.tarndb.parser.ast.expression.JsonExpression.Quotes;
import org.tarndb.parser.ast.expression.JsonExpression.Variable;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.ast.query.JsonTable;

/** Printer for the SQL/JSON functions. */
record JsonPrinter(SqlBuffer out) {
    SqlBuffer expression(JsonExpression node) {
        if (node instanceof IsJson test) {
            return out.expression(test.operand(), Precedence.COMPARISON)
                    .add(test.negated() ? " IS NOT JSON" : " IS JSON")
                    .addIf(test.type() != ItemType.VALUE, " " + test.type())
                    .addIf(test.uniqueKeys(), " WITH UNIQUE KEYS");
        }
        if (node instanceof Constructor constructor) {
            return constructor(constructor);
        }
        PathQuery query = (PathQuery) node;
        out.add(query.function() + "(");
        input(query.document()).add(", ").expression(query.path());
        passing(query.passing());
        output(" RETURNING ", query.returning());
        return handling(query.handling()).add(")");
    }

    private SqlBuffer constructor(Constructor node) {
        ConstructorFunction function = node.function();
        if (function == ConstructorFunction.JSON_ARRAY_QUERY) {
            out.add("JSON_ARRAY(")
                    .query(((ArraySubquery) node.arguments().get(0).value()).query());
        } else {
            out.add(function + "(");
            for (int i = 0; i < node.arguments().size(); i++) {
                out.add(i == 0 ? "" : function.buildsObject() && i % 2 == 1 ? " : " : ", ");
                input(node.arguments().get(i));
            }
        }
        out.orderBy(" ORDER BY ", node.call().orderBy())
                .addIf(
                        node.absentOnNull() == function.buildsObject(),
                        node.absentOnNull() ? " ABSENT ON NULL" : " NULL ON NULL")
                .addIf(node.uniqueKeys(), " WITH UNIQUE KEYS");
        output(node.arguments().isEmpty() ? "RETURNING " : " RETURNING ", node.returning());
        return ExpressionPrinter.aggregateClauses(out.add(")"), node.call());
    }

    SqlBuffer table(JsonTable node) {
        out.add("JSON_TABLE(");
        input(node.document()).add(", ");
        rows(node.rows(), node.passing());
        return out.addIf(node.failsOnError(), " ERROR ON ERROR").add(")");
    }

    private void rows(JsonTable.Rows rows, List<Variable> passing) {
        out.string(rows.path());
        if (rows.name() != null) {
            out.add(" AS ").name(rows.name());
        }
        passing(passing);
        out.add(" COLUMNS (").list(rows.columns(), this::column).add(")");
    }

    private void column(JsonTable.Column column) {
        if (column instanceof JsonTable.Rows nested) {
            out.add("NESTED PATH ");
            rows(nested, List.of());
        } else if (column instanceof JsonTable.Ordinality ordinality) {
            out.name(ordinality.name()).add(" FOR ORDINALITY");
        } else if (column instanceof JsonTable.Value value) {
            out.name(value.name());
            output(" ", value.type());
            out.addIf(value.exists(), " EXISTS");
            if (value.path() != null) {
                out.add(" PATH ").string(value.path());
            }
            handling(value.handling());
        }
    }

    private SqlBuffer input(Input input) {
        return out.expression(input.value()).add(format(input.format()));
    }

    private void output(String prefix, @Nullable Output output) {
        if (output != null) {
            out.add(prefix).type(output.type()).add(format(output.format()));
        }
    }

    private static String format(Format format) {
        return format == Format.UNSPECIFIED
                ? ""
                : format == Format.JSON ? " FORMAT JSON" : " FORMAT JSON ENCODING UTF8";
    }

    private void passing(List<Variable> variables) {
        out.clause(
                " PASSING ",
                variables,
                variable -> input(variable.input()).add(" AS ").name(variable.name()));
    }

    private SqlBuffer handling(Handling handling) {
        out.add(
                switch (handling.wrapper()) {
                    case UNSPECIFIED -> "";
                    case WITHOUT -> " WITHOUT WRAPPER";
                    case CONDITIONAL, UNCONDITIONAL -> " WITH " + handling.wrapper() + " WRAPPER";
                });
        out.addIf(handling.quotes() != Quotes.UNSPECIFIED, " " + handling.quotes() + " QUOTES");
        behavior(handling.onEmpty(), " ON EMPTY");
        return behavior(handling.onError(), " ON ERROR");
    }

    private SqlBuffer behavior(Behavior behavior, String event) {
        return behavior.action() == Action.UNSPECIFIED
                ? out
                : out.add(" " + behavior.action().name().replace('_', ' '))
                        .clause(" ", behavior.value())
                        .add(event);
    }
}

package org.tarndb.parser.print;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.Expression;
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
import org.tarndb.parser.ast.query.JsonTable;

/** The part of {@link SqlPrinter} for the SQL/JSON functions. */
public class JsonPrinter {
    private static final int STEP = SqlPrinter.STEP / 2;

    private final SqlPrinter out;

    protected JsonPrinter(SqlPrinter out) {
        this.out = out;
    }

    /** Returns the words that follow IS or IS NOT. */
    public static String predicate(IsJson test) {
        return "JSON" + (test.type() == ItemType.VALUE ? "" : " " + test.type())
                + (test.uniqueKeys() ? " WITH UNIQUE KEYS" : "");
    }

    /** Appends a path query or a constructor. */
    public final SqlPrinter call(JsonExpression node) {
        if (!(node instanceof PathQuery query)) {
            return constructor((Constructor) node);
        }
        out.add(query.function() + "(");
        input(query.document()).add(", ");
        path(query.path()).clause(" PASSING ", query.passing(), this::variable);
        returning(" RETURNING ", query.returning());
        return handling(query.handling()).add(")");
    }

    protected SqlPrinter constructor(Constructor node) {
        ConstructorFunction function = node.function();
        if (function == ConstructorFunction.JSON_ARRAY_QUERY) {
            out.add("JSON_ARRAY(")
                    .query(((ArraySubquery) node.arguments().get(0).value()).query());
        } else {
            out.add(function + "(");
            for (int i = 0; i < node.arguments().size(); i++) {
                out.addIf(i > 0, ", ");
                if (function.buildsObject()) {
                    key(node.arguments().get(i++)).add(" : ");
                }
                input(node.arguments().get(i));
            }
        }
        out.orderBy(" ORDER BY ", node.call().orderBy())
                .addIf(
                        node.absentOnNull() == function.buildsObject(),
                        node.absentOnNull() ? " ABSENT ON NULL" : " NULL ON NULL")
                .addIf(node.uniqueKeys(), " WITH UNIQUE KEYS");
        returning(node.arguments().isEmpty() ? "RETURNING " : " RETURNING ", node.returning());
        return out.add(")").aggregateClauses(node.call());
    }

    public void table(JsonTable node) {
        out.add("JSON_TABLE(").line("", STEP, 0);
        input(node.document()).add(", ");
        rows(node.rows(), node.passing());
        out.addIf(node.failsOnError(), " ERROR ON ERROR").line(")", -STEP, 0);
    }

    protected void rows(JsonTable.Rows rows, List<Variable> passing) {
        path(rows.path());
        if (rows.name() != null) {
            out.add(" AS ").name(rows.name());
        }
        if (!passing.isEmpty()) {
            out.add(" ").line("PASSING ", 0, STEP).list(passing, variable -> {
                out.line("", 0, 0);
                variable(variable);
            });
        }
        out.add(" ").line("COLUMNS (", passing.isEmpty() ? 0 : -STEP, STEP).list(rows.columns(), column -> {
            out.line("", 0, 0);
            if (column instanceof JsonTable.Rows nested) {
                out.add("NESTED PATH ");
                rows(nested, List.of());
            } else if (column instanceof JsonTable.Value value) {
                column(value);
            } else {
                out.name(((JsonTable.Ordinality) column).name()).add(" FOR ORDINALITY");
            }
        });
        out.line(")", -STEP, 0);
    }

    protected void column(JsonTable.Value column) {
        out.name(column.name()).add(" ").type(column.type().type());
        format(column.type().format()).addIf(column.exists(), " EXISTS");
        if (column.path() != null) {
            out.add(" PATH ");
            path(column.path());
        }
        handling(column.handling());
    }

    protected SqlPrinter path(Expression path) {
        return out.expression(path);
    }

    protected SqlPrinter path(String path) {
        return out.add(SqlPrinter.quoteLiteral(path));
    }

    protected SqlPrinter key(Input key) {
        return input(key);
    }

    protected SqlPrinter input(Input input) {
        out.expression(input.value());
        return format(input.format());
    }

    protected void returning(String keyword, @Nullable Output output) {
        if (output != null) {
            out.add(keyword).type(output.type());
            format(output.format());
        }
    }

    protected final SqlPrinter format(Format format) {
        return out.addIf(format != Format.UNSPECIFIED, " FORMAT JSON")
                .addIf(format == Format.JSON_UTF8, " ENCODING UTF8");
    }

    private void variable(Variable variable) {
        input(variable.input()).add(" AS ").name(variable.name());
    }

    protected SqlPrinter handling(Handling handling) {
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

    protected SqlPrinter behavior(Behavior behavior, String event) {
        return behavior.action() == Action.UNSPECIFIED
                ? out
                : out.add(" " + SqlPrinter.words(behavior.action()))
                        .clause(" ", behavior.value())
                        .add(event);
    }
}

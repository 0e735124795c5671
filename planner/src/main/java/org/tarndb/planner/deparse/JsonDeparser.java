package org.tarndb.planner.deparse;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.expression.JsonExpression.Action;
import org.tarndb.parser.ast.expression.JsonExpression.Behavior;
import org.tarndb.parser.ast.expression.JsonExpression.Constructor;
import org.tarndb.parser.ast.expression.JsonExpression.ConstructorFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Format;
import org.tarndb.parser.ast.expression.JsonExpression.Handling;
import org.tarndb.parser.ast.expression.JsonExpression.Input;
import org.tarndb.parser.ast.expression.JsonExpression.PathQuery;
import org.tarndb.parser.ast.expression.JsonExpression.QueryFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Quotes;
import org.tarndb.parser.ast.expression.JsonExpression.Variable;
import org.tarndb.parser.ast.expression.JsonExpression.Wrapper;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.JsonBinder;
import org.tarndb.planner.deparse.ExpressionDeparser.Term;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The printer of the SQL/JSON functions. */
record JsonDeparser(BindContext context, Output out, QueryDeparser queries, ExpressionDeparser expressions) {
    void query(PathQuery node, ColumnDef type) {
        out.add(node.function() + "(");
        input(node.document(), false).add(", ");
        Term path = expressions.convert(expressions.term(node.path()), SqlType.JSONPATH);
        out.add(path.form() == ExpressionDeparser.Form.CONSTANT ? () -> path(path.literal()) : path.printer())
                .add(node.passing().isEmpty() ? "" : " PASSING ")
                .list(node.passing(), ", ", this::variable);
        if (node.function() != QueryFunction.JSON_EXISTS) {
            returning(node.returning(), type);
        }
        handling(node.function(), node.handling(), type).add(")");
    }

    void constructor(Constructor node, ColumnDef type) {
        ConstructorFunction function = node.function();
        if (function == ConstructorFunction.JSON_ARRAY_QUERY) {
            // PostgreSQL stores this form as an aggregate over the query.
            queries.withAlias("q", name -> {
                String table = expressions.names.quote(name);
                String column = expressions.names.quote("a");
                out.add("( SELECT JSON_ARRAYAGG(" + table + "." + column);
                returning(node.returning(), type);
                out.level += Output.STEP;
                out.add(") AS \"json_arrayagg\"").clause(" FROM ", 2);
                queries.subquery(((ArraySubquery) node.arguments().get(0).value()).query(), true);
                out.add(" " + table + "(" + column + "))");
            });
            return;
        }
        out.add(function + "(");
        for (int i = 0; i < node.arguments().size(); i++) {
            Input argument = node.arguments().get(i);
            if (function.buildsObject() && i % 2 == 0) {
                out.add(i == 0 ? "" : ", ")
                        .add(expressions.term(argument.value()).printer())
                        .add(" : ");
            } else {
                out.add(i == 0 || function.buildsObject() ? "" : ", ");
                input(argument, function == ConstructorFunction.JSON && node.uniqueKeys());
            }
        }
        expressions.orderBy(" ORDER BY ", node.call().orderBy());
        if (node.absentOnNull() == function.buildsObject()) {
            out.add(node.absentOnNull() ? " ABSENT ON NULL" : " NULL ON NULL");
        }
        out.add(node.uniqueKeys() ? " WITH UNIQUE KEYS" : "");
        if (function != ConstructorFunction.JSON) {
            returning(node.returning(), type);
        }
        expressions.endCall(node.call());
    }

    void table(JsonTable node) {
        out.add("JSON_TABLE(").line("", Output.STEP / 2, 0, 0);
        input(node.document(), false).add(", ");
        List<String> taken = names(node.rows()).toList();
        rows(
                node.rows(),
                node.passing(),
                Stream.iterate(0, i -> i + 1)
                        .map(i -> "json_table_path_" + i)
                        .filter(name -> !taken.contains(name))
                        .iterator());
        out.add(node.failsOnError() ? " ERROR ON ERROR" : "").line(")", -Output.STEP / 2, 0, 0);
    }

    private static Stream<String> names(JsonTable.Column column) {
        if (column instanceof JsonTable.Rows rows) {
            return Stream.concat(
                    Stream.ofNullable(rows.name()).map(Identifier::text),
                    rows.columns().stream().flatMap(JsonDeparser::names));
        }
        return Stream.of(
                (column instanceof JsonTable.Value value ? value.name() : ((JsonTable.Ordinality) column).name())
                        .text());
    }

    private void rows(JsonTable.Rows rows, List<Variable> passing, Iterator<String> pathNames) {
        int step = Output.STEP / 2;
        path(rows.path())
                .add(" AS "
                        + expressions.names.quote(
                                rows.name() == null
                                        ? pathNames.next()
                                        : rows.name().text()));
        if (!passing.isEmpty()) {
            out.line("PASSING ", 0, step, 0).list(passing, ", ", variable -> {
                out.line("", 0, 0, 0);
                variable(variable);
            });
            out.level -= step;
        }
        List<JsonTable.Column> nestedLast = rows.columns().stream()
                .sorted(Comparator.comparing(column -> column instanceof JsonTable.Rows))
                .toList();
        out.line("COLUMNS (", 0, step, 0).list(nestedLast, ", ", column -> {
            out.line("", 0, 0, 0);
            if (column instanceof JsonTable.Rows nested) {
                out.add("NESTED PATH ");
                rows(nested, List.of(), pathNames);
            } else if (column instanceof JsonTable.Value value) {
                column(value);
            } else {
                out.add(expressions.names.quote(
                                ((JsonTable.Ordinality) column).name().text()) + " FOR ORDINALITY");
            }
        });
        out.line(")", -step, 0, 0);
    }

    private void column(JsonTable.Value column) {
        ColumnDef type = context.declare(column.type().type());
        QueryFunction function = JsonBinder.functionOf(column, type.type());
        out.add(expressions.names.quote(column.name().text()) + " " + expressions.typeName(type))
                .add(column.exists() ? " EXISTS" : "")
                .add(function == QueryFunction.JSON_QUERY && type.type().kind().isCharacter() ? " FORMAT JSON" : "")
                .add(" PATH ");
        path(JsonBinder.pathOf(column));
        handling(function, column.handling(), type);
    }

    private Output path(@Nullable String text) {
        return out.add(expressions.constantText(text, SqlType.JSONPATH));
    }

    private void variable(Variable variable) {
        input(variable.input(), false)
                .add(" AS " + expressions.names.quote(variable.name().text()));
    }

    private Output input(Input input, boolean asText) {
        Term value = expressions.term(input.value());
        TypeKind kind = value.base().kind();
        out.add((value.isUnknown() || (asText && kind.isCharacter()) ? expressions.convert(value, SqlType.TEXT) : value)
                .printer());
        return input.format() == Format.UNSPECIFIED || kind == TypeKind.JSON || kind == TypeKind.JSONB
                ? out
                : out.add(input.format() == Format.JSON ? " FORMAT JSON" : " FORMAT JSON ENCODING UTF8");
    }

    private void returning(JsonExpression.@Nullable Output output, ColumnDef type) {
        boolean formatted = output != null
                && output.format() != Format.UNSPECIFIED
                && type.type().kind() == TypeKind.JSONB;
        out.add(" RETURNING " + expressions.typeName(type) + (formatted ? " FORMAT JSON" : ""));
    }

    private Output handling(QueryFunction function, Handling handling, ColumnDef type) {
        if (function == QueryFunction.JSON_QUERY) {
            boolean wraps = handling.wrapper() == Wrapper.CONDITIONAL || handling.wrapper() == Wrapper.UNCONDITIONAL;
            out.add(wraps ? " WITH " + handling.wrapper() + " WRAPPER" : " WITHOUT WRAPPER")
                    .add(handling.quotes() == Quotes.OMIT ? " OMIT QUOTES" : " KEEP QUOTES");
        }
        Action implied = function == QueryFunction.JSON_EXISTS ? Action.FALSE : Action.NULL;
        behavior(handling.onEmpty(), implied, type, " ON EMPTY");
        behavior(handling.onError(), implied, type, " ON ERROR");
        return out;
    }

    private void behavior(Behavior behavior, Action implied, ColumnDef type, String event) {
        if (behavior.action() == Action.UNSPECIFIED || behavior.action() == implied) {
            return;
        }
        out.add(" " + behavior.action().name().replace('_', ' '));
        if (behavior.value() != null) {
            Term value = expressions.term(behavior.value());
            // The function converts a jsonb value and applies the type's limits itself, and may catch the error.
            boolean converted =
                    value.base().kind() != TypeKind.JSONB && value.type().typeOid() != type.typeOid();
            out.add(" ").add((converted ? expressions.toParameter(value, type) : value).printer());
        }
        out.add(event);
    }
}

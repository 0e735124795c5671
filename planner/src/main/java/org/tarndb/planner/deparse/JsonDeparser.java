package org.tarndb.planner.deparse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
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
import org.tarndb.parser.ast.expression.JsonExpression.QueryFunction;
import org.tarndb.parser.ast.expression.JsonExpression.Quotes;
import org.tarndb.parser.ast.expression.JsonExpression.Variable;
import org.tarndb.parser.ast.expression.JsonExpression.Wrapper;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.print.JsonPrinter;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.JsonBinder;
import org.tarndb.planner.deparse.ExpressionDeparser.Term;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The differences in PostgreSQL's form of the SQL/JSON functions, which spells out most defaults. */
final class JsonDeparser extends JsonPrinter {
    private final QueryDeparser out;
    private final ExpressionDeparser expressions;

    /** The function and the result type of the call, or of a column of JSON_TABLE. */
    private final @Nullable Enum<?> function;

    private final ColumnDef type;

    private boolean readsText;
    private Iterator<String> pathNames = Collections.emptyIterator();

    JsonDeparser(QueryDeparser out, @Nullable Enum<?> function, ColumnDef type) {
        super(out);
        this.out = out;
        this.expressions = out.expressions;
        this.function = function;
        this.type = type;
    }

    @Override
    protected SqlPrinter constructor(Constructor node) {
        if (function != ConstructorFunction.JSON_ARRAY_QUERY) {
            readsText = function == ConstructorFunction.JSON && node.uniqueKeys();
            return super.constructor(node);
        }
        // PostgreSQL stores this form as an aggregate over the query.
        return out.withAlias("q", table -> {
            String column = out.names.quote("a");
            out.add("(").start("SELECT JSON_ARRAYAGG(" + table + "." + column);
            returning("", node.returning());
            out.add(") AS \"json_arrayagg\"").line(" FROM ", 2);
            out.subquery(((ArraySubquery) node.arguments().get(0).value()).query(), true)
                    .add(" " + table + "(" + column + "))");
        });
    }

    @Override
    public void table(JsonTable node) {
        List<String> taken = names(node.rows()).toList();
        pathNames = Stream.iterate(0, i -> i + 1)
                .map(i -> "json_table_path_" + i)
                .filter(name -> !taken.contains(name))
                .iterator();
        super.table(node);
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

    /** Names every path, and moves the nested ones to the end. */
    @Override
    protected void rows(JsonTable.Rows rows, List<Variable> passing) {
        Identifier name = rows.name() == null ? Identifiers.of(pathNames.next()) : rows.name();
        List<JsonTable.Column> columns = new ArrayList<>(rows.columns());
        columns.sort(Comparator.comparing(column -> column instanceof JsonTable.Rows));
        super.rows(new JsonTable.Rows(rows.path(), name, columns), passing);
    }

    @Override
    protected void column(JsonTable.Value column) {
        ColumnDef declared = out.context.declare(column.type().type());
        QueryFunction kind = JsonBinder.functionOf(column, declared.type());
        out.name(column.name())
                .add(" " + expressions.typeName(declared))
                .addIf(column.exists(), " EXISTS")
                .addIf(
                        kind == QueryFunction.JSON_QUERY
                                && declared.type().kind().isCharacter(),
                        " FORMAT JSON")
                .add(" PATH ");
        path(JsonBinder.pathOf(column));
        new JsonDeparser(out, kind, declared).handling(column.handling());
    }

    @Override
    protected SqlPrinter path(Expression node) {
        Term path = expressions.convert(expressions.term(node), SqlType.JSONPATH);
        return path.form() == ExpressionDeparser.Form.CONSTANT ? path(path.literal()) : out.add(path.printer());
    }

    @Override
    protected SqlPrinter path(@Nullable String path) {
        return out.add(expressions.constantText(path, SqlType.JSONPATH));
    }

    @Override
    protected SqlPrinter key(Input key) {
        return out.add(expressions.term(key.value()).printer());
    }

    @Override
    protected SqlPrinter input(Input input) {
        Term value = expressions.term(input.value());
        TypeKind kind = value.base().kind();
        out.add((value.isUnknown() || (readsText && kind.isCharacter())
                        ? expressions.convert(value, SqlType.TEXT)
                        : value)
                .printer());
        return kind == TypeKind.JSON || kind == TypeKind.JSONB ? out : format(input.format());
    }

    @Override
    protected void returning(String keyword, JsonExpression.@Nullable Output output) {
        if (function != QueryFunction.JSON_EXISTS && function != ConstructorFunction.JSON) {
            boolean formatted = output != null && output.format() != Format.UNSPECIFIED;
            out.add(" RETURNING " + expressions.typeName(type))
                    .addIf(formatted && type.type().kind() == TypeKind.JSONB, " FORMAT JSON");
        }
    }

    @Override
    protected SqlPrinter handling(Handling written) {
        boolean query = function == QueryFunction.JSON_QUERY;
        return super.handling(new Handling(
                !query
                        ? Wrapper.UNSPECIFIED
                        : written.wrapper() == Wrapper.UNSPECIFIED ? Wrapper.WITHOUT : written.wrapper(),
                !query ? Quotes.UNSPECIFIED : written.quotes() == Quotes.OMIT ? Quotes.OMIT : Quotes.KEEP,
                written.onEmpty(),
                written.onError()));
    }

    @Override
    protected SqlPrinter behavior(Behavior behavior, String event) {
        if (behavior.value() == null) {
            Action implied = function == QueryFunction.JSON_EXISTS ? Action.FALSE : Action.NULL;
            return behavior.action() == implied ? out : super.behavior(behavior, event);
        }
        Term value = expressions.term(behavior.value());
        // The function converts a jsonb value and applies the type's limits itself, and may catch the error.
        boolean converted =
                value.base().kind() != TypeKind.JSONB && value.type().typeOid() != type.typeOid();
        return out.add(" DEFAULT ")
                .add((converted ? expressions.toParameter(value, type) : value).printer())
                .add(event);
    }
}

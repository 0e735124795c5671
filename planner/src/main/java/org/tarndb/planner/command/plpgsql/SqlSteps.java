package org.tarndb.planner.command.plpgsql;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.RoutineBinder;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The compiler for the statements of PL/pgSQL that run SQL or use cursors. */
record SqlSteps(BlockScope scope) {
    /** A prepared statement with the values of its parameters. */
    record Bound(PreparedSql statement, Parameters arguments) {}

    /** Compiles a static or dynamic statement. The result also prepares it, and makes it the context of errors. */
    private Function<Frame, Bound> source(PlStatement.Source node) {
        if (!node.dynamic()) {
            return source(scope.fragment(node.sql()));
        }
        Function<Frame, @Nullable String> text = scope.text(node.sql());
        List<Fragment> using = node.using().stream().map(scope::fragment).toList();
        return frame -> {
            String sql = BlockScope.notNull(text.apply(frame), "query string argument of EXECUTE");
            return using(using, frame).apply(sql);
        };
    }

    private static Function<Frame, Bound> source(Fragment fragment) {
        return frame -> {
            frame.sql = fragment.sql().text();
            Parameters arguments = fragment.arguments(frame);
            return new Bound(fragment.prepare(frame), arguments);
        };
    }

    /** Evaluates a USING clause, and returns a function that prepares a text with these parameters. */
    private static Function<String, Bound> using(List<Fragment> using, Frame frame) {
        Map<String, Variables.Table> tables = Fragment.tables(frame, using.size());
        Parameters arguments = Fragment.withTables(new Parameters(using.size() + tables.size()), tables, frame);
        Map<List<String>, Integer> names = new HashMap<>();
        List<ColumnDef> declarations = new ArrayList<>();
        for (int i = 0; i < using.size(); i++) {
            Object value = using.get(i).evaluate(frame);
            arguments.set(i, frame.lastType, value);
            names.put(List.of("$" + (i + 1)), i);
            declarations.add(ColumnDef.of(new SqlType.Field("", frame.lastType, frame.lastDomain)));
        }
        Variables variables = new Variables(names, declarations, Variables.Conflict.USE_COLUMN, tables, null);
        return sql -> {
            frame.sql = sql;
            return new Bound(frame.statements().prepare(sql, variables, null), arguments);
        };
    }

    private Result execute(Bound bound, long maxRows, Frame frame) {
        Result result = frame.statements()
                .execute(bound.statement, bound.arguments, scope.unit().readOnly(), maxRows);
        if (result.rows() != null) {
            frame.lastCatalog = frame.statements().catalogOf(bound.statement);
        }
        return result;
    }

    /** Compiles the query of a FOR loop. */
    Function<Frame, Frame.LoopRows> loop(PlStatement.Source node) {
        Function<Frame, Bound> source = source(node);
        return frame -> {
            Bound bound = requireQuery(source.apply(frame));
            Rows rows = execute(bound, NestedStatements.ON_DEMAND, frame).rows();
            frame.sql = null;
            return frame.new LoopRows(Objects.requireNonNull(rows), bound.statement.isSelect(), null);
        };
    }

    /** Compiles a statement that must return rows, which the caller must close. */
    Function<Frame, Rows> query(PlStatement.Source node) {
        Function<Frame, Bound> source = source(node);
        return frame -> {
            Rows rows = execute(requireQuery(source.apply(frame)), 0, frame).rows();
            frame.sql = null;
            return Objects.requireNonNull(rows);
        };
    }

    private static Bound requireQuery(Bound bound) {
        if (bound.statement.kind() != StatementKind.QUERY) {
            throw new TarnException(
                    ErrorCode.INVALID_CURSOR_DEFINITION, "cannot open a statement without a result as a cursor");
        }
        return bound;
    }

    /** Stores the current row, or a row of NULLs if {@code rows} is null. */
    static void store(@Nullable Rows rows, SqlType type, Target target, Frame frame) {
        if (rows == null) {
            target.assignNoRow(frame, type);
        } else {
            target.assign(frame, Arrays.asList(rows.toArray()), type, null);
        }
    }

    /** The row type of the most recent result of a statement. Reusing the instance saves comparisons of types. */
    static final class RowTypeCache {
        private List<ResultColumn> columns = List.of();
        private SqlType type = ResultColumn.rowType(columns);

        SqlType of(List<ResultColumn> current) {
            if (!current.equals(columns)) {
                columns = current;
                type = ResultColumn.rowType(current);
            }
            return type;
        }
    }

    Step execute(PlStatement.Execute node) {
        PlStatement.Source source = node.source();
        Into into = node.into().isEmpty()
                ? null
                : new Into(Target.ofRow(node.into(), scope), node.strict(), source.dynamic(), new RowTypeCache());
        if (source.dynamic()) {
            return dynamic(source, into);
        }
        Fragment fragment = scope.fragment(source.sql());
        Statement syntax = source.sql().statement();
        if (syntax instanceof CallProcedure call && into == null) {
            return call(call, source(fragment));
        }
        boolean writes = syntax instanceof DmlStatement || syntax instanceof WithStatement;
        Function<Frame, Bound> statement = source(fragment);
        return Step.of(frame -> {
            Result result = execute(statement.apply(frame), into == null ? 0 : into.strict ? 2 : 1, frame);
            frame.sql = null;
            if (into != null) {
                frame.rowCount = into.store(result, writes, () -> fragment.describeArguments(frame), scope, frame);
            } else if (result.rows() == null || node.perform()) {
                frame.rowCount = count(result);
            } else {
                result.discard();
                throw new TarnException(ErrorCode.SYNTAX_ERROR, "query has no destination for result data")
                        .withHint("Add INTO, or use PERFORM to discard the result of a query.");
            }
            if (writes || syntax instanceof Query) {
                frame.setFound(frame.rowCount);
            }
        });
    }

    /** Reads a result to its end, and returns the number of rows that it has returned or changed. */
    private static long count(Result result) {
        try (Rows rows = result.rows()) {
            long count = rows == null ? result.updateCount() : 0;
            while (rows != null && rows.next()) {
                count++;
            }
            return count;
        }
    }

    /** An INTO clause. */
    private record Into(Target target, boolean strict, boolean readsAll, RowTypeCache types) {
        /** Stores the first row or NULLs, and returns the row count. {@code single} forbids a second row. */
        long store(Result result, boolean single, Supplier<String> arguments, BlockScope scope, Frame frame) {
            try (Rows rows = result.rows()) {
                if (rows == null) {
                    throw new TarnException(ErrorCode.SYNTAX_ERROR, "INTO used with a command that cannot return data");
                }
                boolean found = rows.next();
                List<@Nullable Object> row = found ? Arrays.asList(rows.toArray()) : null;
                if (found ? (strict || single) && rows.next() : strict) {
                    TarnException error = found
                            ? new TarnException(ErrorCode.TOO_MANY_ROWS, "query returned more than one row")
                            : new TarnException(ErrorCode.NO_DATA_FOUND, "query returned no rows");
                    String detail = scope.unit().printsParameters() ? arguments.get() : "";
                    throw detail.isEmpty() ? error : error.withDetail("parameters: " + detail);
                }
                if (!found) {
                    target.assignNoRow(frame, types.of(rows.columns()));
                    return 0;
                }
                target.assign(frame, row, types.of(rows.columns()), null);
                return readsAll ? 1 + count(result) : 1;
            }
        }
    }

    /** Compiles EXECUTE, whose text can have several statements. */
    private Step dynamic(PlStatement.Source node, @Nullable Into into) {
        Function<Frame, @Nullable String> text = scope.text(node.sql());
        List<Fragment> using = node.using().stream().map(scope::fragment).toList();
        return Step.of(frame -> {
            String sql = BlockScope.notNull(text.apply(frame), "query string argument of EXECUTE");
            Function<String, Bound> prepare = using(using, frame);
            Result result = Result.ofCount(0);
            Parameters arguments = new Parameters(0);
            for (ScriptStatement statement : ScriptSplitter.split(sql)) {
                count(result);
                Bound bound = prepare.apply(statement.text());
                arguments = bound.arguments;
                result = frame.statements().withoutTransactionControl(() -> execute(bound, 0, frame));
            }
            frame.sql = null;
            Parameters values = arguments;
            frame.rowCount = into == null
                    ? count(result)
                    : into.store(result, false, () -> describe(values, using.size()), scope, frame);
        });
    }

    private static String describe(Parameters values, int count) {
        return IntStream.range(0, Math.min(count, values.count()))
                .mapToObj(i -> "$" + (i + 1) + " = "
                        + Objects.requireNonNull(values.type(i)).literal(values.value(i)))
                .collect(Collectors.joining(", "));
    }

    /** Compiles CALL, which assigns the output parameters to its arguments. */
    private Step call(CallProcedure node, Function<Frame, Bound> statement) {
        List<Expression> arguments = RoutineBinder.values(node.call());
        Map<List<Integer>, Target> targets = new HashMap<>();
        return Step.of(frame -> {
            Bound bound = statement.apply(frame);
            Target target = targets.computeIfAbsent(
                    frame.statements().outputArguments(bound.statement),
                    outputs -> Target.ofList(outputs.stream()
                            .map(i -> output(i < 0 ? null : arguments.get(i)))
                            .toList()));
            try (Rows rows = execute(bound, 0, frame).rows()) {
                frame.sql = null;
                if (rows != null && rows.next()) {
                    store(rows, ResultColumn.rowType(rows.columns()), target, frame);
                }
            }
        });
    }

    private Target output(@Nullable Expression argument) {
        QualifiedName name = argument instanceof ColumnReference variable
                ? variable.name()
                : argument instanceof Parameter number
                        ? Identifiers.qualified(List.of("$" + (number.index() + 1)))
                        : null;
        if (name == null) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "the argument for an output parameter must be a variable");
        }
        return Target.of(name, scope);
    }

    // Cursors

    private Variable cursor(Identifier name) {
        Variable variable = scope.require(QualifiedName.of(name)).variable;
        Converter type = variable.type();
        if (type == null || type.type().kind() != TypeKind.REFCURSOR) {
            throw errorAt(
                    name, ErrorCode.DATATYPE_MISMATCH, "variable \"" + name + "\" must be of type cursor or refcursor");
        }
        return variable;
    }

    private static NestedStatements.Cursor find(Variable variable, Frame frame) {
        return frame.statements().cursor((String)
                BlockScope.notNull(frame.values[variable.slot()], "cursor variable \"" + variable.name() + "\""));
    }

    Step open(PlStatement.Open node) {
        Function<Frame, NestedStatements.Cursor> open = open(node, true);
        return Step.of(frame -> {
            NestedStatements.Cursor unused = open.apply(frame);
        });
    }

    /** Compiles OPEN. {@code mayScroll} is false if nothing can move the cursor backward. */
    Function<Frame, NestedStatements.Cursor> open(PlStatement.Open node, boolean mayScroll) {
        Variable variable = cursor(node.cursor());
        Variable.BoundCursor declared = variable.cursor();
        if ((declared == null) == (node.query() == null)) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    "cursor \"" + variable.name()
                            + (declared == null ? "\" is not bound to a query" : "\" is already bound to a query"));
        }
        Function<Frame, Bound> source =
                declared == null ? source(Objects.requireNonNull(node.query())) : source(declared.query());
        List<Variable> parameters = declared == null ? List.of() : declared.parameters();
        List<Fragment> arguments = arguments(node, parameters);
        boolean scroll = mayScroll && !(declared == null ? node.noScroll() : declared.noScroll());
        return frame -> {
            String name = (String) frame.values[variable.slot()];
            if (name == null) {
                Target.requireAssignable(variable, node);
            }
            for (int i = 0; i < arguments.size(); i++) {
                Object value = arguments.get(i).evaluate(frame);
                parameters.get(i).assign(frame, value, frame.lastType, frame.lastDomain);
            }
            Bound bound = requireQuery(source.apply(frame));
            String opened = frame.statements()
                    .openCursor(
                            name, bound.statement, bound.arguments, scope.unit().readOnly(), scroll);
            frame.sql = null;
            frame.set(variable.slot(), opened, SqlType.REFCURSOR);
            return find(variable, frame);
        };
    }

    private List<Fragment> arguments(PlStatement.Open node, List<Variable> parameters) {
        Fragment[] ordered = new Fragment[parameters.size()];
        List<String> names = parameters.stream().map(Variable::name).toList();
        if (node.arguments().size() != ordered.length) {
            throw errorAt(
                    node, ErrorCode.SYNTAX_ERROR, "wrong number of arguments for cursor \"" + node.cursor() + "\"");
        }
        for (int i = 0; i < ordered.length; i++) {
            PlStatement.Argument argument = node.arguments().get(i);
            int position =
                    argument.name() == null ? i : names.indexOf(argument.name().text());
            if (position < 0 || ordered[position] != null) {
                throw errorAt(
                        node,
                        ErrorCode.SYNTAX_ERROR,
                        "cursor \"" + node.cursor()
                                + (position < 0
                                        ? "\" has no argument named \"" + argument.name() + "\""
                                        : "\" has several values for \"" + names.get(position) + "\""));
            }
            ordered[position] = scope.fragment(argument.value());
        }
        return List.of(ordered);
    }

    Step fetch(PlStatement.Fetch node) {
        Variable variable = cursor(node.cursor());
        Target target = node.into().isEmpty() ? null : Target.ofRow(node.into(), scope);
        Function<Frame, @Nullable Object> count = scope.value(node.count(), SqlType.BIGINT);
        RowTypeCache types = new RowTypeCache();
        return Step.of(frame -> {
            NestedStatements.Cursor cursor = find(variable, frame);
            long distance = (Long) BlockScope.notNull(count.apply(frame), "relative or absolute cursor position");
            long start = cursor.position();
            Rows row = switch (node.direction()) {
                case ABSOLUTE -> cursor.moveTo(distance >= 0 ? distance : end(cursor) + distance);
                case RELATIVE, FORWARD -> cursor.moveTo(add(start, distance));
                case BACKWARD -> cursor.moveTo(add(start, -Math.max(distance, -Long.MAX_VALUE)));
            };
            boolean passesRows = distance != 0 && node.direction().compareTo(PlStatement.Direction.FORWARD) >= 0;
            frame.rowCount = passesRows
                    ? Math.max(0, Math.abs(cursor.position() - start) - (row == null ? 1 : 0))
                    : row == null ? 0 : 1;
            if (target != null) {
                frame.lastCatalog = cursor.catalog(frame.statements().catalog());
                store(row, types.of(cursor.columns()), target, frame);
            }
            frame.setFound(frame.rowCount);
        });
    }

    private static long end(NestedStatements.Cursor cursor) {
        cursor.moveTo(Long.MAX_VALUE);
        return cursor.position();
    }

    private static long add(long position, long distance) {
        return position + Math.min(distance, Long.MAX_VALUE - position);
    }

    Step close(PlStatement.Close node) {
        Variable variable = cursor(node.cursor());
        return Step.of(frame -> find(variable, frame).close());
    }
}

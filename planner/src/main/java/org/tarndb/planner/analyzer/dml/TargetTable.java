package org.tarndb.planner.analyzer.dml;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Insert.Overriding;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.DomainBinder;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.Scope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.exec.modify.ColumnValue;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.RowField;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;

/** The rules for assigning to the columns of a table: defaults, identity columns and generated columns. */
public final class TargetTable {
    private final TableDef table;
    private final BindContext context;
    private final Map<Integer, ColumnValue> defaults = new HashMap<>();

    public TargetTable(TableDef table, BindContext context) {
        this.table = table;
        this.context = context;
    }

    /** Binds the generated columns and returns the table's row assembler. */
    public RowAssembler assembler() {
        List<ColumnValue> generated = new ArrayList<>();
        List<ColumnValue> checks = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            ColumnDef column = column(i);
            if (column.domain() != null && column.domain().hasConstraints()) {
                checks.add(new ColumnValue(i, DomainBinder.checkColumn(column, i, context)));
            }
            if (column.isGenerated()) {
                Expression node = new SqlParser().parseExpression(Objects.requireNonNull(column.defaultSql()));
                generated.add(valueOf(
                        i,
                        context.inStoredSql(() -> new ExpressionBinder(
                                        context, RowScope.of(table, null), "column generation expressions")
                                .bindItem(node, column))));
            }
        }
        return new RowAssembler(table, generated, checks);
    }

    private ColumnValue valueOf(int ordinal, OutputColumn value) {
        return new ColumnValue(
                ordinal,
                new RowExpr(value.expr()),
                Objects.equals(value.domain(), column(ordinal).domain()));
    }

    ColumnDef column(int ordinal) {
        return table.columns().get(ordinal);
    }

    public ColumnValue defaultOf(int ordinal) {
        return defaults.computeIfAbsent(
                ordinal, unused -> new ColumnValue(ordinal, DefaultBinder.bind(column(ordinal), context)));
    }

    /** Resolves the column list of INSERT or COPY. An empty list stands for all columns. */
    public List<Integer> ordinals(List<Identifier> names) {
        Set<Integer> ordinals = new LinkedHashSet<>();
        for (Identifier name : names) {
            if (!ordinals.add(NameResolver.requireColumn(table, name))) {
                throw errorAt(name, ErrorCode.DUPLICATE_COLUMN, "column \"" + name + "\" specified more than once");
            }
        }
        return names.isEmpty()
                ? IntStream.range(0, table.columns().size()).boxed().toList()
                : List.copyOf(ordinals);
    }

    /**
     * Returns the values of an inserted row, including defaults, in column order.
     *
     * @param width the number of values in the statement
     * @param values binds the value at an index for a column, or returns null for DEFAULT
     */
    List<ColumnValue> insertValues(
            List<Identifier> names, Overriding overriding, int width, ValueBinder values, Node node) {
        List<Integer> ordinals = ordinals(names);
        if (width > ordinals.size() || width < names.size()) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    width < names.size()
                            ? "INSERT has more target columns than expressions"
                            : "INSERT has more expressions than target columns");
        }
        SortedMap<Integer, ColumnValue> row = new TreeMap<>();
        for (int i = 0; i < width; i++) {
            int ordinal = ordinals.get(i);
            ColumnDef column = column(ordinal);
            OutputColumn value = values.bind(i, column);
            if (value == null || (column.isIdentity() && overriding == Overriding.USER)) {
                continue;
            }
            if (column.isGenerated() || (isAlwaysGenerated(column) && overriding != Overriding.SYSTEM)) {
                throw errorAt(
                                node,
                                ErrorCode.GENERATED_ALWAYS,
                                "cannot insert a non-DEFAULT value into column \"" + column.name() + "\"")
                        .withHint(column.isIdentity() ? "Use OVERRIDING SYSTEM VALUE to override." : null);
            }
            row.put(ordinal, valueOf(ordinal, value));
        }
        for (int i = 0; i < table.columns().size(); i++) {
            if (column(i).defaultSql() != null || (column(i).domain() != null)) {
                row.computeIfAbsent(i, this::defaultOf);
            }
        }
        return List.copyOf(row.values());
    }

    @FunctionalInterface
    interface ValueBinder {
        @Nullable
        OutputColumn bind(int index, ColumnDef column);
    }

    /** Binds a SET clause. {@code placement} translates each bound expression to the numbering of the plan. */
    List<ColumnValue> updateValues(
            List<Assignment> assignments, ExpressionBinder binder, UnaryOperator<Expr> placement) {
        // Values are placed, and therefore evaluated, in column order.
        SortedMap<Integer, Supplier<OutputColumn>> row = new TreeMap<>();
        for (Assignment assignment : assignments) {
            ValueBinder values = valuesOf(assignment, binder, placement);
            boolean placed = assignment.columns().size() > 1 && !(assignment.value() instanceof RowConstructor);
            for (int i = 0; i < assignment.columns().size(); i++) {
                Identifier name = assignment.columns().get(i);
                int ordinal = NameResolver.requireColumn(table, name);
                OutputColumn value = values.bind(i, column(ordinal));
                if (value != null && isAlwaysGenerated(column(ordinal))) {
                    throw errorAt(
                            name, ErrorCode.GENERATED_ALWAYS, "column \"" + name + "\" can only be updated to DEFAULT");
                }
                OutputColumn assigned =
                        value == null ? OutputColumn.of("", DefaultBinder.bind(column(ordinal), context)) : value;
                if (row.put(ordinal, () -> placed ? assigned : assigned.map(placement)) != null) {
                    throw errorAt(name, ErrorCode.SYNTAX_ERROR, "multiple assignments to same column \"" + name + "\"");
                }
            }
        }
        return row.entrySet().stream()
                .map(entry -> valueOf(entry.getKey(), entry.getValue().get()))
                .toList();
    }

    private ValueBinder valuesOf(Assignment assignment, ExpressionBinder binder, UnaryOperator<Expr> placement) {
        if (assignment.columns().size() == 1) {
            return valuesOf(List.of(assignment.value()), binder, UnaryOperator.identity());
        }
        if (assignment.value() instanceof RowConstructor row) {
            return valuesOf(row.values(), binder, UnaryOperator.identity());
        }
        Scope.BoundSubquery subquery = binder.subquery(((ScalarSubquery) assignment.value()).query());
        Expr row = placement.apply(subquery.row());
        if (Exprs.isVolatile(row)) { // Each field would run the subquery again.
            throw StatementErrors.unsupported(
                    "a volatile multiple-column subquery in MERGE or ON CONFLICT", assignment);
        }
        List<Expr> fields = RowField.all(row);
        if (fields.size() != assignment.columns().size()) {
            throw errorAt(assignment, ErrorCode.SYNTAX_ERROR, "number of columns does not match number of values");
        }
        return (i, column) -> new OutputColumn(
                context.coercer().assign(fields.get(i), column, assignment),
                subquery.columns().get(i));
    }

    static ValueBinder valuesOf(List<Expression> values, ExpressionBinder binder, UnaryOperator<Expr> placement) {
        return (i, column) -> values.get(i) instanceof DefaultValue
                ? null
                : binder.bindItem(values.get(i), column).map(placement);
    }

    private static boolean isAlwaysGenerated(ColumnDef column) {
        return column.isGenerated() || column.generation() == ColumnDef.Generation.IDENTITY_ALWAYS;
    }
}

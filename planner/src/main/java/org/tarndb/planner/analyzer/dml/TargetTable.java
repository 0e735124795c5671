package org.tarndb.planner.analyzer.dml;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.ColumnTarget;
import org.tarndb.parser.ast.statement.Insert.Overriding;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ColumnPart;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.DomainConversion;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.Scope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.analyzer.WriteTarget;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.ColumnValue;
import org.tarndb.planner.exec.modify.PartitionTargets;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.PartAssignment;
import org.tarndb.planner.expr.RowField;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The rules for assigning to the columns of a table: defaults, identity columns and generated columns. */
public final class TargetTable {
    private final WriteTarget target;
    private final TableDef table;
    private final BindContext context;
    private final Map<Integer, ColumnValue> defaults = new HashMap<>();
    private final @Nullable DomainConversion[] conversions;
    /** The ordinals of the columns that the statement inserts and updates in the relation that it names. */
    private final BitSet inserted = new BitSet();

    private final BitSet updated = new BitSet();

    /** The last column list that was resolved, which all rows of an INSERT share. */
    private @Nullable List<ColumnTarget> resolvedNames;

    private List<Integer> resolvedOrdinals = List.of();

    /** Whether the values that OVERRIDING USER VALUE ignores are evaluated, as in a multi-row VALUES list. */
    boolean evaluatesIgnored;

    public TargetTable(TableDef table, BindContext context) {
        this(WriteTarget.of(table), context);
    }

    TargetTable(WriteTarget target, BindContext context) {
        this.target = target;
        this.table = target.table();
        this.context = context;
        this.conversions = new DomainConversion[table.columns().size()];
    }

    /** Binds the generated columns and returns the table's row assembler. */
    public RowAssembler assembler() {
        if (!table.isInPartitionTree()) {
            return assembler(null);
        }
        Catalog catalog = context.names().catalog();
        SearchPath path = context.names().path();
        return assembler(new PartitionTargets(
                catalog,
                table,
                partition -> new TargetTable(partition, BindContext.of(catalog, path)).assembler(null)));
    }

    private RowAssembler assembler(@Nullable PartitionTargets partitions) {
        List<ColumnValue> generated = new ArrayList<>();
        Map<Integer, RowExpr> checks = new HashMap<>();
        for (int i = 0; i < table.columns().size(); i++) {
            ColumnDef column = column(i);
            RowExpr check = conversionTo(i).from(SqlType.UNKNOWN, null, () -> context);
            if (check != null) {
                checks.put(i, check);
            }
            if (column.isGenerated()) {
                Expression node = SyntaxCache.expression(Objects.requireNonNull(column.defaultSql()));
                generated.add(valueOf(
                        i,
                        context.inStoredSql(
                                Objects.requireNonNull(column.expression()),
                                () -> new ExpressionBinder(context, RowScope.of(table), "column generation expressions")
                                        .bindItem(node, column))));
            }
        }
        return new RowAssembler(table, generated, checks, partitions);
    }

    private ColumnValue valueOf(int ordinal, OutputColumn value) {
        return new ColumnValue(
                ordinal,
                new RowExpr(value.expr()),
                conversionTo(ordinal).from(value.expr().type(), value.domain(), () -> context));
    }

    private DomainConversion conversionTo(int ordinal) {
        DomainConversion conversion = conversions[ordinal];
        if (conversion == null) {
            conversion = new DomainConversion(column(ordinal));
            conversions[ordinal] = conversion;
        }
        return conversion;
    }

    private ColumnDef column(int ordinal) {
        return table.columns().get(ordinal);
    }

    public ColumnValue defaultOf(int ordinal) {
        return defaults.computeIfAbsent(
                ordinal,
                unused -> new ColumnValue(
                        ordinal,
                        new RowExpr(DefaultBinder.bind(column(ordinal), context)),
                        conversionTo(ordinal).from(SqlType.UNKNOWN, null, () -> context)));
    }

    /** Returns the columns to which the statement assigns with a privilege. */
    List<ResultColumn> assigned(Privilege privilege) {
        BitSet ordinals = privilege == Privilege.INSERT ? inserted : updated;
        List<ResultColumn> columns = new ArrayList<>(ordinals.cardinality());
        for (int i = ordinals.nextSetBit(0); i >= 0 && privilege != Privilege.DELETE; i = ordinals.nextSetBit(i + 1)) {
            columns.add(target.columns().get(i).column());
        }
        return columns;
    }

    /** Resolves the column list of COPY. An empty list stands for all columns. */
    public List<Integer> ordinals(List<Identifier> names) {
        return ordinalsOf(names.stream().map(ColumnTarget::new).toList());
    }

    /** Resolves the column list of INSERT, in which only a column with several assigned parts may repeat. */
    List<Integer> ordinalsOf(List<ColumnTarget> names) {
        if (names == resolvedNames) {
            return resolvedOrdinals;
        }
        List<Integer> ordinals = new ArrayList<>();
        Map<Integer, ColumnTarget> seen = new HashMap<>();
        for (ColumnTarget listed : names) {
            Identifier name = listed.column();
            int ordinal = requireColumn(name);
            ordinals.add(ordinal);
            ColumnTarget earlier = seen.put(ordinal, listed);
            if (earlier != null && (earlier.steps().isEmpty() || listed.steps().isEmpty())) {
                throw errorAt(name, ErrorCode.DUPLICATE_COLUMN, "column \"" + name + "\" specified more than once");
            }
        }
        resolvedNames = names;
        resolvedOrdinals = names.isEmpty() ? Lists.range(target.columns().size()) : ordinals;
        return resolvedOrdinals;
    }

    /** Returns the ordinal of an assigned column in the relation that the statement names. */
    private int requireColumn(Identifier name) {
        int ordinal = NameResolver.requireColumn(target.relation(), name);
        if (context.tree().isComplete()) {
            context.tree().use(name, ObjectAddress.column(target.relation(), ordinal));
        }
        return ordinal;
    }

    /** Returns the targets for the values of INSERT. */
    List<@Nullable ColumnDef> targetsOf(List<ColumnTarget> names, ExpressionBinder binder) {
        List<@Nullable ColumnDef> targets = new ArrayList<>();
        for (int ordinal : ordinalsOf(names)) {
            targets.add(partOf(ordinal, stepsOf(names, targets.size()), binder).target());
        }
        return targets;
    }

    private static List<Expression> stepsOf(List<ColumnTarget> names, int index) {
        return names.isEmpty() ? List.of() : names.get(index).steps();
    }

    private ColumnPart partOf(int ordinal, List<Expression> steps, ExpressionBinder binder) {
        return new ColumnPart(target.relation().columns().get(ordinal), steps, binder, context);
    }

    private static OutputColumn requireValue(@Nullable OutputColumn value, Node node) {
        if (value == null) {
            throw StatementErrors.unsupported("setting a field or an element to DEFAULT", node);
        }
        return value;
    }

    /** Returns a column's value with one more part assigned. Each assignment nests the previous one. */
    private static OutputColumn withPart(ColumnPart part, Expr old, OutputColumn value, UnaryOperator<Expr> placement) {
        int depth = 0;
        for (Expr inner = old;
                inner instanceof PartAssignment earlier;
                inner = earlier.children().get(0)) {
            BindContext.checkLimit(++depth, BindContext.MAX_DEPTH, "assignments to one column");
        }
        return OutputColumn.of("", part.assign(old, value.expr(), value.domain(), placement))
                .withDomain(part.resultDomain());
    }

    /**
     * Returns the values of an inserted row, including defaults, in column order.
     *
     * @param width the number of values in the statement
     * @param values binds the value at an index for a column, or returns null for DEFAULT
     * @param binder binds the subscripts in the column list, which {@code placement} then translates
     */
    List<ColumnValue> insertValues(
            Node insert,
            List<ColumnTarget> names,
            Overriding overriding,
            int width,
            ValueBinder values,
            ExpressionBinder binder,
            UnaryOperator<Expr> placement,
            Node node) {
        if (context.tree().isComplete() && names.isEmpty()) {
            List<Identifier> listed = target.columns().stream()
                    .limit(width)
                    .map(column -> Identifiers.of(column.label()))
                    .toList();
            listed.forEach(this::requireColumn);
            context.tree().of(insert).expansion = listed.stream()
                    .<Expression>map(name -> new ColumnReference(QualifiedName.of(name), name.position()))
                    .toList();
        }
        Supplier<List<ColumnValue>> binding =
                () -> bindInsert(names, overriding, width, values, binder, placement, node);
        // A subscript sees the parameter types of the earlier columns.
        return Lists.allMatch(names, name -> name.steps().isEmpty())
                ? context.parameters().inRow(binding)
                : binding.get();
    }

    private List<ColumnValue> bindInsert(
            List<ColumnTarget> names,
            Overriding overriding,
            int width,
            ValueBinder values,
            ExpressionBinder binder,
            UnaryOperator<Expr> placement,
            Node node) {
        List<Integer> ordinals = ordinalsOf(names);
        if (width > ordinals.size() || width < names.size()) {
            throw errorAt(
                    node,
                    ErrorCode.SYNTAX_ERROR,
                    width < names.size()
                            ? "INSERT has more target columns than expressions"
                            : "INSERT has more expressions than target columns");
        }

        Map<Integer, @Nullable OutputColumn> assigned = new HashMap<>();
        for (int i = 0; i < width; i++) {
            int ordinal = ordinals.get(i);
            inserted.set(ordinal);
            ColumnDef column = target.relation().columns().get(ordinal);
            if (stepsOf(names, i).isEmpty()) {
                assigned.put(ordinal, values.bind(i, column));
            } else {
                ColumnPart part = partOf(ordinal, stepsOf(names, i), binder);
                OutputColumn earlier = assigned.get(ordinal);
                Expr old = earlier == null ? Literal.ofNull(column.type()) : earlier.expr();
                assigned.put(
                        ordinal, withPart(part, old, requireValue(values.bind(i, part.target()), node), placement));
            }
        }
        for (WriteTarget level = target; level.base() != null; level = level.base()) {
            assigned = inBase(level, assigned, node);
        }
        return withDefaults(assigned, overriding, node);
    }

    private List<ColumnValue> withDefaults(
            Map<Integer, @Nullable OutputColumn> assigned, Overriding overriding, Node node) {
        List<ColumnValue> row = new ArrayList<>(table.columns().size());
        for (int ordinal = 0; ordinal < table.columns().size(); ordinal++) {
            ColumnDef column = column(ordinal);
            OutputColumn value = assigned.get(ordinal);
            if (value == null || (column.isIdentity() && overriding == Overriding.USER)) {
                if (value != null && evaluatesIgnored && Exprs.isVolatile(value.expr())) {
                    row.add(valueOf(ordinal, value)); // The default overwrites it.
                }
                if (column.expression() != null || column.domain() != null) {
                    row.add(defaultOf(ordinal));
                }
                continue;
            }
            if (column.isGenerated() || (isAlwaysGenerated(column) && overriding != Overriding.SYSTEM)) {
                throw errorAt(
                                node,
                                ErrorCode.GENERATED_ALWAYS,
                                "cannot insert a non-DEFAULT value into column \"" + column.name() + "\"")
                        .withHint(column.isIdentity() ? "Use OVERRIDING SYSTEM VALUE to override." : null);
            }
            row.add(valueOf(ordinal, value));
        }
        return List.copyOf(row);
    }

    /** Adds the defaults of a view to the values of an inserted row, and returns them by the ordinals of its base. */
    private Map<Integer, @Nullable OutputColumn> inBase(
            WriteTarget view, Map<Integer, @Nullable OutputColumn> values, Node node) {
        requireUpdatable(view, node);
        Map<Integer, @Nullable OutputColumn> result = new HashMap<>();
        for (int i = 0; i < view.columns().size(); i++) {
            ColumnDef column = view.relation().columns().get(i);
            OutputColumn value = values.get(i) == null && column.effectiveDefault() != null
                    ? OutputColumn.of("", DefaultBinder.bind(column, context))
                    : values.get(i);
            if (value != null || values.containsKey(i)) {
                int ordinal = view.baseOrdinal(i);
                if (value != null && result.get(ordinal) != null) {
                    throw multipleAssignments(column.name(), node);
                }
                result.put(ordinal, value == null ? result.get(ordinal) : value);
            }
        }
        return result;
    }

    private void requireUpdatable(WriteTarget view, Node node) {
        if (view.base() != null && view.view().showsNoColumn()) {
            throw WriteTarget.notUpdatable(view.relation(), node).withDetail("The view has no updatable columns.");
        }
    }

    private static TarnException multipleAssignments(String column, Node node) {
        return errorAt(node, ErrorCode.SYNTAX_ERROR, "multiple assignments to same column \"" + column + "\"");
    }

    @FunctionalInterface
    interface ValueBinder {
        @Nullable
        OutputColumn bind(int index, ColumnDef column);
    }

    /** Binds a SET clause. {@code placement} translates each bound expression to the numbering of the plan. */
    List<ColumnValue> updateValues(
            List<Assignment> assignments,
            List<OutputColumn> oldRow,
            ExpressionBinder binder,
            UnaryOperator<Expr> placement) {
        return context.parameters().inRow(() -> bindUpdate(assignments, oldRow, binder, placement));
    }

    private List<ColumnValue> bindUpdate(
            List<Assignment> assignments,
            List<OutputColumn> oldRow,
            ExpressionBinder binder,
            UnaryOperator<Expr> placement) {
        // Values are placed, and therefore evaluated, in column order.
        SortedMap<Integer, List<UnaryOperator<@Nullable OutputColumn>>> row = new TreeMap<>();
        Set<Integer> whole = new HashSet<>();
        for (Assignment assignment : assignments) {
            ValueBinder values = valuesOf(assignment, binder, placement);
            boolean placed = assignment.byField() && !(assignment.value() instanceof RowConstructor);
            for (int i = 0; i < assignment.columns().size(); i++) {
                Identifier name = assignment.columns().get(i).column();
                List<Expression> steps = assignment.columns().get(i).steps();
                int named = requireColumn(name);
                updated.set(named);
                ColumnDef column = target.relation().columns().get(named);
                ColumnPart part = partOf(named, steps, binder);
                OutputColumn value = values.bind(i, part.target());
                requireUpdatable(target, name);
                int ordinal = target.tableOrdinal(named);
                // The DEFAULT of a view's column is never that of the table.
                if ((value != null || target.base() != null) && isAlwaysGenerated(column(ordinal))) {
                    throw errorAt(
                            name, ErrorCode.GENERATED_ALWAYS, "column \"" + name + "\" can only be updated to DEFAULT");
                }
                if (steps.isEmpty() ? !whole.add(ordinal) || row.containsKey(ordinal) : whole.contains(ordinal)) {
                    throw multipleAssignments(name.text(), name);
                }
                OutputColumn assigned = value == null && steps.isEmpty()
                        ? OutputColumn.of("", DefaultBinder.bind(column, context))
                        : requireValue(value, name);
                row.computeIfAbsent(ordinal, unused -> new ArrayList<>()).add(earlier -> {
                    OutputColumn result = placed ? assigned : assigned.map(placement);
                    if (steps.isEmpty()) {
                        return result;
                    }
                    Expr old =
                            earlier == null ? placement.apply(oldRow.get(named).expr()) : earlier.expr();
                    return withPart(part, old, result, placement);
                });
            }
        }
        List<ColumnValue> result = new ArrayList<>();
        row.forEach((ordinal, changes) -> {
            OutputColumn value = null;
            for (UnaryOperator<@Nullable OutputColumn> change : changes) {
                value = change.apply(value);
            }
            result.add(valueOf(ordinal, Objects.requireNonNull(value)));
        });
        return List.copyOf(result);
    }

    private ValueBinder valuesOf(Assignment assignment, ExpressionBinder binder, UnaryOperator<Expr> placement) {
        if (!assignment.byField()) {
            return valuesOf(List.of(assignment.value()), binder, UnaryOperator.identity());
        }
        if (assignment.value() instanceof RowConstructor row) {
            List<Function<ColumnDef, @Nullable OutputColumn>> values = expand(row.values(), binder);
            requireValueCount(assignment, values.size());
            return (i, column) -> values.get(i).apply(column);
        }
        Scope.BoundSubquery subquery = binder.subquery(((ScalarSubquery) assignment.value()).query());
        Expr row = placement.apply(subquery.row());
        if (Exprs.isVolatile(row)) { // Each field would run the subquery again.
            throw StatementErrors.unsupported(
                    "a volatile multiple-column subquery in MERGE or ON CONFLICT", assignment);
        }
        List<Expr> fields = RowField.all(row);
        requireValueCount(assignment, fields.size());
        return (i, column) -> new OutputColumn(
                context.coercer().assign(fields.get(i), column, assignment),
                subquery.columns().get(i));
    }

    /** Returns a binder for each value of a row, or for each field of a {@code *}. It returns null for DEFAULT. */
    List<Function<ColumnDef, @Nullable OutputColumn>> expand(List<Expression> row, ExpressionBinder binder) {
        List<Function<ColumnDef, @Nullable OutputColumn>> values = new ArrayList<>();
        for (Expression value : row) {
            if (RowConstructor.isStar(value)) {
                for (OutputColumn field : binder.values(new RowConstructor(List.of(value), value.position()))) {
                    values.add(column -> field.map(expr -> context.coercer().assign(expr, column, value)));
                }
            } else {
                values.add(column -> value instanceof DefaultValue ? null : binder.bindItem(value, column));
            }
        }
        return values;
    }

    private static void requireValueCount(Assignment assignment, int count) {
        if (count != assignment.columns().size()) {
            throw errorAt(assignment, ErrorCode.SYNTAX_ERROR, "number of columns does not match number of values");
        }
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

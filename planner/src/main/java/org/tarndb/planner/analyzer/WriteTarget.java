package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;

/**
 * The relation that a statement modifies: a table, or an automatically updatable view on another such relation. The
 * column references in all expressions are the ordinals of {@code table}, so a write through a view is planned as a
 * write to the table. A view with INSTEAD OF triggers takes the place of the table, with a {@linkplain ViewDef#asTable
 * stand-in}.
 *
 * @param base the relation that a view selects from, or null for the table
 * @param condition the WHERE clause of a view, without those of its base
 * @param reads the columns that the query of a view reads
 * @param policies the policies of the table, or null if none apply
 */
public record WriteTarget(
        SchemaObject relation,
        TableDef table,
        @Nullable WriteTarget base,
        List<OutputColumn> columns,
        Expr condition,
        List<ResultColumn> reads,
        @Nullable RowPolicies policies) {

    /** The errors for calls that make a select list depend on more than one row, or return more than one. */
    private static final Set<ErrorCode> NOT_SCALAR =
            Set.of(ErrorCode.GROUPING_ERROR, ErrorCode.WINDOWING_ERROR, ErrorCode.FEATURE_NOT_SUPPORTED);

    public static WriteTarget of(TableDef table) {
        return new WriteTarget(table, table, null, RowScope.references(table), Literal.TRUE, List.of(), null);
    }

    /** Returns a target that writes one partition, but has the name, columns and row type of a partitioned table. */
    public static WriteTarget ofPartition(TableDef root, TableDef partition) {
        List<OutputColumn> columns = Lists.map(
                RowScope.references(root),
                column -> column.map(expr -> Exprs.remapColumns(expr, ordinal -> partition.ordinalOf(root, ordinal))));
        return new WriteTarget(root, partition, null, columns, Literal.TRUE, List.of(), null);
    }

    private static WriteTarget of(TableDef table, QueryPlanner planner) {
        RowPolicies policies = planner.context().policiesOf(table, planner);
        return policies == null
                ? of(table)
                : new WriteTarget(
                        table,
                        table,
                        null,
                        OutputColumn.references(
                                RowScope.columnsOf(
                                        table,
                                        new ObjectName(
                                                table.name().schema(),
                                                table.name().name())),
                                0),
                        Literal.TRUE,
                        List.of(),
                        policies);
    }

    /**
     * Resolves the target of a statement. Throws OBJECT_NOT_IN_STATE for a view that is not updatable.
     *
     * @param events the kinds of change that the statement can make, other than through ON CONFLICT
     */
    public static WriteTarget of(QualifiedName name, Set<Event> events, QueryPlanner planner) {
        NameResolver names = planner.context().names();
        return names.find(name) instanceof ViewDef view
                ? of(view, events, planner, name)
                : of(names.requireTable(name), planner);
    }

    private static WriteTarget of(ViewDef view, Set<Event> events, QueryPlanner planner, Node node) {
        if (events.stream().allMatch(view::hasInsteadOf)) {
            TableDef standIn = view.asTable();
            return new WriteTarget(view, standIn, null, of(standIn).columns, Literal.TRUE, List.of(), null);
        }
        BindContext context = planner.context();
        if (view.source() == null) {
            throw notUpdatable(view, node)
                    .withDetail(
                            "An updatable view selects from one table or view, without WITH, DISTINCT, GROUP BY,"
                                    + " HAVING, LIMIT, OFFSET, set operations, or aggregate, window or set-returning functions.");
        }
        if (events.stream().anyMatch(view::hasInsteadOf)) {
            throw StatementErrors.unsupported(
                    "MERGE into a view that has INSTEAD OF triggers for only some actions", node);
        }
        SchemaObject source = context.names().catalog().object(view.source().relationId());
        context.enter();
        WriteTarget base = source instanceof ViewDef inner
                ? of(inner, events, planner, node)
                : context.privileges().inView(view, () -> of((TableDef) Objects.requireNonNull(source), planner));
        context.exit();
        Select select = Objects.requireNonNull(
                simpleSelect(SyntaxCache.query(context.names().catalog().queryOf(view))));
        return context.privileges()
                .inView(view, () -> context.inStoredSql(view.query(), () -> base.bind(view, select, planner)));
    }

    public static TarnException notUpdatable(SchemaObject view, Node node) {
        return errorAt(node, ErrorCode.OBJECT_NOT_IN_STATE, "cannot change rows through " + view.describe());
    }

    /** Binds a view on this relation. */
    private WriteTarget bind(ViewDef view, Select select, QueryPlanner planner) {
        RowScope row = scope((NamedTable) select.from().get(0), relation, columns);
        List<OutputColumn> outputs = new ArrayList<>();
        ObjectName origin = new ObjectName(view.name().schema(), view.name().name());
        for (OutputColumn value : planner.binder(row, "SELECT").bindSelectList(select.items())) {
            BindContext.checkLimit(Exprs.size(value.expr()), BindContext.MAX_EXPANSION, "operations in a view column");
            outputs.add(OutputColumn.ofView(view, origin, outputs.size(), value.expr()));
        }
        Expr where = select.where() == null
                ? Literal.TRUE
                : planner.binder(row, "WHERE").bindCondition(select.where());
        boolean isEmpty = ((NamedTable) select.from().get(0)).only() && base == null && table.isPartitioned();
        return new WriteTarget(
                view,
                table,
                this,
                outputs,
                isEmpty ? Literal.FALSE : where,
                planner.context().tree().reads(),
                policies);
    }

    private static RowScope scope(NamedTable item, SchemaObject relation, List<OutputColumn> columns) {
        return RowScope.of(item, item.alias(), relation, null, columns, List.of());
    }

    /** Returns the SELECT of a query if its clauses only filter, sort or lock the rows of one FROM item, or null. */
    private static @Nullable Select simpleSelect(Query query) {
        if (query instanceof QueryExpression clauses) {
            return clauses.with() == null && clauses.limit() == null ? simpleSelect(clauses.body()) : null;
        }
        return query instanceof Select select
                        && select.from().size() == 1
                        && select.from().get(0) instanceof NamedTable from
                        && from.asOf() == null
                        && !select.distinct()
                        && select.distinctOn().isEmpty()
                        && select.groupBy() == null
                        && select.having() == null
                        && select.qualify() == null
                ? select
                : null;
    }

    /** Returns the source of a view with a valid query, or null if the view is not automatically updatable. */
    public static ViewDef.@Nullable Source sourceOf(Query query, QueryPlanner planner) {
        Select select = simpleSelect(query);
        NamedTable from = select == null ? null : (NamedTable) select.from().get(0);
        SchemaObject relation = from == null ? null : planner.context().names().find(from.name());
        if (select == null
                || from == null
                || relation == null
                || !(relation instanceof ViewDef || relation.kind() == ObjectKind.TABLE)) {
            return null;
        }
        List<OutputColumn> columns = new ArrayList<>();
        for (ColumnDef column : relation.columns()) {
            columns.add(OutputColumn.of(column.name(), new ColumnRef(columns.size(), column.type(), true))
                    .withDomain(column.domain()));
        }
        RowScope row = scope(from, relation, columns);
        // System columns leave the view updatable, but a statement that writes it fails as unsupported.
        row.addSystemColumn(OutputColumn.of("ctid", new Literal(SystemType.TID, null)));
        row.addSystemColumn(OutputColumn.of("tableoid", new Literal(SqlType.OID, null)));
        try {
            return new ViewDef.Source(
                    relation.id(),
                    planner.binder(row, "SELECT").bindSelectList(select.items()).stream()
                            .map(value -> value.expr() instanceof ColumnRef column
                                            && Objects.equals(
                                                    value.domain(),
                                                    columns.get(column.index()).domain())
                                    ? relation.columnNumber(column.index())
                                    : ViewDef.Source.COMPUTED)
                            .toList());
        } catch (TarnException e) {
            if (NOT_SCALAR.contains(e.code())) {
                return null;
            }
            throw e;
        }
    }

    /** Returns the views from the one that selects from the table to this one. */
    public List<WriteTarget> views() {
        List<WriteTarget> views = new ArrayList<>();
        for (WriteTarget level = this; level.base != null; level = level.base) {
            views.add(0, level);
        }
        return views;
    }

    /** Returns the view whose INSTEAD OF triggers receive the rows, or null if a table does. */
    public @Nullable ViewDef triggeredView() {
        return base != null ? base.triggeredView() : relation instanceof ViewDef view ? view : null;
    }

    /** Returns the view, if this is not the table. */
    public ViewDef view() {
        return (ViewDef) relation;
    }

    /** Returns the ordinal in the table of a column. Throws FEATURE_NOT_SUPPORTED if a view computes the column. */
    public int tableOrdinal(int ordinal) {
        return base == null
                ? ((ColumnRef) columns.get(ordinal).expr()).index()
                : base.tableOrdinal(baseOrdinal(ordinal));
    }

    /** Behaves like {@link #tableOrdinal}, but returns the ordinal in the base of a view. */
    public int baseOrdinal(int ordinal) {
        int number = Objects.requireNonNull(view().source()).columnNumbers().get(ordinal);
        if (number == ViewDef.Source.COMPUTED) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot assign to column \"" + columns.get(ordinal).label() + "\" of "
                                    + relation.describe())
                    .withDetail("Only view columns that are columns of the base relation are updatable.");
        }
        return Objects.requireNonNull(base).relation.ordinalOfNumber(number);
    }

    /** Returns the scope of a scan of the table, whose rows satisfy the conditions of the views. */
    public RowScope scanScope(NamedTable item) {
        RowScope scope = scope(item, RowScope.hiddenColumnsOf(table));
        views().forEach(view -> scope.where(view.condition));
        return scope;
    }

    /** Returns the scope of one table row, under the names of this relation. */
    public RowScope scope(NamedTable item, List<Expr> hidden) {
        return RowScope.of(item, item.alias(), relation, table, columns, hidden);
    }

    /**
     * Returns whether SQL reads a column of this relation. If there are policies, the columns have their own instance
     * of its name, so that other references to the same relation do not count.
     */
    @SuppressWarnings("ReferenceEquality")
    public boolean isReadIn(ResolvedTree tree) {
        ObjectName origin = columns.isEmpty()
                ? relation.name()
                : Objects.requireNonNull(columns.get(0).column().table());
        return Lists.anyMatch(
                tree.reads(), column -> policies == null ? origin.equals(column.table()) : origin == column.table());
    }

    /** Returns whether this is a view that tests the rows of its base. */
    public boolean hasCondition() {
        return !(condition instanceof Literal);
    }

    /**
     * Requires SELECT of the owner of each view with a condition. The owner could otherwise read any row that it may
     * change, through that condition. PostgreSQL omits this check.
     */
    public void requireForConditions(PrivilegeCollector privileges) {
        for (WriteTarget level : Lists.filter(views(), WriteTarget::hasCondition)) {
            level.requireOfOwner(Privilege.SELECT, level.reads, privileges);
        }
    }

    private void requireOfOwner(Privilege privilege, List<ResultColumn> used, PrivilegeCollector privileges) {
        privileges.inView(relation, () -> {
            Objects.requireNonNull(base).require(privilege, used, privileges);
            return true;
        });
    }

    /** Records that the statement needs a privilege on some columns. The owner of each view needs it on its base. */
    public void require(Privilege privilege, List<ResultColumn> used, PrivilegeCollector privileges) {
        privileges.add(relation, privilege, used, base == null ? policies : null);
        if (base != null) {
            List<ResultColumn> below = privilege == Privilege.SELECT
                    ? reads
                    : Lists.map(
                            used,
                            column -> base.columns
                                    .get(baseOrdinal(relation.ordinalOf(column.name())))
                                    .column());
            requireOfOwner(privilege, below, privileges);
        }
    }
}

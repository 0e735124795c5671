package org.tarndb.planner.analyzer.dml;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.CurrentOf;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Insert.ConflictClause;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Merge.MergeAction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.analyzer.CallKind;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.PlannedQuery;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RowPolicies;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.RowScope.Relation;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.WriteTarget;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.ColumnValue;
import org.tarndb.planner.exec.modify.ModifyCheck;
import org.tarndb.planner.exec.modify.ModifyLayout;
import org.tarndb.planner.exec.modify.Recheck;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.modify.TableModify.Action;
import org.tarndb.planner.exec.modify.TableModify.OnConflict;
import org.tarndb.planner.exec.modify.TableModify.Operation;
import org.tarndb.planner.exec.scan.ValuesScan;
import org.tarndb.planner.exec.subquery.SubPlan;
import org.tarndb.planner.exec.subquery.WithSubPlans;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef.Event;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.catalog.ViewDef.CheckOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;

/** The planner that turns one INSERT, UPDATE, DELETE or MERGE into a {@link TableModify}. */
public final class DmlPlanner {
    private final QueryPlanner planner;
    private final WriteTarget relation;
    private final TableDef table;
    private final TargetTable target;
    private final NamedTable reference;
    private final DmlStatement statement;

    private List<Action> actions = List.of();

    private @Nullable ExpressionBinder subscriptBinder;
    private @Nullable OnConflict onConflict;
    private @Nullable Recheck recheck;
    private List<OutputColumn> returning = List.of();
    private boolean namesArbiter;

    private DmlPlanner(QueryPlanner planner, DmlStatement node) {
        this(planner, node, resolve(node, planner));
    }

    private DmlPlanner(QueryPlanner planner, DmlStatement node, WriteTarget relation) {
        QualifiedName name = node.table();

        this.planner = planner;
        this.relation = relation;
        this.table = relation.table();
        this.target = new TargetTable(relation, planner.context());
        this.statement = node;
        Position position = name.position();
        // The schema keeps a common table expression of the same name from hiding the table.
        QualifiedName qualified = new QualifiedName(
                List.of(new Identifier(relation.relation().name().schema(), true, position), name.last()), position);
        this.reference = new NamedTable(qualified, node.only(), null, node.alias(), position);
        planner.context().targets().put(reference, relation);
        planner.context().tree().addRelation(name, relation.relation().name());
        planner.context().tree().record(node).source = reference;
    }

    private static WriteTarget resolve(DmlStatement node, QueryPlanner planner) {
        if (planner.context().transitionTable(node.table()) != null) {
            throw StatementErrors.unsupported("modifying a transition table", node.table());
        }
        return WriteTarget.of(node.table(), eventsOf(node), planner);
    }

    /** Plans the insertion of a query's rows into a table or materialized view that has just been created for them. */
    public static TableModify planFill(TableDef table, Query query, QueryPlanner planner) {
        Position at = query.position();
        QualifiedName name =
                new QualifiedName(List.of(new Identifier(table.name().name(), true, at)), at);
        Insert node = new Insert(name, null, List.of(), Insert.Overriding.UNSPECIFIED, query, null, List.of(), at);
        return new DmlPlanner(planner, node, WriteTarget.of(table)).insert(node);
    }

    /** Plans an UPDATE or DELETE of a partitioned table for one partition. */
    public static TableModify planInPartition(Statement statement, long partitionId, QueryPlanner planner) {
        if (statement instanceof WithStatement with) {
            planner.with(with.with());
            return planInPartition(with.body(), partitionId, planner);
        }
        DmlStatement node = (DmlStatement) statement;
        NameResolver names = planner.context().names();
        DmlPlanner inPartition = new DmlPlanner(
                planner,
                node,
                WriteTarget.ofPartition(
                        names.requireTable(node.table()), names.catalog().requireTable(partitionId)));
        return node instanceof Update update ? inPartition.update(update) : inPartition.delete((Delete) node);
    }

    private static Set<Event> eventsOf(DmlStatement node) {
        if (!(node instanceof Merge merge)) {
            return Set.of(node instanceof Insert ? Event.INSERT : node instanceof Update ? Event.UPDATE : Event.DELETE);
        }
        Set<Event> events = EnumSet.noneOf(Event.class);
        for (Merge.MergeBranch branch : merge.branches()) {
            if (branch.action() instanceof MergeAction.MergeInsert) {
                events.add(Event.INSERT);
            } else if (branch.action() instanceof MergeAction.MergeUpdate) {
                events.add(Event.UPDATE);
            } else if (branch.action() instanceof MergeAction.MergeDelete) {
                events.add(Event.DELETE);
            }
        }
        return events;
    }

    /** Plans a statement. Throws FEATURE_NOT_SUPPORTED if it is of another kind. */
    public static TableModify plan(Statement statement, QueryPlanner planner) {
        if (statement instanceof WithStatement node) {
            planner.with(node.with());
            return plan(node.body(), planner);
        }
        if (statement instanceof Insert node) {
            return new DmlPlanner(planner, node).insert(node);
        }
        if (statement instanceof Update node) {
            return new DmlPlanner(planner, node).update(node);
        }
        if (statement instanceof Delete node) {
            return new DmlPlanner(planner, node).delete(node);
        }
        if (statement instanceof Merge node) {
            return new DmlPlanner(planner, node).merge(node);
        }
        throw StatementErrors.unsupported("this statement", statement);
    }

    private TableModify insert(Insert node) {
        RowScope row = relation.scope(reference, List.of());
        ModifyScope scope = new ModifyScope(row, row.relations().get(0));
        planner.context().tree().record(reference).columns = scope.target().columns();
        Query query = node.source();
        Plan source = null;
        if (query == null) {
            actions = List.of(insertAction(node, 0, (i, column) -> null, node));
        } else if (query instanceof Values values) {
            source = insertValues(node, values.rows(), scope);
        } else {
            source = insertQuery(node, query, scope);
        }
        if (node.onConflict() != null) {
            onConflict = bindOnConflict(node.onConflict(), scope);
        }
        bindReturning(scope, Operation.INSERT);
        return finish(Operation.INSERT, source);
    }

    /** Creates one action per row. Returns a source only for a single row that calls a set-returning function. */
    private @Nullable Plan insertValues(Insert node, List<RowConstructor> written, ModifyScope scope) {
        ExpressionBinder binder = planner.binder(new RowScope(), "VALUES");
        List<RowConstructor> rows = Lists.map(written, binder::expandStars);
        List<Expression> first = rows.get(0).values();
        if (rows.size() == 1
                && Lists.anyMatch(
                        first,
                        value -> value instanceof FunctionCall call && binder.kindOf(call) == CallKind.SET_RETURNING)) {
            return insertQuery(node, Select.of(first, List.of(), null, node.position()), scope);
        }
        actions = new ArrayList<>();
        target.evaluatesIgnored = rows.size() > 1;
        Comparator<ColumnValue> order = rows.size() == 1 || node.columns().isEmpty() ? null : listOrder(node);
        for (RowConstructor row : rows) {
            if (row.values().size() != first.size()) {
                throw errorAt(row, ErrorCode.SYNTAX_ERROR, "VALUES lists must all be the same length");
            }
            Action action = insertAction(
                    node, first.size(), TargetTable.valuesOf(row.values(), binder, UnaryOperator.identity()), row);
            if (order != null) {
                List<ColumnValue> values = new ArrayList<>(action.values());
                values.sort(order);
                action = new Action(action.kind(), action.condition(), List.copyOf(values));
            }
            actions.add(action);
        }
        return null;
    }

    /** Orders a row of a multi-row VALUES list, which PostgreSQL evaluates as written and before other defaults. */
    private Comparator<ColumnValue> listOrder(Insert node) {
        List<Integer> listed = Lists.map(target.ordinalsOf(node.columns()), relation::tableOrdinal);
        // The listed columns get negative ranks, so that they precede the others.
        int[] ranks = new int[table.columns().size()];
        for (int i = listed.size() - 1; i >= 0; i--) {
            ranks[listed.get(i)] = i - listed.size();
        }
        return (a, b) -> Integer.compare(ranks[a.ordinal()], ranks[b.ordinal()]);
    }

    private Plan insertQuery(Insert node, Query query, ModifyScope scope) {
        PlannedQuery planned = planner.context()
                .parameters()
                .inRow(() -> planner.plan(query, target.targetsOf(node.columns(), subscriptBinder())));
        Plan source = planned.plan();
        List<SqlType> types = source.outputTypes();
        actions = List.of(insertAction(
                node,
                types.size(),
                (i, column) -> new OutputColumn(
                        scope.sourceColumn(i, types.get(i)), planned.columns().get(i)),
                query));
        return source instanceof WithSubPlans root ? root.input() : source;
    }

    private Action insertAction(Insert node, int width, TargetTable.ValueBinder values, Node row) {
        return new Action(
                Action.Kind.INSERT,
                RowExpr.TRUE,
                target.insertValues(
                        node,
                        node.columns(),
                        node.overriding(),
                        width,
                        values,
                        subscriptBinder(),
                        UnaryOperator.identity(),
                        row));
    }

    private ExpressionBinder subscriptBinder() {
        if (subscriptBinder == null) {
            subscriptBinder = planner.binder(new RowScope(), "INSERT column lists");
        }
        return subscriptBinder;
    }

    private OnConflict bindOnConflict(ConflictClause clause, ModifyScope scope) {
        Action action = new Action(Action.Kind.NOTHING, RowExpr.TRUE, List.of());
        if (!clause.updates().isEmpty()) {
            scope.target().columns().forEach(planner.context().tree()::dependOn); // As in PostgreSQL, for EXCLUDED
            ExpressionBinder binder = planner.binder(scope.withExcluded(), "ON CONFLICT");
            List<ColumnValue> values =
                    target.updateValues(clause.updates(), scope.target().columns(), binder, scope::beforeChange);
            action = new Action(
                    Action.Kind.UPDATE,
                    clause.where() == null
                            ? RowExpr.TRUE
                            : new RowExpr(scope.beforeChange(binder.bindCondition(clause.where()))),
                    values);
        }
        namesArbiter = !clause.keys().isEmpty() || clause.constraint() != null;
        requirePrivilege(action);
        ArbiterInference inference = new ArbiterInference(table, planner.context());
        return new OnConflict(
                planner.context().withFixedLiterals(() -> inference.infer(clause, scope.from())),
                action,
                action.kind() == Action.Kind.NOTHING ? null : action.updateMode(table));
    }

    private TableModify update(Update node) {
        return modify(
                Operation.UPDATE,
                joinedWith(node.from()),
                node.where(),
                (scope, binder) -> List.of(new Action(
                        Action.Kind.UPDATE,
                        RowExpr.TRUE,
                        target.updateValues(
                                node.assignments(), scope.target().columns(), binder, scope::computeInSource))));
    }

    private TableModify delete(Delete node) {
        return modify(
                Operation.DELETE,
                joinedWith(node.using()),
                node.where(),
                (scope, binder) -> List.of(new Action(Action.Kind.DELETE, RowExpr.TRUE, List.of())));
    }

    private TableModify merge(Merge node) {
        return modify(
                Operation.MERGE,
                List.of(MergeBinder.join(node, reference)),
                null,
                (scope, binder) -> new MergeBinder(planner, target, scope).bind(node.branches()));
    }

    private List<TableReference> joinedWith(List<TableReference> others) {
        return Lists.concat(List.of(reference), others);
    }

    /** Plans a statement whose source reads the target table. */
    private TableModify modify(
            Operation operation,
            List<TableReference> from,
            @Nullable Expression where,
            BiFunction<ModifyScope, ExpressionBinder, List<Action>> bindActions) {
        if (where instanceof CurrentOf cursor) {
            if (relation.relation() instanceof ViewDef) {
                throw StatementErrors.unsupported("WHERE CURRENT OF on a view", cursor);
            }
            if (table.isPartitioned()) {
                throw StatementErrors.unsupported("WHERE CURRENT OF on a partitioned table", cursor);
            }
            planner.context().setCursor(reference, cursor);
            return modify(operation, from, null, bindActions);
        }
        QueryPlanner.SourceColumns columns = (row, binder) -> {
            Relation item = Lists.filter(row.relations(), each -> Objects.equals(reference, each.source()))
                    .get(0);
            ModifyScope scope =
                    operation == Operation.MERGE ? ModifyScope.ofMerge(row, item) : new ModifyScope(row, item);
            bindReturning(scope, operation); // PostgreSQL infers the types of parameters in this order.
            actions = bindActions.apply(scope, binder);
            RowPolicies policies = relation.policies();
            if (policies != null) {
                policies.restrictScan(policyChecks(policies, operation).filter());
            }
            if (relation.triggeredView() != null) {
                return scope.sourceColumnsAndRow(table);
            }
            recheck = scope.recheck(operation == Operation.MERGE);
            return scope.sourceColumns();
        };
        Plan source = planner.planSource(
                Select.of(List.of(), from, where, reference.position()),
                columns,
                operation == Operation.UPDATE && from.size() > 1);
        if (recheck != null) {
            planner.planRecheck(recheck);
        }
        return finish(operation, source);
    }

    private void bindReturning(ModifyScope scope, Operation operation) {
        if (!statement.returning().isEmpty()) {
            List<SelectItem> items = planner.context().isDefinition()
                    ? statement.returning()
                    : GeneratedKeyColumns.expand(
                            statement.returning(),
                            relation.relation(),
                            planner.context().names().catalog());
            returning = planner
                    .binder(
                            scope.forReturning(
                                    operation == Operation.MERGE,
                                    operation == Operation.INSERT && relation.relation() instanceof TableDef),
                            "RETURNING")
                    .bindSelectList(items)
                    .stream()
                    .map(column -> column.map(scope::afterChange))
                    .toList();
            planner.context().tree().record(statement).columns = returning;
        }
    }

    private void requirePrivilege(Action action) {
        if (action.kind() != Action.Kind.NOTHING) {
            require(Privilege.valueOf(action.kind().name()));
        }
    }

    private void require(Privilege privilege) {
        relation.require(
                privilege,
                privilege == Privilege.SELECT ? planner.context().tree().reads() : target.assigned(privilege),
                planner.context().privileges());
    }

    /** Returns the conditions that the check options of the views impose, starting with the innermost view. */
    private List<ModifyCheck> viewChecks() {
        List<ModifyCheck> checks = new ArrayList<>();
        ModifyLayout layout = new ModifyLayout(table.columns().size());
        boolean cascaded = false;
        for (WriteTarget level = relation; level.base() != null; level = level.base()) {
            CheckOption option = level.view().checkOption();
            if (cascaded || option != CheckOption.NONE) {
                Expr condition =
                        Exprs.remapColumns(level.condition(), ordinal -> layout.column(ModifyLayout.NEW, ordinal));
                checks.add(
                        0,
                        new ModifyCheck(
                                ModifyCheck.Point.WRITTEN,
                                new RowExpr(condition),
                                "new row violates check option for "
                                        + level.view().describe()));
            }
            cascaded |= option == CheckOption.CASCADED;
        }
        return checks;
    }

    /** Returns whether the statement needs SELECT on its target. As in PostgreSQL, it does only to use its columns. */
    private boolean selects() {
        return namesArbiter
                || relation.isReadIn(planner.context().tree())
                || Lists.allMatch(actions, action -> action.kind() == Action.Kind.NOTHING);
    }

    private PolicyChecks policyChecks(RowPolicies policies, Operation operation) {
        boolean filters = operation != Operation.INSERT && Lists.anyMatch(relation.views(), WriteTarget::hasCondition);
        return new PolicyChecks(policies, table, operation, filters || selects());
    }

    /** Keeps ON CONFLICT DO UPDATE from the rows that a {@code security_barrier} view hides, unlike PostgreSQL. */
    private void addBarrierChecks(List<ModifyCheck> checks) {
        int first = checks.size();
        ModifyLayout layout = new ModifyLayout(table.columns().size());
        boolean fenced = false;
        for (WriteTarget level = relation; level.base() != null; level = level.base()) {
            fenced |= level.view().isSecurityBarrier();
            if (fenced) {
                Expr condition =
                        Exprs.remapColumns(level.condition(), ordinal -> layout.column(ModifyLayout.OLD, ordinal));
                String message =
                        "conflicting row is not visible through " + level.view().describe();
                checks.add(first, new ModifyCheck(ModifyCheck.Point.FOUND, new RowExpr(condition), message));
            }
        }
    }

    private TableModify finish(Operation operation, @Nullable Plan source) {
        // The rows of a VALUES list all need the same privilege.
        for (Action action : operation == Operation.INSERT ? actions.subList(0, 1) : actions) {
            requirePrivilege(action);
        }
        if (selects()) {
            require(Privilege.SELECT);
        } else if (operation != Operation.INSERT) {
            relation.requireForConditions(planner.context().privileges());
        }
        List<ModifyCheck> checks = viewChecks();
        RowPolicies policies = relation.policies();
        if (policies != null) {
            checks.addAll(policyChecks(policies, operation).of(actions, onConflict, !returning.isEmpty()));
        }
        if (onConflict != null) {
            addBarrierChecks(checks);
        }
        List<SubPlan> subPlans = planner.subPlans();
        Plan operators = subPlans.isEmpty()
                ? source
                : new WithSubPlans(source != null ? source : new ValuesScan(List.of(List.of()), List.of()), subPlans);
        return new TableModify(
                operation,
                target.assembler(),
                operators,
                List.copyOf(actions),
                onConflict,
                recheck,
                checks,
                Lists.map(OutputColumn.exprs(returning), RowExpr::new),
                OutputColumn.columns(returning),
                planner.context().parameters().toList());
    }
}

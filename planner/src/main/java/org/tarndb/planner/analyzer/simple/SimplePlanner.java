package org.tarndb.planner.analyzer.simple;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.StoreAssignment;
import org.tarndb.planner.analyzer.TableScope;
import org.tarndb.planner.analyzer.locking.LockRowsPlan;
import org.tarndb.planner.analyzer.locking.LockedTable;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.modify.DeletePlan;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.UpdatePlan;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The fast-path planner for simple single-table statements. It works directly on the syntax tree, without loading
 * Calcite. Stateless and thread-safe.
 */
public final class SimplePlanner {
    private SimplePlanner() {}

    /**
     * Plans a simple query with a locking clause.
     *
     * @param tables the tables to lock
     * @param parameterTypes the known parameter types; null or missing entries are inferred
     * @return the plan, or null if the query needs the Calcite planner
     */
    public static @Nullable StatementPlan planLocking(
            QueryExpression query, List<LockedTable> tables, List<@Nullable SqlType> parameterTypes) {
        boolean simple = query.with() == null && query.orderBy().isEmpty() && query.limit() == null;
        if (!simple || tables.size() != 1 || !(query.body() instanceof Select select)) {
            return null;
        }
        LockedTable table = tables.get(0);
        TableAlias alias = table.reference().alias();
        boolean singleTable = select.from().size() == 1 && select.from().get(0) == table.reference();
        if (!singleTable || (alias != null && !alias.columns().isEmpty())) {
            return null;
        }
        RowsPlan rows = SimpleSelectPlanner.planLockingInput(
                select, table.table(), alias == null ? null : alias.name(), new ParameterTypes(parameterTypes));
        return rows == null ? null : LockRowsPlan.of(rows.plan(), tables, rows.columns(), rows.parameterTypes());
    }

    /**
     * Plans a simple statement.
     *
     * @param schema the schema for unqualified names
     * @param parameterTypes the known parameter types; null or missing entries are inferred
     * @return the plan, or null if the Calcite planner must plan the statement or report its error
     * @throws TarnException UNDEFINED_SCHEMA, UNDEFINED_TABLE or UNDEFINED_COLUMN if the table or an assigned column
     *     does not exist
     */
    public static @Nullable StatementPlan plan(
            Statement statement, String schema, Catalog catalog, List<@Nullable SqlType> parameterTypes) {
        if (statement instanceof Select select) {
            return SimpleSelectPlanner.plan(select, schema, catalog, new ParameterTypes(parameterTypes));
        }
        if (statement instanceof Insert insert) {
            return SimpleInsertPlanner.plan(insert, schema, catalog, new ParameterTypes(parameterTypes));
        }
        if (statement instanceof Update update) {
            return planUpdateByKey(update, schema, catalog, new ParameterTypes(parameterTypes));
        }
        if (statement instanceof Delete delete) {
            return planDeleteByKey(delete, schema, catalog, new ParameterTypes(parameterTypes));
        }
        return null;
    }

    private static @Nullable StatementPlan planUpdateByKey(
            Update node, String schema, Catalog catalog, ParameterTypes parameters) {
        TableDef table = ObjectNames.find(node.table(), schema, catalog);
        if (table == null || !node.from().isEmpty() || !node.returning().isEmpty()) {
            return null;
        }
        TableScope scope = new TableScope(table, node.alias());
        SimpleBinder binder = new SimpleBinder(scope, parameters);
        List<Expr> output = new ArrayList<>();
        output.add(scope.use(TableColumns.KEY));
        output.add(scope.use(TableColumns.ROW));
        int[] targets = assignments(node.assignments(), table, binder, output);
        if (targets == null) {
            return null;
        }
        KeyCondition key = KeyCondition.of(node.where(), scope, binder);
        return key == null
                ? null
                : new UpdatePlan(
                        new RowAssembler(table),
                        Project.of(key.plan(scope.usedColumns()), output),
                        targets,
                        parameters.toList());
    }

    /**
     * Appends the assigned values to {@code output}. Returns the target ordinals, or null if an assignment is not
     * simple.
     */
    private static int @Nullable [] assignments(
            List<Assignment> assignments, TableDef table, SimpleBinder binder, List<Expr> output) {
        BitSet assigned = new BitSet();
        int[] targets = new int[assignments.size()];
        for (int i = 0; i < targets.length; i++) {
            Assignment assignment = assignments.get(i);
            int ordinal = ObjectNames.requireColumn(table, assignment.columns().get(0));
            if (assignment.columns().size() != 1 || assigned.get(ordinal)) {
                return null;
            }
            ColumnDef column = table.columns().get(ordinal);
            Expr value = assignment.value() instanceof DefaultValue
                    ? DefaultBinder.bind(column)
                    : binder.bindAssigned(assignment.value(), column.type());
            if (value == null || !StoreAssignment.isAllowed(value, column.type())) {
                return null;
            }
            assigned.set(ordinal);
            targets[i] = ordinal;
            output.add(value);
        }
        return targets;
    }

    private static @Nullable StatementPlan planDeleteByKey(
            Delete node, String schema, Catalog catalog, ParameterTypes parameters) {
        TableDef table = ObjectNames.find(node.table(), schema, catalog);
        if (table == null || !node.using().isEmpty() || !node.returning().isEmpty()) {
            return null;
        }
        TableScope scope = new TableScope(table, node.alias());
        List<Expr> output = List.of(scope.use(TableColumns.KEY), scope.use(TableColumns.ROW));
        KeyCondition key = KeyCondition.of(node.where(), scope, new SimpleBinder(scope, parameters));
        return key == null
                ? null
                : new DeletePlan(table, Project.of(key.plan(scope.usedColumns()), output), parameters.toList());
    }
}

package org.tarndb.planner.analyzer.simple;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.StoreAssignment;
import org.tarndb.planner.analyzer.TableScope;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.UpdatePlan;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;

/** UPDATE of one row by its key. */
final class SimpleUpdate {
    private SimpleUpdate() {}

    static @Nullable StatementPlan plan(Update node, String schema, Catalog catalog, ParameterTypes parameters) {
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
                        Project.of(key.plan(scope.used()), output),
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
}

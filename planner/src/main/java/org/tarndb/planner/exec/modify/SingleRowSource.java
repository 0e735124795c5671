package org.tarndb.planner.exec.modify;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.subquery.WithSubPlans;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.view.TableView;

/** The evaluation, without operators, of a source that looks up the target row by its primary key. */
final class SingleRowSource {
    private SingleRowSource() {}

    /** Returns whether a plan is a key lookup in a table, with any filters, projections and subqueries. */
    static boolean accepts(Plan plan, TableDef table) {
        if (plan instanceof WithSubPlans root) {
            for (int i = 0; i < root.subPlans().size(); i++) {
                if (root.subPlans().get(i).isRequired()) {
                    return false;
                }
            }
            return accepts(root.input(), table);
        }
        if (plan instanceof KeyLookup lookup) {
            for (int i = 0; i < lookup.columns().size(); i++) {
                if (lookup.columns().get(i) < TableColumns.UNUSED) {
                    return false;
                }
            }
            return lookup.table() == table;
        }
        return (plan instanceof Project || plan instanceof Filter) && accepts(((Plan.Unary) plan).input(), table);
    }

    /** Returns the row of an accepted plan, or null if there is none. */
    static @Nullable Object @Nullable [] read(
            Plan plan, StatementScope scope, StatementContext statement, EvaluationContext context) {
        if (plan instanceof KeyLookup lookup) {
            return lookUp(lookup, lookup.encodeKey(context), scope, statement);
        }
        @Nullable Object[] input = read(((Plan.Unary) plan).input(), scope, statement, context);
        if (input == null || plan instanceof WithSubPlans) {
            return input;
        }
        if (plan instanceof Filter filter) {
            for (CompiledExpr conjunct : filter.condition().conjuncts()) {
                if (!Boolean.TRUE.equals(conjunct.value(input, context))) {
                    return null;
                }
            }
            return input;
        }
        List<CompiledExpr> expressions = ((Project) plan).expressions();
        @Nullable Object[] output = new @Nullable Object[expressions.size()];
        for (int i = 0; i < output.length; i++) {
            output[i] = expressions.get(i).value(input, context);
        }
        return output;
    }

    private static @Nullable Object @Nullable [] lookUp(
            KeyLookup lookup, byte @Nullable [] key, StatementScope scope, StatementContext context) {
        TableDef table = lookup.table();
        TableView view = ExecutionContext.table(scope.view(), table);
        byte[] row = key == null ? null : view.get(key);
        context.activity().onLookup(table, null, row != null);
        if (row == null) {
            return null;
        }
        context.onRowsRead(1);
        @Nullable Object[] values = new @Nullable Object[lookup.columns().size()];
        for (int i = 0; i < values.length; i++) {
            int column = lookup.columns().get(i);
            values[i] = switch (column) {
                case TableColumns.KEY -> key;
                case TableColumns.ROW -> row;
                case TableColumns.UNUSED -> null;
                default -> view.largeValues().get(table.layout(), row, column);
            };
        }
        return values;
    }
}

package org.tarndb.planner.analyzer.dml;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.RowPolicies;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.ModifyCheck;
import org.tarndb.planner.exec.modify.ModifyCheck.Point;
import org.tarndb.planner.exec.modify.ModifyLayout;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.modify.TableModify.Action;
import org.tarndb.planner.exec.modify.TableModify.Operation;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.PolicyDef;
import org.tarndb.storage.catalog.PolicyDef.Command;
import org.tarndb.storage.catalog.TableDef;

/**
 * The application of policies to the target of a statement. It follows {@code rowsecurity.c} in PostgreSQL.
 *
 * @param selects whether the statement reads columns of the target, so that the SELECT policies apply too
 */
record PolicyChecks(RowPolicies policies, TableDef table, Operation operation, boolean selects) {
    /** Returns the condition for the rows that UPDATE, DELETE or MERGE can find. */
    Expr filter() {
        List<Command> commands = new ArrayList<>();
        if (operation != Operation.MERGE) {
            commands.add(Command.valueOf(operation.name()));
        }
        if (selects) {
            commands.add(Command.SELECT);
        }
        return policies.filter(commands);
    }

    /** Returns the checks for the actions of a statement. */
    List<ModifyCheck> of(List<Action> actions, TableModify.@Nullable OnConflict onConflict, boolean returns) {
        List<ModifyCheck> checks = new ArrayList<>();
        boolean merges = operation == Operation.MERGE;
        boolean upserts = onConflict != null && onConflict.action().kind() == Action.Kind.UPDATE;
        List<Action.Kind> kinds = Lists.map(actions, Action::kind);
        if (operation != Operation.INSERT) {
            checks.add(new ModifyCheck(Point.FOUND, inImage(filter(), ModifyLayout.OLD), ""));
        } else if (upserts) {
            add(checks, Point.FOUND, Command.SELECT, true);
        }
        if (kinds.contains(Action.Kind.INSERT)) {
            add(checks, Point.INSERTING, Command.INSERT, true);
            add(checks, Point.INSERTING, Command.SELECT, selects && (returns || !merges));
        }
        if (upserts || kinds.contains(Action.Kind.UPDATE)) {
            add(checks, Point.TO_UPDATE, Command.UPDATE, upserts || merges);
            add(checks, Point.UPDATING, Command.UPDATE, true);
            add(checks, Point.UPDATING, Command.SELECT, selects);
        }
        add(checks, Point.TO_DELETE, Command.DELETE, merges && kinds.contains(Action.Kind.DELETE));
        return checks;
    }

    private void add(List<ModifyCheck> checks, Point point, Command command, boolean applies) {
        if (!applies) {
            return;
        }
        boolean isNew = point == Point.INSERTING || point == Point.UPDATING;
        for (RowPolicies.Condition condition : policies.conditions(command, isNew && command != Command.SELECT)) {
            PolicyDef policy = condition.policy();
            checks.add(new ModifyCheck(
                    point,
                    inImage(condition.test(), isNew ? ModifyLayout.NEW : ModifyLayout.OLD),
                    (isNew || operation != Operation.MERGE ? "new" : "target")
                            + " row violates row-level security policy"
                            + (policy == null ? "" : " \"" + policy.name() + "\"")
                            + (isNew ? "" : " (USING expression)")
                            + " for table \"" + table.name().name() + "\""));
        }
    }

    /** A new row has not yet been checked for NULL, so its columns are all nullable. */
    private RowExpr inImage(Expr condition, int image) {
        ModifyLayout layout = new ModifyLayout(table.columns().size());
        return new RowExpr(Exprs.replaceColumns(
                condition, column -> new ColumnRef(layout.column(image, column.index()), column.type(), true)));
    }
}

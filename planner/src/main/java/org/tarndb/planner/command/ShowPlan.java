package org.tarndb.planner.command;

import static org.tarndb.planner.analyzer.Unsupported.errorAt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.error.ErrorCode;

/** Returns the value of one session variable, or the names and values of all variables. */
record ShowPlan(ShowVariable node) implements CommandPlan {
    @Override
    public List<ResultColumn> columns() {
        String name = node.name().toString();
        return node.isAll() ? List.of(ListRows.text("name"), ListRows.text("value")) : List.of(ListRows.text(name));
    }

    @Override
    public String command() {
        return "SHOW";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        String name = node.name().toString();
        List<@Nullable Object[]> rows = new ArrayList<>();
        if (node.isAll()) {
            for (String variable : session.variables()) {
                rows.add(new @Nullable Object[] {variable, session.variable(variable)});
            }
            return new ListRows(columns(), rows);
        }
        String value = session.variable(name);
        if (value == null) {
            throw errorAt(node, ErrorCode.UNDEFINED_OBJECT, "unrecognized configuration parameter \"" + name + "\"")
                    .withHint("Available parameters: " + String.join(", ", session.variables()) + ".");
        }
        rows.add(new @Nullable Object[] {value});
        return new ListRows(columns(), rows);
    }
}

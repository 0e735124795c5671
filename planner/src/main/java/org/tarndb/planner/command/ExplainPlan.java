package org.tarndb.planner.command;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.type.SqlType;

/**
 * The plan for EXPLAIN, which returns one row per line of plan text. It accepts the parameters of the explained
 * statement because their types affect the plan, but it does not require values for them.
 */
public record ExplainPlan(StatementPlan explained) implements CommandPlan {
    private static final List<ResultColumn> COLUMNS = List.of(ListRows.text("plan"));

    /** Throws FEATURE_NOT_SUPPORTED for EXPLAIN ANALYZE. */
    public static void requireSupported(Explain node) {
        if (node.analyze()) {
            throw StatementErrors.unsupported("EXPLAIN ANALYZE", node);
        }
    }

    @Override
    public List<ResultColumn> columns() {
        return COLUMNS;
    }

    @Override
    public List<SqlType> parameterTypes() {
        return explained.parameterTypes();
    }

    @Override
    public boolean needsParameters() {
        return false;
    }

    @Override
    public @Nullable Plan operators() {
        return explained.operators();
    }

    @Override
    public String command() {
        return "EXPLAIN";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (String line : explained.explain()) {
            rows.add(new @Nullable Object[] {line});
        }
        return new ListRows(COLUMNS, rows);
    }
}

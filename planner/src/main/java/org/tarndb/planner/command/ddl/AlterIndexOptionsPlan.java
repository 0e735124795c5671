package org.tarndb.planner.command.ddl;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterIndexOptions;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.txn.indexbuild.BuildSettings;

/** Changes the settings of a running build. */
record AlterIndexOptionsPlan(AlterIndexOptions node, String schema) implements CommandPlan {
    @Override
    public String command() {
        return "ALTER INDEX";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        UnaryOperator<BuildSettings> change = IndexOptions.change(node.options());
        OnlineBuilds.require(session, node.name(), schema).alter(change, session.cancellation());
        return null;
    }
}

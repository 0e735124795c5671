package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterIndexBuild;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.txn.indexbuild.IndexBuild;

/** Pauses, resumes or cancels a running build. */
record AlterIndexBuildPlan(AlterIndexBuild node, String schema) implements CommandPlan {
    @Override
    public String command() {
        return "ALTER INDEX";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        session.requireWritable("ALTER INDEX ... BUILD");
        IndexBuild build = OnlineBuilds.require(session, node.name(), schema);
        switch (node.action()) {
            case PAUSE -> build.alter(settings -> settings.withPaused(true), session.cancellation());
            case RESUME -> build.alter(settings -> settings.withPaused(false), session.cancellation());
            case CANCEL -> OnlineBuilds.requireCanceled(build, "ALTER INDEX ... CANCEL BUILD", session);
        }
        return null;
    }
}

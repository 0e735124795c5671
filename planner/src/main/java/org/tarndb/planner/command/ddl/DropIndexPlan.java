package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.DropIndex;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.txn.indexbuild.BuildKind;
import org.tarndb.txn.indexbuild.IndexBuild;

/** Drops an index and cancels any build or rebuild of it. Inside a transaction, the build is canceled at commit. */
record DropIndexPlan(DropIndex node, String schema) implements CommandPlan {
    @Override
    public String command() {
        return "DROP INDEX";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        TableName name = ObjectNames.resolve(node.name(), schema);
        IndexBuild build = session.database().builds().find(name);
        if (build != null
                && build.kind() == BuildKind.INDEX
                && session.autoCommits()
                && OnlineBuilds.cancel(build, "DROP INDEX", session)) {
            return null;
        }
        session.write(scope -> {
            Catalog catalog = scope.view().catalog();
            if (catalog.index(name) == null) {
                if (node.ifExists()) {
                    return;
                }
                throw ObjectNames.noIndex(node.name(), schema, catalog);
            }
            scope.dropIndex(name);
        });
        return null;
    }
}

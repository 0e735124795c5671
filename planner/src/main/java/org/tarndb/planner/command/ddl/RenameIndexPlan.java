package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.RenameIndex;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.TableName;

record RenameIndexPlan(RenameIndex node, String schema) implements CommandPlan {
    @Override
    public String command() {
        return "ALTER INDEX";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        TableName name = ObjectNames.resolve(node.name(), schema);
        session.write(scope -> {
            if (scope.view().catalog().index(name) != null) {
                scope.renameIndex(name, node.newName().text());
            } else if (!node.ifExists()) {
                throw ObjectNames.noIndex(node.name(), schema, scope.view().catalog());
            }
        });
        return null;
    }
}

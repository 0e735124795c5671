package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

record CreateSchemaPlan(CreateSchema node) implements CommandPlan {
    @Override
    public String command() {
        return "CREATE SCHEMA";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        String name = node.name().text();
        session.write(scope -> {
            boolean exists = scope.view().catalog().schemas().contains(name) || name.equals(Catalog.INFORMATION_SCHEMA);
            if (exists && !node.ifNotExists()) {
                throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "schema \"" + name + "\" already exists");
            }
            if (!exists) {
                scope.createSchema(name);
            }
        });
        return null;
    }
}

package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.TableName;

record CreateTablePlan(CreateTable node, String schema) implements CommandPlan {
    @Override
    public String command() {
        return "CREATE TABLE";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        TableName name = ObjectNames.resolve(node.name(), schema);
        session.write(scope -> {
            if (!TableNames.isTaken(name, node.ifNotExists(), scope.view().catalog())) {
                scope.createTable(new TableBuilder(name, scope.view().catalog(), schema).build(node));
            }
        });
        return null;
    }
}

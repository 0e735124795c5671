package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.DropTable;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;

/** Drops tables. CASCADE also drops the foreign keys that reference them. */
record DropTablePlan(DropTable node, String schema) implements CommandPlan {
    @Override
    public String command() {
        return "DROP TABLE";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        session.write(scope -> {
            Catalog catalog = scope.view().catalog();
            List<TableDef> tables = new ArrayList<>();
            for (QualifiedName name : node.names()) {
                if (!node.ifExists() || catalog.table(ObjectNames.resolve(name, schema)) != null) {
                    tables.add(ObjectNames.require(name, schema, catalog));
                }
            }
            scope.dropTables(tables, node.behavior() == DropBehavior.CASCADE);
        });
        return null;
    }
}

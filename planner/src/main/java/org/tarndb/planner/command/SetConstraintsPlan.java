package org.tarndb.planner.command;

import static org.tarndb.planner.analyzer.Unsupported.errorAt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.SetConstraints;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;

/** Sets when deferrable constraints are checked for the rest of the transaction. */
record SetConstraintsPlan(SetConstraints node, String schema) implements CommandPlan {
    @Override
    public String command() {
        return "SET CONSTRAINTS";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        session.write(scope -> scope.setConstraints(keys(scope.view().catalog()), node.deferred()));
        return null;
    }

    private @Nullable List<ForeignKeyDef> keys(Catalog catalog) {
        if (node.names().isEmpty()) {
            return null;
        }
        List<ForeignKeyDef> keys = new ArrayList<>();
        for (QualifiedName name : node.names()) {
            keys.add(key(ObjectNames.resolve(name, schema), name, catalog));
        }
        return keys;
    }

    private ForeignKeyDef key(TableName name, QualifiedName nameNode, Catalog catalog) {
        TableDef table = catalog.tableOfConstraint(name);
        if (table == null) {
            throw errorAt(nameNode, ErrorCode.UNDEFINED_OBJECT, "constraint \"" + nameNode + "\" does not exist");
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (key.name().equals(name.name()) && key.deferrable()) {
                return key;
            }
        }
        throw errorAt(
                nameNode,
                ErrorCode.WRONG_OBJECT_TYPE,
                "constraint \"" + name.name() + "\" of table \"" + table.name() + "\" is not deferrable");
    }
}

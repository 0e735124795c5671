package org.tarndb.planner.analyzer.simple;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.TableScope;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.modify.DeletePlan;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;

/** DELETE of one row by its key. */
final class SimpleDelete {
    private SimpleDelete() {}

    static @Nullable StatementPlan plan(Delete node, String schema, Catalog catalog, ParameterTypes parameters) {
        TableDef table = ObjectNames.find(node.table(), schema, catalog);
        if (table == null || !node.using().isEmpty() || !node.returning().isEmpty()) {
            return null;
        }
        TableScope scope = new TableScope(table, node.alias());
        List<Expr> output = List.of(scope.use(TableColumns.KEY), scope.use(TableColumns.ROW));
        KeyCondition key = KeyCondition.of(node.where(), scope, new SimpleBinder(scope, parameters));
        return key == null
                ? null
                : new DeletePlan(table, Project.of(key.plan(scope.used()), output), parameters.toList());
    }
}

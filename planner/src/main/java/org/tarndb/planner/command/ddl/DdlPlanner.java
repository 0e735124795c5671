package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterIndexBuild;
import org.tarndb.parser.ast.statement.AlterIndexOptions;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.DropIndex;
import org.tarndb.parser.ast.statement.DropSchema;
import org.tarndb.parser.ast.statement.DropTable;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.RenameIndex;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.Truncate;
import org.tarndb.planner.exec.statement.CommandPlan;

/** Planner for DDL statements. The plans resolve names when they run. Stateless and thread-safe. */
public final class DdlPlanner {
    private DdlPlanner() {}

    /**
     * Plans a DDL statement other than CREATE TABLE AS.
     *
     * @param schema the schema for unqualified names
     * @return the plan, or null for any other kind of statement
     */
    public static @Nullable CommandPlan plan(Statement statement, String schema) {
        if (statement instanceof CreateTable node) {
            return new CreateTablePlan(node, schema);
        }
        if (statement instanceof DropTable node) {
            return new DropTablePlan(node, schema);
        }
        if (statement instanceof Truncate node) {
            return new TruncatePlan(node, schema);
        }
        if (statement instanceof CreateIndex node) {
            return CreateIndexPlan.of(node, schema);
        }
        if (statement instanceof DropIndex node) {
            return new DropIndexPlan(node, schema);
        }
        if (statement instanceof AlterIndexBuild node) {
            return new AlterIndexBuildPlan(node, schema);
        }
        if (statement instanceof AlterIndexOptions node) {
            return new AlterIndexOptionsPlan(node, schema);
        }
        if (statement instanceof CreateSchema node) {
            return new CreateSchemaPlan(node);
        }
        if (statement instanceof DropSchema node) {
            return new DropSchemaPlan(node);
        }
        if (statement instanceof SetDatabase node) {
            return new SetDatabasePlan(node);
        }
        if (statement instanceof AlterTable node && node.action() instanceof AlterTableAction.SetOptions action) {
            return new SetTableOptionsPlan(node, action, schema);
        }
        if (statement instanceof Reindex node) {
            return ReindexPlan.of(node, schema);
        }
        if (statement instanceof RenameIndex node) {
            return new RenameIndexPlan(node, schema);
        }
        if (statement instanceof AlterTable node
                && node.action() instanceof AlterTableAction.AddConstraint add
                && add.online() != null) {
            return AddConstraintOnlinePlan.of(node, add, add.online(), schema);
        }
        if (statement instanceof AlterTable node && node.action() instanceof AlterTableAction.AddConstraint add) {
            return new AddConstraintPlan(node, add.constraint(), schema);
        }
        if (statement instanceof AlterTable node && node.action() instanceof AlterTableAction.DropConstraint drop) {
            return new DropConstraintPlan(node, drop, schema);
        }
        if (statement instanceof AlterTable node) {
            return new AlterTablePlan(node, schema);
        }
        return null;
    }
}

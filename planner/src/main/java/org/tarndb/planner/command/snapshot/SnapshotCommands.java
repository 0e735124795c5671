package org.tarndb.planner.command.snapshot;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.AlterPublication;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.CreateTag;
import org.tarndb.parser.ast.statement.DropPublication;
import org.tarndb.parser.ast.statement.DropTag;
import org.tarndb.parser.ast.statement.ExpireSnapshots;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.ShowSnapshots;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.analyzer.Locations;
import org.tarndb.planner.exec.statement.CommandPlan;

/** Planner for the statements that manage table snapshots and publications. Stateless and thread-safe. */
public final class SnapshotCommands {
    private SnapshotCommands() {}

    /**
     * Plans a snapshot or publication statement without contacting any store.
     *
     * @param schema the schema for unqualified names
     * @return the plan, or null for any other kind of statement
     * @throws TarnException if a location, option or argument is invalid
     */
    public static @Nullable CommandPlan plan(Statement statement, String schema) {
        if (statement instanceof PublishTables node) {
            return PublishPlan.of(node, schema);
        }
        if (statement instanceof ShowSnapshots node) {
            return new ShowSnapshotsPlan(Locations.of(node.location(), node.options()));
        }
        if (statement instanceof CreateTag node) {
            return CreateTagPlan.of(node);
        }
        if (statement instanceof DropTag node) {
            return DropTagPlan.of(node);
        }
        if (statement instanceof ExpireSnapshots node) {
            return ExpireSnapshotsPlan.of(node);
        }
        return publication(statement, schema);
    }

    private static @Nullable CommandPlan publication(Statement statement, String schema) {
        if (statement instanceof CreatePublication node) {
            return CreatePublicationPlan.of(node, schema);
        }
        if (statement instanceof AlterPublication node) {
            return AlterPublicationPlan.of(node);
        }
        if (statement instanceof DropPublication node) {
            return new DropPublicationPlan(node.name().text(), node.ifExists(), node.force());
        }
        return null;
    }
}

package org.tarndb.planner.command.snapshot;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.DropTag;
import org.tarndb.planner.analyzer.Locations;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.Snapshots;

/** Drops a tag. IF EXISTS covers only the tag; the published table must exist. */
record DropTagPlan(String tag, boolean ifExists, SnapshotLocation on) implements CommandPlan {
    static DropTagPlan of(DropTag node) {
        return new DropTagPlan(Tags.of(node.name()), node.ifExists(), Locations.of(node.location(), node.options()));
    }

    @Override
    public String command() {
        return "DROP TAG";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        session.requireWritable("DROP TAG");
        Snapshots.provider().untag(session.context().snapshotCall(), on, tag, ifExists);
        return null;
    }
}

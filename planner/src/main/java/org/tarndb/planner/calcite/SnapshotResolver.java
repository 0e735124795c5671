package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.planner.calcite.schema.SnapshotRelation;
import org.tarndb.planner.exec.SnapshotSource;

/** The table snapshots that one statement reads. Identical references resolve to the same version. */
final class SnapshotResolver {
    private final PlanContext context;
    private final Map<SnapshotSource, Integer> indexes = new HashMap<>();
    private final List<SnapshotRelation> relations = new ArrayList<>();

    SnapshotResolver(PlanContext context) {
        this.context = context;
    }

    /** Returns the snapshots in order of first reference. */
    List<SnapshotRelation> relations() {
        return relations;
    }

    /** Returns the table that a {@code snapshot(...)} call refers to. */
    SnapshotRelation relation(TableFunction function) {
        return relations.get(indexOf(function));
    }

    /** Returns the path of the table in the Calcite schema. */
    List<String> path(TableFunction function) {
        return CatalogSchema.snapshotPath(indexOf(function));
    }

    private int indexOf(TableFunction function) {
        SnapshotSource source = SnapshotArguments.source(function);
        Integer index = indexes.get(source);
        if (index == null) {
            index = relations.size();
            relations.add(new SnapshotRelation(source, context.versions().tableSnapshot(source)));
            indexes.put(source, index);
        }
        return index;
    }
}

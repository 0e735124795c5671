package org.tarndb.planner.session;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.ModifyingQuery;
import org.tarndb.parser.ast.query.NamedTable;

/** How current the data must be that a session reads in a cluster. */
enum ReadConsistency {
    /** A read snapshot includes every commit that was acknowledged before it was taken. */
    LINEARIZABLE,
    /** A read snapshot is whatever this node has applied. */
    STALE;

    /** Returns whether a query's syntax tree reads more than this node's monitoring views, which need no quorum. */
    static boolean readsReplicatedData(@Nullable Object tree) {
        if (tree instanceof NamedTable table) {
            return !table.name().toString().startsWith("information_schema.tarn_");
        }
        if (tree instanceof List<?> list) {
            return list.stream().anyMatch(ReadConsistency::readsReplicatedData);
        }
        return tree instanceof ModifyingQuery
                || (tree instanceof Record
                        && Arrays.stream(tree.getClass().getRecordComponents())
                                .anyMatch(component -> readsReplicatedData(valueOf(component, tree))));
    }

    private static @Nullable Object valueOf(RecordComponent component, Object node) {
        try {
            return component.getAccessor().invoke(node);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("syntax trees must be public records", e);
        }
    }
}

package org.tarndb.storage.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.IdMap;

/**
 * The schema objects of a catalog, indexed by name and by what they depend on. Immutable.
 *
 * @param containers the IDs of the objects by ID of their indexes and constraints
 * @param references the foreign keys by ID of the referenced table, which every row change needs
 * @param altered the tables that have a job, by ID
 * @param deferring the tables that have a deferrable trigger, by ID
 */
record ObjectGraph(
        IdMap<Outline> outlines,
        IdIndex<Outline.Name, ObjectAddress> names,
        IdIndex<ObjectAddress, List<Dependency>> dependents,
        IdIndex<Long, Long> containers,
        IdMap<List<ForeignKeyReference>> references,
        IdMap<TableDef> altered,
        IdMap<TableDef> deferring) {
    static ObjectGraph of(List<SchemaObject> objects) {
        ObjectGraph graph = new ObjectGraph(
                IdMap.empty(),
                new IdIndex<>(),
                new IdIndex<>(),
                new IdIndex<>(),
                IdMap.empty(),
                IdMap.empty(),
                IdMap.empty());
        // The second pass completes the outlines that refer to later objects.
        for (int pass = 0; pass < 2; pass++) {
            for (SchemaObject object : objects) {
                graph = graph.with(object.id(), object);
            }
        }
        return graph;
    }

    @Nullable
    SchemaObject object(long id) {
        Outline outline = outlines.get(id);
        return outline == null ? null : outline.object;
    }

    /** Returns a copy with an object set, or removed if it is null. */
    ObjectGraph with(long id, @Nullable SchemaObject object) {
        Outline before = outlines.get(id);
        Outline after = object == null ? null : new Outline(object);
        if (after != null) {
            after.object.outline(after, this);
        }
        return new ObjectGraph(
                outlines.with(id, after),
                names.replace(id, before == null ? Map.of() : before.names, after == null ? Map.of() : after.names),
                dependents.replace(
                        id,
                        before == null ? Map.of() : before.dependencies,
                        after == null ? Map.of() : after.dependencies),
                containers.replace(
                        id, before == null ? Map.of() : before.partIds, after == null ? Map.of() : after.partIds),
                referencesWith(id, object),
                altered.with(
                        id, object instanceof TableDef table && !table.jobs().isEmpty() ? table : null),
                deferring.with(
                        id,
                        object instanceof TableDef table
                                        && table.triggers().stream()
                                                .anyMatch(trigger ->
                                                        trigger.deferral().isDeferrable())
                                ? table
                                : null));
    }

    private IdMap<List<ForeignKeyReference>> referencesWith(long id, @Nullable SchemaObject object) {
        IdMap<List<ForeignKeyReference>> changed = references;
        List<ForeignKeyReference> added = foreignKeysOf(object);
        for (long parent : Stream.concat(foreignKeysOf(object(id)).stream(), added.stream())
                .map(reference -> reference.key().referencedTableId())
                .distinct()
                .toList()) {
            List<ForeignKeyReference> keys = Stream.concat(
                            referencesTo(parent).stream()
                                    .filter(reference -> reference.table().id() != id),
                            added.stream().filter(reference -> reference.key().referencedTableId() == parent))
                    .sorted(Comparator.comparingLong(
                            reference -> reference.table().id()))
                    .toList();
            changed = changed.with(parent, keys.isEmpty() ? null : keys);
        }
        return changed;
    }

    private static List<ForeignKeyReference> foreignKeysOf(@Nullable SchemaObject object) {
        return object instanceof TableDef table
                ? table.foreignKeys().stream()
                        .map(key -> new ForeignKeyReference(table, key))
                        .toList()
                : List.of();
    }

    List<ForeignKeyReference> referencesTo(long tableId) {
        return Objects.requireNonNullElse(references.get(tableId), List.of());
    }
}

package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.IdMap;

/**
 * The schema objects of a catalog, indexed by name and by what they depend on. Immutable.
 *
 * @param containers the IDs of the objects by ID of their indexes and constraints
 * @param embedders the IDs of the objects by the IDs in their {@link Outline#embedded}
 * @param references the foreign keys by ID of the referenced table, which every row change needs
 * @param altered the tables that have a job, by ID
 * @param deferring the tables that have a deferrable trigger, by ID
 */
record ObjectGraph(
        IdMap<Outline> outlines,
        IdIndex<Outline.Name, ObjectAddress> names,
        IdIndex<ObjectAddress, List<Dependency>> dependents,
        IdIndex<Long, Long> containers,
        IdIndex<Long, Long> embedders,
        IdMap<List<ForeignKeyReference>> references,
        IdMap<TableDef> altered,
        IdMap<TableDef> deferring,
        IdMap<TableDef> shadows,
        Migrations migrations) {
    /** The shadow table with the history of migrations, or 0, and the restore points in commit order. */
    record Migrations(
            long historyId,
            List<RestorePoint> points,
            @Nullable KeyWatchers watchers) {
        static final Migrations NONE = new Migrations(0, List.of(), null);

        Migrations with(long newHistoryId, List<RestorePoint> newPoints) {
            return new Migrations(
                    newHistoryId,
                    newPoints,
                    newPoints.isEmpty()
                            ? null
                            : watchers != null && watchers.fits(newPoints) ? watchers : new KeyWatchers(newPoints));
        }
    }

    /** Creates a graph. {@code arrayNames} holds the result of {@link Catalog#irregularArrayNames}. */
    static ObjectGraph of(List<SchemaObject> objects, Map<Long, List<String>> arrayNames) {
        ObjectGraph graph = new ObjectGraph(
                IdMap.empty(),
                new IdIndex<>(),
                new IdIndex<>(),
                new IdIndex<>(),
                new IdIndex<>(),
                IdMap.empty(),
                IdMap.empty(),
                IdMap.empty(),
                IdMap.empty(),
                Migrations.NONE);
        return graph.withAll(objects, arrayNames);
    }

    /** Returns a copy in which the only objects with some IDs are the specified ones. */
    ObjectGraph replace(Set<Long> ids, List<SchemaObject> objects, Map<Long, List<String>> arrayNames) {
        ObjectGraph graph = this;
        for (long id : ids) {
            graph = graph.with(id, null);
        }
        return graph.withAll(objects, arrayNames);
    }

    private ObjectGraph withAll(List<SchemaObject> objects, Map<Long, List<String>> arrayNames) {
        ObjectGraph graph = this;
        // The second pass completes the outlines that refer to later objects.
        for (int pass = 0; pass < 2; pass++) {
            for (SchemaObject object : objects) {
                List<String> arrays = arrayNames.getOrDefault(object.id(), List.of());
                graph = graph.with(
                        object.id(),
                        object,
                        pass > 0 && arrays.isEmpty() ? ArrayTypeNames.choose(object, graph) : arrays);
            }
        }
        return graph;
    }

    @Nullable
    SchemaObject object(long id) {
        Outline outline = outlines.get(id);
        return outline == null ? null : outline.object;
    }

    /** Returns the first object with a name, or null. */
    @Nullable
    Outline find(Namespace namespace, ObjectName name) {
        ObjectAddress found = names.first(new Outline.Name(namespace, name));
        return found == null || found.kind().isPart() ? null : outlines.get(found.id());
    }

    boolean hasType(ObjectName name) {
        Outline named = find(Namespace.RELATION, name);
        return (named != null && named.object.kind() != ObjectKind.SEQUENCE)
                || find(Namespace.ARRAY_TYPE, name) != null;
    }

    /** Returns a copy with an object set, or removed if it is null. Names its array types as PostgreSQL does. */
    ObjectGraph with(long id, @Nullable SchemaObject object) {
        if (object == null) {
            return with(id, null, List.of());
        }
        Outline before = outlines.get(id);
        String schema = object.name().schema();
        List<String> types = ArrayTypeNames.elementsOf(object);
        if (before != null
                && ArrayTypeNames.elementsOf(before.object).equals(types)
                && (before.object.name().schema().equals(schema) || conflictIn(schema, before) == null)) {
            return with(id, object, before.arrayNames);
        }
        ObjectGraph graph = this;
        for (String name : object instanceof SequenceDef ? List.of(object.name().name()) : types) {
            // An array type gives up its name to another object.
            Outline holder = graph.find(Namespace.ARRAY_TYPE, new ObjectName(schema, name));
            if (holder != null && holder.object.id() != id) {
                List<String> arrays = new ArrayList<>(holder.arrayNames);
                arrays.set(arrays.indexOf(name), ArrayTypeNames.choose(schema, name, graph));
                graph = graph.with(holder.object.id(), holder.object, List.copyOf(arrays));
            }
        }
        return graph.with(id, object, ArrayTypeNames.choose(object, graph));
    }

    /** Returns the name of a type or array type of an object that is taken in another schema, or null. */
    @Nullable
    String conflictIn(String schema, Outline moved) {
        return Stream.concat(ArrayTypeNames.elementsOf(moved.object).stream(), moved.arrayNames.stream())
                .filter(name -> hasType(new ObjectName(schema, name)))
                .findFirst()
                .orElse(null);
    }

    private ObjectGraph with(long id, @Nullable SchemaObject object, List<String> arrayNames) {
        Outline before = outlines.get(id);
        Outline after = object == null ? null : new Outline(object, arrayNames, before);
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
                embedders.replace(
                        id, before == null ? Map.of() : before.embedded, after == null ? Map.of() : after.embedded),
                referencesWith(id, object),
                altered.with(
                        id, object instanceof TableDef table && table.jobs().hasAny() ? table : null),
                deferring.with(
                        id,
                        object instanceof TableDef table
                                        && !table.triggers().isEmpty()
                                        && table.triggers().stream()
                                                .anyMatch(trigger ->
                                                        trigger.deferral().isDeferrable())
                                ? table
                                : null),
                shadows.with(id, null),
                migrations);
    }

    ObjectGraph withShadow(TableDef table) {
        return withStorage(shadows.with(table.id(), table), migrations);
    }

    ObjectGraph withStorage(IdMap<TableDef> newShadows, Migrations newMigrations) {
        return new ObjectGraph(
                outlines,
                names,
                dependents,
                containers,
                embedders,
                references,
                altered,
                deferring,
                newShadows,
                newMigrations);
    }

    private IdMap<List<ForeignKeyReference>> referencesWith(long id, @Nullable SchemaObject object) {
        IdMap<List<ForeignKeyReference>> changed = references;
        if (object(id) instanceof TableDef old) {
            for (ForeignKeyDef key : old.foreignKeys()) {
                List<ForeignKeyReference> keys = new ArrayList<>(referencesTo(key.referencedTableId()));
                keys.removeIf(reference -> reference.table().id() == id);
                changed = changed.with(key.referencedTableId(), keys.isEmpty() ? null : List.copyOf(keys));
            }
        }
        if (object instanceof TableDef table) {
            for (ForeignKeyDef key : table.foreignKeys()) {
                List<ForeignKeyReference> keys =
                        new ArrayList<>(Objects.requireNonNullElse(changed.get(key.referencedTableId()), List.of()));
                int position = keys.size(); // The list is ordered by the ID of the referencing table.
                while (position > 0 && keys.get(position - 1).table().id() > id) {
                    position--;
                }
                keys.add(position, new ForeignKeyReference(table, key));
                changed = changed.with(key.referencedTableId(), List.copyOf(keys));
            }
        }
        return changed;
    }

    List<ForeignKeyReference> referencesTo(long tableId) {
        return Objects.requireNonNullElse(references.get(tableId), List.of());
    }
}

package org.tarndb.storage.catalog;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables and columns that a migration has put in the place of others. An undo returns that place, and would thereby
 * hide the later writes to them from the application.
 *
 * <p>The counterparts of a relation are those that had its ID or its name. Whatever it leads to, through views and
 * partitions, is a substitute unless they all led to it too.
 */
public final class Substitutes {
    private final Catalog before;

    /** Those of partitions stand for their parents. */
    private final Set<ObjectAddress> addresses = new HashSet<>();

    /** With the catalogs exchanged, it finds what has lost its place. Reads only the objects that they do not share. */
    public Substitutes(Catalog before, Catalog after) {
        this.before = before;
        Set<Long> seen = new HashSet<>();
        Deque<Long> changed = new ArrayDeque<>(after.idsNotSharedWith(before));
        while (!changed.isEmpty()) {
            long id = changed.remove();
            SchemaObject later = seen.add(id) ? after.object(id) : null;
            if (later instanceof TableDef table) {
                after.withAncestors(table).forEach(level -> changed.add(level.id()));
            }
            if (later != null && isWritable(later, after)) {
                counterparts(later, before)
                        .forEach(old -> addresses.addAll(gains(old, later, ordinal -> true, before, after)));
            } else if (later instanceof ViewDef) { // A view of it may have triggers.
                after.usersOf(ObjectAddress.of(later)).forEach(user -> changed.add(user.id()));
            }
        }
    }

    /** Returns the IDs of the tables and partitions that both catalogs have, and that are substitutes as a whole. */
    public Set<Long> tableIds() {
        Set<Long> ids = new TreeSet<>(ownerIds());
        ids.removeIf(id -> !addresses.contains(ObjectAddress.table(id)));
        return ids;
    }

    /** Returns the same IDs, and those of the tables of which a column is a substitute. */
    public List<Long> ownerIds() {
        return addresses.stream()
                .map(ObjectAddress::id)
                .filter(id -> before.object(id) != null)
                .toList();
    }

    /** Returns whether a column of a table's later definition is a substitute that the table had before. */
    public boolean contains(TableDef table, int ordinal) {
        return addresses.contains(ObjectAddress.column(table, ordinal))
                && before.requireTable(table.id()).ordinalOfSameColumn(table, ordinal) >= 0;
    }

    /** Returns whether neither an earlier table nor some of its columns have a substitute, not even a new one. */
    static boolean keepsPlace(TableDef old, List<Integer> ordinals, Catalog before, Catalog after) {
        return counterparts(old, after)
                .allMatch(later ->
                        gains(old, later, ordinals::contains, before, after).isEmpty());
    }

    private static Stream<SchemaObject> counterparts(SchemaObject relation, Catalog other) {
        SchemaObject namesake = other.object(relation.name());
        return Stream.concat(
                Stream.ofNullable(other.object(relation.id())),
                Stream.ofNullable(namesake).filter(object -> object.id() != relation.id()));
    }

    private static boolean isWritable(SchemaObject relation, Catalog after) {
        return ViewDef.isDeletable(relation, after)
                || Stream.of(TriggerDef.Event.values()).anyMatch(event -> ViewDef.hasInsteadOf(relation, event, after));
    }

    /**
     * Returns the tables and columns to which a relation leads, and its counterpart did not.
     *
     * @param compared selects the ordinals of the counterpart's columns
     */
    private static Set<ObjectAddress> gains(
            SchemaObject old, SchemaObject later, IntPredicate compared, Catalog before, Catalog after) {
        Set<ObjectAddress> gains = new HashSet<>();
        Set<Long> earlier = leafIds(old, before);
        Set<Long> shared = leafIds(later, after);
        shared.stream().filter(id -> !earlier.contains(id)).forEach(id -> gains.add(ObjectAddress.table(id)));
        shared.retainAll(earlier);
        // The columns of a partition follow those of its parent, unless it has changed itself.
        long baseId = baseId(later, after);
        for (long id : baseId != 0 && baseId == baseId(old, before) ? Set.of(baseId) : shared) {
            TableDef oldTable = before.requireTable(id);
            TableDef table = after.requireTable(id);
            for (int i = 0; i < old.columns().size(); i++) {
                int from = ordinalIn(oldTable, old, i, before);
                int namesake = later instanceof TableDef own && old instanceof TableDef other
                        ? own.ordinalOf(other, i)
                        : later.ordinalOf(old.columns().get(i).name());
                // Other views refer to the columns of a view by their positions.
                int successor = later instanceof ViewDef && later.id() == old.id() ? i : -1;
                for (int ordinal : compared.test(i) ? List.of(namesake, successor) : List.<Integer>of()) {
                    int to = ordinalIn(table, later, ordinal, after);
                    if (to >= 0 && (from < 0 || table.ordinalOfSameColumn(oldTable, from) != to)) {
                        after.leavesOf(table)
                                .forEach(leaf -> gains.add(ObjectAddress.column(leaf, leaf.ordinalOf(table, to))));
                    }
                }
            }
        }
        return gains;
    }

    /** Returns the ID of the table that receives the writes to a relation, or 0. */
    private static long baseId(@Nullable SchemaObject relation, Catalog catalog) {
        return relation instanceof ViewDef view && view.source() != null
                ? baseId(catalog.object(view.source().relationId()), catalog)
                : relation instanceof TableDef ? relation.id() : 0;
    }

    /** Returns the ordinal in a table that receives the writes to a column of a relation, or -1 if it is unknown. */
    private static int ordinalIn(TableDef table, SchemaObject relation, int ordinal, Catalog catalog) {
        if (relation.id() == table.id()) {
            return ordinal;
        }
        ObjectAddress column =
                ordinal < relation.columns().size() ? ViewDef.tableColumn(relation, ordinal, catalog) : null;
        if (column == null) {
            return -1;
        }
        TableDef base = catalog.requireTable(column.id());
        return table.ordinalOf(base, base.ordinalOfNumber(column.part()));
    }

    /** Returns the tables that store a relation's rows. For a view without a source, they are all that it reads. */
    private static Set<Long> leafIds(SchemaObject relation, Catalog catalog) {
        Set<Long> leaves = new HashSet<>();
        Set<Long> seen = new HashSet<>();
        Deque<Long> pending = new ArrayDeque<>(List.of(relation.id()));
        while (!pending.isEmpty()) {
            long id = pending.remove();
            SchemaObject object = seen.add(id) ? catalog.object(id) : null;
            if (object instanceof TableDef table) {
                catalog.leavesOf(table).forEach(leaf -> leaves.add(leaf.id()));
            } else if (object instanceof ViewDef view && view.source() != null) {
                pending.add(view.source().relationId());
            } else if (object instanceof ViewDef view) {
                view.query().uses().forEach(used -> pending.add(used.id()));
            }
        }
        return leaves;
    }
}

package org.tarndb.storage.catalog;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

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
        Set<Long> changed = new HashSet<>();
        for (long id : after.idsNotSharedWith(before)) {
            changed.add(id);
            if (after.object(id) instanceof TableDef table) {
                after.withAncestors(table).forEach(level -> changed.add(level.id()));
            }
        }
        for (long id : changed) {
            SchemaObject later = after.object(id);
            if (later != null && isWritable(later, after)) {
                counterparts(later, before)
                        .forEach(old -> addresses.addAll(gains(old, later, ordinal -> true, before, after)));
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
        return Stream.concat(
                Stream.ofNullable(other.object(relation.id())), Stream.ofNullable(other.object(relation.name())));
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
        for (long id : leafIds(later, after)) {
            if (!earlier.contains(id)) {
                gains.add(ObjectAddress.table(id));
                continue;
            }
            TableDef oldLeaf = before.requireTable(id);
            TableDef leaf = after.requireTable(id);
            for (int i = 0; i < old.columns().size(); i++) {
                int from = ordinalIn(oldLeaf, old, i, before);
                int namesake = later.ordinalOf(old.columns().get(i).name());
                // Other views refer to the columns of a view by their positions.
                int successor = later instanceof ViewDef && later.id() == old.id() ? i : namesake;
                for (int ordinal : compared.test(i) ? List.of(namesake, successor) : List.<Integer>of()) {
                    int to = ordinalIn(leaf, later, ordinal, after);
                    if (to >= 0 && (from < 0 || leaf.ordinalOfSameColumn(oldLeaf, from) != to)) {
                        gains.add(ObjectAddress.column(leaf, to));
                    }
                }
            }
        }
        return gains;
    }

    /** Returns the ordinal in a leaf that receives the writes to a column of a relation, or -1 if it is unknown. */
    private static int ordinalIn(TableDef leaf, SchemaObject relation, int ordinal, Catalog catalog) {
        ObjectAddress column =
                ordinal < relation.columns().size() ? ViewDef.tableColumn(relation, ordinal, catalog) : null;
        if (column == null) {
            return -1;
        }
        TableDef table = catalog.requireTable(column.id());
        return leaf.ordinalOf(table, table.ordinalOfNumber(column.part()));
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

package org.tarndb.planner.undo;

import static org.tarndb.planner.undo.Conflicts.notExists;
import static org.tarndb.planner.undo.Conflicts.sameKey;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.undo.RowChanges.Pair;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.TableDef;

/**
 * The {@link Conflicts} that keep an undo from changing what a newer reference means. {@link ParentCheck} does the same
 * for a restored one. The current referencing row is {@code t}, and its parent is {@code p}.
 *
 * @param child the referencing table, which is not partitioned
 * @param key a foreign key from before the migration, and so one that holds after the undo
 */
record ReferenceConflicts(Conflicts conflicts, RowChanges child, ForeignKeyDef key) {
    /** Rejects a row in which the undo would restore one column of the reference, and keep a later value of another. */
    void ofMixedColumns() {
        List<Pair> kept = Lists.filter(child.pairs, pair -> key.columns().contains(pair.beforeOrdinal()));
        List<Pair> changed = Lists.filter(kept, child.changed::contains);
        boolean hasDropped = Lists.anyMatch(
                key.columns(),
                ordinal -> child.dropped.contains(child.before.columns().get(ordinal)));
        if (child.isReplaced || key.columns().size() == 1 || kept.isEmpty() || (changed.isEmpty() && !hasDropped)) {
            return;
        }
        long id = child.after.id();
        conflicts.add(
                child.after,
                DdlGenerator.name(child.after) + " t, " + migration().afterItem(id) + ", "
                        + migration().beforeItem(id),
                child.isVersion("a", child.after) + " AND " + sameKey("t", child.after, "b", child.before)
                        + "\n    AND "
                        + any(
                                kept,
                                pair -> Values.of("t", pair.after()) + " IS NOT NULL AND NOT " + isUnwritten("t", pair))
                        + (hasDropped
                                ? ""
                                : "\n    AND "
                                        + any(changed, pair -> isUnwritten("t", pair) + " AND " + isChanged(pair))),
                "only some columns of " + describe() + " would return, because others have been written since",
                "Give these rows their earlier references, or delete the next statement and correct them afterward.");
    }

    /**
     * Rejects a reference that the undo keeps, unless its parent certainly stays under that key. No row can take the
     * parent's place if the migration has taken no key from an earlier row.
     *
     * @param leaves the earlier partitions of the referenced table that still exist, or that table
     */
    void ofReassignedKeys(List<RowChanges> leaves) {
        Catalog before = migration().before();
        Catalog after = migration().after();
        TableDef old = before.requireTable(key.referencedTableId());
        List<Pair> from = pairs(child, key.columns());
        if (from.isEmpty()) {
            return;
        }
        String isSet = all(from, pair -> Values.of("t", pair.after()) + " IS NOT NULL");
        if (!new ForeignKeyReference(child.before, key)
                .keepsTarget(before, after, Lists.anyMatch(from, child.changed::contains))) {
            reject(old, "", isSet + isKept(from));
            return;
        }
        if (!(after.object(old.id()) instanceof TableDef parent)) {
            return;
        }
        List<Integer> ordinals = old.referencedColumns(key);
        List<Pair> to = ordinals.stream()
                .flatMap(ordinal -> Stream.ofNullable(RowChanges.pair(old, parent, ordinal)))
                .toList();
        Function<RowChanges, List<Integer>> inLeaf =
                leaf -> Lists.map(ordinals, ordinal -> leaf.before.ordinalOf(old, ordinal));
        Predicate<RowChanges> changesKeys = leaf -> Lists.anyMatch(inLeaf.apply(leaf), leaf::restores);
        Map<Long, RowChanges> own = new HashMap<>();
        leaves.stream()
                .filter(leaf -> Lists.anyMatch(after.withAncestors(leaf.after), level -> level.id() == old.id()))
                .forEach(leaf -> own.put(leaf.after.id(), leaf));
        boolean isUnpaired = RowChanges.areUnpaired(leaves);
        // Within a table, another row under a primary key counts as a reassignment.
        boolean hasTakenKeys = (old.isPartitioned() || key.referencedIndexId() != ForeignKeyDef.PRIMARY_KEY)
                && (own.size() < before.leavesOf(old).size()
                        || Lists.anyMatch(leaves, changesKeys.or(leaf -> leaf.hasDeleted)));
        if (to.size() < ordinals.size() || !(isUnpaired || hasTakenKeys)) {
            return;
        }
        for (TableDef table : after.leavesOf(parent)) {
            RowChanges leaf = own.get(table.id());
            if (leaf == null) {
                reject(table, join(table, from, to), isSet + isKept(from));
            } else if (isUnpaired || leaf.hasInserted || changesKeys.test(leaf)) {
                reject(
                        table,
                        join(table, from, to) + "\n    JOIN " + migration().afterItem(table.id()) + " ON "
                                + sameKey("p", table, "a", table),
                        isReassigned(leaf, pairs(leaf, inLeaf.apply(leaf)), isUnpaired) + isKept(from));
            }
        }
    }

    private static String join(TableDef parent, List<Pair> from, List<Pair> to) {
        return " JOIN " + DdlGenerator.name(parent) + " p ON "
                + all(Lists.range(to.size()), i -> matches(from.get(i), to.get(i)));
    }

    private void reject(TableDef parent, String joins, String condition) {
        if (child.after.hasPrimaryKey() && knowsOlderRows()) {
            conflicts.ofKeys(migration().after().rootOf(child.after), KeyCheck.Scope.REUSED);
        }
        conflicts.add(
                child.after,
                DdlGenerator.name(child.after) + " t" + joins,
                condition,
                "newer references of " + describe() + " may point to other rows of " + parent.describe() + " afterward",
                "To leave them with their keys, delete the next statement, and correct them afterward.");
    }

    /**
     * Returns the condition that the parent has its key from the migration. Unless keys may have moved, the earlier
     * row with that key is the same one if it has the same primary key.
     */
    private String isReassigned(RowChanges leaf, List<Pair> columns, boolean mayHaveMoved) {
        List<Pair> changed = Lists.filter(columns, leaf.changed::contains);
        String isUnwritten = Lists.anyMatch(columns, pair -> pair.before().isGenerated())
                ? "true"
                : any(changed.isEmpty() ? columns : changed, pair -> isUnwritten("p", pair));
        if (mayHaveMoved) {
            return isUnwritten;
        }
        return isUnwritten + "\n    AND "
                + notExists(
                        migration().beforeItem(leaf.before.id()),
                        all(columns, pair -> {
                                    String cast = pair.isRetyped() ? "::text" : "";
                                    return Values.of("a", pair.after()) + cast + " = " + Values.of("b", pair.before())
                                            + cast;
                                })
                                + "\n        AND " + sameKey("a", leaf.after, "b", leaf.before));
    }

    /** Returns the further conditions that the undo neither restores a reference nor deletes its row. */
    private String isKept(List<Pair> columns) {
        long id = child.after.id();
        if (!knowsOlderRows()) {
            return ""; // Any reference may be newer.
        }
        String migrated = migration().afterItem(id);
        return (child.isReplaced
                        ? ""
                        : "\n    AND "
                                + notExists(
                                        child.hasSameKey()
                                                ? migrated + " JOIN "
                                                        + migration().beforeItem(id) + " ON "
                                                        + sameKey("a", child.after, "b", child.before)
                                                : migrated,
                                        child.isVersion("a", child.after) + " AND "
                                                + all(columns, pair -> isUnwritten("t", pair))))
                + (child.hasInserted ? "\n    AND " + notExists(migrated, Conflicts.isUnwritten(child)) : "");
    }

    private boolean knowsOlderRows() {
        return migration().rows(child.after.id(), true) != null
                && migration().point().comparesReferences(child.before);
    }

    /** Returns the columns with some earlier ordinals, or none if the migration has dropped one of them. */
    private static List<Pair> pairs(RowChanges rows, List<Integer> ordinals) {
        List<Pair> pairs =
                ordinals.stream().map(rows::pair).filter(Objects::nonNull).toList();
        return pairs.size() == ordinals.size() ? pairs : List.of();
    }

    /** Compares a reference with a key. Their later types may have no common operator. */
    private static String matches(Pair from, Pair to) {
        String cast = (from.isRetyped() || to.isRetyped())
                        && !from.after().type().equals(to.after().type())
                ? "::text"
                : "";
        return Values.of("t", from.after()) + cast + " = " + Values.of("p", to.after()) + cast;
    }

    private static String isUnwritten(String alias, Pair pair) {
        return Values.same(
                Values.of(alias, pair.after()),
                Values.of("a", pair.after()),
                pair.after().type());
    }

    private static String isChanged(Pair pair) {
        String cast = pair.isRetyped() ? "::text" : "";
        return Values.differs(
                Values.of("a", pair.after()) + cast,
                Values.of("b", pair.before()) + cast,
                pair.after().type());
    }

    private static <T> String all(List<T> items, Function<T, String> condition) {
        return String.join(" AND ", Lists.map(items, condition));
    }

    private static <T> String any(List<T> items, Function<T, String> condition) {
        return "(" + String.join("\n        OR ", Lists.map(items, condition)) + ")";
    }

    private String describe() {
        return "foreign key \"" + key.name() + "\" of " + child.after.describe();
    }

    private UndoneMigration migration() {
        return conflicts.migration();
    }
}

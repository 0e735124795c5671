package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.undo.RowChanges.Pair;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.Substitutes;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.type.SqlType;

/** The reversal of the columns, the key, the options and the rows of a table that the migration has kept. */
final class TableUndo {
    final RowChanges rows;
    private final TableDef before;
    private final TableDef after;
    /** The table after the migration, with the earlier names. */
    private final TableDef renamed;

    private final Drops drops;
    private final Substitutes substitutes;

    TableUndo(RowChanges rows, TableDef renamed, Drops drops, Substitutes substitutes) {
        this.rows = rows;
        this.before = rows.before;
        this.after = rows.after;
        this.renamed = renamed;
        this.drops = drops;
        this.substitutes = substitutes;
    }

    /** Returns the earlier form of a column that the table has after the migration, or null. */
    private @Nullable ColumnDef earlier(int ordinal) {
        int old = before.ordinalOfNumber(after.columnNumber(ordinal));
        return old < 0 ? null : before.columns().get(old);
    }

    /** Selects the columns and parts to drop, other than those that a comparison of the dumps finds. */
    void planDrops(List<ForeignKeyReference> references, DdlGenerator earlier, DdlGenerator later) {
        for (int i = 0; i < after.columns().size(); i++) {
            ColumnDef old = earlier(i);
            ColumnDef column = renamed.columns().get(i);
            boolean isRetyped = old != null
                    && !(old.type().equals(column.type())
                            && DdlGenerator.declaredType(old).equals(DdlGenerator.declaredType(column)));
            if (old == null
                    || (old.isGenerated()
                            && (isRetyped
                                    || !Objects.equals(
                                            earlier.valueSource(before, old), later.valueSource(renamed, column))))) {
                drops.add(ObjectAddress.column(after, i));
            } else if (isRetyped) {
                drops.convert(ObjectAddress.column(after, i));
            }
        }
        if (after.hasPrimaryKey()
                && !(before.hasPrimaryKey() && earlier.primaryKey(before).equals(later.primaryKey(renamed)))) {
            drops.add(ObjectAddress.index(after.primaryKeyIndex()));
        }
        // Values may pass from one row to another.
        Predicate<Integer> isChanged =
                ordinal -> rows.changed.stream().anyMatch(pair -> pair.afterOrdinal() == ordinal);
        for (IndexDef index : after.indexes()) {
            if (index.unique()
                    && after.parentPart(index.id()) == null
                    && index.shape().ordinals().stream().anyMatch(isChanged)) {
                drops.add(ObjectAddress.index(index));
            }
        }
        // No referential action may reach a newer row. Adding the key again finds the rows that have lost their parent.
        boolean regenerates = rows.needsWrites()
                && Lists.anyMatch(
                        after.indexes(),
                        index -> index.unique()
                                && index.shape().ordinals().stream()
                                        .anyMatch(i -> after.columns().get(i).isGenerated()));
        boolean isDetached = after.partitionBound() != null && !Renames.staysAttached(before, after);
        for (ForeignKeyReference reference : references) {
            if ((rows.hasDeleted
                            || rows.hasInserted
                            || regenerates
                            || (isDetached && reference.key().referencedTableId() != after.id()))
                    && reference.table().parentPart(reference.key().id()) == null) {
                drops.add(ObjectAddress.of(
                        ObjectKind.CONSTRAINT,
                        reference.table().id(),
                        reference.key().id()));
            }
        }
    }

    /** Returns whether a new column has the number of a dropped one with stored values, and so passes for it. */
    boolean hasReplacedColumn() {
        return Lists.anyMatch(
                rows.pairs,
                pair -> !pair.after().isGenerated() && after.ordinalOfSameColumn(before, pair.beforeOrdinal()) < 0);
    }

    /** Returns whether the undo would have to merge rows while it has dropped a generated column of their key. */
    boolean losesKeyOfMerge() {
        return !(rows.changed.isEmpty() && rows.dropped.isEmpty())
                && !rows.isReplaced
                && Lists.anyMatch(
                        before.primaryKey(),
                        ordinal -> before.columns().get(ordinal).isGenerated()
                                && !keeps(ObjectAddress.column(before, ordinal)));
    }

    private boolean isConverted(Pair pair) {
        return drops.converts(ObjectAddress.column(after, pair.afterOrdinal()));
    }

    /** Returns whether the undo drops a column, or gives its name back to another, and so hides later writes to it. */
    private boolean losesValues(int ordinal) {
        return (drops.contains(ObjectAddress.column(after, ordinal)) || substitutes.contains(after, ordinal))
                && !after.columns().get(ordinal).isGenerated();
    }

    /** Returns whether the script reads or writes the table's rows. */
    boolean usesRows() {
        return !before.isPartitioned()
                && (rows.needsWrites()
                        || Lists.anyMatch(rows.pairs, this::isConverted)
                        || Lists.anyMatch(Lists.range(after.columns().size()), this::losesValues));
    }

    /** Adds the statements that need the table as the migration has left it. */
    void addChecks(Conflicts conflicts, RowMerge merge) {
        if (rows.hasInserted) {
            merge.deleteInserted(rows);
        }
        Lists.filter(Lists.range(after.columns().size()), this::losesValues)
                .forEach(ordinal -> conflicts.ofNewColumn(rows, ordinal, substitutes.contains(after, ordinal)));
        Lists.filter(rows.dropped, column -> !column.isReportedNullable() && !hasDefault(column))
                .forEach(column -> conflicts.ofRequiredColumn(rows, column));
        Lists.filter(rows.pairs, pair -> isConverted(pair) && merge.mergesAsText(pair))
                .forEach(pair -> conflicts.ofOldType(rows, pair));
    }

    private static boolean hasDefault(ColumnDef column) {
        return column.effectiveDefault() != null && !column.isIdentity();
    }

    /** Removes the identities and the expressions that the migration has given to existing columns. */
    void dropGenerations(Script script) {
        for (Pair pair : rows.pairs) {
            if (pair.after().isGenerated() || (hasOwnIdentity(after, pair.after()) && !keepsIdentity(pair))) {
                script.alter(
                        after,
                        "ALTER " + quote(pair.after().name())
                                + (pair.after().isGenerated() ? " DROP EXPRESSION" : " DROP IDENTITY"));
            }
        }
    }

    private boolean keepsIdentity(Pair pair) {
        return hasOwnIdentity(before, pair.before())
                && hasOwnIdentity(after, pair.after())
                && !drops.hasNewSequence(after, pair.after().name());
    }

    /** A partition gets its identities when it is attached, and loses them when it is detached. */
    private static boolean hasOwnIdentity(TableDef table, ColumnDef column) {
        return column.isIdentity() && table.partitionBound() == null;
    }

    /**
     * Restores the columns and the rows.
     *
     * @param tree this table and the partitions to which its columns extend
     * @param restore adds the statements for a part, with the objects that it needs, unless it exists
     */
    void restore(
            List<TableUndo> tree, Script script, RowMerge merge, DdlGenerator ddl, Consumer<ObjectAddress> restore) {
        List<RowChanges> leaves =
                Lists.filter(Lists.map(tree, table -> table.rows), leaf -> !leaf.before.isPartitioned());
        Predicate<Pair> isChanged = pair -> leaves.stream()
                .flatMap(leaf -> leaf.changed.stream())
                .anyMatch(other -> other.before().name().equals(pair.before().name()));
        List<Pair> converted = Lists.filter(rows.pairs, this::isConverted);
        Predicate<Pair> asText = pair -> isChanged.test(pair) && merge.mergesAsText(pair);
        rows.dropped.forEach(column -> addColumn(
                script, ddl, column.withGeneration(ColumnDef.Generation.NONE).withDefault(null)));
        convert(
                script,
                Lists.filter(converted, isChanged),
                pair -> asText.test(pair) ? "text USING " + text(pair) : DdlGenerator.declaredType(pair.before()));
        leaves.forEach(leaf -> merge.updateChanged(leaf, asText));
        List<ColumnDef> withDefault = Lists.filter(rows.dropped, TableUndo::hasDefault);
        for (RowChanges leaf : withDefault.isEmpty() ? List.<RowChanges>of() : leaves) {
            withDefault.forEach(column -> restore.accept(
                    ObjectAddress.column(leaf.before, column.name()).as(ObjectKind.DEFAULT)));
            merge.fillNewRows(leaf, withDefault);
        }
        convert(script, Lists.filter(converted, asText.or(isChanged.negate())), pair -> {
            SqlType type = pair.before().type();
            String declared = DdlGenerator.declaredType(pair.before());
            boolean isDirect = !merge.mergesAsText(pair)
                    || (!asText.test(pair)
                            && !Values.isUserDefined(type)
                            && RowConversion.preservesValues(pair.after().type(), type));
            return isDirect
                    ? declared
                    : declared + " USING "
                            + (asText.test(pair) ? quote(pair.before().name()) : text(pair)) + Values.cast(type);
        });
        for (int i = 0; i < before.columns().size(); i++) {
            if (before.columns().get(i).isGenerated() && !keeps(ObjectAddress.column(before, i))) {
                addColumn(script, ddl, before.columns().get(i));
            }
        }
        Lists.filter(leaves, leaf -> leaf.hasDeleted).forEach(merge::insertDeleted);
        // A key or an identity would otherwise choose the names of these constraints.
        Lists.filter(before.checks(), CheckDef::isEnforcedByColumn)
                .forEach(check -> restore.accept(ObjectAddress.of(ObjectKind.CONSTRAINT, before.id(), check.id())));
        if (before.hasPrimaryKey()
                && !(after.hasPrimaryKey() && !drops.contains(ObjectAddress.index(after.primaryKeyIndex())))) {
            script.add(DdlGenerator.addConstraint(before, before.primaryKeyName()) + ddl.primaryKey(before));
        }
        restoreIdentities(script, ddl);
    }

    private boolean keeps(ObjectAddress column) {
        return after.ordinalOfNumber(column.part()) >= 0 && !drops.contains(column);
    }

    private static String text(Pair pair) {
        return Values.text(
                quote(pair.before().name()), pair.after().type(), pair.before().type());
    }

    private void addColumn(Script script, DdlGenerator ddl, ColumnDef column) {
        script.alter(
                before,
                "ADD COLUMN " + ddl.column(before, column.withNullable(true)) + " POSITION "
                        + before.columnNumber(before.ordinalOf(column.name())));
    }

    private void convert(Script script, List<Pair> columns, Function<Pair, String> type) {
        if (!columns.isEmpty()) {
            script.alter(
                    before,
                    String.join(
                            ",\n    ",
                            Lists.map(
                                    columns,
                                    pair -> "ALTER " + quote(pair.before().name()) + " TYPE " + type.apply(pair))));
        }
    }

    private void restoreIdentities(Script script, DdlGenerator ddl) {
        for (ColumnDef column : Lists.filter(before.columns(), old -> hasOwnIdentity(before, old))) {
            Pair kept = rows.pairs.stream()
                    .filter(pair -> pair.before().name().equals(column.name()) && keepsIdentity(pair))
                    .findFirst()
                    .orElse(null);
            String alter = "ALTER " + quote(column.name());
            if (kept == null) {
                script.alter(before, alter + " ADD " + ddl.identity(before, column));
            } else if (kept.after().generation() != column.generation()) {
                script.alter(
                        before,
                        alter + " SET "
                                + Objects.requireNonNull(ddl.valueSource(before, column))
                                        .replace(" AS IDENTITY", ""));
            }
        }
    }

    /** Removes the options that the migration has set. The dump has the statements for the earlier ones. */
    void resetOptions(Script script) {
        List<String> earlier = Lists.map(before.parameters(), TableUndo::nameOf);
        List<String> added =
                Lists.filter(Lists.map(after.parameters(), TableUndo::nameOf), name -> !earlier.contains(name));
        RowSecurity old = RowSecurity.of(before);
        RowSecurity migrated = RowSecurity.of(after);
        alterIf(script, !added.isEmpty(), "RESET (" + String.join(", ", added) + ")");
        for (Pair pair : rows.pairs) {
            List<String> names = Lists.map(pair.before().tuning(), TableUndo::nameOf);
            for (String name : Lists.map(pair.after().tuning(), TableUndo::nameOf)) {
                alterIf(
                        script,
                        !names.contains(name),
                        "ALTER " + quote(pair.before().name())
                                + (name.startsWith("n_distinct")
                                        ? " RESET (" + name + ")"
                                        : " SET " + name + " DEFAULT"));
            }
        }
        alterIf(script, isAdded(TableOption.ENGINE), "SET (engine = DEFAULT)");
        alterIf(script, isAdded(TableOption.REPLICA_IDENTITY), "REPLICA IDENTITY DEFAULT");
        alterIf(script, before.isUnlogged() != after.isUnlogged(), before.isUnlogged() ? "SET UNLOGGED" : "SET LOGGED");
        alterIf(script, migrated.enabled() && !old.enabled(), "DISABLE ROW LEVEL SECURITY");
        alterIf(script, migrated.forced() && !old.forced(), "NO FORCE ROW LEVEL SECURITY");
    }

    private static String nameOf(String parameter) {
        return parameter.substring(0, parameter.indexOf('='));
    }

    private boolean isAdded(TableOption option) {
        return before.option(option) == null && after.option(option) != null;
    }

    private void alterIf(Script script, boolean condition, String action) {
        if (condition) {
            script.alter(before, action);
        }
    }
}

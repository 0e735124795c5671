package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.planner.undo.Conflicts.notExists;
import static org.tarndb.planner.undo.Conflicts.sameKey;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.undo.RowChanges.Pair;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * The data statements of an undo. They call the current rows {@code t}, those after the migration {@code a}, and those
 * before it {@code b}.
 *
 * @param hasNewType selects the earlier columns whose type the undo creates again, so that only its text is the same
 */
record RowMerge(UndoneMigration migration, Script script, Predicate<ColumnDef> hasNewType) {
    /** Removes the rows that the migration has inserted. The table still has its later definition. */
    void deleteInserted(RowChanges rows) {
        long id = rows.after.id();
        script.add(
                "Removes the rows that the migration inserted, unless they have been written since.",
                "DELETE FROM " + DdlGenerator.name(rows.after) + " t USING " + migration.afterItem(id) + "\n    WHERE "
                        + Conflicts.isUnwritten(rows)
                        + (rows.isReplaced
                                ? ""
                                : "\n    AND "
                                        + notExists(
                                                migration.beforeItem(id), sameKey("a", rows.after, "b", rows.before))));
    }

    /** Returns whether a column needs a type in which both its earlier and its later values can be merged. */
    boolean mergesAsText(Pair pair) {
        return hasNewType.test(pair.before())
                || (pair.isRetyped()
                        && !Casts.isIdentity(pair.after().type(), pair.before().type()));
    }

    /**
     * Restores the changed and the dropped values.
     *
     * @param asText selects the columns that have the type {@code text} meanwhile
     */
    void updateChanged(RowChanges rows, Predicate<Pair> asText) {
        List<Pair> changed = Lists.filter(rows.pairs, rows.changed::contains);
        if (rows.isReplaced || (changed.isEmpty() && rows.dropped.isEmpty())) {
            return;
        }
        List<String> assignments = new ArrayList<>();
        List<String> conditions = new ArrayList<>();
        for (Pair pair : changed) {
            boolean isText = asText.test(pair);
            SqlType type = isText ? SqlType.TEXT : pair.before().type();
            String current = Values.of("t", pair.before());
            String earlier = Values.of("b", pair.before()) + (isText ? "::text" : "");
            String migrated = isText
                    ? Values.text(
                            Values.of("a", pair.after()),
                            pair.after().type(),
                            pair.before().type())
                    : Values.of("a", pair.after());
            String unwritten = Values.same(current, migrated, type);
            conditions.add(unwritten + " AND " + Values.differs(migrated, earlier, type));
            assignments.add(quote(pair.before().name()) + " = "
                    + (changed.size() == 1 && rows.dropped.isEmpty()
                            ? earlier
                            : "CASE WHEN " + unwritten + " THEN " + earlier + " ELSE " + current + " END"));
        }
        rows.dropped.forEach(column -> assignments.add(quote(column.name()) + " = " + earlier(column)));
        long id = rows.before.id();
        // A key that the migration has deleted may now belong to another row.
        boolean readsAfter = !changed.isEmpty() || rows.hasDeleted;
        script.add(
                "Restores the values that the migration changed or dropped, unless they have been written since.",
                "UPDATE " + DdlGenerator.name(rows.before) + " t SET " + String.join(",\n        ", assignments)
                        + "\n    FROM " + migration.beforeItem(id) + (readsAfter ? ", " + migration.afterItem(id) : "")
                        + "\n    WHERE " + rows.isVersion("b", rows.before)
                        + (readsAfter ? " AND " + sameKey("t", rows.before, "a", rows.after) : "")
                        + (rows.dropped.isEmpty()
                                ? "\n    AND (" + String.join("\n        OR ", conditions) + ")"
                                : ""));
    }

    /** Gives the rows that have no earlier version the default of a restored column. */
    void fillNewRows(RowChanges rows, List<ColumnDef> columns) {
        script.add(
                "Newer rows get the default.",
                "UPDATE " + DdlGenerator.name(rows.before) + " t SET "
                        + String.join(", ", Lists.map(columns, column -> quote(column.name()) + " = DEFAULT"))
                        + (rows.isReplaced ? "" : "\n    WHERE " + rows.isNewer(rows.before)));
    }

    void insertDeleted(RowChanges rows) {
        String remains = notExists(
                migration.afterItem(rows.after.id()),
                rows.isReplaced ? "" : sameKey("a", rows.after, "b", rows.before));
        script.add(
                "Restores the deleted rows. Fails if a newer row has the same key; to keep that one, add ON CONFLICT DO NOTHING."
                        + " It then also gets the restored references to that key."
                        + orphanRemedy(rows.before),
                insert(rows.before) + (rows.isReplaced ? "" : "\n    WHERE " + remains));
    }

    static String orphanRemedy(TableDef table) {
        return table.foreignKeys().isEmpty()
                ? ""
                : " A row whose parent has lost its key since fails its foreign key. If the parent has another key, select"
                        + " that one. To omit the rows of deleted parents, add an EXISTS condition for the parent of b.";
    }

    /** Returns the statement that copies all earlier rows of a table. */
    String insert(TableDef table) {
        List<ColumnDef> stored = Lists.filter(table.columns(), column -> !column.isGenerated());
        return "INSERT INTO " + DdlGenerator.name(table)
                + (stored.isEmpty()
                        ? ""
                        : " (" + String.join(", ", Lists.map(stored, column -> quote(column.name()))) + ")")
                + (Lists.anyMatch(stored, ColumnDef::isIdentity) ? " OVERRIDING SYSTEM VALUE" : "") + "\n    SELECT "
                + String.join(", ", Lists.map(stored, this::earlier)) + " FROM " + migration.beforeItem(table.id());
    }

    private String earlier(ColumnDef column) {
        return Values.of("b", column) + (hasNewType.test(column) ? "::text" + Values.cast(column.type()) : "");
    }
}

package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.constraint.CheckProofs;
import org.tarndb.planner.undo.RowChanges.Pair;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The statements that fail if a row makes the undo ambiguous. Each fills a temporary table, and so runs as a stage,
 * which also sees the rows that are written until the commit. They use the definitions after the migration.
 */
record Conflicts(UndoneMigration migration, DdlGenerator ddl, Script script) {
    static final int LISTED_ROWS = 10;

    /** Returns the condition that two versions of a table with the same key have the same row. */
    static String sameKey(String alias, TableDef table, String otherAlias, TableDef other) {
        List<String> first = Values.key(alias, table);
        List<String> second = Values.key(otherAlias, other);
        return String.join(" AND ", Lists.map(Lists.range(first.size()), i -> first.get(i) + " = " + second.get(i)));
    }

    /** Returns the condition that row {@code t} is row {@code a}, and has not been written since. */
    static String isUnwritten(RowChanges rows) {
        TableDef table = rows.after;
        List<String> conditions = new ArrayList<>(List.of(rows.isVersion("a", table)));
        for (int i = 0; i < table.columns().size(); i++) {
            ColumnDef column = table.columns().get(i);
            if (!(table.primaryKey().contains(i) && Values.isExact(column.type())) && !column.isGenerated()) {
                conditions.add(Values.same(Values.of("t", column), Values.of("a", column), column.type()));
            }
        }
        return String.join("\n        AND ", conditions);
    }

    static String notExists(String item, String condition) {
        return "NOT EXISTS (SELECT FROM " + item + " WHERE " + condition + ")";
    }

    /**
     * Checks a column for values that are neither those of the migration nor, in a new row, its constant default.
     *
     * @param stays whether the undo only takes its place away
     */
    void ofNewColumn(RowChanges rows, int ordinal, boolean stays) {
        TableDef table = rows.after;
        ColumnDef column = table.columns().get(ordinal);
        SqlType type = column.type();
        String value = Values.of("t", column);
        String sql = column.effectiveDefault();
        // The proof takes a condition.
        boolean isConstant =
                sql != null && !column.isIdentity() && CheckProofs.dependsOnlyOnRow(table, "(" + sql + ")::text = ''");
        // In the place of another column, even the default is a write unless that column had it too.
        int namesake = rows.before.ordinalOf(table, ordinal);
        boolean isAlwaysWritten = namesake >= 0 && rows.before.ordinalOfSameColumn(table, ordinal) != namesake
                ? !Objects.equals(sql, rows.before.columns().get(namesake).effectiveDefault())
                        || (sql != null && !isConstant)
                : stays;
        String fromDefault = isAlwaysWritten
                ? "true"
                : isConstant
                        ? Values.differs(
                                value,
                                "(" + ddl.valueSource(table, withOwnDefault(column)) + ")" + Values.cast(type),
                                type)
                        : value + " IS NOT NULL";
        String from = current(table);
        String condition;
        Object missing = table.missingValue(ordinal);
        if (migration.rows(table.id(), true) != null) {
            from += " LEFT JOIN " + migration.afterItem(table.id()) + " ON " + rows.isVersion("a", table);
            condition = "CASE WHEN " + Values.key("a", table).get(0) + " IS NULL THEN " + fromDefault + " ELSE "
                    + Values.differs(value, Values.of("a", column), type) + " END";
        } else { // Without the migration's rows, an older row that has been set to the default looks like a new one.
            condition = missing == null
                    ? value + " IS NOT NULL"
                    : Values.differs(value, type.literal(missing) + Values.cast(type), type);
        }
        add(
                table,
                from,
                condition,
                describe(table, column) + (stays ? " has taken the place of another, and" : " would be dropped, but")
                        + " has been written since",
                stays
                        ? "To leave these values in that column, delete the next statement, and copy them afterward."
                        : "To discard these values, delete the next statement. To keep the column, also rename it instead of dropping it.");
    }

    private static ColumnDef withOwnDefault(ColumnDef column) {
        return column.expression() != null
                ? column
                : column.withDefault(
                        Objects.requireNonNull(column.scalarDomain()).value().expression());
    }

    /** Checks that the rows for which no earlier value exists can do without one. */
    void ofRequiredColumn(RowChanges rows, ColumnDef column) {
        add(
                rows.after,
                current(rows.after),
                rows.isNewer(rows.after),
                describe(rows.before, column) + " is NOT NULL, but newer rows have no value for it",
                "To give them one, delete the next statement, and add an UPDATE before the NOT NULL constraint.");
    }

    void ofOldType(RowChanges rows, Pair pair) {
        TableDef table = rows.after;
        String value = Values.of("t", pair.after());
        String misfit = Values.misfit(value, pair.after().type(), pair.before().type());
        if (misfit != null) {
            String unwritten = rows.isVersion("a", table) + " AND "
                    + Values.same(
                            value, Values.of("a", pair.after()), pair.after().type());
            String versions = migration.afterItem(table.id());
            if (rows.hasInserted) { // Only an earlier value replaces one of the migration.
                versions +=
                        " JOIN " + migration.beforeItem(table.id()) + " ON " + sameKey("a", table, "b", rows.before);
            }
            add(
                    table,
                    current(table),
                    rows.changed.contains(pair) ? misfit + "\n    AND " + notExists(versions, unwritten) : misfit,
                    describe(table, pair.after()) + " has newer values that do not fit type "
                            + pair.before().type(),
                    "Correct these rows, or delete the next statement and edit the USING clause below.");
        }
    }

    void ofKeys(TableDef table, KeyCheck.Scope scope) {
        script.addOnce(
                "Fails if " + KeyCheck.problem(table, scope) + ". " + KeyCheck.hint(scope),
                "SELECT tarn_undo_check_keys(" + migration.entry().id() + ", " + quoteLiteral(DdlGenerator.name(table))
                        + ", '" + scope.name().toLowerCase(Locale.ROOT) + "')");
    }

    /** Returns the error for a conflict. */
    static TarnException error(String message, List<String> rows) {
        return new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, message)
                .withDetail("The rows include " + String.join(", ", rows) + ".");
    }

    private static String current(TableDef table) {
        return DdlGenerator.name(table) + " t";
    }

    private static String describe(TableDef table, ColumnDef column) {
        return "column \"" + column.name() + "\" of " + table.describe();
    }

    void add(TableDef table, String from, String condition, String problem, String remedy) {
        List<String> key = Lists.map(Lists.range(table.primaryKey().size()), part -> {
            ColumnDef column = table.columns().get(table.primaryKey().get(part));
            // The temporary table must not keep a type from being dropped.
            return Values.of("t", column) + (column.typeAddresses().isEmpty() ? "" : "::text") + " AS "
                    + quote("key" + (part + 1));
        });
        String row = "left(ROW(t.*)::text, 200)";
        script.add(
                "Fails if " + problem + ". " + remedy,
                "CREATE TEMP TABLE " + script.nextCheckName() + " ON COMMIT DROP AS WITH found AS NOT MATERIALIZED (\n"
                        + "    SELECT " + (key.isEmpty() ? row + " AS key1" : String.join(", ", key)) + " FROM "
                        + from
                        + "\n    WHERE " + condition + ")\nSELECT *, tarn_conflict("
                        + quoteLiteral(migration.refusal(problem))
                        + ",\n    ARRAY(SELECT " + (key.isEmpty() ? "key1" : "ROW(found.*)::text")
                        + " FROM found LIMIT "
                        + LISTED_ROWS + ")) FROM found");
    }
}

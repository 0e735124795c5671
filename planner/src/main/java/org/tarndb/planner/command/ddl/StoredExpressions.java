package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.constraint.RowExpressionBinder;
import org.tarndb.planner.constraint.RowExpressionService;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * The SQL expressions that the catalog stores for check constraints and indexes. They refer to columns by name, so
 * ALTER TABLE must inspect and rewrite them.
 */
final class StoredExpressions {
    private StoredExpressions() {}

    /** Returns the names of the check constraints that reference a column. */
    static List<String> checksReferencing(TableDef table, int ordinal) {
        String column = table.columns().get(ordinal).name();
        return table.checks().stream()
                .filter(check -> columnsOf(check).contains(column))
                .map(CheckDef::name)
                .toList();
    }

    private static List<String> columnsOf(CheckDef check) {
        List<String> names = new ArrayList<>();
        print(check, name -> {
            names.add(name.text());
            return name;
        });
        return names;
    }

    /** Returns the check constraints whose text changes when a column is renamed, with the new text. */
    static List<CheckDef> renameInChecks(TableDef table, int ordinal, Identifier newName) {
        String column = table.columns().get(ordinal).name();
        return rewriteChecks(table, name -> name.text().equals(column) ? newName : name);
    }

    /** Returns the check constraints that have qualified column references, with the qualifiers removed. */
    static List<CheckDef> unqualifyChecks(TableDef table) {
        return rewriteChecks(table, UnaryOperator.identity());
    }

    private static List<CheckDef> rewriteChecks(TableDef table, UnaryOperator<Identifier> names) {
        List<CheckDef> changed = new ArrayList<>();
        for (CheckDef check : table.checks()) {
            String sql = print(check, names);
            if (!sql.equals(check.sql())) {
                changed.add(new CheckDef(check.name(), sql));
            }
        }
        return changed;
    }

    private static String print(CheckDef check, UnaryOperator<Identifier> names) {
        return SqlPrinter.print(new SqlParser().parseExpression(check.sql()), names);
    }

    static TarnException dependentChecksError(TableDef table, int ordinal, List<String> checks, String hint) {
        return new TarnException(
                        ErrorCode.DEPENDENT_OBJECTS,
                        "cannot alter or drop column \""
                                + table.columns().get(ordinal).name() + "\" of table \"" + table.name()
                                + "\" because other objects depend on it")
                .withDetail("Dependent check constraints: " + String.join(", ", checks) + ".")
                .withHint(hint);
    }

    /** Rewrites the index expressions that reference a renamed column. Returns the new shapes by index ID. */
    static SortedMap<Long, IndexShape> renameInIndexes(TableDef table, int ordinal, Identifier newName) {
        String column = table.columns().get(ordinal).name();
        UnaryOperator<Identifier> names = name -> name.text().equals(column) ? newName : name;
        SortedMap<Long, IndexShape> shapes = new TreeMap<>();
        for (IndexEntries index : table.entries()) {
            if (index.usesInExpression(ordinal)) {
                shapes.put(
                        index.index().id(),
                        index.index()
                                .shape()
                                .withExpressions(sql -> SqlPrinter.print(new SqlParser().parseExpression(sql), names)));
            }
        }
        return shapes;
    }

    /**
     * Checks that the index expressions that reference a column remain valid if the column's type changes.
     *
     * @throws TarnException if an expression no longer compiles
     */
    static void validateIndexes(TableDef table, int ordinal, SqlType type) {
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        columns.set(ordinal, columns.get(ordinal).withType(type));
        TableDef changed =
                TableDef.builder(table.id(), table.name()).columns(columns).build();
        for (IndexEntries index : table.entries()) {
            if (index.usesInExpression(ordinal)) {
                validateIndex(changed, index.index(), columns.get(ordinal));
            }
        }
    }

    private static void validateIndex(TableDef changed, IndexDef index, ColumnDef column) {
        try {
            for (IndexColumn part : index.columns()) {
                if (part.expression() != null) {
                    new RowExpressionService().compile(changed, part.expression());
                }
            }
            String predicate = index.shape().predicate();
            if (predicate != null) {
                new RowExpressionBinder(changed, "index predicate")
                        .bindCondition(new SqlParser().parseExpression(predicate));
                new RowExpressionService().compile(changed, predicate);
            }
        } catch (TarnException e) {
            throw e.wrap(
                            e.code(),
                            "cannot change column \"" + column.name() + "\" of table \"" + changed.name()
                                    + "\" to type " + column.type() + " because index \"" + index.name()
                                    + "\" depends on it: " + e.primaryMessage())
                    .withHint("Drop the index, alter the column, and recreate the index.");
        }
    }
}

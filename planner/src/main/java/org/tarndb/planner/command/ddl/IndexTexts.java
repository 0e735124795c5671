package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.constraint.RowBinder;
import org.tarndb.planner.constraint.RowExpressionService;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The expressions of a table's indexes, which the catalog keeps as SQL, when a column that they use is altered. */
final class IndexTexts {
    private IndexTexts() {}

    /** Rewrites the index expressions that reference a renamed column. Returns the new shapes by index ID. */
    static SortedMap<Long, IndexShape> withName(TableDef table, int ordinal, Identifier newName) {
        String column = table.columns().get(ordinal).name();
        UnaryOperator<Identifier> names = name -> name.text().equals(column) ? newName : name;
        SortedMap<Long, IndexShape> shapes = new TreeMap<>();
        for (IndexEntries index : table.entries()) {
            if (index.computesFrom(ordinal)) {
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
    static void requireFit(TableDef table, int ordinal, SqlType type) {
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        columns.set(ordinal, columns.get(ordinal).withType(type));
        TableDef changed =
                TableDef.builder(table.id(), table.name()).columns(columns).build();
        for (IndexEntries index : table.entries()) {
            if (index.computesFrom(ordinal)) {
                requireFit(changed, index.index(), columns.get(ordinal));
            }
        }
    }

    private static void requireFit(TableDef changed, IndexDef index, ColumnDef column) {
        try {
            for (IndexColumn part : index.columns()) {
                if (part.expression() != null) {
                    new RowExpressionService().compile(changed, part.expression());
                }
            }
            String predicate = index.shape().predicate();
            if (predicate != null) {
                new RowBinder(changed, "index predicate").bindCondition(new SqlParser().parseExpression(predicate));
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

package org.tarndb.planner.calcite;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.planner.analyzer.SpellingHints;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;

/** Name resolution for the target tables and columns of INSERT, UPDATE and DELETE. */
final class TargetResolver {
    private TargetResolver() {}

    static TableDef resolve(QualifiedName name, String schema, Catalog catalog) {
        List<String> parts = name.texts();
        String schemaName = parts.size() > 1 ? parts.get(parts.size() - 2) : schema;
        TableDef table = catalog.table(new TableName(schemaName, name.last().text()));
        if (table != null) {
            return table;
        }
        if (schemaName.equals(Catalog.INFORMATION_SCHEMA)) {
            throw ValidationErrors.error(
                    ErrorCode.WRONG_OBJECT_TYPE, "cannot modify system view \"" + name + "\"", name.last());
        }
        throw ValidationErrors.withPosition(
                catalog.schemas().contains(schemaName)
                        ? ValidationErrors.undefinedTable(name.last().text(), catalog, schemaName)
                        : ValidationErrors.undefinedSchema(schemaName, catalog),
                name.last());
    }

    /** Returns the ordinal of a column, or throws UNDEFINED_COLUMN. */
    static int column(TableDef table, Identifier name) {
        int ordinal = table.ordinalOf(name.text());
        if (ordinal < 0) {
            throw ValidationErrors.error(
                            ErrorCode.UNDEFINED_COLUMN,
                            "column \"" + name.text() + "\" of table \""
                                    + table.name().name() + "\" does not exist",
                            name)
                    .withHint(SpellingHints.suggest(
                            name.text(),
                            table.columns().stream()
                                    .map(column -> column.name())
                                    .toList()));
        }
        return ordinal;
    }
}

package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Resolution of schema, table, index and column names against the catalog. */
public final class ObjectNames {
    private ObjectNames() {}

    /**
     * Returns the schema-qualified name without checking that the object exists.
     *
     * @param schema the schema for unqualified names
     * @throws TarnException INVALID_NAME if the name has more than two parts
     */
    public static TableName resolve(QualifiedName name, String schema) {
        if (name.isSimple()) {
            return new TableName(schema, name.last().text());
        }
        if (name.parts().size() != 2) {
            throw errorAt(name, ErrorCode.INVALID_NAME, "improper qualified name (too many dotted names): " + name);
        }
        return new TableName(name.parts().get(0).text(), name.last().text());
    }

    /** Looks up a table like {@link #require}, but returns null for a name in {@code information_schema}. */
    public static @Nullable TableDef find(QualifiedName name, String schema, Catalog catalog) {
        return resolve(name, schema).schema().equals(Catalog.INFORMATION_SCHEMA)
                ? null
                : require(name, schema, catalog);
    }

    /**
     * Returns the zero-based ordinal of a column.
     *
     * @throws TarnException UNDEFINED_COLUMN if the column does not exist
     */
    public static int requireColumn(TableDef table, Identifier column) {
        int ordinal = table.ordinalOf(column.text());
        if (ordinal < 0) {
            throw errorAt(
                            column,
                            ErrorCode.UNDEFINED_COLUMN,
                            "column \"" + column + "\" of table \"" + table.name() + "\" does not exist")
                    .withHint(SpellingHints.suggest(
                            column.text(),
                            table.columns().stream().map(ColumnDef::name).toList()));
        }
        return ordinal;
    }

    /**
     * Looks up a table.
     *
     * @throws TarnException UNDEFINED_SCHEMA or UNDEFINED_TABLE if the schema or the table does not exist
     */
    public static TableDef require(QualifiedName name, String schema, Catalog catalog) {
        TableName qualified = resolve(name, schema);
        TableDef table = catalog.table(qualified);
        if (table == null) {
            requireSchema(qualified.schema(), catalog);
            throw errorAt(name, ErrorCode.UNDEFINED_TABLE, "table \"" + name + "\" does not exist")
                    .withHint(suggestTable(qualified.name(), qualified.schema(), catalog));
        }
        return table;
    }

    /** Returns a hint that names a similarly spelled table in the schema, or null if there is none. */
    public static @Nullable String suggestTable(String name, String schema, Catalog catalog) {
        return SpellingHints.suggest(
                name,
                catalog.tables().stream()
                        .map(TableDef::name)
                        .filter(table -> table.schema().equals(schema))
                        .map(TableName::name)
                        .toList());
    }

    /**
     * Looks up the target table of an index command like {@link #require}.
     *
     * @throws TarnException WRONG_OBJECT_TYPE if the name refers to a system view
     */
    public static TableDef requireIndexable(QualifiedName name, String schema, Catalog catalog) {
        TableName qualified = resolve(name, schema);
        if (qualified.schema().equals(Catalog.INFORMATION_SCHEMA)) {
            throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "cannot index system view \"" + qualified + "\"");
        }
        return require(name, schema, catalog);
    }

    /** Creates the error for a name that does not refer to a secondary index. */
    public static TarnException undefinedIndex(QualifiedName name, String schema, Catalog catalog) {
        TableName qualified = resolve(name, schema);

        TableDef table = catalog.tableOfConstraint(qualified);
        if (qualified.schema().equals(Catalog.INFORMATION_SCHEMA)) {
            return errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + qualified + "\" is not an index")
                    .withDetail("System views have no indexes.");
        }
        if (table != null && table.hasPrimaryKey() && table.primaryKeyName().equals(qualified.name())) {
            return errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "\"" + qualified + "\" is not a secondary index")
                    .withDetail("It is the primary key of table \"" + table.name()
                            + "\", whose rows are stored in key order.");
        }
        return errorAt(name, ErrorCode.UNDEFINED_OBJECT, "index \"" + name + "\" does not exist");
    }

    /** Throws UNDEFINED_SCHEMA if the schema does not exist. */
    public static void requireSchema(String schema, Catalog catalog) {
        if (!catalog.schemas().contains(schema)) {
            throw new TarnException(ErrorCode.UNDEFINED_SCHEMA, "schema \"" + schema + "\" does not exist")
                    .withHint("Available schemas: " + String.join(", ", catalog.schemas()) + ".");
        }
    }
}

package org.tarndb.planner.command.ddl;

import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Names for new tables. */
final class TableNames {
    private TableNames() {}

    /**
     * Returns whether creation should be skipped because the table exists and IF NOT EXISTS was specified.
     *
     * @throws TarnException UNDEFINED_SCHEMA if the schema does not exist; DUPLICATE_TABLE if the table exists and
     *     {@code ifNotExists} is false
     */
    static boolean isTaken(TableName name, boolean ifNotExists, Catalog catalog) {
        ObjectNames.requireSchema(name.schema(), catalog);
        if (catalog.table(name) == null) {
            return false;
        }
        if (!ifNotExists) {
            throw new TarnException(ErrorCode.DUPLICATE_TABLE, "table \"" + name + "\" already exists");
        }
        return true;
    }
}

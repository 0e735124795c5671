package org.tarndb.planner.command.snapshot;

import static org.tarndb.planner.analyzer.Unsupported.errorAt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** Finds the tables that a statement publishes. */
final class TablesToPublish {
    private TablesToPublish() {}

    /**
     * Resolves the tables to publish. Each table is stored below the location under its lower-case name.
     *
     * @throws TarnException UNDEFINED_TABLE for an unknown table; WRONG_OBJECT_TYPE for a system view;
     *     INVALID_PARAMETER_VALUE if two tables would share a location
     */
    static List<TableDef> resolve(
            List<QualifiedName> tables, String schema, Catalog catalog, SnapshotLocation location) {
        List<TableDef> resolved = new ArrayList<>();
        Map<String, TableName> tablesByDirectory = new HashMap<>();
        for (QualifiedName name : tables) {
            TableDef table = resolve(name, schema, catalog);
            TableName other = tablesByDirectory.put(table.name().name().toLowerCase(Locale.ROOT), table.name());
            if (table.name().equals(other)) {
                throw errorAt(
                        name, ErrorCode.INVALID_PARAMETER_VALUE, "table \"" + other + "\" specified more than once");
            }
            if (other != null) {
                throw errorAt(
                                name,
                                ErrorCode.INVALID_PARAMETER_VALUE,
                                "tables \"" + other + "\" and \"" + table.name()
                                        + "\" would be published to the same location under \"" + location.uri() + "\"")
                        .withHint("Publish them to different locations with separate statements.");
            }
            resolved.add(table);
        }
        return resolved;
    }

    private static TableDef resolve(QualifiedName name, String schema, Catalog catalog) {
        TableDef table = ObjectNames.find(name, schema, catalog);
        if (table == null) {
            throw errorAt(name, ErrorCode.WRONG_OBJECT_TYPE, "cannot publish system view \"" + name + "\"")
                    .withHint("Copy the rows with CREATE TABLE AS and publish the copy.");
        }
        return table;
    }
}

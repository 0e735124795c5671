package org.tarndb.planner.command.ddl;

import static org.tarndb.parser.Identifiers.quote;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.catalog.PgPartitions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.txn.ddl.TableAlteration;

/** The handler of tables and materialized views. */
final class TableHandler extends ObjectHandler<TableDef> {
    TableHandler(ObjectKind kind) {
        super(kind, TableDef.class);
    }

    @Override
    boolean includes(SchemaObject object) {
        return object.kind().hasRows();
    }

    @Override
    void rename(DdlContext ddl, TableDef table, ObjectName name) {
        ddl.schema().alterTable(table, new TableAlteration.Rename(name));
    }

    @Override
    void dump(TableDef table, DdlScript script) {
        String name = DdlGenerator.name(table);
        List<ColumnDef> columns = new ArrayList<>();
        for (ColumnDef column : table.columns()) {
            StoredSql value = column.generation() == ColumnDef.Generation.NONE ? column.expression() : null;
            if (value != null && script.mayCloseCycle(table, value)) {
                script.defer(
                        ObjectAddress.column(table, column.name()).as(ObjectKind.DEFAULT),
                        "ALTER TABLE " + name + " ALTER " + quote(column.name()) + " SET"
                                + script.ddl.defaultClause(table, column));
                columns.add(column.withDefault(null));
            } else if (column.isIdentity() && table.partitionBound() != null) {
                columns.add(column.withGeneration(ColumnDef.Generation.NONE).withDefault(null));
            } else {
                columns.add(column);
            }
        }
        List<String> checks = script.inlineChecks(
                table,
                table.checks().stream()
                        .filter(check -> (script.isItemized(table) || !script.ddl.isImplied(table, check))
                                && (check.validated() || table.parentPart(check.id()) == null))
                        .toList());
        StoredSql query = table.query();
        script.create(
                table,
                query == null
                        ? script.ddl.createTable(table, columns, checks)
                        : "CREATE MATERIALIZED VIEW " + name + DdlGenerator.optionalColumnNames(columns) + " AS\n    "
                                + script.ddl.definitions.query(table, false, 0) + "\n    WITH NO DATA");
        if (table.rowSecurity() != null) {
            PolicyCommands.dump(table, script);
        }
        List<IndexDef> beforeKey = table.indexesBeforeKey();
        if (!beforeKey.isEmpty()) {
            beforeKey.forEach(index -> script.create(table, script.ddl.createIndex(table, index)));
            script.create(
                    table, DdlGenerator.addConstraint(table, table.primaryKeyName()) + script.ddl.primaryKey(table));
        }
        List<String> options = new ArrayList<>(table.parameters());
        if (table.option(TableOption.ENGINE) != null) {
            options.add("engine=" + table.engine().sqlName());
        }
        if (!options.isEmpty()) {
            script.add(
                    DdlScript.Section.OPTIONS,
                    "ALTER TABLE " + name + " SET "
                            + DdlGenerator.list(options.stream().map(option -> option.replace("=", " = '") + "'")));
        }
        String identity = table.option(TableOption.REPLICA_IDENTITY);
        if (identity != null) {
            script.add(DdlScript.Section.OPTIONS, "ALTER TABLE " + name + " REPLICA IDENTITY " + identity);
        }
        columns.stream()
                .flatMap(column -> ColumnTunings.actions(quote(column.name()), column.tuning()))
                .forEach(action -> script.add(DdlScript.Section.OPTIONS, "ALTER TABLE " + name + action));
        List<ColumnDef> stored =
                columns.stream().filter(column -> !column.isGenerated()).toList();
        TableDef parent = script.catalog.parentOf(table);
        if (parent != null) {
            script.addAttachment("ALTER TABLE " + DdlGenerator.name(parent) + " ATTACH PARTITION " + name + " "
                    + new PgPartitions(script.catalog, parent, script.ddl.definitions).bound(table));
        }
        if (query == null && !table.isPartitioned()) {
            script.add(
                    DdlScript.Section.ROWS, "COPY " + name + DdlGenerator.optionalColumnNames(stored) + " FROM stdin");
        }
        for (IndexDef index : table.indexes()) {
            if (!index.isReplacement() && !index.isOwnedByForeignKey() && !beforeKey.contains(index)) {
                dumpIndex(table, index, script);
                for (int i = 0; i < index.columns().size(); i++) {
                    ColumnTunings.actions(
                                    Integer.toString(i + 1),
                                    index.columns().get(i).tuning())
                            .forEach(action -> script.addAlteration(ObjectAddress.index(index),
                                    "ALTER INDEX " + DdlGenerator.sibling(table, index.name()) + action));
                }
            }
        }
        for (ForeignKeyDef key : table.foreignKeys()) {
            // Rows that were written under session_replication_role may violate a validated key.
            String statement = script.ddl.addForeignKey(table, key);
            script.addKey(
                    ObjectAddress.of(ObjectKind.CONSTRAINT, table.id(), key.id()),
                    key.isActive(),
                    key.isValidated() ? script.orNotValid(statement) : statement);
        }
    }

    /** Adds an index. An incomplete one follows ATTACH PARTITION, which would otherwise build the missing copies. */
    private static void dumpIndex(TableDef table, IndexDef index, DdlScript script) {
        boolean isComplete = script.catalog.isOnAllPartitions(table, index.id());
        script.addKey(ObjectAddress.index(index), index.isActive() && isComplete, script.ddl.createIndex(table, index));
        for (TableDef partition : isComplete ? List.<TableDef>of() : script.catalog.partitionsOf(table)) {
            IndexDef copy = partition.index(partition.inheritedPart(index.id()));
            if (copy != null) {
                script.addAlteration(ObjectAddress.index(index), "ALTER INDEX " + DdlGenerator.sibling(table, index.name()) + " ATTACH PARTITION "
                        + DdlGenerator.sibling(partition, copy.name()));
            }
        }
    }
}

package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.ColumnTuning;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;

/**
 * The rules for ALTER TABLE in a partition tree. All its tables have the same columns, so an action that changes their
 * names, types or identity applies to the whole tree or fails. {@link PartitionParts} handles the other parts.
 */
final class PartitionedActions {
    private PartitionedActions() {}

    /** Returns whether an action on a partitioned table may also alter its partitions. */
    static boolean reachesPartitions(AlterTableAction action) {
        return !(action instanceof AlterTableAction.AttachPartition
                || action instanceof AlterTableAction.DetachPartition
                || action instanceof AlterTableAction.SetOptions
                || action instanceof AlterTableAction.SetReplicaIdentity
                || action instanceof AlterTableAction.SetRowSecurity);
    }

    /** Rejects an action that would make a table differ from its parent or, with ONLY, from its partitions. */
    static void check(Catalog catalog, TableDef table, AlterTableAction action, boolean only) {
        Identifier column = action instanceof AlterTableAction.DropColumn drop
                ? drop.column()
                : action instanceof AlterTableAction.RenameColumn rename
                        ? rename.column()
                        : action instanceof AlterTableAction.AlterColumn alter ? alter.column() : null;
        if (column != null && table.ordinalOf(column.text()) < 0) {
            return; // The action reports the missing column.
        }
        boolean replacesValues =
                action instanceof AlterTableAction.DropColumn || action instanceof AlterTableAction.SetDataType;
        boolean changesColumns = replacesValues
                || action instanceof AlterTableAction.AddColumn
                || action instanceof AlterTableAction.RenameColumn
                || action instanceof AlterTableAction.AddIdentity
                || action instanceof AlterTableAction.AlterIdentity
                || action instanceof AlterTableAction.DropGeneration;
        TableDef parent = catalog.parentOf(table);
        if (parent != null) {
            require(
                    !(action instanceof AlterTableAction.AddColumn),
                    action,
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "cannot add column to a partition");
            require(
                    !changesColumns,
                    action,
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "cannot change inherited column \"" + column + "\"");
            if (action instanceof AlterTableAction.DropNotNull drop) {
                require(
                        parent.notNullConstraint(parent.ordinalOf(drop.column().text())) == null,
                        action,
                        ErrorCode.INVALID_TABLE_DEFINITION,
                        "column \"" + column + "\" is marked NOT NULL in parent table");
            } else if (action instanceof AlterTableAction.RenameConstraint rename) {
                require(
                        !isCheck(table, rename.constraint()) || !isInherited(catalog, table, rename.constraint()),
                        action,
                        ErrorCode.INVALID_TABLE_DEFINITION,
                        "cannot rename inherited constraint \"" + rename.constraint() + "\"");
            } else if (action instanceof AlterTableAction.AlterConstraint alter) {
                require(
                        !isInherited(catalog, table, alter.name()),
                        action,
                        ErrorCode.OBJECT_NOT_IN_STATE,
                        "cannot alter constraint \"" + alter.name() + "\" on " + table.describeRelation());
            }
        }
        for (TableDef level : replacesValues && column != null ? catalog.withPartitions(table) : List.<TableDef>of()) {
            PartitionKey key = level.partitionKey();
            require(
                    key == null || !key.inputs(level).contains(level.ordinalOf(String.valueOf(column))),
                    action,
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "cannot " + (action instanceof AlterTableAction.DropColumn ? "drop" : "alter") + " column \""
                            + column + "\" because it is part of the partition key of " + level.describeRelation());
        }
        if (table.isPartitioned()) {
            require(
                    !(action instanceof AlterTableAction.AddKeyUsingIndex),
                    action,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "ALTER TABLE / ADD CONSTRAINT USING INDEX is not supported on partitioned tables");
        }
        if (only && !catalog.partitionsOf(table).isEmpty()) {
            TableConstraint added = action instanceof AlterTableAction.AddConstraint add ? add.constraint() : null;
            require(
                    !(added instanceof TableConstraint.ForeignKey),
                    action,
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "cannot use ONLY for foreign key on partitioned " + table.describe());
            require(
                    !changesColumns
                            && !(added instanceof TableConstraint.Check || added instanceof TableConstraint.NotNull)
                            && !(action instanceof AlterTableAction.SetNotNull
                                    && table.columns()
                                            .get(table.ordinalOf(String.valueOf(column)))
                                            .nullable())
                            && !(action instanceof AlterTableAction.RenameConstraint rename
                                    && isCheck(table, rename.constraint())),
                    action,
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "this change must be applied to the partitions too");
            require(
                    !(action instanceof AlterTableAction.DropNotNull
                            || (action instanceof AlterTableAction.DropConstraint drop && isCheck(table, drop.name()))),
                    action,
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "dropping a constraint from only a partitioned table is not supported");
        }
    }

    private static boolean isCheck(TableDef table, Identifier name) {
        return table.checks().stream().anyMatch(check -> check.name().equals(name.text()));
    }

    private static boolean isInherited(Catalog catalog, TableDef table, Identifier constraint) {
        ObjectAddress address = catalog.findPart(table.id(), Namespace.CONSTRAINT, constraint.text());
        return address != null && catalog.inheritedFrom(address) != null;
    }

    /** Returns the actions that must run on the partitions of a table, at all levels, before an action runs on it. */
    static List<Map.Entry<TableDef, AlterTableAction>> inPartitions(
            Catalog catalog, TableDef table, AlterTableAction action) {
        List<Map.Entry<TableDef, AlterTableAction>> steps = new ArrayList<>();
        for (TableDef partition : repeats(table, action) ? catalog.partitionsOf(table) : List.<TableDef>of()) {
            if (!(action instanceof AlterTableAction.RenameConstraint rename)
                    || isCheck(partition, rename.constraint())) {
                steps.addAll(inPartitions(catalog, partition, action));
                steps.add(Map.entry(partition, action));
            }
        }
        return steps;
    }

    private static boolean repeats(TableDef table, AlterTableAction action) {
        if (action instanceof AlterTableAction.AlterColumn alter) {
            return table.ordinalOf(alter.column().text()) >= 0
                    && (action instanceof AlterTableAction.SetDataType
                            || action instanceof AlterTableAction.SetDefault
                            || action instanceof AlterTableAction.DropDefault
                            || action instanceof AlterTableAction.SetExpression
                            || (action instanceof AlterTableAction.TuneColumn tune
                                    && tune.tuning().kind() != ColumnTuning.Kind.PARAMETERS
                                    && tune.tuning().kind() != ColumnTuning.Kind.COMPRESSION)
                            || (action instanceof AlterTableAction.DropGeneration drop && !drop.identity()));
        }
        return action instanceof AlterTableAction.RenameConstraint rename
                ? isCheck(table, rename.constraint())
                : action instanceof AlterTableAction.SetTriggerMode set
                        && (set.name() == null
                                || TriggerCommands.require(table, set.name()).forEachRow());
    }
}

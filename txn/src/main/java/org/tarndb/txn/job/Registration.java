package org.tarndb.txn.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.ActiveTransaction;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.constraint.ReferencedKey;
import org.tarndb.txn.constraint.SupportingIndex;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.HiddenSchema;
import org.tarndb.txn.ddl.JobConflicts;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.view.WriteSet;

/**
 * The catalog change that starts a job by adding the unfinished index or foreign key. It is recomputed from the tip
 * on every attempt, so it can be retried after a cascading rollback.
 */
abstract class Registration {
    private final TableDef plannedTable;

    /** The changes that add the job to the history of migrations. */
    List<CatalogChange> history = List.of();

    /** Creates a registration for the table definition that the statement was planned against. */
    Registration(TableDef plannedTable) {
        this.plannedTable = plannedTable;
    }

    /** Returns the locks on the names that the registration reserves. */
    abstract List<LockKey> nameLocks();

    /**
     * Validates the registration against {@code catalog} and returns the changes to apply.
     *
     * @param table the current table definition, which has the same row layout as the planned one
     */
    abstract List<CatalogChange> changes(Catalog catalog, TableDef table);

    abstract JobTarget target();

    abstract SortedMap<String, String> options();

    String name() {
        return target().nameIn(plannedTable);
    }

    TableDef plannedTable() {
        return plannedTable;
    }

    /** Returns the functions that the index's expressions call, and the enum types that they may mention. */
    List<SchemaObject> expressionObjects(Catalog catalog) {
        List<SchemaObject> objects = new ArrayList<>();
        if (target() instanceof JobTarget.Index built && built.index().shape().isComputed()) {
            objects.addAll(TypeDef.usedBy(
                    plannedTable.columns().stream().map(ColumnDef::type).toList()));
            objects.addAll(built.index().shape().routines(catalog));
        }
        return objects;
    }

    ObjectName qualify(String name) {
        return new ObjectName(plannedTable.name().schema(), name);
    }

    /** Returns the changes for {@code tip}, after checking them against the planned table and uncommitted DDL. */
    List<CatalogChange> changesFor(DatabaseVersion tip, List<ActiveTransaction> transactions) {
        TableDef current = tip.catalog().table(plannedTable.id());
        if (current == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_TABLE,
                    "relation \"" + plannedTable.name().name() + "\" does not exist");
        }
        if (current.layout().schemaId() != plannedTable.layout().schemaId()
                || !current.name().equals(plannedTable.name())
                || !expressionObjects(tip.catalog()).stream()
                        .allMatch(type -> type.equals(tip.catalog().object(type.id())))
                || (target() instanceof JobTarget.Index built
                        && built.index().shape().uses().stream()
                                .anyMatch(used -> (used.kind() == ObjectKind.EXTENSION
                                                || used.kind() == ObjectKind.TYPE
                                                || used.kind() == ObjectKind.COLLATION
                                                || used.kind().isRoutine())
                                        && !tip.catalog().contains(used)))) {
            throw schemaChanged();
        }
        List<CatalogChange> changes = changes(tip.catalog(), current);
        Catalog registered = new Changes(changes, WriteSet.EMPTY, Map.of()).applyTo(tip.catalog());
        changes.forEach(change -> HiddenSchema.requireUntouched(change, tip.catalog(), registered));
        JobConflicts.check(tip.catalog(), registered);
        for (ActiveTransaction transaction : transactions) {
            if (conflicts(transaction, registered) && !conflicts(transaction, tip.catalog())) {
                throw new TarnException(
                                ErrorCode.OBJECT_IN_USE,
                                "job for \"" + name() + "\" conflicts with an uncommitted schema change")
                        .withDetail(
                                "Transaction " + transaction.id() + " has dropped or altered an object that it needs.")
                        .withHint("Retry after that transaction ends.");
            }
        }
        return changes;
    }

    private static boolean conflicts(ActiveTransaction transaction, Catalog catalog) {
        try {
            transaction.checkPendingDdl(catalog);
            return false;
        } catch (TarnException e) {
            return true;
        }
    }

    TarnException schemaChanged() {
        return new TarnException(
                        ErrorCode.SCHEMA_CHANGED,
                        "table \"" + plannedTable.name().name() + "\" was altered concurrently")
                .withHint("Retry the statement.");
    }

    void requireFreeIndexName(Catalog catalog, String name) {
        if (catalog.isNameInUse(qualify(name))) {
            throw new TarnException(ErrorCode.DUPLICATE_TABLE, "relation \"" + name + "\" already exists");
        }
    }

    void requireFreeConstraintName(TableDef table, String name) {
        if (table.hasConstraint(name)) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "constraint \"" + name + "\" already exists");
        }
    }

    /** Returns the registration for an index or a unique constraint. */
    static Registration ofIndex(TableDef plannedTable, IndexDef index) {
        return new Registration(plannedTable) {
            @Override
            List<LockKey> nameLocks() {
                LockKey name = CatalogLocks.ofName(qualify(index.name()));
                return index.constraint()
                        ? List.of(name, CatalogLocks.ofConstraint(qualify(index.name())))
                        : List.of(name);
            }

            @Override
            List<CatalogChange> changes(Catalog catalog, TableDef table) {

                requireFreeIndexName(catalog, index.name());
                if (index.constraint()) {
                    requireFreeConstraintName(table, index.name());
                }
                return List.of(new CatalogChange.CreateIndex(index));
            }

            @Override
            JobTarget target() {
                return new JobTarget.Index(index);
            }

            @Override
            SortedMap<String, String> options() {
                return index.options();
            }
        };
    }

    /** The registration for {@code ADD FOREIGN KEY ... ONLINE}. The key is enforced at once. */
    static final class OfForeignKey extends Registration {
        private final ForeignKeySpec spec;
        private final long keyId;
        private final long indexId;
        private final SortedMap<String, String> options;

        /** Creates the registration. {@code indexId} is used only if the key needs a new index. */
        OfForeignKey(
                TableDef plannedTable,
                ForeignKeySpec spec,
                long keyId,
                long indexId,
                SortedMap<String, String> options) {
            super(plannedTable);
            this.spec = spec;
            this.keyId = keyId;
            this.indexId = indexId;
            this.options = options;
        }

        @Override
        List<LockKey> nameLocks() {
            return List.of(CatalogLocks.ofConstraint(qualify(spec.name())));
        }

        @Override
        List<CatalogChange> changes(Catalog catalog, TableDef table) {
            requireFreeConstraintName(table, spec.name());
            ReferencedKey referenced = ReferencedKey.find(catalog, table, spec);
            return SupportingIndex.register(table, referenced.define(keyId, spec, indexId), options);
        }

        @Override
        JobTarget target() {
            return new JobTarget.ForeignKey(keyId, spec.name());
        }

        @Override
        SortedMap<String, String> options() {
            return options;
        }
    }

    /** The registration for {@code REINDEX ... ONLINE}. It adds a hidden copy of the index that reserves no name. */
    static final class OfReindex extends Registration {
        private final long id;
        private final long replacedId;
        private final String centroids;
        private final SortedMap<String, String> options;
        private IndexDef index;

        OfReindex(
                TableDef plannedTable,
                IndexDef replaced,
                String centroids,
                long id,
                SortedMap<String, String> options) {
            super(plannedTable);
            this.id = id;
            this.replacedId = replaced.id();
            this.centroids = centroids;
            this.options = options;
            this.index = copyOf(replaced);
        }

        private IndexDef copyOf(IndexDef replaced) {
            return new IndexDef(
                    id,
                    replaced.name(),
                    replaced.tableId(),
                    replaced.shape().withFill(id, true).withCentroids(centroids),
                    replaced.constraint(),
                    IndexState.BUILDING,
                    options,
                    replacedId);
        }

        @Override
        List<LockKey> nameLocks() {
            return List.of();
        }

        @Override
        List<CatalogChange> changes(Catalog catalog, TableDef table) {
            IndexDef replaced = table.index(replacedId);
            if (replaced == null) {
                throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "index \"" + index.name() + "\" does not exist");
            }
            if (!replaced.isActive()) {
                throw new TarnException(
                        ErrorCode.OBJECT_NOT_IN_STATE,
                        "cannot reindex index \"" + replaced.name() + "\" while it is being built");
            }
            if (table.replacementOf(replacedId) != null) {
                throw new TarnException(
                                ErrorCode.OBJECT_IN_USE, "index \"" + replaced.name() + "\" is already being rebuilt")
                        .withHint("Wait for the rebuild, or cancel it with ALTER JOB " + replaced.name() + " CANCEL.");
            }
            index = copyOf(replaced);
            return List.of(new CatalogChange.CreateIndex(index));
        }

        @Override
        JobTarget target() {
            return new JobTarget.Index(index);
        }

        @Override
        SortedMap<String, String> options() {
            return options;
        }
    }

    /** Returns the registration for an UPDATE or DELETE. {@link JobConflicts} rejects it if the table has a job. */
    static Registration ofStatement(TableDef plannedTable, StatementJobDef job) {
        return new Registration(plannedTable) {
            @Override
            List<LockKey> nameLocks() {
                return List.of();
            }

            @Override
            List<CatalogChange> changes(Catalog catalog, TableDef table) {
                return List.of(new CatalogChange.SetStatementJob(table.id(), job));
            }

            @Override
            JobTarget target() {
                return new JobTarget.Statement(job);
            }

            @Override
            SortedMap<String, String> options() {
                return job.options();
            }
        };
    }

    /** The registration of a change that a transaction has planned under its locks. */
    static final class OfAlteration extends Registration {
        private final JobDef job;
        private final List<CatalogChange> foreignKeys;

        OfAlteration(TableDef plannedTable, JobDef job, List<CatalogChange> foreignKeys) {
            super(plannedTable);
            this.job = job;
            this.foreignKeys = foreignKeys;
        }

        @Override
        List<LockKey> nameLocks() {
            return List.of();
        }

        /** Detects only index and foreign key jobs, because the locks exclude all other conflicting DDL. */
        @Override
        List<CatalogChange> changesFor(DatabaseVersion tip, List<ActiveTransaction> transactions) {
            if (tip.catalog().table(plannedTable().id()) != plannedTable()) {
                throw schemaChanged();
            }
            return changes(tip.catalog(), plannedTable());
        }

        @Override
        List<CatalogChange> changes(Catalog catalog, TableDef table) {
            List<CatalogChange> changes = new ArrayList<>(foreignKeys);
            changes.add(new CatalogChange.PutJob(table.id(), job));
            return changes;
        }

        @Override
        JobTarget target() {
            return new JobTarget.Alteration(job);
        }

        @Override
        SortedMap<String, String> options() {
            return job.options();
        }
    }
}

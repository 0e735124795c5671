package org.tarndb.txn.ddl;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.KeyLog;
import org.tarndb.storage.catalog.LogicalPublication;
import org.tarndb.storage.catalog.Membership;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.RestorePoint;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.storage.version.SequencePosition;
import org.tarndb.storage.version.TableVersion;

/** A catalog change, as held by a transaction and recorded in the journal. Tables and indexes are identified by ID. */
public sealed interface CatalogChange extends Catalog.Change {
    /** The table ID of a change that affects no table. */
    long NO_TABLE = -1;

    /**
     * Returns the changed catalog.
     *
     * @throws TarnException SCHEMA_CHANGED if a concurrent change conflicts with this one
     */
    @Override
    Catalog applyTo(Catalog catalog);

    /** Returns the change that removes an object. The caller is responsible for its dependents. */
    static CatalogChange drop(SchemaObject object) {
        return object instanceof TableDef ? new DropTable(object.id()) : new DropObject(object.id());
    }

    /** The stored form of the changes that a job applies at its cut-over. */
    record Batch(@Stored(1) List<CatalogChange> changes) {}

    static byte[] encode(List<CatalogChange> changes) {
        ByteWriter writer = new ByteWriter();
        RecordCodec.write(writer, Batch.class, new Batch(changes));
        return writer.toBytes();
    }

    static List<CatalogChange> decode(byte[] bytes) {
        return RecordCodec.read(new ByteReader(bytes, "changes of a job"), Batch.class).changes;
    }

    private static TableDef requireTable(Catalog catalog, long tableId) {
        TableDef table = catalog.table(tableId);
        if (table == null) {
            throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot alter a dropped table");
        }
        return table;
    }

    /** Returns the ID of the affected table, or {@link #NO_TABLE}. */
    default long tableId() {
        return NO_TABLE;
    }

    /** Returns the ID of the affected schema object, or an ID that matches no object. */
    default long objectId() {
        return tableId();
    }

    /** Returns the ID of the index that is created or rebuilt, or {@link IndexDef#NO_INDEX}. */
    default long builtIndexId() {
        if (this instanceof CreateIndex create) {
            return create.index().id();
        }
        return this instanceof Reindex reindex ? reindex.indexId() : IndexDef.NO_INDEX;
    }

    @Stored(1)
    record CreateSchema(@Stored(1) String name, @Stored(2) long id) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withSchema(name, id);
        }
    }

    @Stored(2)
    record DropSchema(@Stored(1) String name) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutSchema(name);
        }
    }

    @Stored(3)
    record CreateTable(@Stored(1) TableDef table) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withTable(table);
        }

        @Override
        public long tableId() {
            return table.id();
        }
    }

    @Stored(4)
    record DropTable(@Stored(1) long tableId) implements CatalogChange {
        /** Throws SCHEMA_CHANGED if a foreign key still references the dropped table. */
        public void requireUnreferenced(Catalog catalog) {
            ForeignKeyConflicts.requireUnreferenced(catalog, tableId);
        }

        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutObject(tableId);
        }
    }

    /** Creates a view, sequence or type, or replaces the one with the same ID. */
    @Stored(5)
    record PutObject(@Stored(1) SchemaObject object) implements CatalogChange {
        public PutObject {
            if (object instanceof ExtensionDef extension) {
                extension.requireProvider();
            }
        }

        @Override
        public Catalog applyTo(Catalog catalog) {
            if (!catalog.hasSchema(object.name().schema())
                    && !Catalog.isSystemSchema(object.name().schema())) {
                throw new TarnException(
                        ErrorCode.SCHEMA_CHANGED, "the schema of " + object.describe() + " has been dropped");
            }
            return catalog.withObject(object);
        }

        @Override
        public long objectId() {
            return object.id();
        }
    }

    /** Drops a view, sequence or type. */
    @Stored(6)
    record DropObject(@Stored(1) long id) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutObject(id);
        }

        @Override
        public long objectId() {
            return id;
        }
    }

    /** Sets a comment, or removes it if the text is null. */
    @Stored(7)
    record SetComment(
            @Stored(1) ObjectAddress address,
            @Stored(value = 2, nullable = true) @Nullable String text) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withComment(address, text);
        }

        @Override
        public long objectId() {
            return address.id();
        }
    }

    /** Stores a sequence position. It is kept beside the catalog, so that cached plans stay valid. */
    @Stored(8)
    record SetSequencePosition(
            @Stored(1) long counterId, @Stored(2) SequencePosition position) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog;
        }
    }

    /** Sets a database property. A null value restores the default. */
    @Stored(9)
    record SetProperty(
            @Stored(1) String name,
            @Stored(value = 2, nullable = true) @Nullable String value) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withProperty(name, value);
        }
    }

    /** Replaces all options of a table. */
    @Stored(10)
    record SetTableOptions(
            @Stored(1) long tableId, @Stored(2) SortedMap<String, String> options) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(tableId);
            if (table == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot set options of a dropped table");
            }
            return catalog.withTable(table.withOptions(options));
        }
    }

    /**
     * Creates an active index, or registers an index for an online build.
     *
     * @param background whether each node builds the entries of an active index after the commit, as followers do
     */
    @Stored(11)
    record CreateIndex(@Stored(1) IndexDef index, @Stored(2) boolean background) implements CatalogChange {
        public CreateIndex(IndexDef index) {
            this(index, false);
        }

        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withIndex(index);
        }

        @Override
        public long tableId() {
            return index.tableId();
        }
    }

    /** Replaces all options of an online index build. */
    @Stored(12)
    record SetIndexOptions(
            @Stored(1) long tableId,
            @Stored(2) long indexId,
            @Stored(3) SortedMap<String, String> options) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(tableId);
            IndexDef index = table == null ? null : table.index(indexId);
            if (index == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot set options of a dropped index");
            }
            return catalog.withIndex(index.withOptions(options));
        }
    }

    /**
     * Activates an index at the end of its online build. The index is looked up by ID because it may have been altered.
     * A replacement index is removed, and the original index takes over its entries.
     */
    @Stored(13)
    record ActivateIndex(@Stored(1) IndexDef index) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(index.tableId());
            IndexDef current = table == null ? null : table.index(index.id());
            if (current == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "index \"" + index.name() + "\" has been dropped");
            }
            return catalog.withActivatedIndex(current);
        }

        @Override
        public long tableId() {
            return index.tableId();
        }
    }

    /** Drops an index together with any replacement being built for it. Also used to abort an online build. */
    @Stored(14)
    record DropIndex(@Stored(1) IndexDef index) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            ForeignKeyConflicts.requireUnused(catalog, index);
            return catalog.withoutIndex(index);
        }

        @Override
        public long tableId() {
            return index.tableId();
        }
    }

    /** Rebuilds an index within a transaction, and sets the centroids that its new entries use. */
    @Stored(15)
    record Reindex(
            @Stored(1) long tableId,
            @Stored(2) long indexId,
            @Stored(3) String centroids) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(tableId);
            if (table == null || table.index(indexId) == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot rebuild a dropped index");
            }
            TableDef trained = table.withCentroids(indexId, centroids);
            return trained == table ? catalog : catalog.withTable(trained);
        }
    }

    @Stored(16)
    record AddCheck(@Stored(1) long tableId, @Stored(2) CheckDef check) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withCheck(tableId, check);
        }
    }

    @Stored(17)
    record DropCheck(@Stored(1) long tableId, @Stored(2) String name) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutCheck(tableId, name);
        }
    }

    @Stored(18)
    record AddForeignKey(@Stored(1) long tableId, @Stored(2) ForeignKeyDef key) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withForeignKey(tableId, key);
        }
    }

    /** Marks a foreign key that was added online as validated. */
    @Stored(19)
    record ActivateForeignKey(
            @Stored(1) long tableId, @Stored(2) long keyId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = catalog.table(tableId);
            ForeignKeyDef key = table == null ? null : table.foreignKey(keyId);
            if (key == null) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "cannot validate a dropped foreign key");
            }
            return catalog.withForeignKey(tableId, key.withState(ForeignKeyState.ACTIVE));
        }
    }

    @Stored(20)
    record DropForeignKey(
            @Stored(1) long tableId, @Stored(2) long keyId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutForeignKey(tableId, keyId);
        }
    }

    /** Creates a publication or replaces the one with the same name. */
    @Stored(21)
    record SetPublication(@Stored(1) PublicationDef publication) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            for (long tableId : publication.tableIds()) {
                if (catalog.table(tableId) == null) {
                    throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED,
                            "a table of publication \"" + publication.name() + "\" has been dropped");
                }
            }
            return catalog.withPublication(publication);
        }
    }

    /** Returns whether the change affects the {@link SharedCatalog}. */
    default boolean isShared() {
        return this instanceof PutUser
                || this instanceof DropUser
                || this instanceof SetMemberships
                || this instanceof PutDatabase;
    }

    /** Returns whether the change concerns only the temporary objects of a session, given the catalog before it. */
    default boolean isTemporary(Catalog before) {
        if (this instanceof CreateSchema create) {
            return SearchPath.isTemporary(create.name());
        }
        SchemaObject object;
        if (this instanceof CreateTable create) {
            object = create.table();
        } else if (this instanceof PutObject put) {
            object = put.object();
        } else {
            object = before.object(objectId());
        }
        return object != null && object.name().isTemporary();
    }

    /** Creates a user, or replaces the one with the same ID. */
    @Stored(22)
    record PutUser(@Stored(1) UserDef user) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withShared(catalog.access().shared().withUser(user.id(), user));
        }
    }

    @Stored(23)
    record DropUser(@Stored(1) long id) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withShared(catalog.access().shared().withUser(id, null));
        }
    }

    @Stored(60)
    record SetMemberships(@Stored(1) List<Membership> memberships) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withShared(catalog.access().shared().withMemberships(memberships));
        }
    }

    /** Adds or replaces the entry of a database, or removes it if it is null. */
    @Stored(61)
    record PutDatabase(
            @Stored(1) long oid,
            @Stored(value = 2, nullable = true) @Nullable DatabaseDef database) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withShared(catalog.access().shared().withDatabase(oid, database));
        }
    }

    /** Ends the changes that bring a copy of the shared catalog up to date. */
    @Stored(62)
    record SetSharedVersion(
            @Stored(1) long version, @Stored(2) long lastId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withShared(catalog.access().shared().withVersion(version, lastId));
        }
    }

    /** Makes a copy of a database another database of the server. */
    @Stored(63)
    record BecomeDatabase(@Stored(1) DatabaseDef database) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withAccess(catalog.access().asDatabase(database));
        }
    }

    /** Replaces the owner and the privileges of an object, unless it has been dropped. */
    @Stored(24)
    record SetAcl(
            @Stored(1) ObjectAddress address, @Stored(2) Acl acl) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.contains(address)
                    ? catalog.withAccess(catalog.access().withAcl(address, acl))
                    : catalog;
        }

        @Override
        public long objectId() {
            return address.id();
        }
    }

    @Stored(25)
    record DropPublication(@Stored(1) String name) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withoutPublication(name);
        }
    }

    @Stored(26)
    record AlterTable(@Stored(1) long tableId, @Stored(2) TableChange change) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = requireTable(catalog, tableId);
            TableDef changed = change.applyTo(table);
            if (isRewrite()) {
                ForeignKeyConflicts.requireCompatibleRewrite(catalog, table, changed);
            }
            return catalog.withTable(changed);
        }

        /** Returns whether the table gets new rows, from the write set or from a job's copy. */
        public boolean isRewrite() {
            return change instanceof TableChange.Rewrite;
        }
    }

    /**
     * Replaces all triggers of a table or view.
     *
     * @param disabledKeyIds see {@link TableDef#disabledKeyIds}
     */
    @Stored(55)
    record SetTriggers(
            @Stored(1) long relationId,
            @Stored(2) List<TriggerDef> triggers,
            @Stored(3) List<Long> disabledKeyIds) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withObject(
                    catalog.object(relationId) instanceof ViewDef view
                            ? view.withTriggers(triggers)
                            : requireTable(catalog, relationId).toBuilder()
                                    .triggers(triggers, disabledKeyIds)
                                    .build());
        }

        @Override
        public long objectId() {
            return relationId;
        }
    }

    /** Replaces the row-level security settings and all policies of a table. */
    @Stored(100)
    record SetRowSecurity(
            @Stored(1) long tableId, @Stored(2) RowSecurity security) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withTable(requireTable(catalog, tableId).toBuilder()
                    .rowSecurity(security)
                    .build());
        }
    }

    /** Registers a job, or changes its settings. */
    @Stored(40)
    record PutJob(@Stored(1) long tableId, @Stored(2) JobDef job) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withTable(requireTable(catalog, tableId).jobs().with(job));
        }
    }

    /** Registers the job of an UPDATE or DELETE, or changes its settings. Null removes a failed or canceled one. */
    @Stored(46)
    record SetStatementJob(
            @Stored(1) long tableId,
            @Stored(value = 2, nullable = true) @Nullable StatementJobDef job) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = requireTable(catalog, tableId);
            return catalog.withTable(table.toBuilder()
                    .statementJob(job, table.jobs().completedStatementId())
                    .build());
        }
    }

    /** Removes the job of an UPDATE or DELETE in the commit that changes the rows, which can thus succeed only once. */
    @Stored(47)
    record CompleteStatementJob(
            @Stored(1) long tableId, @Stored(2) long jobId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = requireTable(catalog, tableId);
            StatementJobDef job = table.jobs().statement();
            if (job == null || job.id() != jobId) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "the job on " + table.describe() + " has ended");
            }
            return catalog.withTable(table.toBuilder().statementJob(null, jobId).build());
        }
    }

    /** Marks a table whose rows the transaction changes in stages, which cannot maintain another session's build. */
    @Stored(43)
    record Backfill(@Stored(1) long tableId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            if (isBeingBuilt(catalog)) {
                throw new TarnException(
                        ErrorCode.SCHEMA_CHANGED,
                        "an index or foreign key of "
                                + requireTable(catalog, tableId).describe() + " is being built");
            }
            return catalog;
        }

        /** Returns whether an index of the table, or a foreign key on either side, is being built. */
        public boolean isBeingBuilt(Catalog catalog) {
            TableDef table = requireTable(catalog, tableId);
            return !table.indexes().stream().allMatch(IndexDef::isActive)
                    || !table.foreignKeys().stream().allMatch(ForeignKeyDef::isActive)
                    || !catalog.referencesTo(tableId).stream()
                            .allMatch(reference -> reference.key().isActive());
        }
    }

    /**
     * Creates a {@linkplain Catalog#shadows shadow table}.
     *
     * @param sourceId the table whose rows it starts with, or {@link #NO_TABLE}
     */
    @Stored(44)
    record CreateShadow(
            @Stored(1) TableDef table, @Stored(2) long sourceId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withShadow(table);
        }

        @Override
        public long tableId() {
            return table.id();
        }
    }

    /**
     * Gives a table the rows of a shadow table, and rebuilds its indexes. The earlier changes of the same commit find
     * the table empty.
     *
     * @param writtenRows an upper bound of the number of rows that differ from the table's
     * @param updatedColumns see {@link org.tarndb.storage.catalog.RestorePoint.Table#updatedColumns}
     */
    @Stored(45)
    record AdoptRows(
            @Stored(1) long tableId,
            @Stored(2) long shadowId,
            @Stored(3) long writtenRows,
            @Stored(value = 4, optional = true) List<Integer> updatedColumns)
            implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog;
        }
    }

    /** Removes a failed or canceled job. */
    @Stored(41)
    record DropJob(@Stored(1) long tableId, @Stored(2) long jobId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            TableDef table = requireTable(catalog, tableId);
            JobDef job = table.jobs().find(jobId);
            return job == null ? catalog : catalog.withTable(table.jobs().without(job));
        }
    }

    /**
     * Ends the jobs of a table and adopts their stores. It precedes the changes that produce the jobs' target.
     *
     * @param jobIds the jobs that these changes rely on, in ascending order
     */
    @Stored(42)
    record CutOver(@Stored(1) long tableId, @Stored(2) List<Long> jobIds) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withTable(requireTable(catalog, tableId).jobs().complete(jobIds.get(jobIds.size() - 1)));
        }

        public boolean hasJobsIn(@Nullable TableDef table) {
            if (table == null) {
                return false;
            }
            for (long id : jobIds) {
                if (table.jobs().find(id) == null) {
                    return false;
                }
            }
            return true;
        }

        /** Returns the last job. Throws SCHEMA_CHANGED if the table has lost one of the jobs. */
        public JobDef lastJobIn(TableDef table) {
            if (!hasJobsIn(table)) {
                throw new TarnException(ErrorCode.SCHEMA_CHANGED, "a job on " + table.describe() + " was canceled")
                        .withHint("Retry the transaction.");
            }
            return Objects.requireNonNull(table.jobs().find(jobIds.get(jobIds.size() - 1)));
        }

        /** Returns the stores that the table of a version has after this change. */
        public TableVersion applyTo(DatabaseVersion version) {
            return applyTo(requireTable(version.catalog(), tableId), Objects.requireNonNull(version.table(tableId)));
        }

        /** Returns a table's stores after this change. The job's copy of the rows, if any, must be complete. */
        public TableVersion applyTo(TableDef table, TableVersion before) {
            TableVersion after = before.retainIndexes(table.jobs().complete(0));
            for (Map.Entry<Long, Long> store : lastJobIn(table).stores().entrySet()) {
                IndexVersion task = Objects.requireNonNull(before.index(store.getValue()));
                if (store.getKey() == tableId) {
                    if (task.entries().size() != before.rows().size()) {
                        throw TarnException.internal("copy of " + table.describe() + " has "
                                + task.entries().size() + " rows instead of "
                                + before.rows().size());
                    }
                    after = after.withRows(task.entries())
                            .withLargeValues(valuesOfCopy(table.jobs().ofTask(task.indexId()), before));
                } else if (task.isComplete()
                        || table.entries(Objects.requireNonNull(table.index(task.indexId())))
                                .endsWithRowKey()) {
                    after = after.withIndex(new IndexVersion(store.getKey(), task.entries(), task.cursor()));
                } else {
                    // Only a follower has an incomplete task, and this one's cursor is an old row key.
                    after = after.withIndex(IndexVersion.startBuild(store.getKey()));
                }
            }
            return after;
        }

        private static LargeValues valuesOfCopy(JobDef job, TableVersion before) {
            LargeValues values = before.largeValues();
            for (int columnId : job.conversion().rewrittenColumnIds()) {
                values = values.with(columnId, SortedStore.empty());
            }
            for (JobDef.Task task : job.valueTasks()) {
                IndexVersion converted =
                        Objects.requireNonNull(before.index(task.index().id()));
                values = values.with(job.target().columnId(task.ordinal()), converted.entries());
            }
            return values;
        }
    }

    /** Creates or replaces a publication in PostgreSQL's form, or drops it if it is null. */
    @Stored(102)
    record PutLogicalPublication(
            @Stored(1) String name,
            @Stored(value = 2, nullable = true) @Nullable LogicalPublication publication) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withStreams(catalog.streams().with(name, publication));
        }
    }

    /** Names the shadow tables that hold the change log, or none with IDs of 0. */
    @Stored(103)
    record SetChangeLog(@Stored(1) long logId, @Stored(2) long secondLogId) implements CatalogChange {
        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog.withStreams(new ChangeStreams(catalog.streams().publications(), logId, secondLogId, false));
        }
    }

    /**
     * Changes a replication slot. Slots are kept in the change log, so that cached plans stay valid.
     *
     * @param position the end of the last acknowledged commit
     * @param bytes the cumulative size of the log at that position, or the limit of a new slot
     */
    @Stored(104)
    record ChangeSlot(
            @Stored(1) String name,
            @Stored(2) Operation operation,
            @Stored(3) long position,
            @Stored(4) String stamp,
            @Stored(5) long delivered,
            @Stored(6) long bytes)
            implements CatalogChange {
        public enum Operation {
            ADVANCE,
            CREATE,
            CREATE_TEMPORARY,
            DROP,
            INVALIDATE
        }

        public ChangeSlot(String name, Operation operation) {
            this(name, operation, 0, "", 0, 0);
        }

        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog;
        }
    }

    /**
     * Writes an entry of the history of migrations, unless that migration has already ended. It takes effect after all
     * other changes of the commit.
     *
     * @param historyId an unused ID for the history's table, in case there is none yet
     * @param tables the tables of a new restore point, or null for none
     */
    @Stored(105)
    record RecordMigration(
            @Stored(1) MigrationEntry entry,
            @Stored(2) long historyId,
            @Stored(value = 3, nullable = true) @Nullable List<RestorePoint.Table> tables,
            @Stored(4) RestorePoint.Loss loss)
            implements CatalogChange {
        /** Creates the change for an entry that has ended without a commit. */
        public RecordMigration(MigrationEntry aborted) {
            this(aborted, 0, null, RestorePoint.Loss.NONE);
        }

        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog;
        }
    }

    /**
     * Releases the restore points of some migrations, and optionally their text or their entries.
     *
     * @param purgedTableIds the tables that every node must rewrite, or an empty list for all; null unless this is a purge
     */
    @Stored(106)
    record ForgetMigrations(
            @Stored(1) List<Long> ids,
            @Stored(2) Extent extent,
            @Stored(value = 3, nullable = true) @Nullable List<Long> purgedTableIds)
            implements CatalogChange {
        public enum Extent {
            RESTORE_POINT,
            TEXT,
            ENTRY
        }

        /** Returns whether the files of a table may still have purged values. */
        public boolean purges(TableDef table) {
            return purgedTableIds != null && (purgedTableIds.isEmpty() || purgedTableIds.contains(table.id()));
        }

        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog;
        }
    }

    /** Adds to the {@link RestorePoint#keyLogs} of the migrations that still have their restore points. */
    @Stored(107)
    record RecordChangedKeys(@Stored(1) List<Row> rows) implements CatalogChange {
        /** A change, or else one of the {@link RestorePoint.Table#changedKeys} that earlier versions wrote. */
        public record Row(
                @Stored(1) long migrationId,
                @Stored(2) long tableId,
                @Stored(3) String description,
                @Stored(value = 4, nullable = true) KeyLog.@Nullable Change change) {}

        @Override
        public Catalog applyTo(Catalog catalog) {
            return catalog;
        }
    }
}

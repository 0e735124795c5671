package org.tarndb.txn.commit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.BuildCursor;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.IndexVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.ChangeCapture;
import org.tarndb.txn.capture.Operations;
import org.tarndb.txn.capture.StreamRules;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.status.TransactionId;
import org.tarndb.txn.view.TableWrites;
import org.tarndb.txn.view.WriteSet;

/**
 * The catalog changes and row changes of a transaction. Immutable.
 *
 * @param catalogChanges the catalog changes in statement order; applied before the row changes
 * @param builtIndexes prebuilt entries, by index ID, of indexes that the transaction creates or rebuilds. They cover
 *     the table's rows before the write set is applied, except for rows that the write set replaces and whose index
 *     expression fails. An index that is absent here is built when the changes are applied.
 * @param deferredKeys the listed checks of deferred foreign keys, and the events of deferred triggers. They are not
 *     journaled.
 * @param operations the {@linkplain Operations#header header} of the operations for change streams, or null. It is
 *     added at commit.
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is not used.
public record Changes(
        List<CatalogChange> catalogChanges,
        WriteSet writeSet,
        Map<Long, SortedStore> builtIndexes,
        SortedStore deferredKeys,
        byte @Nullable [] operations) {
    /** The estimated heap size of an index entry: the index key, the row key and a share of a tree node. */
    public static final long INDEX_ENTRY_BYTES = 64;

    public static final Changes NONE = new Changes(List.of(), WriteSet.EMPTY, Map.of());

    /** Copies the collections. The canonical constructor does not, so its callers must pass immutable ones. */
    public Changes(List<CatalogChange> catalogChanges, WriteSet writeSet, Map<Long, SortedStore> builtIndexes) {
        this(
                catalogChanges instanceof ChangeList ? catalogChanges : List.copyOf(catalogChanges),
                writeSet,
                Map.copyOf(builtIndexes),
                SortedStore.empty(),
                null);
    }

    public static Changes ofCatalog(CatalogChange change) {
        return new Changes(List.of(change), WriteSet.EMPTY, Map.of());
    }

    public static Changes ofRows(WriteSet writeSet) {
        return new Changes(List.of(), writeSet, Map.of());
    }

    /** Returns the IDs of the tables whose definition or rows change. */
    public Set<Long> tableIds() {
        Set<Long> ids = new HashSet<>();
        for (CatalogChange change : catalogChanges) {
            if (change.tableId() != CatalogChange.NO_TABLE) {
                ids.add(change.tableId());
            }
        }
        for (int i = 0; i < writeSet.tableCount(); i++) {
            ids.add(writeSet.tableId(i));
        }
        return ids;
    }

    /** Returns the estimated heap size. */
    public long bytes() {
        long bytes = writeSet.bytes() + (deferredKeys == SortedStore.empty() ? 0 : deferredKeys.heapBytes());
        if (builtIndexes.isEmpty()) {
            return bytes;
        }
        for (SortedStore entries : builtIndexes.values()) {
            bytes += entries.hasRuns() ? entries.heapBytes() : entries.size() * INDEX_ENTRY_BYTES;
        }
        return bytes;
    }

    public Changes withWriteSet(WriteSet changed) {
        return changed == writeSet
                ? this
                : new Changes(catalogChanges, changed, builtIndexes, deferredKeys, operations);
    }

    public Changes withDeferredKeys(SortedStore changed) {
        return new Changes(catalogChanges, writeSet, builtIndexes, changed, operations);
    }

    /** Returns the changes of a transaction as it commits them. */
    public Changes withOperations(Operations recorded, TransactionId id) {
        if (recorded.isEmpty()) {
            return this;
        }
        SortedStore entries = recorded.entries();
        return withWriteSet(entries.isEmpty() ? writeSet : writeSet.with(ChangeStreams.OPERATIONS_ID, entries))
                .withOperationHeader(recorded.header(id));
    }

    Changes withOperationHeader(byte @Nullable [] header) {
        return new Changes(catalogChanges, writeSet, builtIndexes, deferredKeys, header);
    }

    /** Returns the version that these changes have produced from another, with its change log. Requires a pin. */
    public DatabaseVersion capture(
            DatabaseVersion before, DatabaseVersion after, long csn, long commitMicros, StreamRules rules) {
        TableWrites entries = writeSet.writesOf(ChangeStreams.OPERATIONS_ID);
        return ChangeCapture.apply(
                before,
                after,
                catalogChanges,
                operations,
                entries.isEmpty() ? SortedStore.empty() : entries.rows(),
                csn,
                commitMicros,
                rules);
    }

    /** Returns a copy with a catalog change appended. */
    public Changes with(CatalogChange change) {
        return new Changes(ChangeList.append(catalogChanges, change), writeSet, builtIndexes, deferredKeys, operations);
    }

    /** Returns a copy with the entries that have been built for an index. */
    public Changes withEntries(long indexId, SortedStore entries) {
        Map<Long, SortedStore> built = new HashMap<>(builtIndexes);
        built.put(indexId, entries);
        return new Changes(catalogChanges, writeSet, Map.copyOf(built), deferredKeys, operations);
    }

    /** Returns the data to which the write set applies, with the entries that have been built for it. */
    public TableVersion withBuiltIndexes(TableDef table, TableVersion base) {
        if (builtIndexes.isEmpty() || base.rows().isEmpty()) {
            return base; // A truncation has made any entries obsolete.
        }
        TableVersion data = base;
        for (IndexDef index : table.indexes()) {
            SortedStore built = builtIndexes.get(index.id());
            if (built != null) {
                data = data.withIndex(new IndexVersion(index.id(), built, BuildCursor.END));
            }
        }
        return data;
    }

    /** Returns a copy whose commit is the cut-over of a provisional job. Cut-overs precede all other changes. */
    public Changes withJob(long tableId, long jobId) {
        CatalogChange.CutOver earlier = cutOverOf(tableId);
        List<Long> jobIds = new ArrayList<>(earlier == null ? List.of() : earlier.jobIds());
        jobIds.add(jobId);
        List<CatalogChange> changed = new ArrayList<>(catalogChanges);
        changed.remove(earlier);
        changed.add(0, new CatalogChange.CutOver(tableId, jobIds));
        return new Changes(List.copyOf(changed), writeSet, builtIndexes, deferredKeys, operations);
    }

    public CatalogChange.@Nullable CutOver cutOverOf(long tableId) {
        for (CatalogChange change : catalogChanges) {
            if (!(change instanceof CatalogChange.CutOver cutOver)) {
                break;
            }
            if (cutOver.tableId() == tableId) {
                return cutOver;
            }
        }
        return null;
    }

    /** Returns the catalog with the catalog changes applied. */
    public Catalog applyTo(Catalog catalog) {
        Catalog changed = catalog;
        for (int i = 0; i < catalogChanges.size(); i++) {
            changed = changed.after(catalogChanges.get(i));
        }
        return changed;
    }

    /**
     * Throws SCHEMA_CHANGED if a foreign key in the changed catalog references a dropped table. This check follows all
     * drops, because dropped tables may reference each other.
     *
     * @param first the position of the first catalog change to check
     */
    public void requireUnreferenced(Catalog changed, int first) {
        for (int i = first; i < catalogChanges.size(); i++) {
            if (catalogChanges.get(i) instanceof CatalogChange.DropTable drop) {
                drop.requireUnreferenced(changed);
            }
        }
    }

    /** Returns a copy with the changed rows of only the selected table IDs. */
    Changes retainRows(LongPredicate retained) {
        return withWriteSet(writeSet.retainRows(retained));
    }

    /** Returns the IDs of the indexes that are created or rebuilt. */
    Set<Long> builtIndexIds() {
        if (catalogChanges.isEmpty()) {
            return Set.of();
        }
        Set<Long> ids = new HashSet<>();
        for (CatalogChange change : catalogChanges) {
            if (change.builtIndexId() != IndexDef.NO_INDEX) {
                ids.add(change.builtIndexId());
            }
        }
        return ids;
    }

    /** Returns the changes to journal, which exclude the rows of temporary tables. */
    Changes durablePart(Catalog tip) {
        Catalog catalog = writeSet.isEmpty() ? tip : applyTo(tip);
        if (!catalog.hasTemporarySchemas()) {
            return this;
        }
        return retainRows(tableId -> {
            TableDef table = catalog.table(tableId);
            return table == null
                    ? tableId == ChangeStreams.OPERATIONS_ID
                    : !table.name().isTemporary();
        });
    }

    public boolean isEmpty() {
        return catalogChanges.isEmpty() && writeSet.isEmpty();
    }

    /** Returns whether a catalog change concerns more than the temporary objects of a catalog. */
    public boolean definesSharedObject(Catalog before) {
        return catalogChanges.stream().anyMatch(change -> !change.isTemporary(before));
    }

    public boolean affectsSharedCatalog() {
        for (int i = 0; i < catalogChanges.size(); i++) {
            CatalogChange change = catalogChanges.get(i);
            if (change.isShared()) {
                return true;
            }
        }
        return false;
    }
}

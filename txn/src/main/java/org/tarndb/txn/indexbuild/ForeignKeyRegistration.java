package org.tarndb.txn.indexbuild;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.constraint.ReferencedKey;
import org.tarndb.txn.constraint.SupportingIndex;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.lock.LockKey;

/**
 * The registration for {@code ADD FOREIGN KEY ... ONLINE}. The key is enforced immediately if an existing index starts
 * with the referencing columns; otherwise a supporting index is built first.
 */
final class ForeignKeyRegistration extends Registration {
    private final ForeignKeySpec spec;
    private final long keyId;
    private final long indexId;
    private final SortedMap<String, String> options;
    private IndexDef index;

    /** Creates the registration. {@code indexId} is used only if the key needs a new index. */
    ForeignKeyRegistration(
            TableDef plannedTable, ForeignKeySpec spec, long keyId, long indexId, SortedMap<String, String> options) {
        super(plannedTable);
        this.spec = spec;
        this.keyId = keyId;
        this.indexId = indexId;
        this.options = options;
        this.index = index(keyId, spec.columns());
    }

    private IndexDef index(long id, List<Integer> columns) {
        return index(id, spec.name(), plannedTable().id(), columns).withOptions(options);
    }

    private static IndexDef index(long id, String name, long tableId, List<Integer> columns) {
        IndexSpec indexSpec = SupportingIndex.spec(name, columns);
        return new IndexDef(id, name, tableId, indexSpec.shape(), true, IndexState.BUILDING);
    }

    /** Returns the index created for {@code key}, or a placeholder if the key uses an existing index. */
    static IndexDef indexOrPlaceholder(TableDef table, ForeignKeyDef key) {
        IndexDef supporting = table.index(key.supportingIndexId());
        return supporting != null && SupportingIndex.isOwnedByForeignKey(supporting)
                ? supporting
                : index(key.id(), key.name(), table.id(), key.columns());
    }

    @Override
    List<LockKey> nameLocks() {
        return List.of(CatalogLocks.ofConstraint(qualify(spec.name())), CatalogLocks.ofIndex(qualify(spec.name())));
    }

    @Override
    List<CatalogChange> changes(Catalog catalog, TableDef table) {
        requireFreeConstraintName(catalog, spec.name());
        ReferencedKey referenced = ReferencedKey.find(catalog, table, spec);
        OptionalLong supporting = SupportingIndex.find(table, referenced.columns());
        List<CatalogChange> changes = new ArrayList<>();
        if (supporting.isEmpty()) {
            requireFreeIndexName(catalog, spec.name());
            index = index(indexId, referenced.columns());
            changes.add(new CatalogChange.CreateIndex(index));
        } else {
            index = index(keyId, referenced.columns());
        }
        changes.add(new CatalogChange.AddForeignKey(
                table.id(),
                new ForeignKeyDef(
                        keyId,
                        spec.name(),
                        referenced.columns(),
                        referenced.table().id(),
                        referenced.indexId(),
                        spec.onDelete(),
                        spec.onUpdate(),
                        spec.deferrable(),
                        spec.initiallyDeferred(),
                        supporting.orElse(indexId),
                        supporting.isEmpty() ? ForeignKeyState.BUILDING : ForeignKeyState.VALIDATING)));
        return changes;
    }

    @Override
    IndexDef index() {
        return index;
    }

    @Override
    ForeignKeyTarget foreignKey() {
        return new ForeignKeyTarget(plannedTable().id(), keyId);
    }
}

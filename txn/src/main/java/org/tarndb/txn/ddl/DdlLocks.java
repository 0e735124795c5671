package org.tarndb.txn.ddl;

import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.lock.LockMode;

/**
 * The locks that a catalog change needs, whichever statement makes it (invariant M1).
 *
 * <p>A change to a relation needs ACCESS EXCLUSIVE, unless it is listed here with a weaker mode. A new kind of change
 * therefore locks too much rather than too little. A foreign key is part of both of its tables, and a partition is part
 * of its parent.
 */
public final class DdlLocks {
    private DdlLocks() {}

    /**
     * Returns the locks that exclude writers, by object ID.
     *
     * @param before the catalog without the change
     * @param dropsConcurrently whether indexes are dropped as by DROP INDEX CONCURRENTLY
     */
    public static SortedMap<Long, LockMode> of(CatalogChange change, Catalog before, boolean dropsConcurrently) {
        SortedMap<Long, LockMode> locks = new TreeMap<>();
        SchemaObject relation = before.object(change.objectId());
        LockMode mode = relation == null || !relation.kind().isRelation() ? null : mode(change, relation, before);
        if (mode == null || (dropsConcurrently && change instanceof CatalogChange.DropIndex)) {
            return locks;
        }
        locks.put(change.objectId(), mode);
        if (change instanceof CatalogChange.DropTable
                || (change instanceof CatalogChange.AlterTable alter
                        && alter.change() instanceof TableChange.SetBound)) {
            Catalog after = before.after(change);
            TableDef oldParent = before.parentOf(relation);
            TableDef newParent =
                    after.parentOf(after.object(Objects.requireNonNull(relation).id()));
            if ((oldParent == null) != (newParent == null)) {
                locks.put(Objects.requireNonNullElse(oldParent, newParent).id(), mode);
            }
        }
        if (change instanceof CatalogChange.AddForeignKey add) {
            locks.put(add.key().referencedTableId(), mode);
        } else if (relation instanceof TableDef table && !table.foreignKeys().isEmpty()) {
            TableDef after = before.after(change).table(table.id());
            for (ForeignKeyDef key : table.foreignKeys()) {
                if (after == null || after.foreignKey(key.id()) == null) {
                    locks.put(key.referencedTableId(), mode);
                }
            }
        }
        return locks;
    }

    /** Returns the mode that PostgreSQL uses, or null if writers continue. */
    private static @Nullable LockMode mode(CatalogChange change, SchemaObject relation, Catalog before) {
        if (allowsWriters(change, relation, before)) {
            return null;
        }
        if (change instanceof CatalogChange.CreateIndex || change instanceof CatalogChange.Reindex) {
            return LockMode.SHARE;
        }
        if (change instanceof CatalogChange.AddForeignKey
                || (change instanceof CatalogChange.SetTriggers set
                        && set.triggers().size() >= relation.triggers().size())) {
            return LockMode.SHARE_ROW_EXCLUSIVE;
        }
        // A REFRESH in auto-commit mode lets other statements read the view.
        return change instanceof CatalogChange.AlterTable alter && alter.change() instanceof TableChange.SetPopulated
                ? LockMode.EXCLUSIVE
                : LockMode.ACCESS_EXCLUSIVE;
    }

    /** Returns whether a change only validates a constraint, or sets a comment, a privilege or a tuning option. */
    private static boolean allowsWriters(CatalogChange change, SchemaObject relation, Catalog before) {
        if (change instanceof CatalogChange.AlterTable alter) {
            return alter.change() instanceof TableChange.RenameIndex
                    || alter.change() instanceof TableChange.SetIndexParameters
                    || alter.change() instanceof TableChange.SetFill // A rebuild or rewrite has its own lock.
                    || alter.change() instanceof TableChange.TuneColumn
                    || alter.change() instanceof TableChange.TuneIndex;
        }
        if (change instanceof CatalogChange.AddCheck add) {
            return ((TableDef) relation).checks().contains(add.check().withValidated(false));
        }
        if (change instanceof CatalogChange.AddForeignKey add) {
            ForeignKeyDef old = ((TableDef) relation).foreignKey(add.key().id());
            return old != null && old.withState(add.key().state()).equals(add.key());
        }
        if (change instanceof CatalogChange.SetAcl set) {
            return set.acl().owner() == before.access().acl(set.address()).owner();
        }
        return change instanceof CatalogChange.SetComment;
    }
}

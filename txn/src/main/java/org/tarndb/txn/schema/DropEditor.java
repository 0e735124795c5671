package org.tarndb.txn.schema;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DropSet;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;

/**
 * The removal of objects together with their dependents.
 *
 * <p>A statement that adds a dependency locks the referenced object. The dependents of an object that is locked here
 * are therefore all in the newest catalog.
 */
record DropEditor(RunningStatement statement, SchemaEditor schema) {
    DropSet drop(Collection<ObjectAddress> targets, boolean cascade) {
        DropSet set = lockAll(targets, cascade);
        set.addresses().stream()
                .filter(address -> !address.kind().isPart() || set.catalog().ownerOf(address) == null)
                .sorted(Comparator.comparingInt(address -> phase(address, set.catalog())))
                .forEach(this::remove);
        return set;
    }

    /** Locks the targets and their dependents, until locking reveals no further ones. */
    private DropSet lockAll(Collection<ObjectAddress> targets, boolean cascade) {
        Set<ObjectAddress> locked = new HashSet<>();
        List<ObjectAddress> pending = List.copyOf(targets);
        DropSet set;
        do {
            for (ObjectAddress address : pending) {
                lock(address, targets.contains(address));
            }
            locked.addAll(pending);
            set = new DropSet(statement.catalog(), targets);
            if (!cascade && set.needsCascade()) {
                throw set.restrictError();
            }
            pending = set.addresses().stream()
                    .filter(address -> !locked.contains(address))
                    .toList();
        } while (!pending.isEmpty());
        return set;
    }

    /** @param isTarget whether the caller has named the object, and so has chosen the lock on an index's table */
    private void lock(ObjectAddress address, boolean isTarget) {
        SchemaObject object = statement.catalog().object(address.id());
        if (address.kind() == ObjectKind.SCHEMA) {
            if (!schema.lockSchema(address.name()).isEmpty()) {
                statement
                        .waits()
                        .awaitDecided(statement.tip()); // The commit that created an object may still roll back.
            }
        } else if (address.kind() == ObjectKind.PUBLISHED_TABLE) {
            statement.locks().lock(CatalogLocks.ofPublication(address.name()), LockMode.EXCLUSIVE);
        } else if (object != null && !address.kind().isPart()) {
            TableDef parent = statement.catalog().parentOf(object);
            if (parent != null) {
                schema.lockAltered(parent);
            }
            schema.lock(object);
            statement
                    .locks()
                    .lock(
                            object.kind() == ObjectKind.EXTENSION
                                    ? CatalogLocks.ofExtension(object.name().name())
                                    : CatalogLocks.ofName(object.name()),
                            LockMode.EXCLUSIVE);
        } else if (object != null && address.kind() == ObjectKind.INDEX) {
            statement.locks().requireNotWrittenByOuter(object.id());
            statement.locks().lockDependents(object.id(), LockMode.SHARE);
            statement
                    .locks()
                    .lock(LockKey.table(object.id()), isTarget ? LockMode.ROW_EXCLUSIVE : LockMode.ACCESS_EXCLUSIVE);
            String name = statement.catalog().nameOf(address);
            if (name != null) {
                statement
                        .locks()
                        .lock(CatalogLocks.ofName(new ObjectName(object.name().schema(), name)), LockMode.EXCLUSIVE);
            }
        } else if (object != null && statement.catalog().contains(address.as(ObjectKind.TRIGGER))) {
            statement.locks().despiteOuterUse(() -> schema.lockAltered(object));
        } else if (object != null) {
            schema.lockAltered(object);
        }
    }

    /**
     * Returns the position of an object in the order of removal. Foreign keys precede the indexes that they use. The
     * primary key comes late, because its removal rewrites the table and the remaining indexes.
     */
    private static int phase(ObjectAddress address, Catalog catalog) {
        TableDef table = catalog.table(address.id());
        return switch (address.kind()) {
            case PUBLISHED_TABLE -> 0;
            case CONSTRAINT ->
                table != null && table.foreignKey(address.part()) != null
                        ? 2
                        : address.part() == ForeignKeyDef.PRIMARY_KEY ? 4 : 3;
            case INDEX, DEFAULT -> 3;
            case COLUMN, SCHEMA, DATABASE -> 5;
            default -> 1;
        };
    }

    private void remove(ObjectAddress address) {
        Catalog catalog = statement.catalog();
        if (address.kind().isPart()) {
            removePart(catalog.containerOf(address), address);
        } else if (address.kind() == ObjectKind.SCHEMA) {
            statement.changeCatalog(new CatalogChange.DropSchema(address.name()));
        } else if (address.kind() == ObjectKind.PUBLISHED_TABLE) {
            schema.publications().removeTable(address.name(), requireNonNull(catalog.table(address.part())));
        } else {
            schema.requireNoPendingEvents(catalog.containerOf(address));
            statement.changeCatalog(CatalogChange.drop(catalog.containerOf(address)));
        }
    }

    private void removePart(SchemaObject container, ObjectAddress address) {
        long part = address.part();
        if (address.kind() == ObjectKind.TRIGGER) {
            schema.setTriggers(
                    container,
                    container.triggers().stream()
                            .filter(trigger -> trigger.id() != part)
                            .toList());
            return;
        }
        if (!(container instanceof TableDef table)) {
            schema.replaceObject(container.withoutPart(part));
            return;
        }
        switch (address.kind()) {
            case INDEX -> schema.indexes().remove(table, requireNonNull(table.index(part)));
            case CONSTRAINT ->
                schema.constraints()
                        .remove(table, part, requireNonNull(statement.catalog().nameOf(address)));
            case POLICY -> schema.setRowSecurity(table, RowSecurity.of(table).withPolicy(part, null));
            case DEFAULT -> new TableEditor(statement, schema).removeDefault(table, part);
            case COLUMN -> new TableEditor(statement, schema).removeColumn(table, part);
            default -> throw new IllegalArgumentException("cannot drop " + address);
        }
    }
}

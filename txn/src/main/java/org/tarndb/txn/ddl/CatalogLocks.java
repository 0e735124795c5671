package org.tarndb.txn.ddl;

import java.nio.charset.StandardCharsets;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.lock.LockKey;

/** The lock keys for catalog objects. */
public final class CatalogLocks {
    private static final long SCHEMAS = 1;
    private static final long USERS = 3;
    private static final long NAMES = 2;
    private static final long PROPERTIES = 4;
    private static final long CONSTRAINTS = 5;
    private static final long DEFINITIONS = 6;
    private static final long PUBLICATIONS = 7;
    private static final long DEPENDENTS = 8;

    private CatalogLocks() {}

    public static LockKey ofSchema(String schema) {
        return LockKey.name(SCHEMAS, schema);
    }

    public static LockKey ofProperty(String property) {
        return LockKey.name(PROPERTIES, property);
    }

    /** Returns the key for the name of a table, view, sequence, type or index. */
    public static LockKey ofName(ObjectName name) {
        return LockKey.name(NAMES, name.toString());
    }

    public static LockKey ofExtension(String name) {
        return LockKey.name(DEFINITIONS, "extension \"" + name + "\"");
    }

    public static LockKey ofUserName(String name) {
        return LockKey.name(USERS, name);
    }

    public static LockKey ofMemberships() {
        return LockKey.name(DEFINITIONS, "role memberships");
    }

    public static LockKey ofDatabase(String name) {
        return LockKey.name(DEFINITIONS, "database \"" + name + "\"");
    }

    /** Returns the key that keeps a user from being altered or dropped. */
    public static LockKey ofUser(long userId) {
        return LockKey.name(DEFINITIONS, "definition of user " + userId);
    }

    /** Returns the key that serializes changes to the owner and the privileges of an object. */
    public static LockKey ofAcl(ObjectAddress address) {
        return LockKey.name(
                DEFINITIONS,
                "privileges on " + address.kind().label() + " " + (address.id() == 0 ? address.name() : address.id())
                        + (address.part() == 0 ? "" : " " + address.part()));
    }

    /**
     * Returns the key that DDL shares to add or drop a dependent of an object. A transaction that has deferred its lock
     * on the object holds this key instead, which excludes such DDL but no writer.
     */
    public static LockKey ofDependents(long objectId) {
        return LockKey.name(DEPENDENTS, Long.toString(objectId));
    }

    public static LockKey ofPublication(String publication) {
        return LockKey.name(PUBLICATIONS, publication);
    }

    public static LockKey ofConstraint(ObjectName constraint) {
        return LockKey.name(CONSTRAINTS, constraint.toString());
    }

    /** Describes a locked object by its names in the catalog, for error messages and monitoring. */
    public static String describe(Catalog catalog, LockKey key) {
        try {
            return decode(catalog, key);
        } catch (RuntimeException e) {
            return key.toString(); // The holder's uncommitted DDL has changed the key's columns.
        }
    }

    private static String decode(Catalog catalog, LockKey key) {
        SchemaObject object = catalog.object(key.objectId());
        TableDef table = catalog.table(key.objectId());
        return switch (key.kind()) {
            case TABLE -> object == null ? key.toString() : object.describe();
            case ROW -> table == null ? key.toString() : RowText.row(table, key.key());
            case ADVISORY -> key.toString();
            case UNIQUE_KEY -> describeUniqueKey(catalog, key);
            case NAME -> describeName(catalog, key);
        };
    }

    private static String describeName(Catalog catalog, LockKey key) {
        String name = new String(key.key(), StandardCharsets.UTF_8);
        if (key.objectId() == DEPENDENTS) {
            SchemaObject object = catalog.object(Long.parseLong(name));
            return "dependents of " + (object == null ? "object " + name : object.describe());
        }
        return key.objectId() == DEFINITIONS ? name : "name \"" + name + "\"";
    }

    private static String describeUniqueKey(Catalog catalog, LockKey key) {
        for (TableDef table : catalog.tables()) {
            IndexDef index = table.index(key.objectId());
            if (index != null) {
                return "key " + table.entries(index).describe(key.key()) + " of "
                        + (index.shape().isExclusion() ? "exclusion constraint" : "unique index") + " \"" + index.name()
                        + "\"";
            }
        }
        return key.toString();
    }
}

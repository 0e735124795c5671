package org.tarndb.txn.ddl;

import org.tarndb.storage.catalog.TableName;
import org.tarndb.txn.lock.LockKey;

/** The lock keys for catalog objects. Each kind of object has its own namespace. */
public final class CatalogLocks {
    private static final long SCHEMAS = 1;
    private static final long TABLES = 2;
    private static final long INDEXES = 3;
    private static final long PROPERTIES = 4;
    private static final long CONSTRAINTS = 5;
    private static final long DEFINITIONS = 6;
    private static final long PUBLICATIONS = 7;

    private CatalogLocks() {}

    public static LockKey ofSchema(String schema) {
        return LockKey.name(SCHEMAS, schema);
    }

    public static LockKey ofProperty(String property) {
        return LockKey.name(PROPERTIES, property);
    }

    public static LockKey ofTable(TableName table) {
        return LockKey.name(TABLES, table.toString());
    }

    /** Returns the key that serializes ALTER TABLE statements on a table without blocking writers. */
    public static LockKey ofDefinition(long tableId) {
        return LockKey.name(DEFINITIONS, "definition of table " + tableId);
    }

    /** Returns whether a name key was created by {@link #ofDefinition}. */
    public static boolean isDefinition(LockKey name) {
        return name.objectId() == DEFINITIONS;
    }

    public static LockKey ofPublication(String publication) {
        return LockKey.name(PUBLICATIONS, publication);
    }

    public static LockKey ofIndex(TableName index) {
        return LockKey.name(INDEXES, index.toString());
    }

    public static LockKey ofConstraint(TableName constraint) {
        return LockKey.name(CONSTRAINTS, constraint.toString());
    }
}

package org.tarndb.txn;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.PublicationSpec;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;
import org.tarndb.txn.view.ReadView;

/**
 * What a running statement reads and writes through. Valid inside {@link Transaction#execute} only, used by its thread
 * alone.
 *
 * <p>Writes take locks and go to the transaction's delta. Uniqueness is checked when the statement ends (ISO/IEC 9075-2,
 * subclause 10.8, immediate constraints), so a statement may pass through states that violate it. The writing methods
 * throw {@code TarnException}: LOCK_TIMEOUT, DEADLOCK_DETECTED, SERIALIZATION_FAILURE, QUERY_CANCELED,
 * DEPENDENCY_ROLLED_BACK, UNIQUE_VIOLATION, FOREIGN_KEY_VIOLATION, CHECK_VIOLATION, READ_ONLY_TRANSACTION, SCHEMA_CHANGED.
 */
public interface StatementScope {
    /** What the statement reads; does not see the statement's own writes. */
    ReadView view();

    /** Inserts a row encoded in the table's layout. Assigns a row ID if the table has no primary key. */
    void insert(TableDef table, byte[] row);

    /**
     * Replaces a row, possibly changing its primary key.
     *
     * @param oldRow the same array that the statement's read view returned
     * @return false, without any effect, if this statement has already modified the row
     */
    boolean update(TableDef table, byte[] key, byte[] oldRow, byte[] newRow);

    /**
     * Deletes a row.
     *
     * @param oldRow the same array that the statement's read view returned
     * @return false, without any effect, if this statement has already modified the row
     */
    boolean delete(TableDef table, byte[] key, byte[] oldRow);

    /** Deletes a row like {@link #delete}, but without referential actions. Foreign keys are still checked. */
    boolean truncate(TableDef table, byte[] key, byte[] oldRow);

    /**
     * Executes SET CONSTRAINTS. Constraints that become immediate are checked now.
     *
     * @param keys deferrable foreign keys, or null for all
     */
    void setConstraints(@Nullable List<ForeignKeyDef> keys, boolean deferred);

    /**
     * Locks a row until the transaction ends. If the row has changed since it was read, the statement restarts at READ
     * COMMITTED and fails with SERIALIZATION_FAILURE at higher levels.
     *
     * @param row the same array that the statement's read view returned
     * @param mode SHARED or EXCLUSIVE
     * @return false if the row was skipped because of SKIP LOCKED
     * @throws TarnException LOCK_NOT_AVAILABLE if NOWAIT was requested and the row is locked
     */
    boolean lockRow(TableDef table, byte[] key, byte[] row, LockMode mode, LockWait wait);

    void createSchema(String name);

    /** Drops a schema. Throws OBJECT_NOT_IN_STATE if it contains tables or is the default schema. */
    void dropSchema(String name);

    /** Creates a table with its constraints. Throws DUPLICATE_TABLE, DUPLICATE_OBJECT or UNDEFINED_SCHEMA. */
    TableDef createTable(TableSpec spec);

    /** Drops a table. Throws DEPENDENT_OBJECTS if a foreign key or publication depends on it. */
    default void dropTable(TableDef table) {
        dropTables(List.of(table), false);
    }

    /**
     * Drops tables, which may reference each other.
     *
     * @param cascade whether to drop referencing foreign keys and remove the tables from publications, instead of
     *     failing with DEPENDENT_OBJECTS
     */
    void dropTables(List<TableDef> tables, boolean cascade);

    /** Creates a publication, which starts once the commit is confirmed. Throws DUPLICATE_OBJECT. */
    void createPublication(PublicationSpec spec);

    /** Updates a publication, which must keep its name and ID. Throws UNDEFINED_OBJECT. */
    void alterPublication(String name, UnaryOperator<PublicationDef> change);

    /** Drops a publication but keeps its table snapshots. Throws UNDEFINED_OBJECT. */
    void dropPublication(String name);

    /** Adds and validates a CHECK constraint, blocking writers. Throws CHECK_VIOLATION or DUPLICATE_OBJECT. */
    void addCheck(TableDef table, CheckDef check);

    /**
     * Adds and validates a foreign key, blocking writers of both tables. Creates an index on the referencing columns if
     * there is none.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION, DUPLICATE_OBJECT, UNDEFINED_TABLE, UNDEFINED_COLUMN or
     *     INVALID_FOREIGN_KEY
     */
    void addForeignKey(TableDef table, ForeignKeySpec spec);

    /** Adds a UNIQUE constraint, blocking writers. Throws UNIQUE_VIOLATION or DUPLICATE_OBJECT. */
    void addUnique(TableDef table, IndexSpec spec);

    /**
     * Drops a constraint other than the primary key, together with its index.
     *
     * @param cascade whether to drop dependent foreign keys instead of failing with DEPENDENT_OBJECTS
     */
    void dropConstraint(TableDef table, String name, boolean cascade);

    /**
     * Alters a table and returns its new definition. Blocks writers only if rows must be scanned or rewritten.
     *
     * @throws TarnException DEPENDENT_OBJECTS, NOT_NULL_VIOLATION, UNIQUE_VIOLATION, DUPLICATE_TABLE,
     *     INVALID_DEFINITION, LIMIT_EXCEEDED, a conversion error, or OBJECT_IN_USE if a rewrite conflicts with an
     *     online build
     */
    TableDef alterTable(TableDef table, TableAlteration alteration);

    /** Sets a database property, or resets it if the value is null. Throws INVALID_PARAMETER_VALUE. */
    void setProperty(DatabaseProperty property, @Nullable String value);

    /** Sets the listed table options, blocking writers. A null value resets an option. */
    void setTableOptions(TableDef table, Map<TableOption, @Nullable String> options);

    /** Builds an index within the transaction, blocking writers. Throws UNIQUE_VIOLATION or DUPLICATE_OBJECT. */
    IndexDef createIndex(TableDef table, IndexSpec spec);

    /**
     * Rebuilds an index within the transaction, blocking writers.
     *
     * @throws TarnException UNDEFINED_OBJECT, INDEX_CORRUPTED if the rows violate a unique index, or
     *     OBJECT_NOT_IN_STATE if the index is being built
     */
    void reindex(TableDef table, String index);

    /**
     * Renames an index and its UNIQUE constraint, if any. Does not block writers or an online build.
     *
     * @throws TarnException UNDEFINED_OBJECT, DUPLICATE_OBJECT, or OBJECT_NOT_IN_STATE if the index belongs to a
     *     foreign key
     */
    void renameIndex(TableName name, String newName);

    /** Renames a constraint and its index without blocking writers. Throws UNDEFINED_OBJECT or DUPLICATE_OBJECT. */
    void renameConstraint(TableDef table, String name, String newName);

    /**
     * Drops an index. A running build ends when the transaction commits.
     *
     * @throws TarnException UNDEFINED_OBJECT, or OBJECT_NOT_IN_STATE if a constraint depends on the index
     */
    void dropIndex(TableName name);
}

package org.tarndb.txn.shared;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.SharedCatalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.view.WriteSet;

/**
 * The open databases of a server, each of which has a copy of the {@link SharedCatalog}. A transaction changes the copy
 * in its own database, and its commit then updates the others. Thread-safe. See docs/internals/server.md.
 */
public final class DatabaseGroup {
    private final DatabaseContext main;

    /** The databases other than the main one, by OID. Changed under the write lock. */
    private final Map<Long, DatabaseContext> others = new ConcurrentHashMap<>();

    /** The privileges in the new databases that have not opened yet, by OID. */
    private final Map<Long, AccessControl> expected = new ConcurrentHashMap<>();

    /** The write lock is held while the copies differ. */
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

    private final AtomicLong lastId = new AtomicLong();

    /**
     * The error of an incomplete {@link #stamp}, or of a shared commit that only recovery can decide and whose version
     * number must not be used again.
     */
    private volatile @Nullable TarnException undecided;

    DatabaseGroup(DatabaseContext main) {
        this.main = main;
    }

    public DatabaseContext main() {
        return main;
    }

    private static AccessControl accessOf(DatabaseContext database) {
        return database.pipeline.confirmed().catalog().access();
    }

    private static @Nullable String stampOf(DatabaseContext database) {
        return database.pipeline.confirmed().catalog().properties().get(Catalog.SERVER_KEY);
    }

    /** Returns whether the copy in a database comes from this server. Earlier releases left no stamps. */
    private boolean isOwn(DatabaseDef definition, DatabaseContext database) {
        String stamp = stampOf(main);
        return accessOf(database).database().oid() == definition.oid()
                && Objects.equals(stamp, stampOf(database))
                && (stamp != null
                        || DatabaseFiles.hasDirectory(main.pipeline.confirmed().catalog(), definition));
    }

    private SharedCatalog newest() {
        SharedCatalog newest = accessOf(main).shared();
        for (DatabaseContext other : others.values()) {
            SharedCatalog copy = accessOf(other).shared();
            newest = copy.version() > newest.version() ? copy : newest;
        }
        return newest;
    }

    /**
     * Adds a database that has just opened. Its copy is the newest one if a crash interrupted {@link #endCommit}.
     * The copy in a database that was restored or comes from another server is always replaced.
     *
     * @throws TarnException OBJECT_NOT_IN_STATE if such a database refers to unknown users, or UNDEFINED_DATABASE if a
     *     new copy has already been dropped
     */
    public void add(DatabaseDef definition, DatabaseContext database) {
        holding(lock.writeLock(), () -> {
            AccessControl access = accessOf(database);
            SharedCatalog newest = newest();
            if (!isOwn(definition, database)) {
                if (!newest.databases().containsKey(definition.oid())) {
                    throw new TarnException(
                            ErrorCode.UNDEFINED_DATABASE, "database \"" + definition.name() + "\" does not exist");
                }
                boolean isTemplateCopy = expected.containsKey(definition.oid());
                AccessControl adopted = access.asDatabase(definition).withShared(newest);
                for (UserDef user : access.users()) {
                    // A restored server can issue an ID again, so the name must match too.
                    UserDef same = adopted.user(user.id());
                    boolean matches = same != null && (same.name().equals(user.name()) || isTemplateCopy);
                    // Large objects may outlive their role, as long as no other role can have its ID.
                    boolean isRetired = same == null && user.id() <= newest.lastId();
                    if (!matches
                            && (!adopted.dependentsOf(user.id()).isEmpty()
                                    || (!isRetired && hasLargeObjectFor(database, user.id())))) {
                        throw new TarnException(
                                        ErrorCode.OBJECT_NOT_IN_STATE,
                                        "database \"" + definition.name() + "\" refers to role \"" + user
                                                + "\", which does not exist")
                                .withHint("If the role was renamed, undo that until the database has opened."
                                        + " Otherwise, dump the database's directory and load the script.");
                    }
                }
                List<CatalogChange> changes = new ArrayList<>(List.of(new CatalogChange.BecomeDatabase(definition)));
                changes.addAll(difference(access.asDatabase(definition).shared(), newest));
                changes.add(new CatalogChange.SetProperty(Catalog.SERVER_KEY, stampOf(main)));
                // After a crash, a copy that has lost this commit would be taken for a restored backup.
                apply(database, changes, Durability.SYNC);
            }
            if (definition.isCreatedOnDemand()
                    && !main.pipeline.confirmed().catalog().properties().containsKey(definition.creationKey())) {
                apply(main, List.of(new CatalogChange.SetProperty(definition.creationKey(), "")), Durability.OFF);
            }
            database.group = this;
            others.put(definition.oid(), database);
            expected.remove(definition.oid());
            synchronize();
        });
    }

    /** Returns whether a user owns a large object or occurs in its privileges. */
    private static boolean hasLargeObjectFor(DatabaseContext database, long userId) {
        try (Pin pin = database.stores.pin()) {
            DatabaseVersion version = database.pipeline.confirmed();
            if (!(version.catalog().object(Catalog.LARGE_OBJECTS) instanceof TableDef table)) {
                return false;
            }
            TableVersion data = Objects.requireNonNull(version.table(table.id()));
            for (Cursor<byte[]> rows = data.rows().cursor(KeyRange.all()); rows.next(); ) {
                byte[] row = data.largeValues().attach(table, rows.value(), ordinal -> true);
                Object roles = table.layout().get(row, table.ordinalOf("roles"));
                if (table.layout().getLong(row, table.ordinalOf("owner")) == userId
                        || (roles != null && SqlType.elements(roles).contains(userId))) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Marks the open databases as those of this server, unless the main one already has a stamp of its own directory.
     * Call this only after all stored databases have been added, because later ones count as restored.
     */
    public void stamp(Lineage lineage) {
        holding(lock.writeLock(), () -> {
            String current = stampOf(main);
            try {
                if (others.isEmpty() || writeError() != null || (current != null && lineage.isOfFamily(current))) {
                    return;
                }
                String stamp = lineage.issue();
                if (stamp.isEmpty()) {
                    return; // The server is in memory, or its disk is full.
                }
                // A crash makes the stamped databases count as restored, which is harmless while the copies are equal.
                update(main, newest());
                for (DatabaseContext database :
                        Stream.concat(others.values().stream(), Stream.of(main)).toList()) {
                    update(database, newest());
                    apply(database, List.of(new CatalogChange.SetProperty(Catalog.SERVER_KEY, stamp)), Durability.SYNC);
                }
            } catch (TarnException e) {
                undecided = e;
            }
        });
    }

    /** Announces a copy of a template, which is added after CREATE DATABASE has committed. */
    public void expect(long oid, AccessControl access) {
        expected.put(oid, access);
    }

    /** Removes a database that is about to close, or that was only expected. */
    public void remove(long oid) {
        holding(lock.writeLock(), () -> others.remove(oid));
        expected.remove(oid);
    }

    /** Starts the commit of a transaction that has changed the shared catalog. {@link #endCommit} must follow. */
    public Lock beginCommit() {
        lock.readLock().lock();
        if (others.isEmpty()) {
            return lock.readLock();
        }
        lock.readLock().unlock();
        lock.writeLock().lock();
        return lock.writeLock();
    }

    /** Returns why the shared catalog cannot change until the server restarts, or null. */
    public @Nullable TarnException writeError() {
        TarnException error = undecided;
        return error != null ? error : main.pipeline.writeError();
    }

    /** Throws the {@link #writeError}, unless the database is the main one and will report its own. */
    public void requireWritable(DatabaseContext database) {
        TarnException error = database == main ? undecided : writeError();
        if (error != null) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot change or refer to roles and databases after a disk error",
                            error)
                    .withDetail(error.primaryMessage())
                    .withHint("Fix the disk problem, and reopen the main database.");
        }
    }

    /** Records the failure of a commit between {@link #beginCommit} and {@link #endCommit}. */
    public void onFailure(Lock held, TarnException error) {
        if (held == lock.writeLock() && error.code() == ErrorCode.OUTCOME_UNKNOWN) {
            undecided = error;
        }
    }

    /**
     * Updates the other copies after a successful commit, and releases the result of {@link #beginCommit}.
     *
     * @throws TarnException OUTCOME_UNKNOWN if the main copy, which decides logins, could not be updated
     */
    public void endCommit(Lock held, boolean committed) {
        try {
            if (committed && held == lock.writeLock()) {
                synchronize();
                if (accessOf(main).shared().version() < newest().version()) {
                    throw new TarnException(
                                    ErrorCode.OUTCOME_UNKNOWN, "could not write the change to the main database")
                            .withDetail(
                                    "The transaction has committed, but logins may still use the old roles and databases.")
                            .withHint("Fix the disk problem, reopen the main database and check the change.");
                }
            }
        } finally {
            held.unlock();
        }
    }

    /** Waits for running commits, and throws unless the copy of a database is then up to date. */
    public void refresh(DatabaseContext database) {
        if (!others.isEmpty()) {
            holding(lock.writeLock(), () -> update(database, newest()));
        }
    }

    private void synchronize() {
        SharedCatalog newest = newest();
        Stream.concat(Stream.of(main), others.values().stream()).forEach(database -> {
            try {
                update(database, newest);
            } catch (TarnException e) {
                // The commit has succeeded, and refresh() rejects the next use of this copy.
                System.getLogger(DatabaseGroup.class.getName())
                        .log(System.Logger.Level.WARNING, "Could not update the roles of a database", e);
            }
        });
    }

    private void update(DatabaseContext database, SharedCatalog newest) {
        AccessControl access = accessOf(database);
        if (access.shared().version() < newest.version()
                && newest.databases().containsKey(access.database().oid())) {
            // Only the main copy must survive a crash, because the database that made the change may be dropped.
            apply(database, difference(access.shared(), newest), database == main ? Durability.SYNC : Durability.OFF);
        }
    }

    private static List<CatalogChange> difference(SharedCatalog from, SharedCatalog to) {
        List<CatalogChange> changes = new ArrayList<>();
        changedKeys(from.users(), to.users()).forEach(id -> {
            UserDef user = to.users().get(id);
            changes.add(user == null ? new CatalogChange.DropUser(id) : new CatalogChange.PutUser(user));
        });
        changedKeys(from.databases(), to.databases())
                .forEach(oid -> changes.add(
                        new CatalogChange.PutDatabase(oid, to.databases().get(oid))));
        if (!from.memberships().equals(to.memberships())) {
            changes.add(new CatalogChange.SetMemberships(to.memberships()));
        }
        changes.add(new CatalogChange.SetSharedVersion(to.version(), to.lastId()));
        return changes;
    }

    private static <T> Stream<Long> changedKeys(Map<Long, T> from, Map<Long, T> to) {
        return Stream.concat(from.keySet().stream(), to.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(from.get(key), to.get(key)));
    }

    private static void apply(DatabaseContext database, List<CatalogChange> changes, Durability durability) {
        database.pipeline
                .prepare(new Changes(changes, WriteSet.EMPTY, Map.of()), durability, null)
                .awaitConfirmed(database.env.waits());
    }

    /** Returns an object ID that no user or database of the server has had. */
    public long nextId(DatabaseContext database, AccessControl own) {
        long floor = Math.max(database.nextObjectId(), own.shared().lastId() + 1);
        return lastId.updateAndGet(last -> Math.max(last + 1, floor));
    }

    /** Returns the name of another database in which a user owns an object or has a privilege, or null. */
    public @Nullable String findUse(Supplier<AccessControl> ownAccess, long userId) {
        List<String> names = new ArrayList<>();
        holding(lock.writeLock(), () -> {
            AccessControl own = ownAccess.get();
            for (DatabaseDef definition : own.shared().databases().values()) {
                AccessControl access = definition.oid() == own.database().oid() ? null : durableAccess(definition);
                if (access != null
                        && !access.asDatabase(definition)
                                .withShared(own.shared())
                                .dependentsOf(userId)
                                .isEmpty()) {
                    names.add(definition.name());
                }
            }
        });
        return names.isEmpty() ? null : names.get(0);
    }

    /** Returns the privileges in a database once a crash can no longer undo them, or null if the database is empty. */
    private @Nullable AccessControl durableAccess(DatabaseDef definition) {
        DatabaseContext database = definition.isMain() ? main : others.get(definition.oid());
        if (database != null) {
            SharedCatalog copy = accessOf(database).shared();
            apply(database, difference(copy, copy), Durability.SYNC);
            return accessOf(database);
        }
        AccessControl access = expected.get(definition.oid());
        if (access == null && !definition.isCreatedOnDemand()) {
            throw new TarnException(
                    ErrorCode.OBJECT_NOT_IN_STATE,
                    "cannot drop a role while database \"" + definition.name() + "\" is unavailable");
        }
        return access;
    }

    private static void holding(Lock held, Runnable action) {
        held.lock();
        try {
            action.run();
        } finally {
            held.unlock();
        }
    }
}

package org.tarndb.txn.schema;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.DatabaseDef;
import org.tarndb.storage.catalog.DefaultPrivileges;
import org.tarndb.storage.catalog.Membership;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PredefinedRole;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.shared.DatabaseGroup;
import org.tarndb.txn.statement.RunningStatement;

/**
 * The operations of a running statement on users, databases and privileges. They do not block readers or writers. Not
 * thread-safe.
 *
 * <p>A change that refers to a user holds a shared lock on that user, so a dropped user never owns anything.
 */
public final class AccessEditor {
    private final RunningStatement statement;

    AccessEditor(RunningStatement statement) {
        this.statement = statement;
    }

    private AccessControl latest() {
        return statement.catalog().access();
    }

    /** Takes a lock and makes later statements see the changes of its previous holder. */
    private void lock(LockKey key, LockMode mode) {
        statement.locks().lock(key, mode);
        statement.transaction().views().advanceReadVersion(statement.tip());
    }

    private long nextId() {
        return group().nextId(
                        statement.transaction().context(), statement.catalog().access());
    }

    private DatabaseGroup group() {
        return statement.transaction().context().group;
    }

    /** Locks a part of the shared catalog in all databases. */
    private void lockShared(LockKey key, LockMode mode) {
        statement.locks().lock(key, mode);
        statement.transaction().owner().lockInServer(key, mode, statement.cancellation());
        statement.transaction().views().advanceReadVersion(statement.tip());
    }

    /** Creates a user and returns its new ID. Throws DUPLICATE_OBJECT. */
    public long createUser(LongFunction<UserDef> definition) {
        long id = nextId();
        put(definition.apply(id));
        return id;
    }

    /** Changes or renames a user. Throws UNDEFINED_OBJECT or DUPLICATE_OBJECT. */
    public void alterUser(long id, UnaryOperator<UserDef> change) {
        PredefinedRole role = PredefinedRole.withId(id);
        if (role != null) {
            throw new TarnException(ErrorCode.RESERVED_NAME, "role name \"" + role.user() + "\" is reserved");
        }
        // The name serializes changes, so that they need not wait for transactions that only refer to the user.
        String locked = null;
        UserDef user = lockUser(id, LockMode.SHARE);
        while (!user.name().equals(locked)) {
            locked = user.name();
            lockShared(CatalogLocks.ofUserName(locked), LockMode.EXCLUSIVE);
            user = lockUser(id, LockMode.SHARE);
        }
        put(change.apply(user));
    }

    private void put(UserDef user) {
        lockShared(CatalogLocks.ofUserName(user.name()), LockMode.EXCLUSIVE);
        UserDef existing = latest().user(user.name());
        if (existing != null && existing.id() != user.id()) {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "role \"" + user + "\" already exists");
        }
        statement.changeCatalog(new CatalogChange.PutUser(user));
    }

    /** Drops a user. Throws DEPENDENT_OBJECTS if the user owns an object or has a privilege. */
    public void dropUser(long id) {
        UserDef user = lockUser(id, LockMode.EXCLUSIVE);

        List<ObjectAddress> dependents = latest().dependentsOf(id);
        if (!dependents.isEmpty()) {
            throw inUse(
                    user, "It owns or has privileges on " + dependents.get(0).describe(statement.catalog()) + ".");
        }
        String database = group().findUse(() -> statement.catalog().access(), id);
        if (database != null) {
            throw inUse(user, "It owns or has privileges on objects in database " + database + ".");
        }
        Predicate<Membership> removed = grant -> grant.role() == id || grant.member() == id;
        if (latest().shared().memberships().stream().anyMatch(grant -> grant.grantor() == id && !removed.test(grant))) {
            throw inUse(user, "It has granted a role to another role.");
        }
        if (latest().shared().memberships().stream().anyMatch(removed)) {
            updateMemberships(grants -> grants.stream().filter(removed.negate()).toList());
        }
        statement.changeCatalog(new CatalogChange.DropUser(id));
    }

    private static TarnException inUse(UserDef user, String detail) {
        return new TarnException(
                        ErrorCode.DEPENDENT_OBJECTS,
                        "role \"" + user + "\" cannot be dropped because some objects depend on it")
                .withDetail(detail)
                .withHint("Use REASSIGN OWNED and DROP OWNED first.");
    }

    /** Locks the memberships of all roles and changes their newest version. */
    public void updateMemberships(UnaryOperator<List<Membership>> change) {
        lockShared(CatalogLocks.ofMemberships(), LockMode.EXCLUSIVE);
        List<Membership> before = latest().shared().memberships();
        List<Membership> after = change.apply(before);
        after.stream()
                .filter(grant -> !before.contains(grant))
                .forEach(grant -> lockUsers(List.of(grant.role(), grant.member(), grant.grantor())));
        statement.changeCatalog(new CatalogChange.SetMemberships(after));
    }

    /** Adds the entry of a database, given a newly assigned OID, and returns it. Throws DUPLICATE_DATABASE. */
    public DatabaseDef createDatabase(LongFunction<DatabaseDef> definition) {
        DatabaseDef database = definition.apply(TypeOids.ofObject(nextId()));
        lockShared(CatalogLocks.ofDatabase(database.name()), LockMode.EXCLUSIVE);
        putDatabase(database);
        return database;
    }

    /** Locks the name of a database, and returns its newest entry or null. */
    public @Nullable DatabaseDef lockDatabase(String name, LockMode mode) {
        lockShared(CatalogLocks.ofDatabase(name), mode);
        return latest().shared().database(name);
    }

    /** Changes or renames a database. Throws UNDEFINED_DATABASE or DUPLICATE_DATABASE. */
    public void alterDatabase(String name, UnaryOperator<DatabaseDef> change) {
        lockDatabase(name, LockMode.EXCLUSIVE);
        DatabaseDef changed = change.apply(latest().shared().requireDatabase(name));
        lockDatabase(changed.name(), LockMode.EXCLUSIVE);
        putDatabase(changed);
    }

    private void putDatabase(DatabaseDef database) {
        DatabaseDef existing = latest().shared().database(database.name());
        if (existing != null && existing.oid() != database.oid()) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_DATABASE, "database \"" + database.name() + "\" already exists");
        }
        lockUsers(database.acl().users());
        statement.changeCatalog(new CatalogChange.PutDatabase(database.oid(), database));
    }

    /** Removes the entry of a database that the caller has {@linkplain #lockDatabase locked}. */
    public void dropDatabase(DatabaseDef database) {
        statement.changeCatalog(new CatalogChange.PutDatabase(database.oid(), null));
    }

    /** Keeps users from being dropped until the transaction ends. Throws UNDEFINED_OBJECT if one has been. */
    public void lockUsers(Collection<Long> ids) {
        ids.stream().filter(id -> id != UserDef.BUILT_IN.id()).forEach(id -> lockUser(id, LockMode.SHARE));
    }

    private UserDef lockUser(long id, LockMode mode) {
        lockShared(CatalogLocks.ofUser(id), mode);
        UserDef user = latest().user(id);
        if (user == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "role was concurrently dropped");
        }
        return user;
    }

    public void setOwner(ObjectAddress address, long userId) {
        if (latest().acl(address).owner() != userId) {
            update(address, acl -> acl.withOwner(userId));
        }
    }

    /** Gives a new object its owner and the owner's default privileges. The schema is empty for a new schema. */
    public void initialize(ObjectAddress address, String schema, long userId) {
        Acl acl = DefaultPrivileges.forNewObject(latest(), userId, address.kind(), schema);
        if (!Objects.equals(latest().acl(address), acl)) {
            update(address, unused -> acl);
        }
    }

    /** Locks an object's access control list and changes its newest version. */
    public void update(ObjectAddress address, UnaryOperator<Acl> change) {
        if (address.kind() == ObjectKind.DATABASE) {
            alterDatabase(address.name(), database -> database.withAcl(change.apply(database.acl())));
            return;
        }
        if (address.namesSchema()) {
            // Schemas have no IDs, so the name must keep its meaning.
            lock(CatalogLocks.ofSchema(address.name()), LockMode.SHARE);
        }
        lock(CatalogLocks.ofAcl(address), LockMode.EXCLUSIVE);
        Acl changed = change.apply(latest().acl(address));
        lockUsers(changed.users());
        statement.changeCatalog(new CatalogChange.SetAcl(address, changed));
    }
}

package org.tarndb.txn.schema;

import java.util.List;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.tarndb.storage.catalog.AccessControl;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.CatalogLocks;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;

/**
 * The operations of a running statement on users and privileges. They do not block readers or writers. Not thread-safe.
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
        statement.lock(key, mode);
        statement.transaction().advanceReadVersion(statement.tip());
    }

    /** Creates a user from a newly assigned ID. Throws DUPLICATE_OBJECT. */
    public void createUser(LongFunction<UserDef> definition) {
        put(definition.apply(statement.transaction().context().nextObjectId()));
    }

    /** Changes or renames a user. Throws UNDEFINED_OBJECT or DUPLICATE_OBJECT. */
    public void alterUser(long id, UnaryOperator<UserDef> change) {
        put(change.apply(lockUser(id, LockMode.EXCLUSIVE)));
    }

    private void put(UserDef user) {
        lock(CatalogLocks.ofUserName(user.name()), LockMode.EXCLUSIVE);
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
            throw new TarnException(
                            ErrorCode.DEPENDENT_OBJECTS,
                            "role \"" + user + "\" cannot be dropped because some objects depend on it")
                    .withDetail(
                            "It owns or has privileges on " + dependents.get(0).describe(statement.catalog()) + ".")
                    .withHint("Use REASSIGN OWNED and DROP OWNED first.");
        }
        statement.changeCatalog(new CatalogChange.DropUser(id));
    }

    private UserDef lockUser(long id, LockMode mode) {
        lock(CatalogLocks.ofUser(id), mode);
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

    /** Locks an object's access control list and changes its newest version. */
    public void update(ObjectAddress address, UnaryOperator<Acl> change) {
        if (address.kind() == ObjectKind.SCHEMA) {
            // Schemas have no IDs, so the name must keep its meaning.
            lock(CatalogLocks.ofSchema(address.name()), LockMode.SHARE);
        }
        lock(CatalogLocks.ofAcl(address), LockMode.EXCLUSIVE);
        Acl changed = change.apply(latest().acl(address));
        changed.users().stream().filter(id -> id != UserDef.BUILT_IN.id()).forEach(id -> lockUser(id, LockMode.SHARE));
        statement.changeCatalog(new CatalogChange.SetAcl(address, changed));
    }
}

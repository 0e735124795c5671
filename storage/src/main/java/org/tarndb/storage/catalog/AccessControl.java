package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;

/** The users of a catalog and the access control lists of its objects. Immutable. */
@StoredAs(AccessControl.StoredAccess.class)
public final class AccessControl {
    /** The state of a new database, in which every user may look up the objects of the default schema. */
    public static final AccessControl INITIAL = new AccessControl(
            new TreeMap<>(Map.of(UserDef.BUILT_IN.id(), UserDef.BUILT_IN)),
            AddressMap.of(Map.of(ObjectAddress.schema(Catalog.DEFAULT_SCHEMA), publicSchemaAcl())));

    private final SortedMap<Long, UserDef> users;
    private final AddressMap<Acl> acls;

    private AccessControl(SortedMap<Long, UserDef> users, AddressMap<Acl> acls) {
        this.users = users;
        this.acls = acls;
    }

    private static Acl publicSchemaAcl() {
        long owner = UserDef.BUILT_IN.id();
        List<Acl.Entry> entries = new ArrayList<>(Acl.initial(ObjectKind.SCHEMA).entries());
        entries.add(new Acl.Entry(UserDef.PUBLIC_ID, owner, Privilege.USAGE, false));
        return new Acl(owner, entries, true);
    }

    /** Returns all users in creation order. */
    public List<UserDef> users() {
        return List.copyOf(users.values());
    }

    public @Nullable UserDef user(long id) {
        return users.get(id);
    }

    public @Nullable UserDef user(String name) {
        for (UserDef user : users.values()) {
            if (user.name().equals(name)) {
                return user;
            }
        }
        return null;
    }

    /** Looks up a user, or throws UNDEFINED_OBJECT. */
    public UserDef requireUser(String name) {
        UserDef user = user(name);
        if (user == null) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist");
        }
        return user;
    }

    /** Returns the name of a user that an access control list refers to. */
    public String nameOf(long userId) {
        return Objects.requireNonNull(users.get(userId)).name();
    }

    long highestUserId() {
        return users.lastKey();
    }

    /** Returns the list of an object. An object that no longer exists belongs to the built-in administrator. */
    public Acl acl(ObjectAddress address) {
        Acl acl = acls.get(address);
        return acl == null ? Acl.initial(address.kind()) : acl;
    }

    /** Returns the objects that a user, other than the built-in administrator, owns or has privileges on. */
    public List<ObjectAddress> dependentsOf(long userId) {
        return acls.toMap().keySet().stream()
                .filter(address -> acl(address).users().contains(userId))
                .toList();
    }

    public AccessControl withUser(UserDef user) {
        SortedMap<Long, UserDef> changed = new TreeMap<>(users);
        changed.put(user.id(), user);
        return new AccessControl(changed, acls);
    }

    public AccessControl withoutUser(long id) {
        SortedMap<Long, UserDef> changed = new TreeMap<>(users);
        changed.remove(id);
        return new AccessControl(changed, acls);
    }

    public AccessControl withAcl(ObjectAddress address, Acl acl) {
        return new AccessControl(users, acls.with(address, acl));
    }

    AccessControl retaining(long id, Predicate<ObjectAddress> exists) {
        return new AccessControl(users, acls.retaining(id, exists));
    }

    record StoredAccess(
            @Stored(1) SortedMap<Long, UserDef> users,
            @Stored(2) Map<ObjectAddress, Acl> acls) implements Supplier<AccessControl> {
        StoredAccess(AccessControl access) {
            this(access.users, access.acls.toMap());
        }

        @Override
        public AccessControl get() {
            return new AccessControl(users, AddressMap.of(acls));
        }
    }
}

package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;

/** The users and databases of a server, and the access control lists of one database's objects. Immutable. */
@StoredAs(AccessControl.StoredAccess.class)
public final class AccessControl {
    /** The state of a new database, in which every user may look up the objects of the default schema. */
    public static final AccessControl INITIAL = new AccessControl(
            SharedCatalog.INITIAL,
            DatabaseDef.MAIN.oid(),
            AddressMap.of(Map.of(ObjectAddress.schema(Catalog.DEFAULT_SCHEMA), publicSchemaAcl())));

    private final SharedCatalog shared;
    private final long databaseOid;
    private final AddressMap<Acl> acls;

    private AccessControl(SharedCatalog shared, long databaseOid, AddressMap<Acl> acls) {
        this.shared = shared;
        this.databaseOid = databaseOid;
        this.acls = acls;
    }

    private static Acl publicSchemaAcl() {
        long owner = PredefinedRole.DATABASE_OWNER.id();
        List<Acl.Entry> entries =
                new ArrayList<>(Acl.initial(ObjectKind.SCHEMA).withOwner(owner).entries());
        entries.add(new Acl.Entry(UserDef.PUBLIC_ID, owner, Privilege.USAGE, false));
        return new Acl(owner, entries, true);
    }

    boolean hasSameEntries(AccessControl other) {
        return databaseOid == other.databaseOid && shared.equals(other.shared) && acls.hasSameEntries(other.acls);
    }

    AddressMap<Acl> acls() {
        return acls;
    }

    AccessControl withAcls(AddressMap<Acl> changed) {
        return new AccessControl(shared, databaseOid, changed);
    }

    public SharedCatalog shared() {
        return shared;
    }

    /** Returns the database to which this catalog belongs. */
    public DatabaseDef database() {
        return Objects.requireNonNull(shared.databases().get(databaseOid));
    }

    /** Returns the database that an address denotes, or null if it has been dropped. */
    public @Nullable DatabaseDef database(ObjectAddress address) {
        return shared.databases().get(address.part() == 0 ? databaseOid : address.part());
    }

    /** Returns all users in creation order, without the predefined roles. */
    public List<UserDef> users() {
        return List.copyOf(shared.users().values());
    }

    public @Nullable UserDef user(long id) {
        PredefinedRole role = PredefinedRole.withId(id);
        return role == null ? shared.users().get(id) : role.user();
    }

    public @Nullable UserDef user(String name) {
        for (UserDef user : shared.users().values()) {
            if (user.name().equals(name)) {
                return user;
            }
        }
        return Stream.of(PredefinedRole.values())
                .map(PredefinedRole::user)
                .filter(role -> role.name().equals(name))
                .findFirst()
                .orElse(null);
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
        return Objects.requireNonNull(user(userId)).name();
    }

    long highestUserId() {
        return shared.users().lastKey();
    }

    /** Returns the list of an object. An object that no longer exists belongs to the built-in administrator. */
    public Acl acl(ObjectAddress address) {
        DatabaseDef database = address.kind() == ObjectKind.DATABASE ? database(address) : null;
        Acl acl = database == null ? acls.get(address) : database.acl();
        if (acl != null) {
            return acl;
        }
        return address.kind() == ObjectKind.DEFAULT_PRIVILEGES
                ? DefaultPrivileges.of(address).initial()
                : Acl.initial(address.kind());
    }

    /** Returns the columns of a relation on which privileges have been granted. */
    public List<ObjectAddress> columnsWithAcl(long relationId) {
        return acls.entriesOf(relationId).keySet().stream()
                .filter(address -> address.kind() == ObjectKind.COLUMN)
                .sorted(Comparator.comparingLong(ObjectAddress::part))
                .toList();
    }

    /** Returns the scopes whose default privileges have been changed. */
    public List<DefaultPrivileges> defaultPrivileges() {
        return acls.entriesOf(0).keySet().stream()
                .filter(address -> address.kind() == ObjectKind.DEFAULT_PRIVILEGES)
                .sorted(Comparator.comparingLong(ObjectAddress::part).thenComparing(ObjectAddress::name))
                .map(DefaultPrivileges::of)
                .toList();
    }

    /** Returns the objects that a user, other than the built-in administrator, owns or has privileges on. */
    public List<ObjectAddress> dependentsOf(long userId) {
        return Stream.concat(
                        acls.toMap().keySet().stream(),
                        shared.databases().values().stream().map(DatabaseDef::address))
                .filter(address -> acl(address).users().contains(userId))
                .toList();
    }

    /** Returns a copy with another shared catalog, which must contain this database. */
    public AccessControl withShared(SharedCatalog changed) {
        return new AccessControl(changed, databaseOid, acls);
    }

    /** Returns the state for a copy of this database that is another database of the server. */
    public AccessControl asDatabase(DatabaseDef copy) {
        return new AccessControl(shared.withDatabase(copy.oid(), copy), copy.oid(), acls);
    }

    /** Returns the state for a copy of this database that is the main database of a new server. */
    public AccessControl asMainDatabase() {
        SortedMap<Long, UserDef> users = new TreeMap<>(shared.users());
        users.replaceAll((id, user) -> user.withSettings(DatabaseDef.MAIN.oid(), user.settingsIn(databaseOid)));
        SharedCatalog alone =
                new SharedCatalog(0, shared.lastId(), users, shared.memberships(), SharedCatalog.INITIAL.databases());
        DatabaseDef main = DatabaseDef.MAIN
                .withAcl(database().acl())
                .withSettings(database().settings())
                .withComment(database().comment());
        return new AccessControl(alone.withDatabase(main.oid(), main), main.oid(), acls);
    }

    /** Like {@link SharedCatalog#rolesOf}, but this database's owner is also a member of {@code pg_database_owner}. */
    public Set<Long> rolesOf(long userId, Predicate<Membership> followed) {
        Set<Long> roles = shared.rolesOf(userId, followed);
        if (roles.contains(database().acl().owner())) {
            roles = new LinkedHashSet<>(roles);
            roles.add(PredefinedRole.DATABASE_OWNER.id());
        }
        return roles;
    }

    /** Returns a copy with another list for an object or for {@link ObjectAddress#DATABASE}. */
    public AccessControl withAcl(ObjectAddress address, Acl acl) {
        if (address.kind() == ObjectKind.DEFAULT_PRIVILEGES) {
            Acl normal = DefaultPrivileges.of(address).normalize(acl);
            return new AccessControl(shared, databaseOid, acls.with(address, normal.explicit() ? normal : null));
        }
        if (address.kind() == ObjectKind.DATABASE) {
            return withShared(shared.withDatabase(database().oid(), database().withAcl(acl)));
        }
        AddressMap<Acl> changed =
                acls.with(address, address.kind().isPart() && acl.entries().isEmpty() ? null : acl);
        if (address.kind().hasRows()) {
            for (ObjectAddress column : columnsWithAcl(address.id())) {
                changed = changed.with(column, acl(column).withOwner(acl.owner()));
            }
        }
        return new AccessControl(shared, databaseOid, changed);
    }

    AccessControl retaining(long id, Predicate<ObjectAddress> exists) {
        return new AccessControl(shared, databaseOid, acls.retaining(id, exists));
    }

    /** The databases are empty if they are the initial ones, and the OID is 0 for the main database. */
    record StoredAccess(
            @Stored(1) SortedMap<Long, UserDef> users,
            @Stored(2) Map<ObjectAddress, Acl> acls,
            @Stored(3) List<Membership> memberships,
            @Stored(4) SortedMap<Long, DatabaseDef> databases,
            @Stored(5) long databaseOid,
            @Stored(6) long version,
            @Stored(7) long lastId)
            implements Supplier<AccessControl> {
        StoredAccess(AccessControl access) {
            this(
                    access.shared.users(),
                    access.acls.toMap(),
                    access.shared.memberships(),
                    access.shared.databases().equals(SharedCatalog.INITIAL.databases())
                            ? new TreeMap<>()
                            : access.shared.databases(),
                    access.databaseOid == DatabaseDef.MAIN.oid() ? 0 : access.databaseOid,
                    access.shared.version(),
                    access.shared.lastId());
        }

        @Override
        public AccessControl get() {
            Map<ObjectAddress, Acl> ofObjects = new HashMap<>(acls);
            Acl ofDatabase =
                    ofObjects.remove(ObjectAddress.DATABASE); // Files without a list of databases have it here.
            AccessControl access = new AccessControl(
                    new SharedCatalog(
                            version,
                            lastId,
                            users,
                            memberships,
                            databases.isEmpty() ? SharedCatalog.INITIAL.databases() : databases),
                    databaseOid == 0 ? DatabaseDef.MAIN.oid() : databaseOid,
                    AddressMap.of(ofObjects));
            return ofDatabase == null ? access : access.withAcl(ObjectAddress.DATABASE, ofDatabase);
        }
    }
}

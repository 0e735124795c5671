package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeOids;

/**
 * The part of a catalog that all databases of a server have in common. Immutable. See docs/internals/server.md.
 *
 * @param version a number that each change increases, which identifies the newest copy
 * @param lastId the highest object ID that a user or a database has ever had
 * @param users the users by ID
 * @param databases the databases by OID
 */
public record SharedCatalog(
        long version,
        long lastId,
        SortedMap<Long, UserDef> users,
        List<Membership> memberships,
        SortedMap<Long, DatabaseDef> databases) {
    static final SharedCatalog INITIAL = new SharedCatalog(
            0, 0, new TreeMap<>(Map.of(UserDef.BUILT_IN.id(), UserDef.BUILT_IN)), List.of(), initialDatabases());

    private static SortedMap<Long, DatabaseDef> initialDatabases() {
        SortedMap<Long, DatabaseDef> databases = new TreeMap<>();
        for (DatabaseDef database : DatabaseDef.INITIAL) {
            databases.put(database.oid(), database);
        }
        return databases;
    }

    public SharedCatalog {
        lastId = Math.max(lastId, Math.max(users.lastKey(), TypeOids.objectIdOf(databases.lastKey())));
    }

    public @Nullable DatabaseDef database(String name) {
        return databases.values().stream()
                .filter(database -> database.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Looks up a database, or throws UNDEFINED_DATABASE. */
    public DatabaseDef requireDatabase(String name) {
        DatabaseDef database = database(name);
        if (database == null) {
            throw new TarnException(ErrorCode.UNDEFINED_DATABASE, "database \"" + name + "\" does not exist");
        }
        return database;
    }

    /** Returns a user, followed by the roles to which a chain of matching memberships leads, nearest first. */
    public Set<Long> rolesOf(long userId, Predicate<Membership> followed) {
        if (memberships.isEmpty() && userId != PredefinedRole.MONITOR.id()) {
            return Set.of(userId);
        }
        Set<Long> roles = new LinkedHashSet<>(List.of(userId));
        for (Set<Long> members = Set.of(userId); !members.isEmpty(); ) {
            Set<Long> reached = new HashSet<>();
            for (Membership grant : memberships) {
                if (members.contains(grant.member()) && followed.test(grant) && roles.add(grant.role())) {
                    reached.add(grant.role());
                }
            }
            members = reached;
        }
        if (roles.contains(PredefinedRole.MONITOR.id())) {
            PredefinedRole.MEMBERSHIPS.forEach(grant -> roles.add(grant.role()));
        }
        return roles;
    }

    /** Returns a copy in which a user is added, replaced or, if it is null, removed. */
    public SharedCatalog withUser(long id, @Nullable UserDef user) {
        return new SharedCatalog(version + 1, lastId, with(users, id, user), memberships, databases);
    }

    /** Returns a copy in which a database is added, replaced or, if it is null, removed. */
    public SharedCatalog withDatabase(long oid, @Nullable DatabaseDef database) {
        return new SharedCatalog(version + 1, lastId, users, memberships, with(databases, oid, database));
    }

    public SharedCatalog withMemberships(List<Membership> changed) {
        return new SharedCatalog(version + 1, lastId, users, List.copyOf(changed), databases);
    }

    public SharedCatalog withVersion(long newVersion, long newLastId) {
        return new SharedCatalog(newVersion, newLastId, users, memberships, databases);
    }

    private static <T> SortedMap<Long, T> with(SortedMap<Long, T> map, long key, @Nullable T value) {
        SortedMap<Long, T> changed = new TreeMap<>(map);
        changed.compute(key, (unused, old) -> value);
        return Collections.unmodifiableSortedMap(changed);
    }
}

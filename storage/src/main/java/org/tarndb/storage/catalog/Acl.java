package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.tarndb.storage.format.Stored;

/**
 * The access control list of an object. Users are identified by ID.
 *
 * @param entries the granted privileges, including the owner's
 * @param explicit whether GRANT or REVOKE has been applied to the object
 */
public record Acl(
        @Stored(1) long owner,
        @Stored(2) List<Entry> entries,
        @Stored(3) boolean explicit) {
    private static final Map<ObjectKind, Acl> INITIAL = new ConcurrentHashMap<>();
    /** One granted privilege. {@code grantable} stands for WITH GRANT OPTION. */
    public record Entry(
            @Stored(1) long grantee,
            @Stored(2) long grantor,
            @Stored(3) Privilege privilege,
            @Stored(4) boolean grantable) {
        /** Returns the same value in every JVM, unlike an enum's hash code. */
        @Override
        public int hashCode() {
            return Long.hashCode(grantee * 31 + grantor) * 31 + privilege.name().hashCode();
        }

        public Entry withGrantable(boolean changed) {
            return new Entry(grantee, grantor, privilege, changed);
        }
    }

    public Acl {
        entries = List.copyOf(entries);
    }

    /** Returns the list of an object that the built-in administrator has just created. */
    public static Acl initial(ObjectKind kind) {
        Acl initial = INITIAL.get(kind);
        if (initial == null) {
            initial = createInitial(kind);
            INITIAL.put(kind, initial);
        }
        return initial;
    }

    private static Acl createInitial(ObjectKind kind) {
        long owner = UserDef.BUILT_IN.id();
        List<Entry> entries = new ArrayList<>();
        if (kind == ObjectKind.DATABASE) {
            entries.add(new Entry(UserDef.PUBLIC_ID, owner, Privilege.TEMPORARY, false));
            entries.add(new Entry(UserDef.PUBLIC_ID, owner, Privilege.CONNECT, false));
        }
        if (kind.isRoutine()) {
            entries.add(new Entry(UserDef.PUBLIC_ID, owner, Privilege.EXECUTE, false));
        }
        for (Privilege privilege : kind.privileges()) {
            entries.add(new Entry(owner, owner, privilege, false));
        }
        return new Acl(owner, entries, false);
    }

    boolean allows(Set<Long> roles, Privilege privilege) {
        for (Entry entry : entries) {
            if (entry.privilege == privilege && (entry.grantee == UserDef.PUBLIC_ID || roles.contains(entry.grantee))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a user has a grant option. The owner always has it. */
    public boolean canGrant(long user, Privilege privilege) {
        return user == owner
                || entries.stream()
                        .anyMatch(entry -> entry.grantable && entry.grantee == user && entry.privilege == privilege);
    }

    /** Returns the users that the list refers to. */
    public Set<Long> users() {
        Set<Long> users = new TreeSet<>(Set.of(owner));
        entries.forEach(entry -> Collections.addAll(users, entry.grantee, entry.grantor));
        users.remove(UserDef.PUBLIC_ID);
        return users;
    }

    public Acl grant(Entry granted) {
        List<Entry> changed = new ArrayList<>(entries);
        if (!Collections.replaceAll(changed, granted.withGrantable(false), granted)
                && !changed.contains(granted.withGrantable(true))) {
            changed.add(granted);
        }
        return new Acl(owner, changed, true);
    }

    /** Removes a privilege or, if the entry is grantable, only its grant option. Dependent privileges remain. */
    public Acl revoke(Entry revoked) {
        List<Entry> changed = new ArrayList<>(entries);
        Collections.replaceAll(changed, revoked.withGrantable(true), revoked.withGrantable(false));
        changed.remove(revoked);
        return new Acl(owner, changed, true);
    }

    /** Removes a user's privileges and those that depend on them. */
    public Acl withoutGrantee(long user) {
        return new Acl(
                        owner,
                        entries.stream()
                                .filter(entry -> entry.grantee != user && entry.grantor != user)
                                .toList(),
                        true)
                .withoutAbandoned(this);
    }

    /**
     * Removes the privileges whose chain of grant options has broken since an earlier version of the list. The chain of
     * a column's privilege may start in the list of its table, which has no effect here, as in PostgreSQL.
     */
    public Acl withoutAbandoned(Acl before) {
        Acl supported = new Acl(owner, List.of(), explicit);
        while (true) {
            Acl known = supported;
            supported = new Acl(
                    owner,
                    entries.stream()
                            .filter(entry -> known.canGrant(entry.grantor, entry.privilege)
                                    || !before.canGrant(entry.grantor, entry.privilege))
                            .toList(),
                    explicit);
            if (supported.equals(known)) {
                return supported;
            }
        }
    }

    /** Returns a copy in which another user replaces the owner, also as a grantee and grantor. */
    public Acl withOwner(long user) {
        if (user == owner) {
            return this;
        }
        Acl changed = new Acl(user, List.of(), explicit);
        for (Entry entry : entries) {
            changed = changed.grant(new Entry(
                    entry.grantee == owner ? user : entry.grantee,
                    entry.grantor == owner ? user : entry.grantor,
                    entry.privilege,
                    entry.grantable));
        }
        return new Acl(user, changed.entries, explicit);
    }
}

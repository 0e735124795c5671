package org.tarndb.storage.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The scope of ALTER DEFAULT PRIVILEGES. Its access control list is stored under an {@linkplain #address address}, like
 * that of an object, and belongs to the role.
 *
 * @param role the creator of the objects
 * @param kind one of {@link #KINDS}
 * @param schema the schema of the objects, or the empty string for the whole database
 */
public record DefaultPrivileges(long role, ObjectKind kind, String schema) {
    /** TABLE includes views, and FUNCTION includes procedures. Addresses store the position in this list. */
    private static final List<ObjectKind> KINDS =
            List.of(ObjectKind.TABLE, ObjectKind.SEQUENCE, ObjectKind.FUNCTION, ObjectKind.SCHEMA);

    private static final int KIND_BITS = 8;

    /** Decodes an address of the kind {@link ObjectKind#DEFAULT_PRIVILEGES}. */
    public static DefaultPrivileges of(ObjectAddress address) {
        return new DefaultPrivileges(
                address.part() >> KIND_BITS, KINDS.get(Math.floorMod(address.part(), 1 << KIND_BITS)), address.name());
    }

    public ObjectAddress address() {
        return new ObjectAddress(ObjectKind.DEFAULT_PRIVILEGES, 0, (role << KIND_BITS) + KINDS.indexOf(kind), schema);
    }

    /** Returns the initial ACL. It is empty for a schema, whose defaults add to the database's. */
    public Acl initial() {
        return schema.isEmpty() ? Acl.initial(kind).withOwner(role) : new Acl(role, List.of(), false);
    }

    /** Returns the list of an object that a role creates. The schema is empty if the object is itself a schema. */
    public static Acl forNewObject(AccessControl access, long role, ObjectKind kind, String schema) {
        ObjectKind group = kind.hasRows() ? ObjectKind.TABLE : kind.isRoutine() ? ObjectKind.FUNCTION : kind;
        if (!KINDS.contains(group)) {
            return Acl.initial(kind).withOwner(role);
        }
        DefaultPrivileges global = new DefaultPrivileges(role, group, "");
        Acl acl = access.acl(global.address());
        for (Acl.Entry entry :
                access.acl(new DefaultPrivileges(role, group, schema).address()).entries()) {
            acl = acl.grant(entry);
        }
        return global.normalize(acl);
    }

    /** Returns the initial list if it has the same entries, and otherwise sorts them by grantee, as PostgreSQL does. */
    Acl normalize(Acl acl) {
        Acl initial = initial();
        return acl.entries().equals(initial.entries())
                        || Set.copyOf(acl.entries()).equals(Set.copyOf(initial.entries()))
                ? initial
                : new Acl(
                        role,
                        acl.entries().stream()
                                .sorted(Comparator.comparingLong(Acl.Entry::grantee))
                                .toList(),
                        true);
    }

    String describe(AccessControl access) {
        return "default privileges on new " + kind.label() + "s belonging to role " + access.nameOf(role)
                + (schema.isEmpty() ? "" : " in schema " + schema);
    }
}

package org.tarndb.storage.catalog;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's predefined roles. They are not stored, and each has the negation of its OID as its user ID. */
public enum PredefinedRole {
    DATABASE_OWNER(6171, true),
    READ_ALL_DATA(6181, true),
    WRITE_ALL_DATA(6182, true),
    MONITOR(3373, true),
    READ_ALL_SETTINGS(3374, true),
    READ_ALL_STATS(3375, true),
    STAT_SCAN_TABLES(3377, true),
    READ_SERVER_FILES(4569, false),
    WRITE_SERVER_FILES(4570, false),
    EXECUTE_SERVER_PROGRAM(4571, false),
    SIGNAL_BACKEND(4200, true),
    CHECKPOINT(4544, true),
    MAINTAIN(6337, true),
    USE_RESERVED_CONNECTIONS(4550, false),
    CREATE_SUBSCRIPTION(6304, false),
    SIGNAL_AUTOVACUUM_WORKER(6392, false);

    /** The roles that {@code pg_monitor} includes. */
    public static final List<Membership> MEMBERSHIPS =
            List.of(READ_ALL_SETTINGS.toMonitor(), READ_ALL_STATS.toMonitor(), STAT_SCAN_TABLES.toMonitor());

    private final int oid;
    private final boolean implemented;

    PredefinedRole(int oid, boolean implemented) {
        this.oid = oid;
        this.implemented = implemented;
    }

    private Membership toMonitor() {
        return new Membership(id(), MONITOR.id(), UserDef.BUILT_IN.id(), false, true, true);
    }

    public static @Nullable PredefinedRole withId(long id) {
        return id >= UserDef.PUBLIC_ID
                ? null
                : Stream.of(values())
                        .filter(role -> role.id() == id)
                        .findFirst()
                        .orElse(null);
    }

    public long id() {
        return -oid;
    }

    /** Returns whether membership has the effect that it has in PostgreSQL. */
    public boolean isImplemented() {
        return implemented;
    }

    public UserDef user() {
        return new UserDef(
                id(),
                "pg_" + name().toLowerCase(Locale.ROOT),
                false,
                false,
                null,
                false,
                false,
                false,
                false,
                false,
                List.of(),
                "");
    }

    /** Returns whether one of some roles has a privilege on all objects of a kind. */
    static boolean allows(Set<Long> roles, ObjectKind kind, Privilege privilege) {
        boolean writes = roles.contains(WRITE_ALL_DATA.id());
        boolean reads = roles.contains(READ_ALL_DATA.id());
        return switch (privilege) {
            case USAGE -> kind == ObjectKind.SCHEMA && (reads || writes);
            case SELECT -> reads;
            case INSERT, UPDATE, DELETE -> writes;
            case MAINTAIN -> roles.contains(MAINTAIN.id());
            default -> false;
        };
    }
}

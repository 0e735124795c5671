package org.tarndb.storage.catalog;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * A database user.
 *
 * @param id the object ID, which survives renames and is never reused
 * @param administrator whether the user bypasses all privilege checks, like a PostgreSQL superuser
 * @param verifier the SCRAM-SHA-256 verifier of the password in PostgreSQL's format, or null
 * @param noInherit whether the user's new memberships omit INHERIT by default
 */
public record UserDef(
        @Stored(1) long id,
        @Stored(2) String name,
        @Stored(3) boolean administrator,
        @Stored(4) boolean canLogIn,
        @Stored(value = 5, nullable = true) @Nullable String verifier,
        @Stored(6) boolean createsDatabases,
        @Stored(7) boolean createsRoles,
        @Stored(8) boolean noInherit) {
    /** The administrator of a new database. It cannot be dropped, renamed or demoted. */
    public static final UserDef BUILT_IN = new UserDef(0, "tarn", true, true, null, true, true, false);
    /** The ID of the grantee PUBLIC, which stands for all users. */
    public static final long PUBLIC_ID = -1;

    public boolean isBuiltIn() {
        return id == BUILT_IN.id;
    }

    /** Returns only the name, so that the verifier cannot reach a log. */
    @Override
    public String toString() {
        return name;
    }
}

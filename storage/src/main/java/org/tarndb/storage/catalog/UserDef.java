package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * A database user.
 *
 * @param id the object ID, which survives renames and is never reused
 * @param administrator whether the user bypasses all privilege checks, like a PostgreSQL superuser
 * @param verifier the SCRAM-SHA-256 verifier of the password in PostgreSQL's format, or null
 * @param noInherit whether the user's new memberships omit INHERIT by default
 * @param replicates whether the user may use replication slots
 * @param settings the configuration parameters that the user's sessions start with
 * @param comment the comment, or the empty string
 */
public record UserDef(
        @Stored(1) long id,
        @Stored(2) String name,
        @Stored(3) boolean administrator,
        @Stored(4) boolean canLogIn,
        @Stored(value = 5, nullable = true) @Nullable String verifier,
        @Stored(6) boolean createsDatabases,
        @Stored(7) boolean createsRoles,
        @Stored(8) boolean noInherit,
        @Stored(30) boolean bypassesRowSecurity,
        @Stored(102) boolean replicates,
        @Stored(9) List<Setting> settings,
        @Stored(10) String comment) {
    /** The administrator of a new database. It cannot be dropped, renamed or demoted. */
    public static final UserDef BUILT_IN =
            new UserDef(0, "tarn", true, true, null, true, true, false, false, false, List.of(), "");
    /** The ID of the grantee PUBLIC, which stands for all users. */
    public static final long PUBLIC_ID = -1;

    /** The default of a parameter in the database with an OID or, for 0, in all databases. */
    public record Setting(
            @Stored(1) long database,
            @Stored(2) String name,
            @Stored(3) String value) {}

    public UserDef {
        settings = List.copyOf(settings);
    }

    /** Returns the settings for one database or, for 0, those that apply to all databases. */
    public SortedMap<String, String> settingsIn(long database) {
        SortedMap<String, String> found = new TreeMap<>();
        for (Setting setting : settings) {
            if (setting.database == database) {
                found.put(setting.name, setting.value);
            }
        }
        return found;
    }

    public UserDef withSettings(long database, SortedMap<String, String> changed) {
        List<Setting> all = new ArrayList<>(settings);
        all.removeIf(setting -> setting.database == database);
        changed.forEach((key, value) -> all.add(new Setting(database, key, value)));
        return with(all, comment);
    }

    public UserDef withComment(String changed) {
        return with(settings, changed);
    }

    private UserDef with(List<Setting> newSettings, String newComment) {
        return new UserDef(
                id,
                name,
                administrator,
                canLogIn,
                verifier,
                createsDatabases,
                createsRoles,
                noInherit,
                bypassesRowSecurity,
                replicates,
                newSettings,
                newComment);
    }

    public boolean isBuiltIn() {
        return id == BUILT_IN.id;
    }

    /** Returns only the name, so that the verifier cannot reach a log. */
    @Override
    public String toString() {
        return name;
    }
}

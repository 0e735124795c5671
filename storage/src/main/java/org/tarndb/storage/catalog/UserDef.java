package org.tarndb.storage.catalog;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.ByteReader;
import org.tarndb.storage.codec.ByteWriter;

/**
 * A database user.
 *
 * @param id the object ID, which survives renames and is never reused
 * @param administrator whether the user bypasses all privilege checks, like a PostgreSQL superuser
 * @param verifier the SCRAM-SHA-256 verifier of the password in PostgreSQL's format, or null
 */
public record UserDef(
        long id,
        String name,
        boolean administrator,
        boolean canLogIn,
        @Nullable String verifier) {
    /** The administrator of a new database. It cannot be dropped, renamed or demoted. */
    public static final UserDef BUILT_IN = new UserDef(0, "tarn", true, true, null);
    /** The ID of the grantee PUBLIC, which stands for all users. */
    public static final long PUBLIC_ID = -1;

    public boolean isBuiltIn() {
        return id == BUILT_IN.id;
    }

    public void write(ByteWriter writer) {
        CatalogCodec.writeOptional(
                writer.putVarint(id).putString(name).putBoolean(administrator).putBoolean(canLogIn), verifier);
    }

    public static UserDef read(ByteReader reader) {
        return new UserDef(
                reader.getVarint(),
                reader.getString(),
                reader.getBoolean(),
                reader.getBoolean(),
                CatalogCodec.readOptional(reader));
    }

    /** Returns only the name, so that the verifier cannot reach a log. */
    @Override
    public String toString() {
        return name;
    }
}

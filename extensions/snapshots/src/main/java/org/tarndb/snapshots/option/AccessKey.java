package org.tarndb.snapshots.option;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Static credentials for an AWS-compatible service. */
public record AccessKey(String id, String secret) {
    public static final String ID_OPTION = "access_key_id";
    public static final String SECRET_OPTION = "secret_access_key";

    /** Reads the key from a store's options. Returns null if they have none. */
    public static @Nullable AccessKey of(Map<String, String> options) {
        String id = options.get(ID_OPTION);
        String secret = options.get(SECRET_OPTION);
        if (id == null && secret == null) {
            return null;
        }
        if (id == null || id.isBlank() || secret == null || secret.isBlank()) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "options \"" + ID_OPTION + "\" and \"" + SECRET_OPTION + "\" must be specified together");
        }
        return new AccessKey(id, secret);
    }

    /** Returns the ID and omits the secret. */
    @Override
    public String toString() {
        return id;
    }
}

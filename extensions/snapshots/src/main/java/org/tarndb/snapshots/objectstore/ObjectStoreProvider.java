package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.TarnException;

/** An object store plugin, discovered with {@link java.util.ServiceLoader}. Implementations must be thread-safe. */
public interface ObjectStoreProvider {
    /** Returns the supported URI schemes, in lower case. */
    Set<String> schemes();

    /**
     * Validates a location and its options without connecting.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if {@link #open} would reject them
     */
    void check(URI location, Map<String, String> options);

    /**
     * Opens a store. It need not connect or probe the store; {@link ObjectStores} does that.
     *
     * @param location a URI with a supported scheme and no user info, query or fragment
     * @param options the provider-specific options, keyed by lower-case name
     * @param env the source of local files, time and randomness
     * @throws TarnException INVALID_PARAMETER_VALUE if the location or an option is invalid
     */
    ObjectStore open(URI location, Map<String, String> options, Env env) throws IOException;
}

package org.tarndb.snapshots.objectstore;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.tarndb.storage.env.Env;

/**
 * A one-hour cache of the stores that passed {@link PutIfAbsentProbe}. A probe takes several requests, which is
 * expensive compared with publishing a small change. Thread-safe.
 */
public final class ProbeCache {
    private record Store(URI location, Map<String, String> options) {}

    private final Env env;
    private final Cache<Store, Boolean> passed;

    public ProbeCache(Env env) {
        this.env = env;
        this.passed = Caffeine.newBuilder()
                .executor(Runnable::run)
                .ticker(env.clock()::nanoTime)
                .expireAfterWrite(Duration.ofHours(1))
                .build();
    }

    /**
     * Probes a store unless it passed within the last hour.
     *
     * @param prefix a key prefix under which the caller may write
     * @param options the options that the store was opened with
     * @throws IOException if the store is unreachable
     * @throws org.tarndb.storage.error.TarnException OBJECT_STORE_UNSAFE if the probe fails
     */
    public void check(ObjectStore store, String prefix, Map<String, String> options) throws IOException {
        Store key = new Store(store.location(), Map.copyOf(options));
        // Cache.get(key, loader) would wait for another caller's probe, and that wait cannot be canceled.
        if (passed.getIfPresent(key) == null) {
            PutIfAbsentProbe.check(store, prefix, env.entropy());
            passed.put(key, true);
        }
    }
}

package org.tarndb.cli.snapshots;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.snapshots.KillPoint.Event;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStoreProvider;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.storage.env.Env;

/**
 * An object store wrapper that halts the JVM at a {@link KillPoint}. As with SIGKILL, no cleanup code runs. A location
 * selects the wrapper with a scheme prefix, as in {@code crash+file:///tmp/tables}. Thread-safe.
 */
public final class CrashingObjectStore implements ObjectStore {
    static final String SCHEME_PREFIX = "crash+";
    static final int EXIT_CODE = 99;

    private static volatile @Nullable KillPoint killPoint;

    private final ObjectStore delegate;

    private CrashingObjectStore(ObjectStore delegate) {
        this.delegate = delegate;
    }

    static void crashAt(KillPoint point) {
        killPoint = point;
    }

    private static void haltIfKillPoint(Event event, String key) {
        KillPoint point = killPoint;
        if (point != null && point.matches(event, key)) {
            Runtime.getRuntime().halt(EXIT_CODE);
        }
    }

    private interface Put<T> {
        T run() throws IOException;
    }

    private static <T> T intercept(String key, Put<T> put) throws IOException {
        haltIfKillPoint(Event.BEFORE_PUT, key);
        T result = put.run();
        haltIfKillPoint(Event.AFTER_PUT, key);
        return result;
    }

    @Override
    public ObjectInfo put(String key, byte[] content) throws IOException {
        return intercept(key, () -> delegate.put(key, content));
    }

    @Override
    public ObjectInfo putFile(String key, Path file) throws IOException {
        return intercept(key, () -> delegate.putFile(key, file));
    }

    @Override
    public Optional<ObjectInfo> putIfAbsent(String key, byte[] content) throws IOException {
        return intercept(key, () -> delegate.putIfAbsent(key, content));
    }

    @Override
    public void delete(String key) throws IOException {
        haltIfKillPoint(Event.BEFORE_DELETE, key);
        delegate.delete(key);
    }

    @Override
    public URI location() {
        return delegate.location();
    }

    @Override
    public Optional<ObjectInfo> head(String key) throws IOException {
        return delegate.head(key);
    }

    @Override
    public byte[] get(String key) throws IOException {
        return delegate.get(key);
    }

    @Override
    public ObjectReader open(String key) throws IOException {
        return delegate.open(key);
    }

    @Override
    public List<ObjectInfo> list(String prefix) throws IOException {
        return delegate.list(prefix);
    }

    @Override
    public void close() {
        delegate.close();
    }

    /** The service provider for the prefixed schemes. */
    public static final class Provider implements ObjectStoreProvider {
        @Override
        public Set<String> schemes() {
            return Set.of(SCHEME_PREFIX + "file", SCHEME_PREFIX + "s3");
        }

        @Override
        public void check(URI location, Map<String, String> options) {
            ObjectStores.check(removePrefix(location), options);
        }

        @Override
        public ObjectStore open(URI location, Map<String, String> options, Env env) throws IOException {
            return new CrashingObjectStore(ObjectStores.open(removePrefix(location), options, env));
        }

        private static URI removePrefix(URI location) {
            return URI.create(location.toString().substring(SCHEME_PREFIX.length()));
        }
    }
}

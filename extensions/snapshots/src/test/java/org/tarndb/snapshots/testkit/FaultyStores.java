package org.tarndb.snapshots.testkit;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifeststore.ManifestStoreProvider;
import org.tarndb.snapshots.manifeststore.ManifestStores;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStoreProvider;
import org.tarndb.snapshots.objectstore.ObjectStores;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;

/**
 * Fault-injecting stores for SQL tests. Prefix a location with {@code faulty-} or a manifest store with {@code test:}
 * to apply the faults set by {@link #use}.
 *
 * <p>Files are not synced, because these tests simulate process crashes rather than power failures. The state is
 * global, so tests must not run concurrently in one JVM.
 */
public final class FaultyStores {
    private static final String PREFIX = "faulty-";

    private static volatile StoreFaults current = new ScriptedFaults();

    private static final AtomicInteger OPEN = new AtomicInteger();

    private FaultyStores() {}

    /** Returns the number of open object stores. */
    public static int openObjects() {
        return OPEN.get();
    }

    /** Delegates to the current faults, because cached stores outlive a call to {@link #use}. */
    private static final StoreFaults CURRENT = new StoreFaults() {
        @Override
        public void before(StoreCall call) throws IOException {
            current.before(call);
        }

        @Override
        public void after(StoreCall call) throws IOException {
            current.after(call);
        }
    };

    /** Sets the faults for all subsequent store calls. */
    public static void use(StoreFaults faults) {
        current = faults;
    }

    private static Env withoutSync(Env env) {
        FileSystem files = UnsyncedFileSystem.of(env.files());
        return new Env(files, env.clock(), env.waits(), env.threads(), env.entropy(), env.processors());
    }

    /** The provider of the {@code faulty-file} and {@code faulty-s3} schemes. */
    public static final class Objects implements ObjectStoreProvider {
        @Override
        public Set<String> schemes() {
            return Set.of(PREFIX + "file", PREFIX + "s3");
        }

        @Override
        public void check(URI location, Map<String, String> options) {
            ObjectStores.check(inner(location), options);
        }

        @Override
        public ObjectStore open(URI location, Map<String, String> options, Env env) throws IOException {
            OPEN.incrementAndGet();
            return new ForwardingObjectStore(new FaultyObjectStore(
                    ObjectStores.openToRead(inner(location), options, withoutSync(env)), CURRENT)) {
                @Override
                public void close() {
                    OPEN.decrementAndGet();
                    super.close();
                }
            };
        }

        private static URI inner(URI location) {
            return URI.create(location.toString().substring(PREFIX.length()));
        }
    }

    /** The provider of {@code test:} manifest stores. */
    public static final class Manifests implements ManifestStoreProvider {
        @Override
        public String kind() {
            return "test";
        }

        @Override
        public ExternalManifestStore open(String address, Env env) throws IOException {
            return new FaultyManifestStore(ManifestStores.open(address, withoutSync(env)), CURRENT);
        }
    }
}

package org.tarndb.snapshots.provider;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.env.Waits;

/**
 * A reference-counted cache of open resources. Thread-safe.
 *
 * <p>Callers with equal keys share a resource, which is never closed while it is leased. A sweeper thread, running only
 * while there are idle resources, closes them after one minute. A resource is not leased again once it is an hour old,
 * so the checks made when opening it are repeated periodically.
 *
 * @param <K> the key type
 * @param <R> the resource type, which must be thread-safe
 */
final class ResourceCache<K, R> implements AutoCloseable {
    static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);
    static final long MAX_AGE_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Env env;
    private final ThreadScope threads;
    private final Consumer<R> closer;

    @GuardedBy("this")
    private final Map<K, Entry<R>> entries = new HashMap<>();

    @GuardedBy("this")
    private boolean sweeping;

    @GuardedBy("this")
    private boolean closed;

    private final Signal shutdown = new Signal();

    ResourceCache(Env env, Consumer<R> closer) {
        this.env = env;
        this.threads = new ThreadScope(env);
        this.closer = closer;
    }

    @FunctionalInterface
    interface Opener<R> {
        R open() throws IOException;
    }

    /** A reference that keeps a resource open. */
    interface Lease<R> extends AutoCloseable {
        R get();

        /** Releases the reference. Idempotent. */
        @Override
        void close();
    }

    private static final class Entry<R> {
        private final R resource;
        private final long openedNanos;
        private int users;
        private long idleSinceNanos;

        Entry(R resource, long nowNanos) {
            this.resource = resource;
            this.openedNanos = nowNanos;
        }
    }

    /** Leases a resource, opening it if necessary. Opening does not block other callers. */
    Lease<R> acquire(K key, Opener<R> opener) throws IOException {
        Entry<R> entry = find(key);
        return new CachedLease(key, entry != null ? entry : add(key, opener.open()));
    }

    private @Nullable Entry<R> find(K key) {
        Entry<R> old = null;
        synchronized (this) {
            Entry<R> entry = entries.get(key);
            if (entry == null) {
                return null;
            }
            if (env.clock().nanoTime() - entry.openedNanos < MAX_AGE_NANOS) {
                entry.users++;
                return entry;
            }
            entries.remove(key);
            old = entry.users == 0 ? entry : null;
        }
        if (old != null) {
            closer.accept(old.resource);
        }
        return null;
    }

    /** Registers a new resource. If another thread registered one first, this one is used once and then closed. */
    private synchronized Entry<R> add(K key, R resource) {
        Entry<R> entry = new Entry<>(resource, env.clock().nanoTime());
        entry.users = 1;
        if (!closed) {
            entries.putIfAbsent(key, entry);
        }
        return entry;
    }

    private void release(K key, Entry<R> entry) {
        synchronized (this) {
            entry.users--;
            if (entry.users > 0) {
                return;
            }
            entry.idleSinceNanos = env.clock().nanoTime();
            if (entries.get(key) == entry && ensureSweeper()) {
                return;
            }
            entries.remove(key, entry);
        }
        closer.accept(entry.resource);
    }

    /** Starts the sweeper if necessary. Returns false if no thread could be started. */
    @GuardedBy("this")
    private boolean ensureSweeper() {
        if (!sweeping) {
            try {
                threads.start("tarn-store-cache-sweeper", this::sweep);
                sweeping = true;
            } catch (OutOfMemoryError e) {
                return false;
            }
        }
        return true;
    }

    private void sweep() {
        for (long next; (next = closeIdle()) != Waits.NO_DEADLINE; ) {
            env.waits().awaitUninterruptibly(shutdown, next);
        }
    }

    /** Closes expired resources and returns the next expiry time, or {@link Waits#NO_DEADLINE} if none is idle. */
    private long closeIdle() {
        List<R> idle = new ArrayList<>();
        long next = Waits.NO_DEADLINE;
        synchronized (this) {
            long now = env.clock().nanoTime();
            for (Iterator<Entry<R>> iterator = entries.values().iterator(); iterator.hasNext(); ) {
                Entry<R> entry = iterator.next();
                if (entry.users > 0) {
                    continue;
                }
                long remainingNanos = entry.idleSinceNanos + IDLE_NANOS - now;
                if (remainingNanos <= 0) {
                    idle.add(entry.resource);
                    iterator.remove();
                } else if (next == Waits.NO_DEADLINE || remainingNanos < next - now) {
                    next = now + remainingNanos;
                }
            }
            sweeping = next != Waits.NO_DEADLINE;
        }
        idle.forEach(closer);
        return next;
    }

    /** Closes idle resources now and leased ones on release. Resources opened later are not cached. */
    @Override
    public void close() {
        List<R> idle = new ArrayList<>();
        synchronized (this) {
            closed = true;
            for (Entry<R> entry : entries.values()) {
                if (entry.users == 0) {
                    idle.add(entry.resource);
                }
            }
            entries.clear();
        }
        shutdown.set();
        threads.join();
        idle.forEach(closer);
    }

    private final class CachedLease implements Lease<R> {
        private final K key;
        private final Entry<R> entry;
        private boolean released;

        CachedLease(K key, Entry<R> entry) {
            this.key = key;
            this.entry = entry;
        }

        @Override
        public R get() {
            return entry.resource;
        }

        @Override
        public void close() {
            if (!released) {
                released = true;
                release(key, entry);
            }
        }
    }
}

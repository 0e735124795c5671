package org.tarndb.snapshots.provider;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.ManualClock;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;

class ResourceCacheTest {
    private final ManualClock clock = new ManualClock();
    /** The bodies of started threads, which the test runs manually. Waiting runs one, and advances the clock. */
    private final Deque<Runnable> threads = new ArrayDeque<>();

    private final List<String> closed = new ArrayList<>();
    private int opened;
    private final ResourceCache<String, String> cache = new ResourceCache<>(env(), closed::add);

    private Env env() {
        Env system = Env.system();
        Threads deferredThreads = (name, body) -> {
            Signal ended = new Signal();
            threads.add(() -> {
                body.run();
                ended.set();
            });
            return () -> ended;
        };
        Waits advancingWaits = (signal, deadlineNanos) -> {
            if (!threads.isEmpty()) {
                threads.remove().run();
            }
            clock.advanceNanos(deadlineNanos - clock.nanoTime());
            return signal.isSet();
        };
        return new Env(system.files(), clock, advancingWaits, deferredThreads, system.entropy(), system.processors());
    }

    private ResourceCache.Lease<String> acquire(String key) throws IOException {
        return cache.acquire(key, () -> key + ++opened);
    }

    @Test
    void reusesResourceWithinIdleTimeout() throws IOException {
        try (ResourceCache.Lease<String> first = acquire("a");
                ResourceCache.Lease<String> second = acquire("a");
                ResourceCache.Lease<String> other = acquire("b")) {
            assertEquals("a1", first.get());
            assertEquals("a1", second.get());
            assertEquals("b2", other.get());
        }
        clock.advanceNanos(ResourceCache.IDLE_NANOS - 1);
        try (ResourceCache.Lease<String> next = acquire("a")) {
            assertEquals("a1", next.get());
        }
        assertEquals(List.of(), closed);
    }

    @Test
    void closesIdleResource() throws IOException {
        ResourceCache.Lease<String> used = acquire("used");
        acquire("idle").close();
        assertEquals(1, threads.size());
        threads.remove().run();
        assertEquals(List.of("idle2"), closed);
        used.close();
        used.close();
        assertEquals(1, threads.size(), "the sweeper restarts when a resource becomes idle");
        threads.remove().run();
        assertEquals(List.of("idle2", "used1"), closed);
    }

    @Test
    void reopensResourceAfterMaxAge() throws IOException {
        ResourceCache.Lease<String> old = acquire("a");
        clock.advanceNanos(ResourceCache.MAX_AGE_NANOS);
        try (ResourceCache.Lease<String> reopened = acquire("a")) {
            assertEquals("a2", reopened.get());
            assertEquals(List.of(), closed);
            old.close();
            assertEquals(List.of("a1"), closed);
        }
        clock.advanceNanos(ResourceCache.MAX_AGE_NANOS);
        acquire("a").close();
        assertEquals(List.of("a1", "a2"), closed);
    }

    @Test
    void closeReleasesResourcesAndDisablesCaching() throws IOException {
        ResourceCache.Lease<String> used = acquire("used");
        acquire("idle").close();
        cache.close();
        assertEquals(0, threads.size(), "close waits for the sweeper");
        assertEquals(List.of("idle2"), closed);
        used.close();
        acquire("late").close();
        assertEquals(List.of("idle2", "used1", "late3"), closed);
    }

    @Test
    void doesNotCacheOpenFailure() throws IOException {
        try (ResourceCache.Lease<String> failed = cache.acquire("a", () -> {
            throw new IOException("not now");
        })) {
            assertEquals("never", failed.get());
        } catch (IOException e) {
            assertEquals("not now", e.getMessage());
        }
        try (ResourceCache.Lease<String> next = acquire("a")) {
            assertEquals("a1", next.get());
        }
    }
}

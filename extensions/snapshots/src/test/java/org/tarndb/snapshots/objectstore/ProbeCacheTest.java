package org.tarndb.snapshots.objectstore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.ManualClock;

/** Detects each probe by the directory that it creates in a local store. */
class ProbeCacheTest {
    @TempDir
    Path directory;

    private final ManualClock clock = new ManualClock();
    private final Env system = Env.system();
    private final Env env =
            new Env(system.files(), clock, system.waits(), system.threads(), system.entropy(), system.processors());
    private final ProbeCache probes = new ProbeCache(env);

    private boolean isProbed(String name) throws IOException {
        Path root = directory.resolve(name);
        probes.check(new LocalObjectStore(env, root), "", Map.of());
        return Files.deleteIfExists(root);
    }

    @Test
    void probesEachStoreOncePerHour() throws IOException {
        assertEquals(true, isProbed("a"));
        assertEquals(false, isProbed("a"));
        assertEquals(true, isProbed("b"), "another store");
        clock.advanceNanos(Duration.ofMinutes(59).toNanos());
        assertEquals(false, isProbed("a"));
        clock.advanceNanos(Duration.ofMinutes(1).toNanos());
        assertEquals(true, isProbed("a"));
        assertEquals(false, isProbed("a"));
    }
}

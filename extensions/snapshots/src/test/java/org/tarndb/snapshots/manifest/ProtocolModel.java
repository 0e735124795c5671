package org.tarndb.snapshots.manifest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.testkit.FaultyManifestStore;
import org.tarndb.snapshots.testkit.FaultyObjectStore;
import org.tarndb.snapshots.testkit.MemoryManifestStore;
import org.tarndb.snapshots.testkit.MemoryObjectStore;
import org.tarndb.snapshots.testkit.ProtocolFixture;
import org.tarndb.snapshots.testkit.StoreCall;
import org.tarndb.snapshots.testkit.StoreFaults;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.DeterministicScheduler;

/**
 * A randomized simulation of writers, readers, orphan collection and expiry on one table, with injected failures, lost
 * responses and crashes.
 *
 * <p>Each version appends one ID to the history. A successful commit must appear exactly once, a failed one never, and
 * one with an unknown outcome at most once. These invariants are checked before every store call:
 *
 * <ul>
 *   <li>M1: the object store is at most one version behind the manifest store.
 *   <li>M2: the predecessor of a claimed version exists.
 *   <li>M3: a pending manifest exists at its staging path or its final path.
 *   <li>M4: the content of a version never changes.
 * </ul>
 */
final class ProtocolModel {
    private static final Duration AGE = Duration.ofDays(7);
    private static final List<ErrorCode> OUTAGES =
            List.of(ErrorCode.OBJECT_STORE_FAILED, ErrorCode.MANIFEST_STORE_FAILED);

    private final Random random;
    private final ManifestNaming naming;
    private final DeterministicScheduler scheduler;
    private final MemoryObjectStore objects;
    private final MemoryManifestStore rows = new MemoryManifestStore();

    private final Set<String> published = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private final List<List<String>> contents = new ArrayList<>();
    private int faultPercent;
    private int crashPermille;
    private int crashes;
    private int unknown;

    ProtocolModel(long seed) {
        this.random = new Random(seed);
        List<ManifestNaming> schemes = ManifestNaming.all();
        this.naming = schemes.get(random.nextInt(schemes.size()));
        this.scheduler = new DeterministicScheduler(seed);
        this.objects = new MemoryObjectStore(scheduler);
    }

    /** A simulated process that may crash at any store call. */
    private final class Process implements StoreFaults {
        final ManifestTable table = new ManifestTable("t", new FaultyObjectStore(objects, this), "t/", naming);
        final ManifestLog log;
        final Env env;
        private boolean dead;
        private boolean injectFault;

        Process() {
            Random processRandom = new Random(random.nextLong());
            env = new Env(FileSystem.local(), scheduler, scheduler, scheduler, processRandom::nextLong);
            log = new ExternalManifestLog(
                    new FaultyManifestStore(rows, this), env.entropy(), (table, version, step, cause) -> {});
        }

        @Override
        public void before(StoreCall call) throws IOException {
            scheduler.yieldTurn();
            if (dead) {
                throw new AssertionError("a dead process calls " + call);
            }
            checkInvariants();
            if (random.nextInt(1000) < crashPermille) {
                crashes++;
                dead = true;
                throw new ProcessCrash();
            }
            injectFault = random.nextInt(100) < (call.operation().isWrite() ? 4 * faultPercent : faultPercent);
            if (injectFault && random.nextBoolean()) {
                injectFault = false;
                throw new IOException("injected failure: " + call);
            }
        }

        @Override
        public void after(StoreCall call) throws IOException {
            if (injectFault) {
                throw new IOException("injected lost response: " + call);
            }
        }
    }

    /** A simulated crash. It is an Error so that the protocol does not catch it. */
    private static final class ProcessCrash extends Error {
        private static final long serialVersionUID = 1L;
    }

    private interface Work {
        void run(Process process);
    }

    private void start(String name, int times, Work work) {
        Process process = new Process();
        scheduler.actor(name, () -> {
            for (int i = 0; i < times && !process.dead; i++) {
                try {
                    work.run(process);
                } catch (ProcessCrash e) {
                    return;
                } catch (TarnException e) {
                    assertTrue(OUTAGES.contains(e.code()) && faultPercent > 0, () -> name + ": " + e);
                }
            }
        });
    }

    /** Runs two rounds with faults and one without, a week apart, and verifies the final state. */
    void run() throws IOException {
        try {
            for (int round = 0; round < 3; round++) {
                faultPercent = round == 2 ? 0 : random.nextInt(3) * 3;
                crashPermille = round == 2 ? 0 : random.nextInt(3) * 12;
                startAll(round);
                scheduler.runAll();
                scheduler.advance(AGE.plusHours(1).toNanos());
            }
            checkFinalState();
        } finally {
            scheduler.close();
        }
    }

    private void startAll(int round) {
        for (int writer = 0; writer < 3; writer++) {
            String name = "r" + round + "w" + writer;
            int[] next = {0};
            start(name, 3, process -> write(process, name + "-" + next[0]++));
        }
        start("reader", 6, this::read);
        start("reader of versions", 6, this::readVersion);
        start("collector", 2, this::collect);
        start(
                "expiry",
                2,
                process ->
                        new VersionExpiry(process.log, scheduler).expire(process.table, 2, Duration.ZERO, Set.of(1L)));
    }

    private void write(Process process, String id) {
        CommitLoop loop = new CommitLoop(process.log, process.env, CommitLoop.Limits.DEFAULT);
        try {
            loop.commit(
                    List.of(process.table),
                    latest -> {
                        List<String> ids = new ArrayList<>(latest.get(0)
                                .map(manifest -> ProtocolFixture.ids(manifest.content()))
                                .orElse(List.of()));
                        ids.add(id);
                        return List.of(ProtocolFixture.manifest(ids));
                    },
                    new Cancellation());
            published.add(id);
        } catch (TarnException e) {
            if (e.code() == ErrorCode.PUBLICATION_OUTCOME_UNKNOWN) {
                unknown++;
            } else {
                failed.add(id);
                throw e;
            }
        }
    }

    /** Asserts that a read sees every commit that completed before it started. */
    private void read(Process process) {
        Set<String> before = new HashSet<>(published);
        List<String> ids = ids(
                process, process.log.getLatestManifestLocation(process.table).orElse(null));
        assertTrue(ids.containsAll(before), () -> ids + " lacks some of " + before);
    }

    /** Reads a random version. One that is being expired may briefly have a row but no manifest. */
    private void readVersion(Process process) {
        long version = 1 + random.nextInt(contents.size() + 2);
        try {
            process.log
                    .getManifestLocation(process.table, version)
                    .ifPresent(location -> assertEquals(version, location.version()));
        } catch (TarnException e) {
            boolean old = e.code() == ErrorCode.SNAPSHOT_NOT_FOUND && version < contents.size();
            if (!old) {
                throw e;
            }
        }
    }

    private static List<String> ids(Process process, @Nullable ManifestLocation location) {
        if (location == null) {
            return List.of();
        }
        try {
            return ProtocolFixture.ids(process.log.read(process.table, location).content());
        } catch (TarnException e) {
            if (e.code() == ErrorCode.SNAPSHOT_NOT_FOUND) { // expired concurrently
                return ids(
                        process,
                        process.log.getLatestManifestLocation(process.table).orElse(null));
            }
            throw e;
        }
    }

    private void collect(Process process) {
        OrphanCollector collector = new OrphanCollector(process.log, scheduler, (table, version, step, cause) -> {});
        collector.collectAll(process.table, path -> false, Set::of, AGE);
    }

    // The checks below bypass fault injection.

    private void checkInvariants() throws IOException {
        long highest = 0;
        for (ObjectInfo object : objects.list("t/")) {
            OptionalLong version = naming.versionOf(object.key().substring(2));
            if (version.isPresent()) {
                highest = Math.max(highest, version.getAsLong());
                checkContent(version.getAsLong(), ProtocolFixture.ids(objects.get(object.key())));
            }
        }
        long latest = rows.getLatestVersion("t").map(ManifestRow::version).orElse(0L);
        assertTrue(highest == latest || highest == latest - 1, "M1: row " + latest + ", object " + highest);
        boolean predecessor =
                latest < 2 || objects.head("t/" + naming.finalPath(latest - 1)).isPresent();
        assertTrue(predecessor, "M2: version " + latest + " is claimed, but its predecessor is missing");
        for (ManifestRow row : rows.list("t")) {
            boolean exists = objects.head("t/" + row.path()).isPresent()
                    || objects.head("t/" + naming.finalPath(row.version())).isPresent();
            assertTrue(exists || row.version() < latest - 1, "M3: missing manifest for " + row);
        }
    }

    private void checkContent(long version, List<String> ids) {
        assertEquals(version, ids.size(), () -> "version " + version + " is " + ids);
        while (contents.size() < version) {
            contents.add(List.of());
        }
        List<String> before = contents.get((int) version - 1);
        assertTrue(before.isEmpty() || before.equals(ids), () -> "M4: " + before + " became " + ids);
        contents.set((int) version - 1, ids);
    }

    private void checkFinalState() throws IOException {
        checkInvariants();
        long latest = rows.getLatestVersion("t").orElseThrow().version();
        List<String> history = contents.get((int) latest - 1);
        assertEquals(latest, contents.size());
        for (int version = 1; version <= latest; version++) {
            List<String> content = contents.get(version - 1);
            assertTrue(content.isEmpty() || content.equals(history.subList(0, version)), () -> "forked: " + content);
        }
        assertEquals(history.size(), new HashSet<>(history).size(), () -> "duplicate commit: " + history);
        assertTrue(history.containsAll(published), () -> "lost: " + published + " in " + history);
        assertTrue(
                Collections.disjoint(history, failed), () -> "failed commit is visible: " + failed + " in " + history);
        checkNoStagingObjectsRemain();
    }

    /** Asserts that orphan collection removes all remaining staging objects. */
    private void checkNoStagingObjectsRemain() throws IOException {
        ManifestTable table = new ManifestTable("t", objects, "t/", naming);
        ManifestLog log = new ExternalManifestLog(rows, () -> 1, (t, version, step, cause) -> {
            throw new AssertionError(step.toString(), cause);
        });
        for (ManifestRow row : rows.list("t")) {
            log.getManifestLocation(table, row.version());
        }
        new OrphanCollector(log, scheduler, (t, version, step, cause) -> {})
                .collectAll(table, path -> false, Set::of, AGE);
        for (ObjectInfo object : objects.list("t/")) {
            assertEquals(
                    OptionalLong.empty(), naming.stagedVersionOf(object.key().substring(2)), object::toString);
        }
    }

    int crashes() {
        return crashes;
    }

    int unknown() {
        return unknown;
    }

    int published() {
        return published.size();
    }

    int failed() {
        return failed.size();
    }
}

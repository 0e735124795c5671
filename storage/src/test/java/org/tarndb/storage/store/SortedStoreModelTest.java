package org.tarndb.storage.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.storage.store.StoreFixture.key;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.run.BlockCache;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.run.RunDirectory;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;

/** Compares stores with sorted maps while edits, rollbacks, dumps and compaction steps interleave at random. */
class SortedStoreModelTest {
    private static final Path DIRECTORY = Path.of("/db").toAbsolutePath();
    private static final int KEYS = 1500;

    private record Version(SortedStore store, NavigableMap<byte[], byte[]> model) {}

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final RunDirectory directory = new RunDirectory(files, DIRECTORY, null, new BlockCache(64 << 10));
    private final StoreSpace space = new StoreSpace(directory, () -> null, 16 << 10);
    private final Random random = new Random(0);
    private final List<Version> versions =
            new ArrayList<>(List.of(new Version(SortedStore.empty(), StoreFixture.newMap())));
    private final List<Compaction> compactions = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.range(0, Sweep.count(3, 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("both-tiers")
    void matchesModel(long seed) {
        random.setSeed(seed);
        files.createDirectories(DIRECTORY);
        for (int step = 0; step < 400; step++) {
            change(recent());
            if (versions.size() > 12) {
                versions.remove(random.nextInt(8));
            }
            directory.sweep(this::roots);
            verify(recent(), versions.get(random.nextInt(versions.size())));
        }
    }

    /** Repeats scans over long sequences of tombstones, in old and new versions, so that they use dead ranges. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("both-tiers")
    void skipsDeadRangesLikeModel(long seed) {
        random.setSeed(seed);
        files.createDirectories(DIRECTORY);
        versions.add(set(versions.remove(0), 0, KEYS, true));
        StoreTransitions.freeze(versions.get(0).store);
        space.dumpFrozen(versions.get(0).store, () -> {});
        for (int step = 0; step < 100; step++) {
            int from = random.nextInt(KEYS);
            boolean adds = random.nextBoolean();
            versions.add(set(recent(), from, from + 1 + random.nextInt(adds && step % 5 > 0 ? 2 : 300), adds));
            if (step % 30 == 29) {
                StoreTransitions.freeze(recent().store);
            }
            for (int i = 0; i < 3; i++) {
                Version version = i == 0 ? versions.get(random.nextInt(versions.size())) : recent();
                StoreFixture.assertRandomScan(version.model, version.store::cursor, random, this::randomKey);
            }
        }
    }

    /** Appends to old and new versions, with long and short lists of entries that nobody has read. */
    @Test
    void appendsLikeModel() {
        files.createDirectories(DIRECTORY);
        for (int next = 0, step = 1; next < KEYS - 100; step++) {
            Version version = recent();
            SortedStore store = version.store;
            NavigableMap<byte[], byte[]> model = new TreeMap<>(version.model);
            for (int i = random.nextInt(random.nextBoolean() ? 4 : 100); i >= 0; i--, next++) {
                byte[] value = {(byte) next};
                store = store.append(key(next), value);
                model.put(key(next), value);
            }
            versions.add(new Version(store, model));
            if (step % 8 == 0) {
                StoreTransitions.freeze(store);
                space.dumpFrozen(store, () -> {});
            }
            verify(recent(), versions.get(random.nextInt(versions.size())));
        }
        versions.forEach(version -> StoreFixture.assertEntries(version.model, version.store.cursor(KeyRange.all())));
    }

    @Test
    void spillKeepsRunsOfBase() {
        files.createDirectories(DIRECTORY);
        Version base = set(versions.get(0), 0, 100, true);
        space.spill(base.store, () -> {});
        Version changed = base;
        for (int i = 0; i < 20; i++) {
            changed = set(changed, 50, KEYS, i % 2 == 0);
            space.spill(changed.store, base.store, () -> {});
            assertTrue(changed.store
                    .representation
                    .layers()
                    .containsAll(base.store.representation.stack().layers()));
            StoreFixture.assertEntries(changed.model, changed.store.cursor(KeyRange.all()));
        }
    }

    private static Version set(Version version, int from, int to, boolean present) {
        NavigableMap<byte[], byte[]> model = new TreeMap<>(version.model);
        StoreEditor editor = version.store.edit();
        for (int i = from; i < to; i++) {
            byte[] previous = present ? model.put(key(i), SortedStore.NO_VALUE) : model.remove(key(i));
            editor.change(key(i), previous != null, present ? SortedStore.NO_VALUE : null);
        }
        return new Version(editor.build(), model);
    }

    private Set<Run> roots() {
        Set<Run> runs = StoreTransitions.reachableRuns(stores());
        compactions.forEach(compaction -> runs.addAll(compaction.inputRuns()));
        return runs;
    }

    private List<SortedStore> stores() {
        return versions.stream().map(Version::store).toList();
    }

    private Version recent() {
        return versions.get(Math.max(0, versions.size() - 1 - (random.nextInt(4) == 0 ? random.nextInt(4) : 0)));
    }

    private byte[] randomKey() {
        return key(random.nextInt(KEYS));
    }

    private void change(Version version) {
        SortedStore store = version.store;
        int choice = random.nextInt(100);
        if (choice < 40) {
            versions.add(edit(version, choice < 6));
        } else if (choice < 60) {
            StoreTransitions.freeze(store);
            if (choice < 56) {
                space.dumpFrozen(store, () -> {});
            }
        } else if (choice < 63) {
            StoreTransitions.advance(store);
        } else if (choice < 65) {
            space.spill(store, () -> {});
        } else if (choice < 66) {
            StoreTransitions.load(store);
        } else {
            compact(store);
        }
    }

    private Version edit(Version version, boolean bulk) {
        NavigableMap<byte[], byte[]> model = new TreeMap<>(version.model);
        StoreEditor editor = version.store.edit();
        int stride = random.nextBoolean() ? 1 : 40;
        int deletePercent = random.nextInt(6) == 0 ? 100 : 20 * random.nextInt(2);
        try (StoreLoader loader = space.loader()) {
            for (int i = random.nextInt(KEYS), left = random.nextInt(250);
                    i < KEYS && left-- > 0;
                    i += 1 + random.nextInt(stride)) {
                byte[] key = key(i);
                byte[] value = StoreFixture.randomBytes(random, random.nextInt(150));
                boolean deletes = random.nextInt(100) < deletePercent;
                byte[] previous = deletes ? model.remove(key) : model.put(key, value);
                if (!bulk && random.nextBoolean()) {
                    assertArrayEquals(previous, deletes ? editor.remove(key) : editor.put(key, value));
                } else if (deletes && previous != null) {
                    editor.delete(key);
                    loader.delete(key);
                } else if (previous != null) {
                    editor.change(key, true, value);
                    loader.replace(key, value);
                } else if (!deletes) {
                    editor.insert(key, value);
                    loader.add(key, value);
                }
            }
            return new Version(bulk ? loader.buildOver(version.store) : editor.build(), model);
        }
    }

    private void compact(SortedStore store) {
        Compaction due = Compaction.plan(store, space, compactions, random.nextInt(8) == 0);
        if (due != null) {
            compactions.add(due);
        }
        for (int steps = random.nextInt(12); steps > 0 && !compactions.isEmpty(); steps--) {
            Compaction compaction = compactions.get(random.nextInt(compactions.size()));
            if (compaction.step()) {
                compaction.install(stores().subList(random.nextInt(versions.size()), versions.size()));
            }
            compactions.removeIf(Compaction::isFinished);
        }
    }

    private void verify(Version version, Version other) {
        assertEquals(version.model.size(), version.store.size());
        StoreFixture.assertRandomScan(version.model, version.store::cursor, random, this::randomKey);
        for (int i = 0; i < 10; i++) {
            byte[] key = randomKey();
            assertArrayEquals(other.model.get(key), other.store.get(key));
        }
        KeyRange range = StoreFixture.randomRange(random, this::randomKey);
        NavigableMap<byte[], byte[]> patched = StoreFixture.slice(other.model, range);
        for (DiffCursor<byte[]> diff = version.store.changesSince(other.store, range); diff.next(); ) {
            byte[] after = diff.after();
            assertArrayEquals(
                    after == null ? patched.remove(diff.key()) : patched.put(diff.key(), after), diff.before());
        }
        StoreFixture.assertEntries(patched, version.store.cursor(range));
        assertEntriesInReusedArrays(patched, version.store.uncachedCursor(range));
    }

    private static void assertEntriesInReusedArrays(NavigableMap<byte[], byte[]> expected, Cursor<byte[]> cursor) {
        cursor.reuseArrays();
        byte[][] keys = new byte[40][];
        byte[][] values = new byte[40][];
        for (int count; (count = cursor.readSome(keys, values, 0, 1 + expected.size() % keys.length)) > 0; ) {
            for (int i = 0; i < count; i++) {
                Map.Entry<byte[], byte[]> entry = expected.pollFirstEntry();
                assertArrayEquals(entry.getKey(), keys[i]);
                assertArrayEquals(entry.getValue(), Arrays.copyOf(values[i], entry.getValue().length));
            }
        }
        assertEquals(0, expected.size());
    }
}

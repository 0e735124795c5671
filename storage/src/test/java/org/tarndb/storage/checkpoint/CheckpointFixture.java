package org.tarndb.storage.checkpoint;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.UUID;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.run.MapEntries;
import org.tarndb.storage.run.RunReader;

/** Helpers that write and verify numbered checkpoints. A checkpoint's number determines its contents. */
final class CheckpointFixture {
    static final Path DIRECTORY = Path.of("/db/checkpoint").toAbsolutePath();
    static final UUID DATABASE = new UUID(3, 4);
    static final TreeRef ROWS = TreeRef.rows(7);
    static final TreeRef INDEX = TreeRef.index(7, 9);
    static final TreeRef UNCHANGED = TreeRef.rows(8);

    private CheckpointFixture() {}

    static SimulatedFileSystem newFiles() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        files.createDirectories(DIRECTORY);
        return files;
    }

    static CheckpointStore open(SimulatedFileSystem files) {
        return CheckpointStore.open(files.env(1), DIRECTORY, DATABASE);
    }

    /** Writes a checkpoint at CSN {@code 10 * number}. Checkpoints after the first reuse {@link #UNCHANGED}. */
    static Checkpoint write(CheckpointStore store, int number) {
        try (CheckpointWriter writer =
                store.begin(10L * number, new byte[] {(byte) number}, new byte[] {1, (byte) number})) {
            for (Map.Entry<TreeRef, NavigableMap<byte[], byte[]>> tree :
                    trees(number).entrySet()) {
                if (tree.getKey().equals(UNCHANGED) && number > 1) {
                    writer.reuseTree(UNCHANGED);
                } else {
                    writer.writeTree(tree.getKey(), MapEntries.of(tree.getValue()));
                }
            }
            return writer.commit();
        }
    }

    private static Map<TreeRef, NavigableMap<byte[], byte[]>> trees(int number) {
        Map<TreeRef, NavigableMap<byte[], byte[]>> trees = new LinkedHashMap<>();
        trees.put(ROWS, map(number, 40));
        trees.put(INDEX, map(-number, 25));
        trees.put(UNCHANGED, map(1000, 10));
        return trees;
    }

    private static NavigableMap<byte[], byte[]> map(int seed, int entries) {
        Random random = new Random(seed);
        NavigableMap<byte[], byte[]> map = MapEntries.newMap();
        for (int i = 0; i < entries; i++) {
            byte[] key = new byte[5];
            random.nextBytes(key);
            map.put(key, new byte[] {(byte) seed, (byte) i});
        }
        return map;
    }

    /** Verifies the contents of the latest checkpoint and returns its number, or 0 if there is none. */
    static int verifyLatest(CheckpointStore store, String context) {
        if (store.latest().isEmpty()) {
            return 0;
        }
        Checkpoint checkpoint = store.latest().get();
        int number = (int) (checkpoint.csn() / 10);
        assertArrayEquals(new byte[] {(byte) number}, checkpoint.catalog(), context);
        assertArrayEquals(new byte[] {1, (byte) number}, checkpoint.properties(), context);
        Map<TreeRef, NavigableMap<byte[], byte[]>> expected = trees(number);
        assertEquals(expected.keySet(), checkpoint.trees(), context);
        expected.forEach((tree, entries) -> {
            assertEquals(entries.size(), checkpoint.entries(tree), context);
            try (RunReader run = checkpoint.open(tree)) {
                assertTrue(MapEntries.contentEquals(entries, MapEntries.readAll(run.cursor())), context);
            }
        });
        return number;
    }
}

package org.tarndb.storage.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.Processors;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.StoreFixture;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;

class RunTest {
    private static final Path DIRECTORY = Path.of("/db/checkpoint").toAbsolutePath();
    private static final Pattern OFFSET = Pattern.compile("at offset (\\d+)");

    private final SimulatedFileSystem files = new SimulatedFileSystem();
    private final BlockCache cache = new BlockCache(128 << 10);
    private final RunDirectory directory = new RunDirectory(files, DIRECTORY, null, cache);

    RunTest() {
        files.createDirectories(DIRECTORY);
    }

    @Test
    void storesManyLongKeysInOneRun() {
        Random random = new Random(1);
        NavigableMap<byte[], byte[]> model = StoreFixture.newMap();
        while (model.size() < 200) {
            model.put(StoreFixture.randomBytes(random, 8000), new byte[] {1});
        }
        List<Run> runs = write(model, null, Long.MAX_VALUE);
        assertEquals(1, runs.size());
        model.forEach((key, value) -> assertArrayEquals(value, runs.get(0).get(key)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 70, 900, 4000, 15_000})
    void roundTripsRandomMaps(int entries) {
        Random random = new Random(entries);
        NavigableMap<byte[], byte[]> model = StoreFixture.newMap();
        while (model.size() < entries) {
            int length = random.nextInt(300) == 0 ? random.nextInt(90_000) : random.nextInt(20);
            byte[] value = random.nextBoolean() ? new byte[length] : StoreFixture.randomBytes(random, length);
            model.put(randomKey(random), random.nextInt(9) == 0 ? Run.TOMBSTONE : value);
        }
        for (long targetBytes : new long[] {9000, Long.MAX_VALUE}) {
            List<Run> runs = write(model, null, targetBytes);
            for (Run run : runs) {
                run.verify(null, () -> {});
                assertEquals(files.contents(run.path()).length, run.sizeBytes());
            }
            model.forEach((key, value) -> assertArrayEquals(
                    value, runs.get(Run.countBefore(runs, key)).get(key)));
            for (int i = 0; i < 20; i++) {
                StoreFixture.assertRandomScan(
                        model,
                        (range, descending) -> new RunCursor(runs, range, descending, true, Run.TOMBSTONE),
                        random,
                        () -> randomKey(random));
                byte[] key = randomKey(random);
                assertEquals(
                        model.headMap(key).size(),
                        runs.stream().mapToLong(run -> run.rank(key, false)).sum());
                assertTrue(cache.sizeBytes() <= cache.capacityBytes());
            }
        }
        directory.close(List.of());
        assertEquals(0, files.openHandles());
        assertEquals(0, cache.sizeBytes());
    }

    /** Generates keys that include long common prefixes, empty keys and bytes above 127. */
    private static byte[] randomKey(Random random) {
        byte[] key = new byte[random.nextInt(12)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(3) == 0 ? random.nextInt(256) : 0x80);
        }
        return key;
    }

    @ParameterizedTest
    @CsvSource({"9, 1", "3000, 101"})
    void detectsBitFlipsAndTruncation(int entries, int stride) {
        Run run = evenKeys(entries, Long.MAX_VALUE).get(0);
        byte[] original = files.contents(run.path());
        for (int position = 0; position < original.length; position += stride) {
            byte[] corrupted = original.clone();
            corrupted[position] ^= (byte) (1 << (position % 8));
            assertCorrupted(run, corrupted);
            assertCorrupted(run, Arrays.copyOf(original, position));
        }
    }

    private void assertCorrupted(Run run, byte[] content) {
        files.setContents(run.path(), content);
        TarnException e = assertThrows(TarnException.class, () -> run.verify(null, () -> {}));
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        assertTrue(e.toString().contains(run.path().toString()), e::toString);
        Matcher offset = OFFSET.matcher(e.toString());
        assertTrue(offset.find() && Long.parseLong(offset.group(1)) <= run.sizeBytes(), e::toString);
    }

    @Test
    void rejectsKeysOutOfOrder() {
        for (byte[] key : new byte[][] {{(byte) 0x80}, {2}, {}}) {
            try (RunWriter writer = new RunWriter(directory, null, Run.TOMBSTONE, () -> Long.MAX_VALUE)) {
                writer.add(new byte[] {(byte) 0x80}, 0, 1, Run.NO_VALUE);
                writer.add(key, 0, key.length, Run.NO_VALUE);
                assertEquals(
                        ErrorCode.INTERNAL_ERROR,
                        assertThrows(TarnException.class, writer::finish).code());
            }
        }
    }

    @Test
    void lookupsReadAtMostOneDataBlock() {
        Run run = evenKeys(20_000, Long.MAX_VALUE).get(0);
        assertNotNull(run.get(key(12_346)));
        assertEquals(1, directory.cacheMisses());
        long operations = files.operations();
        assertNotNull(run.get(key(12_346)));
        assertEquals(operations, files.operations());
        for (int i = 0; i < 10_000; i++) {
            assertNull(run.get(key(2 * i + 1)));
        }
        assertTrue(directory.cacheHits() + directory.cacheMisses() < 200, "false positives");
    }

    @Test
    void filtersIndexKeysIncludingNull() {
        KeyCodec codec = KeyCodec.of(List.of(new KeyPart(SqlType.BIGINT, true, true, true)), List.of(0));
        NavigableMap<byte[], byte[]> model = StoreFixture.newMap();
        for (int i = 0; i < 30_000; i++) {
            model.put(IndexEntries.join(codec.encode(i < 3 ? null : (Object) (i / 3 * 2L)), key(i)), Run.NO_VALUE);
        }
        Run run = write(model, codec, Long.MAX_VALUE).get(0);
        run.verify(codec, () -> {});
        model.keySet().forEach(entry -> assertTrue(run.mayContainIndexKey(Arrays.copyOf(entry, codec.length(entry)))));
        assertTrue(LongStream.range(0, 10_000)
                        .filter(i -> run.mayContainIndexKey(codec.encode(2 * i + 1)))
                        .count()
                < 200);
        // For any other key prefix, the filters are malformed.
        KeyCodec other = KeyCodec.of(List.of(new KeyPart(SqlType.BOOLEAN, false, false, false)), List.of(0));
        TarnException e = assertThrows(TarnException.class, () -> run.verify(other, () -> {}));
        assertTrue(e.toString().contains("Bloom filter"), e::toString);
    }

    /** The hash function is part of the file format. The check value of CRC-32C is 0xE3069283. */
    @Test
    void hashesWithCrc32c() {
        byte[] key = {0, '1', '2', '3', '4', '5', '6', '7', '8', '9'};
        assertEquals(0xF0071C4AD55864F5L, BloomFilter.hash(key, 1, key.length));
    }

    @Test
    void interruptDoesNotCloseFile(@TempDir Path path) {
        RunDirectory local = new RunDirectory(FileSystem.local(), path, null, new BlockCache(1));
        try (RunWriter writer = new RunWriter(local, null, Run.TOMBSTONE, () -> 1)) {
            writer.add(key(1), 0, Integer.BYTES, key(2));
            Run run = writer.finish().get(0);
            Thread.currentThread().interrupt();
            assertArrayEquals(key(2), run.get(key(1)));
            assertTrue(Thread.interrupted());
            assertArrayEquals(key(2), run.get(key(1)));
        } finally {
            local.close(List.of());
        }
    }

    @Test
    void scanReadsAheadButReturnsEveryBlockBeforeTruncation() {
        Run run = evenKeys(50_000, Long.MAX_VALUE).get(0);
        long before = files.operations();
        RunCursor all = new RunCursor(List.of(run), KeyRange.all(), false, false, Run.TOMBSTONE);
        for (int i = 0; i < 50_000; i++) {
            assertTrue(all.next());
            assertArrayEquals(key(2 * i), all.key());
        }
        assertTrue(files.operations() - before < directory.blockReads() / 4);

        Block index = run.readIndex(run.readRoot(), 0);
        RunCursor cursor = new RunCursor(List.of(run), KeyRange.all(), false, false, Run.TOMBSTONE);
        assertTrue(cursor.next());
        try (FileHandle file = files.open(run.path(), FileSystem.OpenMode.READ_WRITE)) {
            file.truncate(index.handle(12, 0).offset());
        }
        for (int i = 1; i < index.entriesBefore(12); i++) {
            assertTrue(cursor.next());
        }
        assertEquals(
                ErrorCode.FILE_CORRUPTED,
                assertThrows(TarnException.class, cursor::next).code());
    }

    @Test
    void boundsOpenFiles() {
        List<Run> runs = evenKeys(2 * HandlePool.MAX_IDLE_HANDLES, 1);
        runs.forEach(run -> assertNotNull(run.get(run.firstKey())));
        assertEquals(HandlePool.MAX_IDLE_HANDLES, files.openHandles());
    }

    @Test
    void deletesRunAfterItsLastReader() {
        Pin writer = directory.pin();
        Run run = evenKeys(10, Long.MAX_VALUE).get(0);
        directory.sweep(Set::of);
        // The writer installs the run in a version that a reader obtains but no sweep sees.
        Pin reader = directory.pin();
        writer.close();
        directory.sweep(Set::of);
        assertNotNull(run.get(key(0)));
        try (Pin later = directory.pin()) {
            reader.close();
            directory.sweep(Set::of);
        }
        assertFalse(files.exists(run.path()));
        assertEquals(
                ErrorCode.VERSION_NOT_AVAILABLE,
                assertThrows(TarnException.class, () -> run.get(key(0))).code());
    }

    private WorkerPool workers = WorkerPool.NONE;

    /** Lets writers use real threads, and returns the list that receives them. */
    private List<Threads.Handle> useWorkers(int processorCount) {
        List<Threads.Handle> started = new ArrayList<>();
        Threads threads = (name, body) -> {
            started.add(Threads.daemon().start(name, body));
            return started.get(started.size() - 1);
        };
        Processors processors = new Processors() {
            @Override
            public int count() {
                return processorCount;
            }

            @Override
            public double load() {
                return 0;
            }
        };
        Env system = Env.system();
        Env env = new Env(files, system.clock(), system.waits(), threads, system.entropy(), processors);
        workers = new WorkerPool(env);
        directory.setWorkers(workers);
        return started;
    }

    @ParameterizedTest
    @CsvSource({"2, false, true", "1, false, false", "2, true, false", "8, true, true"})
    void writesSameFilesInSecondThreadIfProcessorIsFree(int count, boolean hasWriters, boolean expected) {
        List<Integer> checksums =
                evenKeys(50_000, 100_000).stream().map(Run::checksum).toList();
        List<Threads.Handle> started = useWorkers(count);
        try (RunWriter writer = new RunWriter(directory, null, Run.TOMBSTONE, () -> 100_000)) {
            for (int i = 0; i < 50_000; i++) {
                if (hasWriters) {
                    workers.onCommit();
                }
                writer.add(key(2 * i), 0, key(2 * i).length, new byte[i % 50]);
            }
            assertEquals(checksums, writer.finish().stream().map(Run::checksum).toList());
        }
        workers.close();
        assertEquals(expected, !started.isEmpty());
        assertEquals(0, directory.parallelWriters.get());
    }

    @Test
    void reportsErrorOfSecondThreadAndDeletesFiles() {
        List<Threads.Handle> started = useWorkers(2);
        files.fail(SimulatedFileSystem.Operation.WRITE, "**", 2, 1, SimulatedFileSystem.Fault.DISK_FULL);
        assertEquals(
                ErrorCode.DISK_FULL,
                assertThrows(TarnException.class, () -> evenKeys(50_000, 20_000))
                        .code());
        workers.close();
        assertEquals(1, started.size());
        assertTrue(started.get(0).ended().isSet());
        assertFalse(files.allFiles().toString().contains(".run"));
        assertEquals(0, files.openHandles());
    }

    private List<Run> evenKeys(int count, long targetBytes) {
        NavigableMap<byte[], byte[]> map = StoreFixture.newMap();
        for (int i = 0; i < count; i++) {
            map.put(key(2 * i), new byte[i % 50]);
        }
        return write(map, null, targetBytes);
    }

    private List<Run> write(Map<byte[], byte[]> map, @Nullable KeyCodec indexKey, long targetBytes) {
        try (RunWriter writer = new RunWriter(directory, indexKey, Run.TOMBSTONE, () -> targetBytes)) {
            map.forEach((key, value) -> writer.add(key, 0, key.length, value));
            return writer.finish();
        }
    }
}

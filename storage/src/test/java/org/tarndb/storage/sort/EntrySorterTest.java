package org.tarndb.storage.sort;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.env.WorkerPool;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.DeterministicScheduler;
import org.tarndb.storage.testkit.InterleavedProcessors;
import org.tarndb.storage.testkit.Sweep;

/** Tests {@link EntrySorter} against {@link Arrays#sort}, and its cleanup after failures and cancellation. */
class EntrySorterTest {
    private static final int SEEDS = 40 * Sweep.BUDGET;
    private static final Path TEMPORARY = Path.of("/db/tmp");

    /** A distribution of generated entries. */
    enum Distribution {
        RANDOM {
            @Override
            byte[] entry(Random random, int number) {
                byte[] bytes = new byte[random.nextInt(20)];
                random.nextBytes(bytes);
                return bytes;
            }
        },
        /** Few distinct index keys followed by ascending row keys, which produces many equal prefixes. */
        FEW_VALUES {
            @Override
            byte[] entry(Random random, int number) {
                return ByteBuffer.allocate(25)
                        .putLong(7)
                        .putLong(8, random.nextInt(3))
                        .putLong(17, number)
                        .array();
            }
        },
        /** Entries that are often prefixes of each other or differ only in trailing zeros. */
        NESTED {
            @Override
            byte[] entry(Random random, int number) {
                byte[] bytes = new byte[random.nextInt(40)];
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] = (byte) (random.nextInt(8) == 0 ? 0xFF : 0);
                }
                return bytes;
            }
        },
        /** Entries with long common prefixes, which need many radix sort rounds. */
        DEEP {
            @Override
            byte[] entry(Random random, int number) {
                byte[] bytes = new byte[600];
                bytes[8 * random.nextInt(75)] = 1;
                bytes[599] = (byte) random.nextInt(3);
                return bytes;
            }
        },
        /** Occasional entries that exceed a block, a slab or the memory budget. */
        LARGE {
            @Override
            byte[] entry(Random random, int number) {
                byte[] bytes = new byte[random.nextInt(30) == 0 ? 1 << random.nextInt(17) : 9];
                random.nextBytes(bytes);
                return bytes;
            }
        };

        abstract byte[] entry(Random random, int number);
    }

    private static byte @Nullable [] valueOf(byte[] entry) {
        int hash = Arrays.hashCode(entry);
        return hash % 3 == 0 ? null : Arrays.copyOf(entry, Math.floorMod(hash, 200));
    }

    private static byte[][] entries(Distribution kind, Random random, int count) {
        byte[][] entries = new byte[count][];
        for (int i = 0; i < count; i++) {
            entries[i] = kind.entry(random, i);
        }
        return entries;
    }

    private static void addAll(EntrySorter sorter, byte[][] entries, boolean withValues) {
        for (byte[] entry : entries) {
            byte[] padded = new byte[entry.length + 3];
            System.arraycopy(entry, 0, padded, 2, entry.length);
            sorter.add(padded, 2, 2 + entry.length, withValues ? valueOf(entry) : null);
        }
    }

    private static void assertSorted(byte[][] entries, SortedEntries sorted, boolean withValues) {
        byte[][] expected = entries.clone();
        Arrays.sort(expected, Arrays::compareUnsigned);
        for (byte[] entry : expected) {
            assertTrue(sorted.next());
            assertArrayEquals(entry, Arrays.copyOfRange(sorted.bytes(), sorted.start(), sorted.end()));
            assertArrayEquals(withValues ? valueOf(entry) : null, sorted.value());
        }
        assertFalse(sorted.next());
        assertFalse(sorted.next());
    }

    private static SortOptions options(SimulatedFileSystem files, long memory) {
        return options(files, memory, () -> {});
    }

    private static SortOptions options(SimulatedFileSystem files, long memory, AtomicLong spilledBytes) {
        return new SortOptions(memory, SortFiles.in(files, TEMPORARY), () -> {}, spilledBytes::addAndGet);
    }

    private static SortOptions options(SimulatedFileSystem files, long memory, Runnable check) {
        return new SortOptions(memory, SortFiles.in(files, TEMPORARY), check, bytes -> {});
    }

    @ParameterizedTest
    @EnumSource
    void sortsWithWorkersAndStopsThemWhenCanceled(Distribution kind) {
        SimulatedFileSystem files = new SimulatedFileSystem();
        byte[][] entries = entries(kind, new Random(Sweep.seed()), 50_000);
        try (DeterministicScheduler scheduler = new DeterministicScheduler(Sweep.seed())) {
            InterleavedProcessors processors = new InterleavedProcessors(scheduler, 16);
            try (WorkerPool workers =
                    new WorkerPool(new Env(files, scheduler, scheduler, scheduler, () -> 0, processors))) {
                Thread caller = Thread.currentThread();
                AtomicLong checksLeft = new AtomicLong(2);
                SortOptions options = new SortOptions(
                        1 << 28,
                        SortFiles.in(files, TEMPORARY),
                        () -> {
                            assertEquals(caller, Thread.currentThread());
                            if (checksLeft.decrementAndGet() == 0) {
                                throw new IllegalStateException("canceled");
                            }
                        },
                        bytes -> {},
                        workers);
                try (EntrySorter canceled = new EntrySorter(options, entries.length, false);
                        EntrySorter sorter = new EntrySorter(options, entries.length, false)) {
                    addAll(canceled, entries, false);
                    assertThrows(IllegalStateException.class, canceled::sort);
                    addAll(sorter, entries, false);
                    assertSorted(entries, sorter.sort(), false);
                }
                assertTrue(processors.takeWorkerTurns() > 0);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void sortsWithAnyMemoryBudget(Distribution kind) {
        int spilled = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[][] entries = entries(kind, random, random.nextInt(1 << random.nextInt(12)));
            boolean withValues = random.nextBoolean();
            SimulatedFileSystem files = new SimulatedFileSystem();
            AtomicLong spilledBytes = new AtomicLong();
            long expected = random.nextBoolean() ? entries.length : random.nextInt(10_000);
            try (EntrySorter sorter = new EntrySorter(
                    options(files, 1L << (9 + random.nextInt(13)), spilledBytes), expected, withValues)) {
                addAll(sorter, entries, withValues);
                assertSorted(entries, sorter.sort(), withValues);
                spilled += spilledBytes.get() > 0 ? 1 : 0;
            }
            assertEquals(List.of(), files.allFiles());
            assertEquals(0, files.openHandles());
        }
        assertTrue(spilled > SEEDS / 10 && spilled < SEEDS, "spilled " + spilled + " times");
    }

    @Test
    void mergesInSeveralPassesWhenRunsExceedFanIn() {
        byte[][] entries = entries(Distribution.RANDOM, new Random(1), 6_000);
        SimulatedFileSystem files = new SimulatedFileSystem();
        AtomicLong spilledBytes = new AtomicLong();
        try (EntrySorter sorter = new EntrySorter(options(files, 2 << 10, spilledBytes), entries.length, false)) {
            addAll(sorter, entries, false);
            long firstPass =
                    Arrays.stream(entries).mapToLong(entry -> entry.length).sum();
            SortedEntries sorted = sorter.sort();
            assertTrue(spilledBytes.get() > 2 * firstPass, "wrote " + spilledBytes);
            assertSorted(entries, sorted, false);
        }
    }

    private static ErrorCode codeOf(Fault fault) {
        return switch (fault) {
            case DISK_FULL -> ErrorCode.DISK_FULL;
            case TOO_MANY_OPEN_FILES -> ErrorCode.TOO_MANY_OPEN_FILES;
            default -> ErrorCode.IO_ERROR;
        };
    }

    /** Fails each file operation in turn. Only a failed deletion may leave a file, and it must not fail the sort. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OUT_OF_MEMORY")
    void cleansUpAfterIoFailure(Fault fault) {
        byte[][] entries = entries(Distribution.RANDOM, new Random(2), 600);
        for (Operation operation : Operation.values()) {
            boolean faultTriggered = true;
            for (int skipCount = 0; faultTriggered; skipCount += 1 + skipCount / 4) {
                SimulatedFileSystem files = new SimulatedFileSystem();
                files.fail(operation, "/db/tmp/*", skipCount, 1, fault);
                TarnException failure = trySort(files, entries);
                int remaining = files.allFiles().size();
                assertEquals(remaining > 0, operation == Operation.DELETE && remaining == 1, operation::toString);
                faultTriggered = failure != null || remaining > 0;
                if (failure != null) {
                    assertEquals(codeOf(fault), failure.code());
                    assertEquals(0, remaining, operation::toString);
                }
                assertEquals(0, files.openHandles());
            }
        }
    }

    private static @Nullable TarnException trySort(SimulatedFileSystem files, byte[][] entries) {
        try (EntrySorter sorter = new EntrySorter(options(files, 2 << 10), entries.length, false)) {
            addAll(sorter, entries, false);
            assertSorted(entries, sorter.sort(), false);
            return null;
        } catch (TarnException e) {
            return e;
        }
    }

    @Test
    void diskFullErrorIncludesHint() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        files.fail(Operation.WRITE, "/db/tmp/*", 2, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
        TarnException failure = trySort(files, entries(Distribution.RANDOM, new Random(2), 600));
        assertTrue(failure != null && String.valueOf(failure.getMessage()).contains("give the statement more memory"));
        assertEquals(List.of(), files.allFiles());
    }

    @Test
    void cleansUpAfterCancellation() {
        byte[][] entries = entries(Distribution.FEW_VALUES, new Random(3), 6_000);
        boolean canceled = true;
        int last = 0;
        for (int cancelAt = 1; canceled; cancelAt += 1 + cancelAt / 8) {
            SimulatedFileSystem files = new SimulatedFileSystem();
            AtomicInteger remaining = new AtomicInteger(cancelAt);
            SortOptions options = options(files, 20 << 10, () -> {
                if (remaining.decrementAndGet() == 0) {
                    throw new TarnException(ErrorCode.QUERY_CANCELED, "canceled");
                }
            });
            canceled = false;
            try (EntrySorter sorter = new EntrySorter(options, entries.length, false)) {
                addAll(sorter, entries, false);
                SortedEntries sorted = sorter.sort();
                while (sorted.next()) {
                    continue;
                }
            } catch (TarnException e) {
                assertEquals(ErrorCode.QUERY_CANCELED, e.code());
                canceled = true;
                last = cancelAt;
            }
            assertEquals(List.of(), files.allFiles());
            assertEquals(0, files.openHandles());
        }
        assertTrue(last > 10, "only " + last + " checks");
    }

    @ParameterizedTest
    @EnumSource
    void checksCancellationInEveryPhase(Phase phase) {
        byte[][] entries = phase.entries();
        long[] checks = new long[1];
        SortOptions options = options(new SimulatedFileSystem(), phase.memoryBytes, () -> checks[0]++);
        try (EntrySorter sorter = new EntrySorter(options, entries.length, false)) {
            addAll(sorter, entries, false);
            long checksAfterAdd = checks[0];
            SortedEntries sorted = sorter.sort();
            long checksAfterSort = checks[0];
            assertSorted(entries, sorted, false);
            long phaseChecks = phase == Phase.SPILL
                    ? checksAfterAdd
                    : phase == Phase.LAST_MERGE ? checks[0] - checksAfterSort : checksAfterSort - checksAfterAdd;
            assertTrue(phaseChecks >= phase.checks, phaseChecks + " checks, expected at least " + phase.checks);
        }
    }

    /** A phase of the sort, with a workload and the minimum number of cancellation checks expected. */
    enum Phase {
        /** The in-memory sort touches each entry three times: to load its prefix, to count it and to move it. */
        SORT(100_000, 8 << 20, 18, 100_000 * 3 / (1 << 16)),
        /** The entries are prefixes of each other, so each comparison reads 64 KB. A check is due every 16 MB. */
        SORT_OF_LONG_ENTRIES(200, 32 << 20, 64 << 10, 5) {
            @Override
            byte[] entry(Random random, int number) {
                return new byte[64 * 1024 - number];
            }
        },
        /** All runs except the last are spilled while entries are being added. */
        SPILL(30_000, 200 << 10, 9, 20_000 / 1024),
        /** The number of runs exceeds the fan-in, so each entry is written at least twice. */
        INTERMEDIATE_MERGE(30_000, 8 << 10, 9, 30_000 / 1024),
        /** The final merge checks once per block, and a block is one sixteenth of the budget. */
        LAST_MERGE(30_000, 32 << 10, 9, 30_000 * 10 / (2 << 10));

        private final int count;
        private final long memoryBytes;
        private final int length;
        private final long checks;

        Phase(int count, long memoryBytes, int length, long checks) {
            this.count = count;
            this.memoryBytes = memoryBytes;
            this.length = length;
            this.checks = checks;
        }

        byte[] entry(Random random, int number) {
            return ByteBuffer.allocate(length)
                    .putInt(length - Integer.BYTES, random.nextInt())
                    .array();
        }

        private byte[][] entries() {
            Random random = new Random(1);
            byte[][] entries = new byte[count][];
            for (int i = 0; i < count; i++) {
                entries[i] = entry(random, i);
            }
            return entries;
        }
    }

    @Test
    void detectsCorruptedSpillFile() {
        byte[][] entries = entries(Distribution.RANDOM, new Random(4), 400);
        Random random = new Random(5);
        for (int i = 0; i < 150; i++) {
            SimulatedFileSystem files = new SimulatedFileSystem();
            try (EntrySorter sorter = new EntrySorter(options(files, 8 << 10), entries.length, false)) {
                addAll(sorter, entries, false);
                List<Path> runs = files.allFiles();
                Path file = runs.get(random.nextInt(runs.size()));
                files.setContents(file, corrupt(files.contents(file), random));
                TarnException failure =
                        assertThrows(TarnException.class, () -> assertSorted(entries, sorter.sort(), false));
                assertEquals(ErrorCode.IO_ERROR, failure.code());
                String message = String.valueOf(failure.getMessage());
                assertTrue(message.contains(file.toString()), message);
            }
        }
    }

    private static byte[] corrupt(byte[] bytes, Random random) {
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(bytes, random.nextInt(bytes.length));
        }
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        return bytes;
    }

    @Test
    void deletesOnlySpillFilesAfterCrash() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        EntrySorter killed = new EntrySorter(options(files, 2 << 10), 1_000, false);
        addAll(killed, entries(Distribution.RANDOM, new Random(6), 1_000), false);
        SimulatedFileSystem after = files.kill();
        assertFalse(after.allFiles().isEmpty());
        Path other = TEMPORARY.resolve("notes.txt");
        after.setContents(other, new byte[1]);
        assertEquals(List.of(), SortFiles.deleteLeftovers(after, TEMPORARY));
        assertEquals(List.of(other), after.allFiles());
        assertEquals(List.of(), SortFiles.deleteLeftovers(new SimulatedFileSystem(), TEMPORARY));
    }

    /** The budget covers the slabs and 12 bytes of overhead per entry. */
    @Test
    void bufferStaysWithinBudget() {
        long budget = 4 << 20;
        SortBuffer buffer = new SortBuffer(budget, Long.MAX_VALUE, false);
        byte[] entry = new byte[25];
        List<Integer> counts = new ArrayList<>();
        for (int round = 0; round < 2; round++) {
            while (buffer.add(entry, 0, entry.length, null)) {
                continue;
            }
            assertTrue(buffer.heapBytes() <= budget, "takes " + buffer.heapBytes());
            counts.add(buffer.count());
            buffer.clear();
        }
        assertTrue(counts.get(0) > budget / (25 + 1 + 12) * 3 / 4, "only " + counts + " entries");
        assertTrue(counts.get(1) >= counts.get(0));
    }
}

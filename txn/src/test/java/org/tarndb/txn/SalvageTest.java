package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.JournalRecord;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.backup.Salvage;

/** Salvages randomly damaged images, and compares the rows outside the reported ranges with a model. */
class SalvageTest {
    /** Use {@code -Dimages=500} after changing salvage. */
    private static final int IMAGES = Integer.getInteger("images", 40);

    private static final int IMAGES_PER_DATABASE = 20;
    private static final int KEYS = 3000;
    private static final Path TARGET = Path.of("/salvaged").toAbsolutePath();

    /** Creates a database with several layers, a unique index, and commits that only the journal has. */
    /** Returns whether the databases have a key. */
    boolean encrypted() {
        return false;
    }

    private BackupFixture create(long seed) {
        StorageOptions storage = new StorageOptions(seed % 4 == 1 ? TableEngine.MEMORY : TableEngine.LSM, 64 << 10, 0);
        BackupFixture source =
                new BackupFixture(seed, DatabaseOptions.defaults().withStorage(storage), encrypted());
        source.db.startBuild("I", true);
        for (int rows : new int[] {2500, 300, 200}) {
            source.write(rows, KEYS);
            source.checkpoint();
        }
        for (int i = 0; i < 10; i++) {
            source.write(3, KEYS);
        }
        if (seed % 3 == 2) {
            source.run(source.db.database::close);
        }
        return source;
    }

    private static List<Path> databaseFiles(SimulatedFileSystem files) {
        return files.allFiles().stream()
                .filter(file -> file.startsWith(TestDatabase.DIRECTORY))
                .toList();
    }

    private static Map<Path, ByteBuffer> contents(SimulatedFileSystem files) {
        return databaseFiles(files).stream()
                .collect(Collectors.toMap(file -> file, file -> ByteBuffer.wrap(files.contents(file))));
    }

    private static void damage(SimulatedFileSystem files, Random random) {
        List<Path> candidates = databaseFiles(files);
        Path file = candidates.get(random.nextInt(candidates.size()));
        byte[] bytes = files.contents(file);
        int kind = random.nextInt(8);
        if (kind == 0 || bytes.length == 0) {
            files.delete(file);
            return;
        }
        int start = random.nextInt(bytes.length);
        int end = Math.min(bytes.length, start + 512);
        switch (kind) {
            case 1 -> bytes = Arrays.copyOf(bytes, start);
            case 2, 3 -> Arrays.fill(bytes, start, end, (byte) 0);
            case 4 -> {
                for (int i = start; i < end; i++) {
                    bytes[i] = (byte) random.nextInt();
                }
            }
            default -> bytes[start] ^= (byte) (1 << random.nextInt(8));
        }
        files.setContents(file, bytes);
    }

    private static boolean contains(KeyRange range, byte[] key) {
        return Arrays.compareUnsigned(key, range.from()) >= (range.fromInclusive() ? 0 : 1)
                && Arrays.compareUnsigned(key, range.to()) <= 0;
    }

    /** Checks a copy, and returns the number of keys that are reported as lost. */
    private static int verify(BackupFixture source, SimulatedFileSystem image, Salvage.Report report, String context) {
        long csn = report.point().csn();
        assertTrue(csn == source.csn() || report.losses().toString().contains("commits after CSN " + csn), context);
        Map<Long, Object> rows = BackupFixture.read(image, TARGET);
        int lost = 0;
        for (long a = 0; a < KEYS; a++) {
            byte[] key = source.db.key(a);
            if (report.ranges().stream().anyMatch(range -> contains(range.keys(), key))) {
                lost++;
            } else {
                assertEquals(source.expected(csn).get(a), rows.get(a), context);
            }
        }
        return lost;
    }

    @Test
    @Tag("slow")
    void rowsOutsideReportedRangesAreRight() {
        for (int first = 0; first < IMAGES; first += IMAGES_PER_DATABASE) {
            try (BackupFixture source = create(first / IMAGES_PER_DATABASE)) {
                for (int seed = first; seed < first + IMAGES_PER_DATABASE; seed++) {
                    SimulatedFileSystem image = source.files.kill();
                    Map<Path, ByteBuffer> intact = contents(image);
                    Random random = new Random(seed * 7919L);
                    for (int i = random.nextInt(3); i >= 0; i--) {
                        damage(image, random);
                    }
                    Map<Path, ByteBuffer> before = contents(image);
                    try {
                        verify(
                                source,
                                image,
                                Salvage.run(image.env(seed, TestDatabase.DIRECTORY), TestDatabase.DIRECTORY, TARGET),
                                "seed " + seed);
                    } catch (TarnException e) {
                        boolean lacksKey = e.toString().contains("tarn.key");
                        assertTrue(
                                lacksKey || e.toString().contains("neither a manifest nor"), "seed " + seed + ": " + e);
                        String needed = lacksKey ? "tarn.key" : "manifest";
                        assertTrue(
                                intact.keySet().stream()
                                        .anyMatch(file -> file.toString().endsWith(needed)
                                                && !intact.get(file).equals(before.get(file))),
                                "seed " + seed + " was rejected with an intact " + needed);
                    }
                    assertEquals(before, contents(image), "the source was modified");
                }
            }
        }
    }

    @Test
    void flippedBitsLoseOnlyTheirBlocks() {
        try (BackupFixture source = create(2)) {
            SimulatedFileSystem intact = source.files.kill();
            Salvage.Report report = Salvage.run(intact.env(1, TestDatabase.DIRECTORY), TestDatabase.DIRECTORY, TARGET);
            assertEquals(List.of(), report.losses());
            assertEquals(0, verify(source, intact, report, "intact"));

            SimulatedFileSystem image = source.files.kill();
            Path largestRun = Objects.requireNonNull(source.db
                            .database
                            .confirmedVersion()
                            .table(source.db.table().id()))
                    .rows()
                    .runs()
                    .stream()
                    .max(Comparator.comparingLong(Run::sizeBytes))
                    .orElseThrow()
                    .path();
            for (Path file : databaseFiles(image)) {
                if (file.equals(largestRun) || file.toString().matches(".*(manifest|identity)")) {
                    byte[] bytes = image.contents(file);
                    bytes[bytes.length / 3] ^= 1;
                    image.setContents(file, bytes);
                }
            }
            report = Salvage.run(image.env(1, TestDatabase.DIRECTORY), TestDatabase.DIRECTORY, TARGET);
            assertEquals(List.of(), report.losses());
            int lost = verify(source, image, report, "damaged");
            assertTrue(lost > 0 && lost < KEYS / 3, lost + " keys");
        }
    }

    @Test
    void appliesLargeRecordCompletelyOrNotAtAll() {
        try (BackupFixture source = new BackupFixture(1, TestStorage.MEMORY.options(), encrypted())) {
            long before = source.csn();
            source.db.insert(LongStream.range(0, 15_000)
                    .mapToObj(a -> new Object[] {a, 8 * a, null})
                    .toList());
            for (boolean damaged : new boolean[] {false, true}) {
                SimulatedFileSystem image = source.files.kill();
                Path segment = databaseFiles(image).stream()
                        .max(Comparator.comparingInt(file -> image.contents(file).length))
                        .orElseThrow();
                byte[] bytes = image.contents(segment);
                bytes[JournalRecord.MAX_PART_BYTES + 10_000] ^= (byte) (damaged ? 1 : 0);
                image.setContents(segment, bytes);
                Salvage.Report report =
                        Salvage.run(image.env(1, TestDatabase.DIRECTORY), TestDatabase.DIRECTORY, TARGET);
                assertEquals(damaged ? before : source.csn(), report.point().csn());
                assertEquals(damaged ? 1 : 0, report.losses().size());
                assertEquals(Map.of(TestDatabase.T, damaged ? 0L : 15_000L), report.rows());
            }
        }
    }
}

package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.check.CheckReport;
import org.tarndb.txn.check.DirectoryCheck;
import org.tarndb.txn.job.JobOptions;

/** Tests that corruption of any file in a closed database is either reported with the file name or harmless. */
class DirectoryCheckTest {
    /** Returns whether the databases have a key. */
    boolean encrypted() {
        return false;
    }

    /**
     * Creates a closed database with every kind of file. The final checkpoint is made to fail, so that the journal
     * contains records newer than the last checkpoint.
     */
    private SimulatedFileSystem closedDatabase() {
        SimulatedFileSystem files = new SimulatedFileSystem().encrypted(encrypted());
        for (int round = 0; round < 3; round++) {
            TestDatabase db =
                    TestDatabase.onFiles(round, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> false);
            if (round == 0) {
                db.load(1, 10, 2, 20);
                db.startBuild("I", true);
                db.scheduler.runUntilIdle();
            } else if (round == 1) {
                run(db, db.database::checkpoint);
                db.load(3, 30);
            } else {
                db.load(4, 40);
            }
            files.fail(Operation.CREATE, "**/checkpoint/**", 0, SimulatedFileSystem.ALWAYS, Fault.DISK_FULL);
            run(db, db.database::close);
            files.clearFaults();
            db.close();
        }
        return files;
    }

    private static void run(TestDatabase db, Runnable action) {
        Call<?> call = db.scheduler.actor("action").submit(action::run);
        db.scheduler.runUntilIdle();
        call.result();
    }

    private static CheckReport check(SimulatedFileSystem files) {
        return DirectoryCheck.run(files.env(7, TestDatabase.DIRECTORY), TestDatabase.DIRECTORY);
    }

    private static Map<Long, Object> rows(SimulatedFileSystem files) {
        TestDatabase db = TestDatabase.onFiles(9, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> false);
        Map<Long, Object> rows = db.rows();
        db.close();
        return rows;
    }

    @Test
    void acceptsIntactDatabaseWithoutModifyingIt() {
        SimulatedFileSystem files = closedDatabase();
        Map<Path, byte[]> before = contents(files);
        CheckReport report = check(files);
        assertEquals(List.of(), report.problems());
        assertEquals(List.of(), report.notes());
        assertTrue(
                report.checked().stream()
                        .anyMatch(line -> line.matches("unique index \"I\" on table \".+\": 4 entries")),
                report::toString);
        contents(files).forEach((path, bytes) -> {
            if (!path.endsWith("tarn.lock")) {
                assertTrue(Arrays.equals(before.get(path), bytes), path::toString);
            }
        });
        assertEquals(0, files.openHandles());
    }

    private static Map<Path, byte[]> contents(SimulatedFileSystem files) {
        Map<Path, byte[]> contents = new TreeMap<>();
        files.allFiles().forEach(path -> contents.put(path, files.contents(path)));
        return contents;
    }

    @Test
    void bitFlipsAreReportedOrHarmless() {
        SimulatedFileSystem files = closedDatabase();
        List<String> unreported = new ArrayList<>();
        for (Path path : files.allFiles()) {
            byte[] good = files.contents(path);
            int step = path.endsWith("tarn.opens") || path.endsWith("tarn.lock") ? 29 : 3 + good.length / 4096 * 23;
            for (int offset = 0; offset < good.length; offset += step) {
                byte[] bad = good.clone();
                bad[offset] ^= (byte) (1 << (offset % 8));
                SimulatedFileSystem damaged = files.kill();
                damaged.setContents(path, bad);
                if (!isReported(damaged, path)) {
                    unreported.add(path + " at " + offset);
                    assertEquals(Map.of(1L, 10L, 2L, 20L, 3L, 30L, 4L, 40L), rows(damaged), path + " at " + offset);
                }
            }
        }
        // The lock file is informational, and the open counter has a redundant slot and padding. A damaged close marker
        // or watermark looks like a torn write.
        assertTrue(
                unreported.stream()
                        .allMatch(location -> location.contains("tarn.lock")
                                || location.contains("tarn.opens")
                                || location.contains("tarn.watermark")
                                || location.contains(".journal")),
                unreported::toString);
    }

    /** Returns whether the check finds problems, and asserts that each of them names the file. */
    private static boolean isReported(SimulatedFileSystem files, Path path) {
        CheckReport report = check(files);
        String name = String.valueOf(path.getFileName());
        assertTrue(report.problems().stream().allMatch(line -> line.contains(name)), report::toString);
        return !report.isSound();
    }

    @Test
    void reportsTruncatedAndDeletedFiles() {
        SimulatedFileSystem files = closedDatabase();

        // KeyFileTest covers the key file, without which a check cannot start.
        for (Path path : files.allFiles().stream()
                .filter(file -> !file.endsWith("tarn.key"))
                .toList()) {
            String name = String.valueOf(path.getFileName());
            boolean needed = !name.equals("tarn.lock") && !name.equals("tarn.opens") && !name.equals("tarn.watermark");
            byte[] good = files.contents(path);
            for (int length : new int[] {0, 1, good.length / 2}) {
                SimulatedFileSystem damaged = files.kill();
                damaged.setContents(path, Arrays.copyOf(good, length));
                // The open counter needs just one intact slot.
                boolean reported = name.equals("tarn.opens") ? length < 512 : needed;
                assertEquals(!reported, check(damaged).isSound(), path + " cut to " + length);
            }
            SimulatedFileSystem damaged = files.kill();
            damaged.delete(path);
            if (name.equals("tarn.identity")) {
                TarnException e = assertOpenFails(damaged);
                assertTrue(e.toString().contains(name), e::toString);
            } else if (needed) {
                assertFalse(check(damaged).isSound(), path + " deleted");
            }
        }
    }

    /** A clean shutdown checkpoints even the smallest change, so the journal's tail is no longer needed. */
    @Test
    void cleanShutdownSurvivesJournalTruncation() {
        SimulatedFileSystem files = new SimulatedFileSystem().encrypted(encrypted());
        Map<Long, Object> expected = new TreeMap<>();
        for (long round = 0; round < 8; round++) {
            TestDatabase db =
                    TestDatabase.onFiles(round, files, DatabaseOptions.defaults(), JobOptions.DEFAULT, name -> false);
            db.load(round, 10 * round);
            expected.put(round, 10 * round);
            run(db, db.database::close);
            db.close();
            List<Path> journal = files.list(TestDatabase.DIRECTORY.resolve("journal"));
            Path last = journal.get(journal.size() - 1);
            byte[] good = files.contents(last);
            for (int length = encrypted() ? 132 : 88; length < good.length; length += 7) {
                SimulatedFileSystem damaged = files.kill();
                damaged.setContents(last, Arrays.copyOf(good, length));
                assertEquals(expected, rows(damaged), "round " + round + ", cut to " + length);
            }
            files.delete(last);
            assertFalse(check(files).isSound(), "round " + round + ", deleted the last segment of " + journal);
            files.setContents(last, good);
        }
    }

    private static TarnException assertOpenFails(SimulatedFileSystem files) {
        CheckReport report = check(files);
        assertFalse(report.isSound());
        return assertThrows(TarnException.class, () -> rows(files));
    }

    /** A database that has lost all of these files must not be mistaken for a new, empty one. */
    @Test
    void reportsEmptiedDirectories() {
        for (List<String> emptied :
                List.of(List.of("journal"), List.of("checkpoint"), List.of("journal", "checkpoint"))) {
            SimulatedFileSystem files = closedDatabase();
            for (String directory : emptied) {
                files.list(TestDatabase.DIRECTORY.resolve(directory)).forEach(files::delete);
            }
            assertFalse(check(files).isSound(), emptied::toString);
            TarnException e = assertThrows(TarnException.class, () -> rows(files));
            assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        }
    }

    @Test
    void rejectsOpenOrMissingDatabase() {
        SimulatedFileSystem files = closedDatabase();
        try (Database open = Database.open(
                TestDatabase.DIRECTORY, files.env(1, TestDatabase.DIRECTORY), DatabaseOptions.defaults())) {
            TarnException e = assertThrows(TarnException.class, () -> check(files));
            assertEquals(ErrorCode.DATABASE_IN_USE, e.code(), () -> open.name());
        }
        SimulatedFileSystem empty = new SimulatedFileSystem();
        TarnException e = assertThrows(TarnException.class, () -> check(empty));
        assertEquals(ErrorCode.CANNOT_CONNECT, e.code());
        assertEquals(List.of(), empty.allFiles(), "the check must not create files");
    }
}

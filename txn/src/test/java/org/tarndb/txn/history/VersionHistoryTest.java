package org.tarndb.txn.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.ManualClock;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.sort.SortFiles;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.memory.TransactionMemory;

class VersionHistoryTest {
    private static final long RETENTION = 1_000;
    private static final long UNLIMITED_BYTES = 1L << 40;
    private static final DatabaseVersion EMPTY = DatabaseVersion.empty();

    private final ManualClock clock = new ManualClock();
    private final MemoryAccount memory = new MemoryAccount(UNLIMITED_BYTES);

    private static DatabaseVersion version(long csn) {
        return EMPTY.withCsn(csn);
    }

    private VersionHistory history(long retentionMicros) {
        return new VersionHistory(version(1), clock, memory, catalog -> retentionMicros);
    }

    private static void assertNotAvailable(String inMessage, Runnable lookup) {
        TarnException e = assertThrows(TarnException.class, lookup::run);
        assertEquals(ErrorCode.VERSION_NOT_AVAILABLE, e.code());
        assertTrue(String.valueOf(e.getMessage()).contains(inMessage), e.getMessage());
    }

    private record Confirmed(DatabaseVersion version, long micros) {}

    /** Compares random lookups with a list of all versions. */
    @Test
    void matchesReferenceModel() {
        for (int seed = 0; seed < 50; seed++) {
            new Model(seed).run();
        }
    }

    private static final class Model {
        private final long seed;
        private final Random random;
        private final ManualClock clock = new ManualClock();
        private final List<Confirmed> all = new ArrayList<>();
        private final VersionHistory history;
        private long csn = 5;

        Model(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            DatabaseVersion start = version(csn);
            history = new VersionHistory(start, clock, new MemoryAccount(UNLIMITED_BYTES), catalog -> RETENTION);
            all.add(new Confirmed(start, 0));
        }

        void run() {
            for (int i = 0; i < 400; i++) {
                switch (random.nextInt(4)) {
                    case 0 -> clock.advanceNanos(1_000 + random.nextInt(200_000));
                    case 1 -> {
                        clock.advanceNanos(1_000); // Gives each version a distinct timestamp.
                        csn += 1 + random.nextInt(3);
                        all.add(new Confirmed(version(csn), now()));
                        history.onConfirmed(all.get(all.size() - 1).version);
                    }
                    case 2 -> checkCsn(random.nextInt((int) csn + 4) - 1);
                    default -> checkTime(now() - random.nextInt(1_500) + 20);
                }
            }
        }

        private long now() {
            return clock.nanoTime() / 1_000;
        }

        private void checkCsn(long target) {
            Confirmed expected = null;
            for (Confirmed candidate : all) {
                expected = candidate.version.csn() <= target ? candidate : expected;
            }
            if (target > csn || expected == null || isExpired(expected)) {
                assertNotAvailable("CSN " + target, () -> history.atCsn(target));
            } else {
                assertSame(expected.version, history.atCsn(target), "seed " + seed);
            }
        }

        private boolean isExpired(Confirmed version) {
            int next = all.indexOf(version) + 1;
            return next < all.size() && all.get(next).micros <= now() - RETENTION;
        }

        private void checkTime(long target) {
            Confirmed expected = null;
            for (Confirmed candidate : all) {
                expected = candidate.micros <= target ? candidate : expected;
            }
            if (target > now() || target < now() - RETENTION || expected == null) {
                assertNotAvailable(Instant.EPOCH.plusNanos(target * 1_000).toString(), () -> history.atTime(target));
            } else {
                assertSame(expected.version, history.atTime(target), "seed " + seed);
            }
        }
    }

    @Test
    void keepsNothingWithZeroRetention() {
        VersionHistory history = history(0);
        history.onConfirmed(version(2));
        assertNotAvailable("SET DATABASE RETENTION", () -> history.atCsn(2));
        assertEquals(new HistoryStatus(0, 0, -1, -1, 0), history.currentStatus());
    }

    @Test
    void lookupByTimeIsRepeatable() {
        VersionHistory history = history(RETENTION);
        clock.advanceNanos(5_000);
        DatabaseVersion found = history.atTime(5);
        history.onConfirmed(version(2)); // Confirmed in the same microsecond as the lookup.
        assertSame(found, history.atTime(5));
        clock.advanceNanos(1_000);
        assertEquals(2, history.atTime(6).csn());
    }

    @Test
    void timestampsIncreaseWhenClockIsSetBack() {
        Instant[] now = {Instant.ofEpochSecond(100)};
        Clock adjustable = new Clock() {
            @Override
            public long nanoTime() {
                return 0;
            }

            @Override
            public Instant now() {
                return now[0];
            }
        };
        VersionHistory history = new VersionHistory(version(1), adjustable, memory, catalog -> RETENTION);
        now[0] = Instant.ofEpochSecond(50);
        history.onConfirmed(version(2));
        assertEquals(1, history.atTime(100_000_000).csn());
        assertEquals(2, history.atTime(100_000_001).csn());
    }

    @Test
    void rejectsFutureTimeAndCsn() {
        VersionHistory history = history(RETENTION);
        assertNotAvailable("is in the future", () -> history.atTime(1));
        assertNotAvailable("not been confirmed yet", () -> history.atCsn(2));
    }

    @Test
    void neverExpiresNewestVersion() {
        VersionHistory history = history(RETENTION);
        clock.advanceNanos(10_000_000);
        assertEquals(1, history.atCsn(1).csn());
        assertEquals(1, history.atTime(10_000).csn());
        assertNotAvailable("CSN 1", () -> history.atTime(10_000 - RETENTION - 1));
    }

    /** Each version counts only its fixed overhead of about 300 bytes. */
    @Test
    void evictsOldestVersionsForTransactionMemory() {
        MemoryAccount small = new MemoryAccount(100_000);
        VersionHistory history = new VersionHistory(version(1), clock, small, catalog -> RETENTION);
        for (int csn = 2; csn <= 200; csn++) {
            history.onConfirmed(version(csn));
        }
        history.trim();
        assertEquals(200, history.currentStatus().versions());
        long held = small.historyBytes();
        assertTrue(held > 199 * 200 && held < 199 * 400, "held " + held);
        TransactionMemory transaction = new TransactionMemory(small);
        transaction.ensureReserved(60_000);
        assertTrue(small.historyBytes() + small.transactionBytes() <= 100_000);
        HistoryStatus status = history.currentStatus();
        assertTrue(status.versions() > 10 && status.versions() < 190, status.toString());
        assertNotAvailable("goes back to CSN " + status.oldestCsn(), () -> history.atCsn(status.oldestCsn() - 1));
        assertEquals(200, history.atCsn(200).csn());
        transaction.release();
        assertEquals(0, small.transactionBytes());
    }

    @Test
    void evictsOldestVersionsForRowsOfWorkers() {
        MemoryAccount small = new MemoryAccount(100_000);
        VersionHistory history = new VersionHistory(version(1), clock, small, catalog -> RETENTION);
        for (int csn = 2; csn <= 600; csn++) {
            history.onConfirmed(version(csn));
            history.trim();
        }
        assertTrue(small.historyBytes() > 80_000);
        try (SessionMemory session =
                        new SessionMemory(small, SortFiles.in(new SimulatedFileSystem(), Path.of("/tmp")));
                QueryMemory query = session.newQuery();
                QueryMemory.Part morsel = query.newPart(25_000)) {
            morsel.runAhead(25_000, false);
            morsel.addRows(25_000);
            assertEquals(25_000, small.queryBytes());
            assertTrue(small.historyBytes() <= 75_000);
        }
    }

    @Test
    void staysWithinMemoryLimit() {
        MemoryAccount small = new MemoryAccount(10_000);
        VersionHistory history = new VersionHistory(version(1), clock, small, catalog -> RETENTION);
        for (int csn = 2; csn <= 200; csn++) {
            history.onConfirmed(version(csn));
            history.trim();
            assertTrue(small.historyBytes() <= 10_000);
        }
        assertTrue(history.currentStatus().versions() > 10);
    }

    @Test
    void clearsHistoryOnOutOfMemoryError() {
        boolean[] failing = {false};
        VersionHistory history = new VersionHistory(version(1), clock, memory, catalog -> {
            if (failing[0]) {
                throw new OutOfMemoryError("injected");
            }
            return RETENTION;
        });
        history.onConfirmed(version(2));
        failing[0] = true;
        history.onConfirmed(version(3).withCatalog(version(3).catalog().withSchema("s")));
        failing[0] = false;
        assertNotAvailable("restarts with the next commit", () -> history.atCsn(2));
        history.onConfirmed(version(4));
        assertEquals(4, history.atCsn(4).csn());
        assertNotAvailable("goes back to CSN 4", () -> history.atCsn(3));
    }

    @Test
    void clearsHistoryWhenRetentionIsDisabled() {
        long[] retention = {RETENTION};
        VersionHistory history = new VersionHistory(version(1), clock, memory, catalog -> retention[0]);
        history.onConfirmed(version(2));
        retention[0] = 0;
        DatabaseVersion changed = version(3).withCatalog(version(3).catalog().withSchema("s"));
        history.onConfirmed(changed);
        assertEquals(new HistoryStatus(0, 0, -1, -1, 0), history.currentStatus());
        assertEquals(0, memory.historyBytes());
    }

    @Test
    void idleDatabaseYieldsHalfOfPoolToActiveDatabase() {
        MemoryAccount idle = new MemoryAccount(10_000);
        MemoryAccount active = new MemoryAccount(idle);
        for (MemoryAccount account : List.of(idle, active)) {
            VersionHistory history = new VersionHistory(version(1), clock, account, catalog -> RETENTION);
            for (int csn = 2; csn <= 200; csn++) {
                history.onConfirmed(version(csn));
                history.trim();
                assertTrue(idle.historyBytes() + active.historyBytes() <= 10_000);
            }
        }
        assertEquals(5_000, idle.historyBytes(), 500);
        assertEquals(5_000, active.historyBytes(), 500);
    }
}

package org.tarndb.storage.checkpoint;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tarndb.storage.checkpoint.CheckpointFixture.DATABASE;
import static org.tarndb.storage.checkpoint.CheckpointFixture.DIRECTORY;
import static org.tarndb.storage.checkpoint.CheckpointFixture.newFiles;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.env.SimulatedFileSystem.Fault;
import org.tarndb.storage.env.SimulatedFileSystem.Operation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StorageUsage;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.TableVersion;

/** Checkpoints that skip idle tables and share a base. */
class ManyTablesTest {
    private static final int TABLES = 110;
    private static final int SMALL = 3;
    private static final int LARGE = 20_000;
    private static final byte[] KEY = {1};

    /** An open directory whose tables have one row each, and the expected rows at each CSN. */
    private static final class Tables implements AutoCloseable {
        final Map<Long, Map<Long, byte[]>> history;
        final Map<Long, byte[]> rows = new HashMap<>();
        final StoreManager stores;
        final CheckpointStore store;
        final StoreMaintenance maintenance;
        DatabaseVersion version = DatabaseVersion.empty();

        Tables(SimulatedFileSystem files, Map<Long, Map<Long, byte[]>> history) {
            this.history = history;
            this.stores = storesOf(files);
            this.store = CheckpointStore.open(files, stores.directory(), DATABASE);
            this.maintenance = new StoreMaintenance(stores, store);
            maintenance.follow(() -> List.of(version));
            store.latest().ifPresent(latest -> {
                version = maintenance.load(latest);
                rows.putAll(history.get(latest.csn()));
            });
            store.removeLeftovers();
        }

        static Tables create(SimulatedFileSystem files, int count) {
            Tables tables = new Tables(files, new HashMap<>());
            for (long id = 1; id <= count; id++) {
                tables.put(id, id == 1 ? LARGE : SMALL);
            }
            tables.checkpoint();
            return tables;
        }

        /** Replaces the row of a table, and creates the table if necessary. */
        void put(long id, int bytes) {
            if (!rows.containsKey(id)) {
                TableDef table = TableDef.builder(id, new ObjectName("public", "t" + id))
                        .options(new TreeMap<>(Map.of("ENGINE", id % 3 == 0 ? "memory" : "lsm")))
                        .build();
                version = version.withCatalog(version.catalog().withTable(table));
            }
            byte[] value = new byte[bytes];
            new Random(version.csn() * 10_000 + id).nextBytes(value);
            SortedStore before = rows.put(id, value) == null
                    ? SortedStore.empty()
                    : version.table(id).rows();
            version = version.withTable(id, TableVersion.empty().withRows(before.put(KEY, value)))
                    .withCsn(version.csn() + 1);
        }

        void checkpoint() {
            history.put(version.csn(), Map.copyOf(rows));
            maintenance.checkpoint(version, new byte[0], () -> {});
            maintenance.sweep();
        }

        /** Changes a table and optionally creates one. Returns the CSN of the last committed checkpoint. */
        long tryCheckpoint(boolean ddl) {
            put(ddl ? rows.size() + 1 : 2, SMALL);
            try {
                checkpoint();
            } catch (TarnException e) {
                assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code());
            }
            return store.latest().orElseThrow().csn();
        }

        void assertRows(DatabaseVersion found) {
            Map<Long, byte[]> expected = history.get(found.csn());
            assertEquals(expected.size(), found.catalog().tables().size());
            expected.forEach(
                    (id, row) -> assertArrayEquals(row, found.table(id).rows().get(KEY), "table " + id));
        }

        long recover(SimulatedFileSystem image) {
            try (Tables recovered = new Tables(image, history)) {
                assertRows(recovered.version);
                recovered.assertNoLeftovers(image);
                return recovered.version.csn();
            }
        }

        void assertNoLeftovers(SimulatedFileSystem files) {
            assertEquals(1, filesOf(files, ".base").size());
            assertEquals(1, filesOf(files, ".manifest").size());
        }

        @Override
        public void close() {
            maintenance.close();
        }
    }

    private static StoreManager storesOf(SimulatedFileSystem files) {
        return StoreManager.inDirectory(files, new StorageOptions(null, 64 << 20, 1), DIRECTORY, null);
    }

    private static List<Path> filesOf(SimulatedFileSystem files, String extension) {
        return files.allFiles().stream()
                .filter(path -> path.toString().endsWith(extension))
                .toList();
    }

    @Test
    void writesAndAllocatesNothingForUnchangedTables() {
        SimulatedFileSystem files = newFiles();
        try (Tables tables = Tables.create(files, 2000)) {
            List<Path> base = filesOf(files, ".base");
            tables.tryCheckpoint(false); // Loads the classes.
            tables.put(7, SMALL);
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();
            tables.maintenance.checkpoint(tables.version, new byte[0], () -> {});
            long bytes = threads.getCurrentThreadAllocatedBytes() - before;

            assertTrue(bytes < 100_000, bytes + " bytes");
            assertEquals(base, filesOf(files, ".base"));
            assertTrue(files.contents(filesOf(files, ".manifest").get(0)).length < 500);
        }
    }

    @Test
    void copiesOfDatabaseWriteBasesWithDifferentNames() {
        SimulatedFileSystem first = newFiles();
        SimulatedFileSystem second = newFiles();
        long micros = 1_800_000_000_000_000L;
        for (SimulatedFileSystem files : List.of(first, second)) {
            try (Tables tables = Tables.create(files, TABLES)) {
                tables.put(TABLES + 1, SMALL);
                tables.version = tables.version.withCommit(tables.version.csn(), micros++);
                tables.checkpoint();
                tables.recover(files);
            }
        }
        assertNotEquals(filesOf(first, ".base"), filesOf(second, ".base"));
    }

    @Test
    void replacesBaseOnceManyTablesHaveChanged() {
        SimulatedFileSystem files = newFiles();
        try (Tables tables = Tables.create(files, TABLES)) {
            List<Path> base = filesOf(files, ".base");
            for (long id = 2; id <= TABLES / 3; id++) {
                tables.put(id, SMALL);
                tables.checkpoint();
                assertEquals(id - 1 <= TABLES / 4, base.equals(filesOf(files, ".base")));
            }
        }
    }

    @Test
    void matchesModelAcrossDumpsCompactionsDdlAndReopening() {
        SimulatedFileSystem files = newFiles();
        Random random = new Random(1);
        Tables tables = Tables.create(files, TABLES);
        for (int step = 0; step < 150; step++) {
            for (int i = random.nextInt(4); i >= 0; i--) {
                tables.put(
                        1 + random.nextInt(random.nextBoolean() ? 9 : TABLES), random.nextInt(5) == 0 ? LARGE : SMALL);
            }
            assertEquals(StorageUsage.of(tables.stores, tables.version), tables.maintenance.usageOf(tables.version));
            if (step % 20 == 19) {
                tables.put(tables.rows.size() + 1, SMALL);
            } else if (step == 130) {
                tables.maintenance.dump(true, () -> {});
                assertEquals(0, StorageUsage.of(tables.stores, tables.version).memtableBytes());
            } else if (step % 7 == 0) {
                tables.maintenance.compact();
                tables.maintenance.refreshManifest();
            }
            tables.checkpoint();
            tables.assertNoLeftovers(files);
            assertEquals(tables.version.csn(), tables.recover(files.crash(step)));
            if (step % 45 == 44) {
                tables.close();
                tables = new Tables(files, tables.history);
            }
        }
        assertTrue(NamedStore.allOf(tables.version).stream()
                .anyMatch(named -> named.store().hasRuns()));
        tables.close();
    }

    /** Cuts the power at each file operation, after the manifest of an earlier base was renamed but not synced. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void crashLeavesCompleteCheckpoint(boolean uncertainManifest) {
        boolean finished = false;
        for (long crashPoint = 0; !finished; crashPoint++) {
            SimulatedFileSystem files = newFiles();
            try (Tables tables = Tables.create(files, TABLES)) {
                if (uncertainManifest) {
                    files.fail(Operation.SYNC_DIRECTORY, "**", 1, 1, Fault.IO_ERROR);
                    assertEquals(TABLES, tables.tryCheckpoint(true));
                }
                long cutAt = files.changes() + crashPoint;
                files.cutPowerAt(cutAt);
                tables.tryCheckpoint(true);
                long committed = tables.tryCheckpoint(false);
                finished = files.changes() <= cutAt;
                for (long seed = 0; seed < 4; seed++) {
                    assertTrue(tables.recover(files.crash(4 * crashPoint + seed)) >= committed);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Operation.class)
    void remainsUsableAfterIoFailure(Operation operation) {
        for (int skipCount = 0; skipCount < 3; skipCount++) {
            SimulatedFileSystem files = newFiles();
            try (Tables tables = Tables.create(files, TABLES)) {
                files.fail(operation, "**", skipCount, 1, Fault.IO_ERROR);
                tables.tryCheckpoint(true);
                long committed = tables.tryCheckpoint(false);
                assertTrue(tables.recover(files.crash(skipCount)) >= committed);
                files.clearFaults();
                assertEquals(tables.tryCheckpoint(false), tables.recover(files.crash(skipCount)));
                tables.assertNoLeftovers(files);
            }
        }
    }

    @Test
    void detectsDamagedBaseAndSalvagesEitherCopy() {
        SimulatedFileSystem files = newFiles();
        try (Tables tables = Tables.create(files, TABLES)) {
            long csn = tables.tryCheckpoint(false);
            Path base = filesOf(files, ".base").get(0);
            byte[] original = files.contents(base);
            for (int offset : new int[] {100, original.length - 100}) {
                byte[] damaged = original.clone();
                damaged[offset] ^= 1;
                files.setContents(base, damaged);
                assertCorrupted(files, base);
                DatabaseVersion salvaged = CheckpointStore.salvage(
                                files, storesOf(files).directory(), CatalogCodec::decode)
                        .orElseThrow()
                        .version();
                assertEquals(csn, salvaged.csn());
                tables.assertRows(salvaged);
            }
            files.setContents(base, Arrays.copyOf(original, original.length / 2));
            assertCorrupted(files, base);
            files.delete(base);
            assertCorrupted(files, base);
            assertFalse(CheckpointStore.salvage(files, storesOf(files).directory(), CatalogCodec::decode)
                    .isPresent());
        }
    }

    private static void assertCorrupted(SimulatedFileSystem files, Path path) {
        TarnException e = assertThrows(
                TarnException.class,
                () -> CheckpointStore.open(files, storesOf(files).directory(), DATABASE));
        assertEquals(ErrorCode.FILE_CORRUPTED, e.code());
        assertTrue(e.toString().contains(path.toString()), e::toString);
    }
}

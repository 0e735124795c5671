package org.tarndb.storage.checkpoint;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.SimulatedFileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.lsm.StoreMaintenance;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreFixture;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.NamedStore;
import org.tarndb.storage.version.TableVersion;

/**
 * An open checkpoint directory with an LSM table, a memory table and a memory table that never changes. A checkpoint's
 * number determines its contents.
 */
final class CheckpointFixture implements AutoCloseable {
    static final Path DIRECTORY = Path.of("/db/checkpoint").toAbsolutePath();
    static final UUID DATABASE = new UUID(3, 4);

    private static final List<TableDef> TABLES = List.of(table(1, "lsm"), table(2, "memory"), table(3, "memory"));

    final CheckpointStore store;
    private final StoreMaintenance maintenance;
    private final int valueBytes;
    private DatabaseVersion version = DatabaseVersion.empty();

    CheckpointFixture(SimulatedFileSystem files, UUID database, int valueBytes) {
        StoreManager stores = StoreManager.inDirectory(files, new StorageOptions(null, 1, 1), DIRECTORY, null);
        this.valueBytes = valueBytes;
        this.store = CheckpointStore.open(files, stores.directory(), database);
        this.maintenance = new StoreMaintenance(stores, store);
        maintenance.follow(() -> List.of(version));
    }

    private static TableDef table(long id, String engine) {
        return TableDef.builder(id, new ObjectName("public", "t" + id))
                .options(new TreeMap<>(Map.of("ENGINE", engine)))
                .build();
    }

    static SimulatedFileSystem newFiles() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        files.createDirectories(DIRECTORY);
        return files;
    }

    /** Opens a directory whose LSM table is large enough to be compacted in several pieces. */
    static CheckpointFixture open(SimulatedFileSystem files) {
        return new CheckpointFixture(files, DATABASE, 1000);
    }

    /** Writes a checkpoint at CSN {@code number}, and then runs the due compactions. */
    void write(int number) {
        for (TableDef table : TABLES) {
            TableVersion before = version.table(table.id());
            if (before == null || table.id() != 3) {
                StoreEditor editor = (before == null ? SortedStore.empty() : before.rows()).edit();
                IntStream.range(0, 80).mapToObj(StoreFixture::key).forEach(editor::remove);
                rows(table, number).forEach(editor::put);
                version = version.withCatalog(version.catalog().withTable(table))
                        .withTable(table.id(), TableVersion.empty().withRows(editor.build()));
            }
        }
        version = version.withCsn(number);
        try {
            maintenance.checkpoint(version, new byte[] {(byte) number}, () -> {});
            for (maintenance.planCompactions(); maintenance.isCompacting(); maintenance.sweep()) {
                if (maintenance.compactStep()) {
                    store.write(store.latest().orElseThrow().version(), new byte[] {(byte) number});
                }
            }
        } finally {
            maintenance.sweep();
        }
    }

    /** Calls {@link #write}, ignoring errors, and returns the number of the last committed checkpoint. */
    long tryWrite(int number) {
        try {
            write(number);
            return number;
        } catch (TarnException e) {
            assertNotEquals(ErrorCode.INTERNAL_ERROR, e.code());
            return store.latest().orElseThrow().csn();
        }
    }

    private Map<byte[], byte[]> rows(TableDef table, long number) {
        Random random = new Random(table.id() == 3 ? 0 : number);
        Map<byte[], byte[]> rows = StoreFixture.newMap();
        for (int i = 0; i < 50; i++) {
            rows.put(
                    StoreFixture.key(random.nextInt(80)),
                    StoreFixture.randomBytes(random, table.id() == 1 ? valueBytes : 2));
        }
        return rows;
    }

    /** Loads and verifies the latest checkpoint, and returns its number. */
    long load() {
        Checkpoint checkpoint = store.latest().orElseThrow();
        checkpoint.runs().forEach(run -> run.verify(null, () -> {}));
        assertArrayEquals(new byte[] {(byte) checkpoint.csn()}, checkpoint.properties());
        version = maintenance.load(checkpoint);
        for (NamedStore named : NamedStore.allOf(version)) {
            StoreFixture.assertEntries(
                    rows(named.table(), version.csn()), named.store().cursor(KeyRange.all()));
        }
        return version.csn();
    }

    static long recover(SimulatedFileSystem files) {
        try (CheckpointFixture fixture = open(files)) {
            return fixture.load();
        }
    }

    List<Path> runs() {
        return store.latest().orElseThrow().runs().stream()
                .map(Run::path)
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        maintenance.close();
    }
}

package org.tarndb.snapshots.table;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.iceberg.ProtocolMetadataLog;
import org.tarndb.snapshots.layout.LayoutOptions;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.publication.PublishListener;
import org.tarndb.snapshots.publication.PublishProgress;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.table.PublishJob.Target;
import org.tarndb.snapshots.testkit.CountingObjectStore;
import org.tarndb.snapshots.testkit.SampleDatabase;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.PublishPhase;

/** Tests progress reporting and cancellation. */
class PublishProgressTest {
    private static final int ROWS = 3000;

    @TempDir
    Path temporary;

    private final CountingObjectStore store = new CountingObjectStore();
    private final SampleDatabase database = new SampleDatabase();
    private final List<PublishProgress> updates = new ArrayList<>();
    private PublishedVersionCache cache = PublishedVersionCache.inMemory();

    @BeforeEach
    void define() {
        database.define(TableDef.builder(1, new ObjectName("public", "t"))
                .columns(List.of(
                        new ColumnDef("id", SqlType.BIGINT, false, null),
                        new ColumnDef("name", SqlType.VARCHAR, true, null)))
                .primaryKey(List.of(0), "t_pkey")
                .build());
        for (long id = 0; id < ROWS; id++) {
            database.put(1, id, "value " + id);
        }
    }

    private PublishResult publish() {
        updates.clear();
        return publish(updates::add, Cancellation.never());
    }

    private PublishResult publish(PublishListener listener, Cancellation cancellation) {
        PublishJob publication =
                new PublishJob(UUID.randomUUID(), "db", database.version(), List.of(new Target(1, "t/")));
        return new TableSnapshotWriter(
                        Env.system(),
                        store,
                        ProtocolMetadataLog.of(store, Env.system(), (table, version, step, cause) -> {}),
                        PublishOptions.in(temporary),
                        cache)
                .publish(publication, listener, cancellation)
                .get(0);
    }

    /** Cancels both while rows are being sampled and after the temporary file was created. */
    @Test
    void cancellationLeavesNoFiles() throws IOException {
        for (int rows : new int[] {ROWS, 3 * ROWS}) {
            for (long id = 0; id < rows; id++) {
                database.put(1, id, "value " + id);
            }
            Set<String> before = Set.copyOf(keys());
            Cancellation cancellation = new Cancellation();
            TarnException canceled = new TarnException(ErrorCode.QUERY_CANCELED, "canceled by test");
            PublishListener listener = progress -> {
                if (progress.phase() == PublishPhase.WRITING && progress.rowsDone() >= rows - 2 * ROWS) {
                    cancellation.cancel(canceled);
                }
            };
            TarnException e = assertThrows(TarnException.class, () -> publish(listener, cancellation));
            assertEquals(ErrorCode.QUERY_CANCELED, e.code(), e::toString);
            assertEquals(List.of(), List.of(e.getSuppressed()), "nothing else failed");
            try (Stream<Path> files = Files.list(temporary)) {
                assertEquals(List.of(), files.toList());
            }
            assertEquals(before, Set.copyOf(keys()));
        }
    }

    /** An in-memory database uses the system's temporary directory, which all users can read. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void temporaryFilesArePrivate() {
        for (long id = 0; id < 5 * ROWS; id++) {
            database.put(1, id, "value " + id);
        }
        Set<String> found = new TreeSet<>();
        PublishListener listener = progress -> {
            for (Path file : Env.system().files().list(temporary)) {
                String mode =
                        PosixFilePermissions.toString(assertDoesNotThrow(() -> Files.getPosixFilePermissions(file)));
                found.add(file.toString().replaceFirst(".*\\.", "") + " " + mode);
            }
        };
        Target target = new Target(1, "t/", new LayoutOptions(null, "name"));
        new TableSnapshotWriter(
                        Env.system(),
                        store,
                        ProtocolMetadataLog.of(store, Env.system(), (table, version, step, cause) -> {}),
                        PublishOptions.in(temporary).withSortMemory(64 << 10),
                        cache)
                .publish(
                        new PublishJob(UUID.randomUUID(), "db", database.version(), List.of(target)),
                        listener,
                        Cancellation.never());
        assertEquals(Set.of("sort rw-------", "tmp rw-------"), found);
    }

    private List<String> keys() throws IOException {
        return store.list("").stream().map(ObjectInfo::key).toList();
    }

    private List<String> steps() {
        return updates.stream()
                .map(update -> update.phase() + " " + update.rowsDone() + "/" + update.rowsTotal())
                .toList();
    }

    @Test
    void fullRunReportsRowsPeriodically() {
        PublishResult published = publish();
        assertEquals(
                List.of("WRITING 0/3000", "WRITING 1024/3000", "WRITING 2048/3000", "COMMITTING 3000/3000"), steps());
        long before = 0;
        for (PublishProgress update : updates) {
            assertTrue(update.bytesWritten() >= before, "the byte count never decreases");
            before = update.bytesWritten();
            assertEquals(1, update.tableId());
        }
        assertEquals(published.bytesWritten(), before);
    }

    @Test
    void incrementalRunReportsChangedRows() {
        publish();
        database.put(1, 1L, "changed");
        database.put(1, 7L, "changed");
        database.put(1, (long) ROWS, "new");
        publish();
        assertEquals(
                List.of("COMPARING 0/-1", "WRITING 0/3", "DELETING 0/2", "DELETING 2/2", "COMMITTING 2/2"), steps());
    }

    @Test
    void fileComparisonReportsRowsRead() {
        publish();
        database.put(1, 1L, "changed");
        cache = PublishedVersionCache.inMemory();
        publish();
        assertEquals(
                List.of(
                        "COMPARING 0/3000",
                        "COMPARING 1024/3000",
                        "COMPARING 2048/3000",
                        "WRITING 0/1",
                        "DELETING 0/1",
                        "DELETING 1/1",
                        "COMMITTING 1/1"),
                steps());
    }

    @Test
    void unchangedTableReportsNoProgress() {
        publish();
        publish();
        assertEquals(List.of(), updates);
    }
}

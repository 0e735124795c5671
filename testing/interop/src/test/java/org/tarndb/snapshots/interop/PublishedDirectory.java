package org.tarndb.snapshots.interop;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.ProtocolMetadataLog;
import org.tarndb.snapshots.layout.LayoutOptions;
import org.tarndb.snapshots.manifest.ProtocolListener;
import org.tarndb.snapshots.objectstore.LocalObjectStore;
import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.parquet.ParquetOptions;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.table.PublishJob;
import org.tarndb.snapshots.table.PublishJob.Target;
import org.tarndb.snapshots.table.PublishOptions;
import org.tarndb.snapshots.table.PublishResult;
import org.tarndb.snapshots.table.TableSnapshotWriter;
import org.tarndb.snapshots.testkit.SampleDatabase;
import org.tarndb.snapshots.testkit.SampleTables;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;

/** A test fixture that publishes a sample table to a directory. */
final class PublishedDirectory {
    /** The table's path in the object store, without a trailing slash. */
    static final String PREFIX = "public/t";

    private static final ProtocolListener NO_WARNINGS = (table, version, step, cause) -> {
        throw new AssertionError(step + " of version " + version + " of " + table, cause);
    };

    final SampleDatabase database = new SampleDatabase();
    private final Path directory;
    private final TableSnapshotWriter writer;

    PublishedDirectory(Path directory) {
        this(directory, new LocalObjectStore(Env.system(), directory.resolve("published")));
    }

    /** Creates a fixture whose store must keep its files in the subdirectory {@code published}. */
    PublishedDirectory(Path directory, ObjectStore store) {
        this.directory = directory;
        PublishOptions options = PublishOptions.in(directory.resolve("temporary"))
                .withFiles(40 << 10, new ParquetOptions(20 << 10, 4 << 10, 100));
        this.writer = new TableSnapshotWriter(
                Env.system(),
                store,
                ProtocolMetadataLog.of(store, Env.system(), NO_WARNINGS),
                options,
                PublishedVersionCache.inMemory());
    }

    /** Returns the directory of the published table. */
    Path table() {
        return directory.resolve("published").resolve(PREFIX);
    }

    Path metadata(String name) {
        return table().resolve("metadata").resolve(name);
    }

    PublishResult publish() {
        return publish(LayoutOptions.NONE);
    }

    PublishResult publish(LayoutOptions layout) {
        Target target = new Target(1, PREFIX + "/", layout);
        PublishJob publication = new PublishJob(UUID.randomUUID(), "db", database.version(), List.of(target));
        return writer.publish(publication, Cancellation.never()).get(0);
    }

    /** Creates a table with a column of every type and fills it with random rows. */
    void fillWithAllTypes(int rows, Random random) {
        TableDef table = SampleTables.ofAllTypes();
        database.define(table);
        for (long id = 0; id < rows; id++) {
            @Nullable Object[] row = new @Nullable Object[table.columns().size()];
            row[0] = id;
            for (int i = 1; i < row.length; i++) {
                row[i] = SampleTables.value(table.columns().get(i).type(), random);
            }
            database.put(1, row);
        }
    }
}

package org.tarndb.snapshots.table;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.ProtocolMetadataLog;
import org.tarndb.snapshots.iceberg.PublishedTableOperations;
import org.tarndb.snapshots.layout.LayoutOptions;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectReader;
import org.tarndb.snapshots.parquet.ParquetOptions;
import org.tarndb.snapshots.parquet.ParquetTableReader;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.table.PublishJob.Target;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.snapshots.testkit.ForwardingObjectStore;
import org.tarndb.snapshots.testkit.MemoryObjectStore;
import org.tarndb.snapshots.testkit.Rows;
import org.tarndb.snapshots.testkit.SampleDatabase;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.SqlType;

/** A fixture that publishes one table in small files and inspects their layout. */
final class LayoutFixture {
    private static final String PREFIX = "public/t/";

    /** The partition path and live rows, in file order, of a data file. */
    record DataFileRows(String partition, List<@Nullable Object[]> rows) {}

    final SampleDatabase database = new SampleDatabase();
    final PublishedVersionCache cache = PublishedVersionCache.inMemory();
    /** The keys of the data files that were opened. */
    final List<String> openedFiles = new ArrayList<>();
    /** The peak number of temporary data files, sampled at each upload. */
    int peakDataFiles;

    int peakSortFiles;

    private final Path temporary;
    private final long sortMemory;
    private final Store store = new Store();

    LayoutFixture(Path temporary, long sortMemory) {
        this.temporary = temporary;
        this.sortMemory = sortMemory;
    }

    /** Defines a table with the BIGINT primary key {@code id} and the columns {@code c1}, {@code c2} and so on. */
    void define(SqlType... types) {
        List<ColumnDef> columns = new ArrayList<>(List.of(new ColumnDef("id", SqlType.BIGINT, false, null)));
        for (SqlType type : types) {
            columns.add(new ColumnDef("c" + columns.size(), type, true, null));
        }
        database.define(TableDef.builder(1, new ObjectName("public", "t"))
                .columns(columns)
                .primaryKey(List.of(0), "t_pkey")
                .build());
    }

    private MetadataLog log() {
        return ProtocolMetadataLog.of(store, Env.system(), (table, version, step, cause) -> {
            throw new AssertionError(cause);
        });
    }

    PublishResult publish(@Nullable String partitionBy, @Nullable String sortBy) {
        PublishOptions options = PublishOptions.in(temporary)
                .withFiles(6 << 10, new ParquetOptions(3 << 10, 1 << 10, 50))
                .withSortMemory(sortMemory);
        Target target = new Target(1, PREFIX, new LayoutOptions(partitionBy, sortBy));
        return new TableSnapshotWriter(Env.system(), store, log(), options, cache)
                .publish(
                        new PublishJob(UUID.randomUUID(), "db", database.version(), List.of(target)),
                        Cancellation.never())
                .get(0);
    }

    TableSnapshotReader reader() {
        return Readers.open(store, log(), PREFIX);
    }

    Table iceberg() {
        return new BaseTable(new PublishedTableOperations(store, log(), PREFIX), PREFIX);
    }

    List<String> expectedRows() {
        return Rows.texts(database.decodedRows(1));
    }

    List<String> publishedRows() {
        TableSnapshotReader reader = reader();
        return rows(reader, reader.current().orElseThrow());
    }

    List<String> rows(TableSnapshotReader reader, IcebergSnapshot snapshot) {
        try (IcebergScan scan = reader.scan(snapshot, snapshot.tableColumns(), List.of())) {
            return rows(scan);
        }
    }

    static List<String> rows(IcebergScan scan) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        while (scan.next()) {
            rows.add(scan.row());
        }
        return Rows.texts(rows);
    }

    /** Adds the matching rows to {@code rows} and returns the number of data files read. */
    int filesRead(ColumnPredicate predicate, List<String> rows) {
        TableSnapshotReader reader = reader();
        IcebergSnapshot snapshot = reader.current().orElseThrow();
        try (IcebergScan scan = reader.scan(snapshot, snapshot.tableColumns(), List.of(predicate))) {
            rows.addAll(rows(scan));
            return scan.filesRead();
        }
    }

    List<DataFileRows> files() {
        PublishedTableOperations operations = new PublishedTableOperations(store, log(), PREFIX);
        Table table = new BaseTable(operations, PREFIX);
        SnapshotFiles files = new SnapshotFiles(store, operations.io());
        IcebergSnapshot snapshot = reader().current().orElseThrow();
        List<DataFileRows> all = new ArrayList<>();
        for (LiveFile file : files.list(table, snapshot.snapshotId(), Expressions.alwaysTrue())) {
            List<@Nullable Object[]> rows = new ArrayList<>();
            try (ParquetTableReader reader =
                    files.open(file.data(), snapshot.columns(), List.of(), snapshot.columns())) {
                while (reader.next()) {
                    if (!files.deletedPositions(file).get((int) reader.position())) {
                        rows.add(reader.row());
                    }
                }
            }
            all.add(new DataFileRows(table.spec().partitionToPath(file.data().partition()), rows));
        }
        return all;
    }

    /** An in-memory store that records reads and temporary file usage. */
    private final class Store extends ForwardingObjectStore {
        Store() {
            super(new MemoryObjectStore(Clock.system()));
        }

        @Override
        public ObjectReader open(String key) throws IOException {
            if (key.endsWith("-data.parquet")) {
                openedFiles.add(key);
            }
            return super.open(key);
        }

        @Override
        public ObjectInfo putFile(String key, Path file) throws IOException {
            peakDataFiles = Math.max(peakDataFiles, temporaryFiles(".tmp"));
            peakSortFiles = Math.max(peakSortFiles, temporaryFiles(".sort"));
            return super.putFile(key, file);
        }
    }

    int temporaryFiles(String extension) throws IOException {
        try (Stream<Path> files = Files.list(temporary)) {
            return (int)
                    files.filter(file -> file.toString().endsWith(extension)).count();
        }
    }
}

package org.tarndb.snapshots.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tarndb.snapshots.iceberg.MetadataLog;
import org.tarndb.snapshots.iceberg.ProtocolMetadataLog;
import org.tarndb.snapshots.parquet.ParquetOptions;
import org.tarndb.snapshots.publication.PublishedVersionCache;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.testkit.CountingObjectStore;
import org.tarndb.snapshots.testkit.Rows;
import org.tarndb.snapshots.testkit.SampleDatabase;
import org.tarndb.snapshots.testkit.SampleTables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.testkit.Sweep;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** Tests file pruning by column statistics. */
@Tag("slow")
class PruningTest {
    @TempDir
    Path temporary;

    /** Uses many tiny files for each type, so that any error in a bound loses rows. */
    @Test
    void pruningNeverDropsMatchingRows() {
        long seed = Sweep.seed();
        Random random = new Random(seed);
        int skipped = 0;
        for (SqlType type : SampleTables.allTypes()) {
            skipped += check(type, random, "seed " + seed + ", " + type);
        }
        assertTrue(skipped > 30, "too few files skipped: " + skipped);
    }

    private int check(SqlType type, Random random, String context) {
        SampleDatabase database = new SampleDatabase();
        database.define(TableDef.builder(1, new ObjectName("public", "t"))
                .columns(
                        List.of(new ColumnDef("id", SqlType.BIGINT, false, null), new ColumnDef("v", type, true, null)))
                .primaryKey(List.of(0), "t_pkey")
                .build());
        List<@Nullable Object> values = values(type, random);
        for (int i = 0; i < values.size(); i++) {
            database.put(1, (long) i, values.get(i));
        }
        CountingObjectStore store = new CountingObjectStore();
        MetadataLog log = ProtocolMetadataLog.of(store, Env.system(), (table, version, step, cause) -> {
            throw new AssertionError(cause);
        });
        PublishOptions options = PublishOptions.in(temporary).withFiles(1, new ParquetOptions(1, 64, 4));
        PublishJob publication =
                new PublishJob(UUID.randomUUID(), "db", database.version(), List.of(new PublishJob.Target(1, "t/")));
        new TableSnapshotWriter(Env.system(), store, log, options, PublishedVersionCache.inMemory())
                .publish(publication, Cancellation.never());
        TableSnapshotReader reader = Readers.open(store, log, "t/");
        IcebergSnapshot snapshot = reader.current().orElseThrow();
        int files = Readers.files(reader, snapshot).size();
        int skipped = 0;
        for (ColumnPredicate predicate : predicates(snapshot.tableColumns().get(1), values, random)) {
            List<@Nullable Object[]> expected = new ArrayList<>(database.decodedRows(1));
            expected.removeIf(row -> !predicate.test(type, row[1]));
            List<@Nullable Object[]> rows = new ArrayList<>();
            try (IcebergScan scan = reader.scan(snapshot, snapshot.tableColumns(), List.of(predicate))) {
                while (scan.next()) {
                    rows.add(scan.row());
                }
                skipped += files - scan.filesRead();
            }
            assertEquals(Rows.texts(expected), Rows.texts(rows), context + ", " + predicate);
        }
        return skipped;
    }

    private static List<@Nullable Object> values(SqlType type, Random random) {
        List<@Nullable Object> values = new ArrayList<>(SampleTables.edges(type));
        for (int i = 0; i < 2; i++) {
            values.add(SampleTables.value(type, random));
        }
        if (type.kind() == TypeKind.VARCHAR && type.precision() == SqlType.UNSPECIFIED) {
            String longer = "a beginning longer than a bound";
            values.addAll(List.of(longer + "a", longer + "b", "\uDBFF\uDFFF".repeat(20), "\uFFFF".repeat(20)));
        }
        if (type.kind() == TypeKind.BYTEA) {
            byte[] high = new byte[20];
            Arrays.fill(high, (byte) -1);
            values.add(high);
        }
        return values;
    }

    private static List<ColumnPredicate> predicates(FileColumn column, List<@Nullable Object> values, Random random) {
        int id = column.fieldId();
        List<ColumnPredicate> all = new ArrayList<>(List.of(new ColumnPredicate(id, null, false, null, false)));
        for (Object value : values) {
            if (value != null) {
                List<ColumnPredicate> candidates = new ArrayList<>(List.of(
                        new ColumnPredicate(id, value, true, value, true),
                        new ColumnPredicate(id, value, random.nextBoolean(), null, false),
                        new ColumnPredicate(id, null, false, value, random.nextBoolean())));
                candidates.removeIf(predicate -> !hasTruncatedBounds(value) && random.nextInt(6) != 0);
                all.addAll(candidates);
            }
        }
        return all;
    }

    private static boolean hasTruncatedBounds(Object value) {
        return (value instanceof String text && text.length() > 20)
                || (value instanceof byte[] bytes && bytes.length == 20);
    }
}

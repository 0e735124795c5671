package org.tarndb.storage.version;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.run.Run;
import org.tarndb.storage.store.SortedStore;

/**
 * Earlier versions of tables, kept as {@linkplain Catalog#shadows shadow tables}. A retained table has rows and large
 * values but no indexes, and shares the runs of its source. Checkpoints, encryption and copies to other nodes treat it
 * like any table.
 */
public final class RetainedTables {
    private RetainedTables() {}

    /**
     * Returns a version that retains a table of another one. Reads no rows.
     *
     * @param id an unused ID, on which all nodes must agree
     * @param options the marks of its owner
     */
    public static DatabaseVersion retain(
            DatabaseVersion version, long id, DatabaseVersion source, long tableId, Map<String, String> options) {
        // Without the options of its source, the copy of a memory table also moves to runs.
        TableDef table = Objects.requireNonNull(source.catalog().table(tableId))
                .rowsOnly(id)
                .withOptions(new TreeMap<>(options));
        TableVersion data = Objects.requireNonNull(source.table(tableId));
        return version.withCatalog(version.catalog().withShadow(table))
                .withTable(id, data.retainIndexes(table).fork());
    }

    public static DatabaseVersion release(DatabaseVersion version, long id) {
        return version.withCatalog(version.catalog().withoutObject(id)).withoutTable(id);
    }

    /**
     * Estimates the space on the heap and on disk that a table does not share with another. The result depends on this
     * node's dumps and compactions.
     */
    public static long bytesNotIn(@Nullable TableVersion table, @Nullable TableVersion other) {
        if (table == null) {
            return 0;
        }
        TableVersion shared = Objects.requireNonNullElse(other, TableVersion.empty());
        long bytes = bytesNotIn(table.rows(), shared.rows());
        for (int column : table.largeValues().columnIds()) {
            bytes += bytesNotIn(
                    table.largeValues().store(column), shared.largeValues().store(column));
        }
        return bytes;
    }

    private static long bytesNotIn(SortedStore store, SortedStore other) {
        Set<Run> runs = new HashSet<>(store.runs());
        other.runs().forEach(runs::remove);
        return store.memtableBytesNotIn(other)
                + runs.stream().mapToLong(Run::sizeBytes).sum();
    }
}

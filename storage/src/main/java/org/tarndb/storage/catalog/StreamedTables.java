package org.tarndb.storage.catalog;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The results of {@link Catalog#published} for one catalog. Thread-safe; a race only repeats a computation. */
final class StreamedTables {
    private volatile @Nullable Map<Long, Optional<StreamedTable>> results;

    @Nullable
    StreamedTable get(Catalog catalog, long tableId) {
        Map<Long, Optional<StreamedTable>> known = Objects.requireNonNullElseGet(results, ConcurrentHashMap::new);
        Optional<StreamedTable> found = known.get(tableId);
        if (found == null) {
            found = StreamedTable.of(catalog, tableId);
            known.put(tableId, found);
            results = known;
        }
        return found.orElse(null);
    }
}

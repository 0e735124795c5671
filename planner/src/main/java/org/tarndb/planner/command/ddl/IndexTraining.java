package org.tarndb.planner.command.ddl;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.tarndb.planner.optimizer.statistics.TableStatistics;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.index.InvertedKeys;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/** Computes the centroids of a vector index. They affect only its speed, so any sample of the rows will do. */
final class IndexTraining {
    private static final int KEY_RANGES = 256;

    private IndexTraining() {}

    /** Returns a definition with centroids for the table's current rows, or the same one for other kinds of index. */
    static IndexSpec train(TableDef table, IndexSpec spec, Supplier<ReadView> view, Cancellation cancellation) {
        String centroids = centroids(table, spec.shape(), view, cancellation);
        return centroids.equals(spec.shape().centroids())
                ? spec
                : new IndexSpec(spec.name(), spec.shape().withCentroids(centroids), spec.constraint(), spec.options());
    }

    /** Returns centroids for the table's current rows, or an empty string if the index can have none. */
    static String centroids(TableDef table, IndexShape shape, Supplier<ReadView> view, Cancellation cancellation) {
        if (shape.method().isBuiltIn() || shape.fill() != null || table.isPartitioned()) {
            return "";
        }
        IndexEntries entries = table.entries(shape.withCentroids(""));
        DistanceClass distances = (DistanceClass) entries.operatorClass(0);
        TableView rows = view.get().statistics(table);
        int size = distances.sampleSize(rows.estimate());
        List<byte[]> sample = new ArrayList<>();
        Queue<RowCursor> ranges = new ArrayDeque<>(size == 0 ? List.of() : TableStatistics.split(rows, KEY_RANGES));
        for (int read = 0; read < size && !ranges.isEmpty(); ) {
            cancellation.throwIfCancelled();
            RowCursor range = ranges.remove();
            // The view lacks a rewrite that this statement has made.
            if (range.next() && table.layout().canRead(range.row())) {
                read++;
                ranges.add(range);
                entries.keysIfComputable(rows.largeValues().attach(entries, range.row()))
                        .forEach(key -> sample.add(InvertedKeys.sketchOf(key)));
            }
        }
        return distances.train(sample, cancellation::throwIfCancelled);
    }
}

package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.matrix.ModelVersion.Cursor;
import org.tarndb.txn.matrix.ModelVersion.IndexState;
import org.tarndb.txn.matrix.ModelVersion.Kind;

/** The model of the commit pipeline: the confirmed version and the limbo, the queue of prepared versions. */
final class ModelPipeline {
    private ModelVersion confirmed;
    private final List<ModelVersion> limbo = new ArrayList<>();
    private long lastOrdinal;

    ModelPipeline(NavigableMap<Long, Row> rows) {
        confirmed = ModelVersion.start(rows);
    }

    ModelVersion confirmed() {
        return confirmed;
    }

    ModelVersion tip() {
        return limbo.isEmpty() ? confirmed : limbo.get(limbo.size() - 1);
    }

    List<ModelVersion> limbo() {
        return limbo;
    }

    /** Returns the confirmed version followed by the prepared versions. */
    List<ModelVersion> openVersions() {
        List<ModelVersion> versions = new ArrayList<>();
        versions.add(confirmed);
        versions.addAll(limbo);
        return versions;
    }

    ModelVersion addRows(NavigableMap<Long, @Nullable Row> written) {
        ModelVersion tip = tip();
        return add(Kind.TRANSACTION, apply(tip.rows, written), tip.index, tip.cursor, written);
    }

    /** Returns a copy of {@code rows} with a write set applied. A null value deletes the row. */
    static NavigableMap<Long, Row> apply(NavigableMap<Long, Row> rows, Map<Long, @Nullable Row> written) {
        NavigableMap<Long, Row> changed = new TreeMap<>(rows);
        written.forEach((a, row) -> {
            if (row == null) {
                changed.remove(a);
            } else {
                changed.put(a, row);
            }
        });
        return changed;
    }

    ModelVersion addIndex(Kind kind, IndexState index, Cursor cursor) {
        return add(kind, tip().rows, index, cursor, new TreeMap<>());
    }

    /** Prepares a drop of the table. No writer can commit after it unless it rolls back. */
    ModelVersion dropTable() {
        return add(Kind.DROPPED_TABLE, new TreeMap<>(), IndexState.ABSENT, Cursor.NOTHING, new TreeMap<>());
    }

    private ModelVersion add(
            Kind kind,
            NavigableMap<Long, Row> rows,
            IndexState index,
            Cursor cursor,
            NavigableMap<Long, @Nullable Row> written) {
        ModelVersion added = new ModelVersion(++lastOrdinal, kind, rows, index, cursor, written);
        limbo.add(added);
        confirmReady();
        return added;
    }

    /** Marks the journal records up to and including {@code last} as durable. */
    void markDurable(ModelVersion last) {
        limbo.forEach(version -> {
            version.durable |= version.ordinal <= last.ordinal;
        });
        confirmReady();
    }

    /** Marks all submitted journal records as durable. */
    void markAllDurable() {
        limbo.forEach(version -> {
            version.durable = true;
        });
        confirmReady();
    }

    private void confirmReady() {
        while (!limbo.isEmpty() && limbo.get(0).isConfirmable()) {
            confirmed = limbo.remove(0);
            confirmed.confirmed = true;
        }
    }

    /** Rolls back {@code first} and all later commits. */
    void rollBackFrom(ModelVersion first) {
        limbo.stream()
                .filter(version -> version.ordinal >= first.ordinal)
                .forEach(version -> version.rolledBack = true);
        limbo.removeIf(version -> version.rolledBack);
    }
}

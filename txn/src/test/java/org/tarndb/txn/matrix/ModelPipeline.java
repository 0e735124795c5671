package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.matrix.ModelVersion.Cursor;
import org.tarndb.txn.matrix.ModelVersion.IndexState;
import org.tarndb.txn.matrix.ModelVersion.Kind;

/** The model of the commit pipeline: the confirmed version and the limbo, the queue of prepared versions. */
final class ModelPipeline {
    private ModelVersion confirmed;
    private final List<ModelVersion> limbo = new ArrayList<>();
    private long lastOrdinal;
    private @Nullable Set<@Nullable Object> hintedKeys;
    private long lastHintedRow;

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

    ModelVersion addRows(NavigableMap<Long, @Nullable Row> written, Function<Row, @Nullable Object> uniqueKey) {
        ModelVersion tip = tip();
        ModelVersion added = add(Kind.TRANSACTION, apply(tip.rows, written), tip.index, tip.cursor);
        written.forEach((a, row) -> {
            Row old = tip.rows.get(a);
            if (tip.hasIndex()
                    && row != null
                    && (old == null || !Objects.equals(uniqueKey.apply(old), uniqueKey.apply(row)))) {
                added.writtenKeys.add(a);
            }
        });
        return added;
    }

    /** Collects the hints for the rows beyond the cursor, once per build. The few rows of a test form one range. */
    void collectHints(KeyKind kind) {
        ModelVersion tip = tip();
        if (hintedKeys == null && tip.hasIndex() && !tip.cursor.isEnd()) {
            hintedKeys = tip.rows.values().stream()
                    .filter(row -> !tip.cursor.covers(row.a))
                    .map(kind::uniqueKey)
                    .collect(Collectors.toSet());
            lastHintedRow = tip.rows.isEmpty() ? Long.MIN_VALUE : tip.rows.lastKey();
        }
    }

    void releaseHints() {
        hintedKeys = null;
    }

    boolean isHinted(Object key, long a) {
        return hintedKeys != null && hintedKeys.contains(key) && a <= lastHintedRow;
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
        return add(kind, tip().rows, index, cursor);
    }

    /** Prepares a drop of the table. No writer can commit after it unless it rolls back. */
    ModelVersion dropTable() {
        return add(Kind.DROPPED_TABLE, new TreeMap<>(), IndexState.ABSENT, Cursor.NOTHING);
    }

    private ModelVersion add(Kind kind, NavigableMap<Long, Row> rows, IndexState index, Cursor cursor) {
        ModelVersion added = new ModelVersion(++lastOrdinal, kind, rows, index, cursor);
        if (index != IndexState.ABSENT) {
            added.writtenKeys.addAll(tip().writtenKeys);
        }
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

package org.tarndb.txn.commit;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.store.StoreLoader;
import org.tarndb.storage.store.StoreSpace;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.index.SortSpace;

/**
 * The changes to a table's large values that follow from the changes to its rows. Each value belongs to one row, so it
 * is deleted when that row no longer refers to it. No value is read. Not thread-safe.
 */
abstract sealed class LargeValueChanges {
    private final TableDef table;

    /** Whether to reject a reference to a missing value. Replaying a salvaged journal must tolerate it. */
    private final boolean checksReferences;

    private LargeValueChanges(TableDef table, boolean checksReferences) {
        this.table = table;
        this.checksReferences = checksReferences;
    }

    /** Records the change of a row. The new row must have its new values attached. */
    final void add(byte @Nullable [] oldRow, byte @Nullable [] newRow) {
        if (!LargeValue.isReferencedBy(oldRow) && !LargeValue.isReferencedBy(newRow)) {
            return;
        }
        for (int i = 0; i < table.columns().size(); i++) {
            LargeValue before = oldRow == null ? null : table.layout().largeValue(oldRow, i);
            LargeValue after = newRow == null ? null : table.layout().largeValue(newRow, i);
            if (Objects.equals(before, after)) {
                continue;
            }
            if (before != null) {
                delete(before);
            }
            if (after != null && after.isAttached()) {
                insert(after);
            } else if (after != null && checksReferences) {
                throw TarnException.internal("a row of " + table.describe() + " refers to a deleted large value");
            }
        }
    }

    abstract void insert(LargeValue value);

    abstract void delete(LargeValue value);

    /** Changes that are applied to memtables. */
    static final class Applied extends LargeValueChanges {
        private final LargeValues before;
        private final Map<Integer, StoreEditor> editors = new HashMap<>();

        Applied(TableDef table, LargeValues before, boolean checksReferences) {
            super(table, checksReferences);
            this.before = before;
        }

        @Override
        void insert(LargeValue value) {
            editorOf(value).insert(value.key(), value.toBytes());
        }

        @Override
        void delete(LargeValue value) {
            editorOf(value).delete(value.key());
        }

        private StoreEditor editorOf(LargeValue value) {
            return editors.computeIfAbsent(
                    value.columnId(), id -> before.store(id).edit());
        }

        LargeValues build() {
            LargeValues after = before;
            for (Map.Entry<Integer, StoreEditor> editor : editors.entrySet()) {
                after = after.with(editor.getKey(), editor.getValue().build());
            }
            return after;
        }
    }

    /**
     * Changes that become layers of runs. A transaction's own values arrive in key order. The deleted keys, and the
     * values that a backfill copies, are sorted first.
     */
    static final class Spilled extends LargeValueChanges implements AutoCloseable {
        private final SortSpace sorts;
        private final StoreSpace space;
        private final Runnable cancellationCheck;
        private final Map<Integer, StoreLoader> inserted = new HashMap<>();
        private final Map<Integer, byte[]> lastKeys = new HashMap<>();
        private final Map<Integer, StoreEditor> unordered = new HashMap<>();
        private final Map<Integer, StoreEditor> deleted = new HashMap<>();

        Spilled(TableDef table, boolean checksReferences, SortSpace sorts, Runnable cancellationCheck) {
            super(table, checksReferences);
            this.sorts = sorts;
            this.space = sorts.stores().diskSpace(null);
            this.cancellationCheck = cancellationCheck;
        }

        @Override
        void insert(LargeValue value) {
            if (Arrays.compareUnsigned(value.key(), lastKeys.get(value.columnId())) > 0) {
                lastKeys.put(value.columnId(), value.key());
                inserted.computeIfAbsent(value.columnId(), id -> space.loader(0))
                        .add(value.key(), value.toBytes());
            } else {
                collect(unordered, value, value.toBytes());
            }
        }

        @Override
        void delete(LargeValue value) {
            collect(deleted, value, SortedStore.NO_VALUE);
        }

        private void collect(Map<Integer, StoreEditor> editors, LargeValue value, byte[] content) {
            StoreEditor editor = editors.computeIfAbsent(
                    value.columnId(), id -> SortedStore.empty().edit());
            editor.insert(value.key(), content);
            editors.put(value.columnId(), sorts.spillIfLarge(editor, space, cancellationCheck));
        }

        /** Returns a function that links the layers into a version. It accesses no file. */
        UnaryOperator<LargeValues> buildLayers() {
            Map<Integer, UnaryOperator<SortedStore>> insertions = new HashMap<>();
            Map<Integer, UnaryOperator<SortedStore>> deletions = new HashMap<>();
            inserted.forEach((id, loader) -> insertions.put(id, loader.buildLayer()));
            deleted.forEach((id, keys) -> deletions.put(id, writeLayer(keys.build())));
            Map<Integer, UnaryOperator<SortedStore>> copies = new HashMap<>();
            unordered.forEach((id, values) -> copies.put(id, writeLayer(values.build())));
            return values -> apply(copies, apply(insertions, apply(deletions, values)));
        }

        private UnaryOperator<SortedStore> writeLayer(SortedStore keys) {
            try (StoreLoader layer = space.loader(0)) {
                for (Cursor<byte[]> key = keys.cursor(KeyRange.all()); key.next(); ) {
                    cancellationCheck.run();
                    if (key.value() == SortedStore.NO_VALUE) {
                        layer.delete(key.key());
                    } else {
                        layer.add(key.key(), key.value());
                    }
                }
                return layer.buildLayer();
            }
        }

        private static LargeValues apply(Map<Integer, UnaryOperator<SortedStore>> layers, LargeValues values) {
            LargeValues result = values;
            for (Map.Entry<Integer, UnaryOperator<SortedStore>> layer : layers.entrySet()) {
                result = result.with(layer.getKey(), layer.getValue().apply(result.store(layer.getKey())));
            }
            return result;
        }

        @Override
        public void close() {
            inserted.values().forEach(StoreLoader::close);
        }
    }
}

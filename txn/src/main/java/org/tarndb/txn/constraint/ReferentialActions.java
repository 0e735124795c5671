package org.tarndb.txn.constraint;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;

/**
 * The CASCADE, SET NULL and SET DEFAULT actions of one statement.
 *
 * <p>Actions run after the statement's own changes, in rounds of one foreign key each. A row whose primary key changes
 * is absent until the round ends, which lets rows swap keys but means that no other foreign key may search for it. Each
 * round can queue further rounds, so long chains need no recursion.
 *
 * <p>An action affects only the rows that reference the removed key now and that referenced the same row when the
 * statement began ("matching rows" in ISO/IEC 9075-2, subclause 11.8). If keys change from 1 to 2 and from 2 to 3, a
 * row updated from 1 to 2 is not updated again.
 */
final class ReferentialActions {
    /**
     * The deletion or update of a referenced key.
     *
     * @param originalKey the row's key when the statement began, or null if it had none
     * @param newRow the updated row, or null for a deletion
     */
    record KeyRemoval(ForeignKeyMapping mapping, byte[] key, byte @Nullable [] originalKey, byte @Nullable [] newRow) {
        ReferentialAction action() {
            ForeignKeyDef foreignKey = mapping.key();
            return newRow == null ? foreignKey.onDelete() : foreignKey.onUpdate();
        }

        boolean deletesRows() {
            return newRow == null && action() == ReferentialAction.CASCADE;
        }
    }

    private final RunningStatement statement;
    private final ForeignKeyEnforcer.ActionTarget target;
    private final OriginalRows originalRows;
    /** The removals by foreign key ID. */
    private final Map<Long, SpillQueue<ForeignKeyMapping>> pending = new LinkedHashMap<>();

    ReferentialActions(RunningStatement statement, ForeignKeyEnforcer.ActionTarget target, OriginalRows originalRows) {
        this.statement = statement;
        this.target = target;
        this.originalRows = originalRows;
    }

    void add(KeyRemoval removal) {
        pending.computeIfAbsent(removal.mapping.key().id(), id -> statement.newQueue())
                .add(removal.mapping, removal.key, removal.originalKey, removal.newRow);
    }

    /** Runs the pending actions of one foreign key. Returns false if none were pending. */
    boolean runRound() {
        if (pending.isEmpty()) {
            return false;
        }
        Iterator<SpillQueue<ForeignKeyMapping>> rounds = pending.values().iterator();
        SpillQueue<ForeignKeyMapping> round = rounds.next();
        rounds.remove();
        round.drain(item -> run(new KeyRemoval(item.tag(), item.get(0), item.getOrNull(1), item.getOrNull(2))));
        return true;
    }

    private void run(KeyRemoval removal) {
        statement.throwIfCancelled();
        ForeignKeyDef key = removal.mapping.key();
        long tableId = removal.mapping.referencing().id();
        statement.lockForWriting(tableId);
        TableDef table = statement.catalog().table(tableId);
        if (table == null || table.foreignKey(key.id()) == null) {
            return; // Dropped concurrently.
        }
        ForeignKeyMapping mapping = table == removal.mapping.referencing()
                ? removal.mapping
                : ForeignKeyMapping.of(statement.catalog(), new ForeignKeyReference(table, key));
        RowLookup rows = mapping.rowsReferencing(removal.key);
        if (rows == null) {
            return;
        }
        LockMode mode = removal.deletesRows() ? LockMode.KEY_WRITE : LockMode.WRITE;
        // A row that has changed during the wait may now reference the key under a new primary key.
        for (AtomicBoolean search = new AtomicBoolean(true); search.getAndSet(false); ) {
            rows.forEach(statement, statement.tip(), found -> {
                statement.throwIfCancelled();
                byte[] current = target.lockLatest(table, found.key(), mode);
                if (!Arrays.equals(current, found.row())) {
                    search.set(true);
                }
                if (current != null && isMatching(mapping, removal, found.key(), current)) {
                    applyAction(mapping, removal, found.key(), current);
                }
            });
        }
    }

    private boolean isMatching(ForeignKeyMapping mapping, KeyRemoval removal, byte[] key, byte[] current) {
        if (removal.originalKey == null || !Arrays.equals(mapping.existingReference(current), removal.key)) {
            return false;
        }
        byte[] before = originalRows.atStart(mapping.referencing(), key, current);
        return before != null && Arrays.equals(mapping.existingReference(before), removal.originalKey);
    }

    private void applyAction(ForeignKeyMapping mapping, KeyRemoval removal, byte[] key, byte[] current) {
        TableDef table = mapping.referencing();
        if (removal.deletesRows()) {
            target.delete(table, key, current);
            return;
        }
        List<Integer> columns = mapping.key().columns();
        @Nullable Object[] references = newReferences(mapping, removal);
        @Nullable Object[] values = table.layout().decode(current);
        for (int i = 0; i < references.length; i++) {
            ColumnDef column = table.columns().get(columns.get(i));
            if (references[i] == null && !column.nullable()) {
                throw mapping.notNullError(column, key);
            }
            values[columns.get(i)] = references[i];
        }
        boolean generated = table.columns().stream().anyMatch(ColumnDef::isGenerated);
        target.update(
                table,
                key,
                current,
                generated
                        ? statement.transaction().evaluator().generate(statement.catalog(), table, values)
                        : table.layout().encode(values));
    }

    private @Nullable Object[] newReferences(ForeignKeyMapping mapping, KeyRemoval removal) {
        List<Integer> columns = mapping.key().columns();
        return switch (removal.action()) {
            case SET_DEFAULT -> statement.transaction().evaluator().defaults(mapping.referencing(), columns);
            case CASCADE -> cascadeValues(mapping, removal.newRow);
            default -> new @Nullable Object[columns.size()];
        };
    }

    private static @Nullable Object[] cascadeValues(ForeignKeyMapping mapping, byte @Nullable [] newRow) {
        TableDef table = mapping.referencing();
        @Nullable
        Object[] values =
                newRow == null ? new @Nullable Object[mapping.key().columns().size()] : mapping.keyValues(newRow);
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            ColumnDef column = table.columns().get(mapping.key().columns().get(i));
            SqlType from = mapping.referencedType(i);
            if (value != null && !from.equals(column.type())) {
                values[i] =
                        Casts.assign(value, from, column.type(), table.name() + "." + column.name(), ZoneOffset.UTC);
            }
        }
        return values;
    }
}

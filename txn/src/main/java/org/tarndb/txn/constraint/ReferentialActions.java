package org.tarndb.txn.constraint;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.sort.SpillQueue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.trigger.StatementTriggers;

/**
 * The RESTRICT, CASCADE, SET NULL and SET DEFAULT actions of one statement.
 *
 * <p>Actions run after the statement's own changes, in rounds of one list of referencing columns each. A row whose
 * primary key changes is absent until the round ends, which lets rows swap keys but means that no foreign key on other
 * columns may search for it. Each round can queue further rounds, so long chains need no recursion.
 *
 * <p>As in PostgreSQL, an action affects the rows that reference the removed key when it runs. The exception is a row
 * that has followed another referenced row to that key: if keys change from 1 to 2 and from 2 to 3, a row updated from
 * 1 to 2 is not updated again. PostgreSQL accepts such changes only in the opposite order, with the same result.
 */
final class ReferentialActions {
    /**
     * The deletion or update of a referenced key.
     *
     * @param rowId the referenced row's primary key when the statement began
     * @param newRow the updated row, or null for a deletion
     */
    record KeyRemoval(ForeignKeyMapping mapping, byte[] key, byte[] rowId, byte @Nullable [] newRow) {
        ReferentialAction action() {
            ForeignKeyDef foreignKey = mapping.key();
            return newRow == null ? foreignKey.onDelete() : foreignKey.onUpdate();
        }

        boolean deletesRows() {
            return newRow == null && action() == ReferentialAction.CASCADE;
        }

        /** Returns the columns that the action assigns, given the newest definition of the foreign key. */
        List<Integer> assignedColumns(ForeignKeyDef current) {
            return newRow == null ? current.assignedOnDelete() : current.columns();
        }
    }

    private final RunningStatement statement;
    private final ForeignKeyEnforcer.ActionTarget target;
    private final ReferenceChecks checks;
    /** For each table, maps the current key of a moved row to its key at the start of the statement. */
    private final Map<Long, StoreEditor> originalKeys = new HashMap<>();
    /** For each foreign key, maps a cascaded reference and its row's original key to the referenced row's ID. */
    private final Map<Long, StoreEditor> followed = new HashMap<>();
    /** The removals by referencing table and columns. Keys on the same columns take turns, as in PostgreSQL. */
    private final Map<List<?>, SpillQueue<ForeignKeyMapping>> pending = new LinkedHashMap<>();

    ReferentialActions(RunningStatement statement, ForeignKeyEnforcer.ActionTarget target, ReferenceChecks checks) {
        this.statement = statement;
        this.target = target;
        this.checks = checks;
    }

    byte[] originalKey(TableDef table, byte[] key) {
        StoreEditor moves = originalKeys.get(table.id());
        return moves == null ? key : Objects.requireNonNullElse(moves.get(key), key);
    }

    void recordMove(TableDef table, byte[] key, byte[] originalKey) {
        originalKeys.put(table.id(), put(originalKeys.get(table.id()), table, key, originalKey));
    }

    private StoreEditor put(@Nullable StoreEditor store, TableDef table, byte[] key, byte[] value) {
        StoreEditor editor = store == null ? SortedStore.empty().edit() : store;
        editor.put(key, value);
        return statement.writes().spillIfLarge(table, editor);
    }

    void add(KeyRemoval removal) {
        pending.computeIfAbsent(
                        List.of(
                                removal.mapping.referencing().id(),
                                removal.mapping.key().columns()),
                        id -> statement.writes().newQueue())
                .add(removal.mapping, removal.key, removal.rowId, removal.newRow);
    }

    /** Runs one round of actions. Returns false if none were pending. */
    boolean runRound() {
        if (pending.isEmpty()) {
            return false;
        }
        Iterator<SpillQueue<ForeignKeyMapping>> rounds = pending.values().iterator();
        SpillQueue<ForeignKeyMapping> round = rounds.next();
        rounds.remove();
        round.drain(item -> run(new KeyRemoval(item.tag(), item.get(0), item.get(1), item.getOrNull(2))));
        return true;
    }

    void run(KeyRemoval removal) {
        statement.throwIfCancelled();
        if (removal.action() == ReferentialAction.RESTRICT) {
            checks.requireUnreferenced(removal.mapping, removal.key, true);
            return;
        }
        ForeignKeyDef key = removal.mapping.key();
        long tableId = removal.mapping.referencing().id();
        statement.locks().lockBeforeReading(tableId, LockMode.ROW_EXCLUSIVE);
        TableDef table = statement.catalog().table(tableId);
        if (table == null || table.foreignKey(key.id()) == null) {
            return; // Dropped concurrently.
        }
        ForeignKeyMapping mapping = table == removal.mapping.referencing()
                ? removal.mapping
                : ForeignKeyMapping.of(statement.catalog(), new ForeignKeyReference(table, key));
        if (removal.deletesRows()
                && table.triggers().isEmpty()
                && rootOf(mapping).triggers().isEmpty()) {
            run(mapping, removal); // No expression is evaluated.
        } else {
            // The owner's functions must not get the privileges of the user who changes the referenced table.
            long owner = statement.catalog().ownerOf(table);
            statement.transaction().evaluator().runAs(owner, table, () -> run(mapping, removal));
        }
    }

    private void run(ForeignKeyMapping mapping, KeyRemoval removal) {
        TableDef table = mapping.referencing();
        TableDef root = rootOf(mapping);
        StatementTriggers.Operation triggers =
                table.triggers().isEmpty() && root.triggers().isEmpty()
                        ? null
                        : Objects.requireNonNull(target.triggers(true))
                                .begin(
                                        root,
                                        removal.deletesRows() ? TriggerDef.Event.DELETE : TriggerDef.Event.UPDATE,
                                        removal.assignedColumns(mapping.key()).stream()
                                                .map(ordinal -> root.ordinalOf(table, ordinal))
                                                .toList(),
                                        true);
        RowLookup rows = mapping.rowsReferencing(removal.key);
        if (rows != null) {
            changeRows(
                    mapping, removal, rows, triggers == null || root == table ? triggers : triggers.inPartition(table));
        }
        if (triggers != null) {
            triggers.end();
        }
    }

    /** Returns a foreign key as it was declared, from which a partition may have inherited it. */
    private ObjectAddress declarationOf(ForeignKeyMapping mapping) {
        ObjectAddress key = ObjectAddress.of(
                ObjectKind.CONSTRAINT, mapping.referencing().id(), mapping.key().id());
        for (ObjectAddress above;
                mapping.referencing().partitionBound() != null
                        && (above = statement.catalog().inheritedFrom(key)) != null; ) {
            key = above;
        }
        return key;
    }

    private TableDef rootOf(ForeignKeyMapping mapping) {
        long id = declarationOf(mapping).id();
        return id == mapping.referencing().id()
                ? mapping.referencing()
                : statement.catalog().requireTable(id);
    }

    private void changeRows(
            ForeignKeyMapping mapping,
            KeyRemoval removal,
            RowLookup rows,
            StatementTriggers.@Nullable Operation triggers) {
        TableDef table = mapping.referencing();
        LockMode mode = removal.deletesRows() ? LockMode.KEY_WRITE : LockMode.WRITE;
        rows.addToReadSet(statement, true); // An action that fails also reveals its row.
        long[] visited = {0};
        // A row that has changed during the wait may now reference the key under a new primary key.
        for (AtomicBoolean search = new AtomicBoolean(true); search.getAndSet(false); ) {
            rows.forEach(statement, statement.tip(), found -> {
                statement.throwIfCancelled();
                visited[0]++;
                byte[] current = target.lockLatest(table, found.key(), mode);
                if (!Arrays.equals(current, found.row())) {
                    search.set(true);
                }
                if (current != null && isMatching(mapping, removal, found.key(), current)) {
                    applyAction(mapping, removal, found.key(), current, triggers);
                }
            });
        }
        rows.count(statement, visited[0]);
    }

    private boolean isMatching(ForeignKeyMapping mapping, KeyRemoval removal, byte[] key, byte[] current) {
        StoreEditor cascaded = followed.get(declarationOf(mapping).part());
        byte[] rowId = cascaded == null ? null : cascaded.get(referenceId(mapping.referencing(), removal.key, key));
        return Arrays.equals(
                        mapping.existingReference(statement.values().attachKeys(mapping.referencing(), current)),
                        removal.key)
                && (rowId == null || Arrays.equals(rowId, removal.rowId));
    }

    /** Records that a row of a table now references the new key of a removal. */
    private void follow(ForeignKeyMapping mapping, KeyRemoval removal, TableDef table, byte[] key) {
        byte[] newKey = removal.newRow == null ? null : mapping.keyOf(removal.newRow);
        if (newKey != null && removal.action() == ReferentialAction.CASCADE) {
            long id = declarationOf(mapping).part();
            followed.put(id, put(followed.get(id), table, referenceId(table, newKey, key), removal.rowId));
        }
    }

    private byte[] referenceId(TableDef table, byte[] referencedKey, byte[] rowKey) {
        byte[] rowId = Partitions.qualify(originalKey(table, rowKey), table.id());
        return ByteBuffer.allocate(referencedKey.length + rowId.length)
                .put(referencedKey)
                .put(rowId)
                .array();
    }

    private void applyAction(
            ForeignKeyMapping mapping,
            KeyRemoval removal,
            byte[] key,
            byte[] current,
            StatementTriggers.@Nullable Operation triggers) {
        @Nullable Object[] oldValues = triggers != null && triggers.hasBeforeRow() ? triggers.valuesOf(current) : null;
        @Nullable Object[] values = removal.deletesRows() ? null : newValues(mapping, removal, key, current, oldValues);
        if (triggers != null && oldValues != null) {
            values = triggers.beforeRow(oldValues, values);
            if (values == null) {
                return;
            }
        }
        byte[] newRow = values == null || removal.deletesRows()
                ? null
                : encode(mapping, removal, key, values.clone(), oldValues != null);
        if (newRow == null) {
            target.delete(mapping.referencing(), key, current);
        } else {
            byte[] moved = target.update(rootOf(mapping), mapping.referencing(), key, current, newRow);
            if (moved != null) {
                follow(
                        mapping,
                        removal,
                        statement.catalog().requireTable(Partitions.partitionId(moved)),
                        Partitions.rowKey(moved));
            }
        }
        if (triggers != null) {
            triggers.afterRow(current, newRow);
        }
    }

    private @Nullable Object[] newValues(
            ForeignKeyMapping mapping,
            KeyRemoval removal,
            byte[] key,
            byte[] current,
            @Nullable Object @Nullable [] decoded) {
        TableDef table = mapping.referencing();
        follow(mapping, removal, table, key);
        List<Integer> columns = removal.assignedColumns(mapping.key());
        @Nullable Object[] references = newReferences(mapping, removal);
        @Nullable
        Object[] values = decoded != null ? decoded.clone() : table.layout().decodeInline(current);
        // Generated columns may read any value.
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof LargeValue && table.columns().stream().anyMatch(ColumnDef::isGenerated)) {
                values[i] = statement.values().get(table, current, i);
            }
        }
        for (int i = 0; i < references.length; i++) {
            values[columns.get(i)] = references[i];
        }
        return values;
    }

    private byte[] encode(
            ForeignKeyMapping mapping, KeyRemoval removal, byte[] key, @Nullable Object[] values, boolean fromTrigger) {
        TableDef table = mapping.referencing();
        List<Integer> columns = removal.assignedColumns(mapping.key());
        for (int ordinal : columns) {
            if (values[ordinal] == null && !table.declaredColumns().get(ordinal).nullable()) {
                throw mapping.notNullError(table.columns().get(ordinal), key);
            }
        }
        if (!fromTrigger
                && table.columns().stream().noneMatch(column -> column.isGenerated() || column.domain() != null)) {
            return table.layout().encode(values);
        }
        List<Integer> assigned =
                removal.action() == ReferentialAction.CASCADE ? mapping.columnsOfOtherDomains() : columns;
        return statement.transaction().evaluator().generate(statement.catalog(), table, assigned, values);
    }

    private @Nullable Object[] newReferences(ForeignKeyMapping mapping, KeyRemoval removal) {
        List<Integer> columns = removal.assignedColumns(mapping.key());
        return switch (removal.action()) {
            case SET_DEFAULT -> {
                TableDef root = rootOf(mapping);
                yield statement
                        .transaction()
                        .evaluator()
                        .defaults(
                                root,
                                columns.stream()
                                        .map(ordinal -> root.ordinalOf(mapping.referencing(), ordinal))
                                        .toList());
            }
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
                values[i] = Casts.assign(value, from, column.type(), table.name() + "." + column.name());
            }
        }
        return values;
    }
}

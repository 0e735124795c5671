package org.tarndb.txn.constraint;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.constraint.ReferentialActions.KeyRemoval;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TransactionState;
import org.tarndb.txn.trigger.DeferredTriggers;
import org.tarndb.txn.trigger.StatementTriggers;
import org.tarndb.txn.trigger.StatementTriggers.Step;
import org.tarndb.txn.view.WriteSet;

/**
 * Foreign key enforcement for one statement. The row writer reports each change before applying it. At the end of the
 * statement it runs the referential actions and then the immediate checks. Once triggers are involved, which could
 * observe that order, the work of each row joins their queue instead. A deferred foreign key has the same checks as an
 * immediate one, but lists them in the transaction. Not thread-safe.
 */
public final class ForeignKeyEnforcer {
    /** The row operations that referential actions use. Rows must be locked with {@link #lockLatest} first. */
    public interface ActionTarget {
        /**
         * Locks a row and returns its newest value, or null if it has been deleted.
         *
         * @throws TarnException SERIALIZATION_FAILURE if the row differs from the transaction's read snapshot
         */
        byte @Nullable [] lockLatest(TableDef table, byte[] key, LockMode mode);

        void delete(TableDef table, byte[] key, byte[] row);

        /**
         * Updates a row, which may move to another partition of {@code root}, the table that declares the foreign key.
         *
         * @return the {@linkplain Partitions#qualify qualified key} of a row that has moved, or null
         */
        byte @Nullable [] update(TableDef root, TableDef table, byte[] key, byte[] row, byte[] newRow);

        /** Returns the statement's triggers, or null if it has met none and {@code create} is false. */
        @Nullable
        StatementTriggers triggers(boolean create);
    }

    /** The stand-in for the key of a row that violates a deferred MATCH FULL. No encoded key is empty. */
    private static final byte[] MIXED_NULLS = {};

    private final RunningStatement statement;
    private final ReferenceChecks checks;
    private @Nullable ReferentialActions actions;
    private final Map<Long, ForeignKeyMapping> mappings = new HashMap<>(4);
    private final Map<Long, ForeignKeyMapping> lockedMappings = new HashMap<>(4);
    private final PendingKeys addedReferences;
    private final PendingKeys removedKeys;
    private final DeferredChecks deferredReferences;
    private final DeferredChecks deferredRemovals;
    private final ActionTarget target;
    private final boolean inReplicaRole;

    /** The steps for {@link StatementTriggers}, by foreign key and kind of work. */
    private final Map<List<?>, Step> steps = new HashMap<>(0);

    public ForeignKeyEnforcer(RunningStatement statement, ActionTarget target) {
        this.statement = statement;
        this.target = target;
        this.inReplicaRole = statement.transaction().evaluator().isReplica();
        this.addedReferences = new PendingKeys(statement);
        this.removedKeys = new PendingKeys(statement);
        this.deferredReferences = new DeferredChecks(statement, false);
        this.deferredRemovals = new DeferredChecks(statement, true);
        this.checks = new ReferenceChecks(statement);
    }

    private ReferentialActions actions() {
        actions = actions == null ? new ReferentialActions(statement, target, checks) : actions;
        return actions;
    }

    /** Returns whether the table has a foreign key or is referenced by one. */
    public static boolean appliesTo(Catalog catalog, TableDef table) {
        return !table.foreignKeys().isEmpty()
                || !catalog.referencesToRowsOf(table).isEmpty();
    }

    public void beforeInsert(TableDef table, byte[] key, byte[] row) {
        trackReferences(table, key, null, key, row);
    }

    public void beforeUpdate(TableDef table, byte[] key, byte[] oldRow, byte[] newKey, byte[] newRow) {
        trackKeyRemoval(table, key, oldRow, table, newRow);
        trackReferences(table, key, oldRow, newKey, newRow);
    }

    public void beforeDelete(TableDef table, byte[] key, byte[] oldRow) {
        trackKeyRemoval(table, key, oldRow, table, null);
    }

    /** Reports that a row leaves a partition. It counts as updated for the foreign keys to a common ancestor. */
    public void beforeMove(TableDef table, byte[] key, byte[] oldRow, TableDef into, byte[] newRow) {
        for (ForeignKeyReference reference : statement.catalog().referencesToRowsOf(table)) {
            if (reference.key().referencedTableId() != table.id() && !references(reference, into)) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot move tuple across partitions when a non-root ancestor of the source partition is directly referenced in a foreign key");
            }
        }
        trackKeyRemoval(table, key, oldRow, into, newRow);
    }

    /** Returns whether a key references a partition's rows. Compares IDs, because definitions change during a wait. */
    private boolean references(ForeignKeyReference reference, TableDef partition) {
        return statement.catalog().withAncestors(partition).stream()
                .anyMatch(table -> table.id() == reference.key().referencedTableId());
    }

    /** Returns the keys of a row of a table as a row of the referenced table, which may be one of its ancestors. */
    private byte[] asReferenced(ForeignKeyMapping mapping, TableDef table, byte[] row) {
        TableDef referenced = mapping.referenced();
        return referenced.id() == table.id()
                ? row
                : statement.values().convert(table, row, referenced, referenced::isKeyColumn);
    }

    private boolean isDisabled(TableDef table, ForeignKeyDef key) {
        return inReplicaRole || table.disabledKeyIds().contains(key.id());
    }

    /** Schedules the check of a key that a row of a table gains or loses. */
    private void scheduleCheck(TableDef table, ForeignKeyMapping mapping, byte[] key, boolean removed) {
        StatementTriggers triggers = target.triggers(false);
        if (triggers == null) {
            (removed ? removedKeys : addedReferences).add(mapping, key);
            return;
        }
        Step step = removed
                ? item -> checks.requireUnreferenced(mapping, item.get(0), false)
                : item -> checks.requireKeyVisible(mapping, item.get(0));
        triggers.addKeyStep(table, steps.computeIfAbsent(List.of(mapping.key().id(), removed), id -> step), key);
    }

    private void scheduleAction(TableDef table, KeyRemoval removal) {
        StatementTriggers triggers = target.triggers(false);
        if (triggers == null) {
            actions().add(removal);
            return;
        }
        ForeignKeyMapping mapping = removal.mapping();
        Step step = steps.computeIfAbsent(
                List.of(mapping.key().id()),
                id -> item -> actions().run(new KeyRemoval(mapping, item.get(0), item.get(1), item.getOrNull(2))));
        triggers.addKeyStep(table, step, removal.key(), removal.rowId(), removal.newRow());
    }

    /** Returns the key that a row had when the statement began. Call before changing its primary key. */
    public byte[] originalKey(TableDef table, byte[] key) {
        return actions().originalKey(table, key);
    }

    /** Records that a row has been reinserted under a new primary key. */
    public void recordMove(TableDef table, byte[] key, byte[] originalKey) {
        actions().recordMove(table, key, originalKey);
    }

    private void trackReferences(
            TableDef table, byte[] rowKey, byte @Nullable [] oldRow, byte[] newKey, byte[] newRow) {
        for (ForeignKeyDef foreignKey : table.foreignKeys()) {
            ForeignKeyMapping mapping = mapping(new ForeignKeyReference(table, foreignKey));
            if (isDisabled(table, foreignKey)) {
                if (oldRow != null && foreignKey.deferrable()) {
                    deferredReferences.cancel(mapping, rowKey);
                }
                continue;
            }
            // As in PostgreSQL, only a transaction's first update of a row can keep a missing reference. A listed
            // row may also move to another primary key, so it must be listed again.
            if (oldRow != null
                    && mapping.haveSameReference(oldRow, newRow)
                    && !mapping.mixesNulls(newRow)
                    && !((foreignKey.state() == ForeignKeyState.NOT_VALID || foreignKey.deferrable())
                            && statement.transaction().ownRow(table.id(), rowKey) != null)) {
                continue;
            }
            boolean deferred = statement.transaction().constraintModes().isDeferred(foreignKey);
            if (deferred && mapping.mixesNulls(newRow)) {
                deferredReferences.add(mapping, MIXED_NULLS, newKey);
                recordDeferral(table, mapping, null, newKey);
                continue;
            }
            byte[] key = mapping.referencedBy(newRow);
            if (deferred) {
                if (key != null) {
                    deferredReferences.add(mapping, key, newKey);
                }
                if (key != null || oldRow == null) {
                    recordDeferral(table, mapping, key, newKey);
                }
            } else if (key != null) {
                ForeignKeyMapping locked = lockTables(mapping);
                if (locked != null) {
                    scheduleCheck(table, locked, key, false);
                }
            }
        }
    }

    private void trackKeyRemoval(
            TableDef table, byte[] rowKey, byte[] removed, TableDef into, byte @Nullable [] added) {
        List<ForeignKeyReference> references = statement.catalog().referencesToRowsOf(table);
        for (ForeignKeyReference reference : references) {
            if (!reference.table().triggers().isEmpty()) {
                target.triggers(true);
            }
        }
        ForeignKeyDef kept = null;
        for (ForeignKeyReference reference : references) {
            if (kept != null && comparesSameKey(kept, reference.key())) {
                continue;
            }
            ForeignKeyMapping mapping = mapping(reference);
            byte[] oldRow = asReferenced(mapping, table, removed);
            byte[] newRow = added == null || (into != table && !references(reference, into))
                    ? null
                    : asReferenced(mapping, into, added);
            byte[] key = mapping.keyOf(oldRow);
            if (key == null || isDisabled(table, reference.key())) {
                continue;
            }
            if (newRow != null && keepsKey(mapping, key, oldRow, newRow)) {
                kept = reference.key();
                continue;
            }
            ReferentialAction action = newRow == null
                    ? reference.key().onDelete()
                    : reference.key().onUpdate();
            boolean deferred = statement.transaction().constraintModes().isDeferred(reference.key());
            if (deferred && action == ReferentialAction.NO_ACTION) {
                deferredRemovals.add(mapping, key, null);
                recordDeferral(table, mapping, key, null);
                continue;
            }
            mapping = lockTables(mapping);
            if (mapping == null) {
                continue;
            }
            if (action != ReferentialAction.NO_ACTION) {
                if (action != ReferentialAction.RESTRICT) {
                    statement.requireKnownFromFirstWrite(reference);
                }
                scheduleAction(
                        table,
                        new KeyRemoval(
                                mapping, key, Partitions.qualify(originalKey(table, rowKey), table.id()), newRow));
            }
            // The default may be the removed key. PostgreSQL never defers this check.
            if (deferred && action != ReferentialAction.SET_DEFAULT) {
                deferredRemovals.add(mapping, key, null);
            } else {
                scheduleCheck(table, mapping, key, true);
            }
        }
    }

    /** Records that a change to a table has deferred a check, and its position among any deferred triggers. */
    private void recordDeferral(
            TableDef table, ForeignKeyMapping mapping, byte @Nullable [] key, byte @Nullable [] rowKey) {
        TransactionState transaction = statement.transaction();
        transaction.setConstraintModes(transaction.constraintModes().withPending(mapping.key(), table.id()));
        if (key != null && statement.catalog().hasDeferrableTriggers()) {
            Runnable queue =
                    () -> new DeferredTriggers(statement).addCheck(mapping.referencing(), mapping.key(), key, rowKey);
            StatementTriggers triggers = target.triggers(false);
            if (triggers == null) {
                queue.run();
            } else {
                triggers.atKeyPosition(table, queue);
            }
        }
    }

    /** Checks one key that a referencing row has gained, or that a referenced row has lost. */
    public void checkKey(ForeignKeyReference reference, byte[] key, boolean removed) {
        addCheck(removed ? removedKeys : addedReferences, ForeignKeyMapping.of(statement.catalog(), reference), key);
        check();
    }

    /** As in PostgreSQL, an ON UPDATE rule also applies if the new key is equal but written differently. */
    private static boolean keepsKey(ForeignKeyMapping mapping, byte[] key, byte[] oldRow, byte[] newRow) {
        return Arrays.equals(key, mapping.keyOf(newRow))
                && (mapping.key().onUpdate() == ReferentialAction.NO_ACTION
                        || mapping.haveIdenticalKeys(oldRow, newRow));
    }

    /** Returns whether {@link #keepsKey} has the same result for two foreign keys. Hundreds can reference one key. */
    private static boolean comparesSameKey(ForeignKeyDef first, ForeignKeyDef second) {
        return first.referencedTableId() == second.referencedTableId()
                && first.referencedIndexId() == second.referencedIndexId()
                && first.onUpdate() == second.onUpdate();
    }

    /** Returns the mapping for the newest definitions. Until both tables are locked, DDL can change them. */
    @SuppressWarnings("ReferenceEquality") // A miss only repeats the work.
    private ForeignKeyMapping mapping(ForeignKeyReference reference) {
        Catalog catalog = statement.catalog();
        ForeignKeyMapping mapping = mappings.get(reference.key().id());
        if (mapping == null
                || mapping.referencing() != reference.table()
                || mapping.referenced() != catalog.table(reference.key().referencedTableId())) {
            mapping = ForeignKeyMapping.of(catalog, reference);
            mappings.put(reference.key().id(), mapping);
        }
        return mapping;
    }

    /** Excludes DDL on both tables, and returns the mapping for their newest definitions, or null if it was dropped. */
    private @Nullable ForeignKeyMapping lockTables(ForeignKeyMapping mapping) {
        return lockedMappings.computeIfAbsent(mapping.key().id(), id -> {
            statement.locks().lockBeforeReading(mapping.referencing().id(), LockMode.ROW_SHARE);
            statement.locks().lockBeforeReading(mapping.referenced().id(), LockMode.ROW_SHARE);
            Catalog catalog = statement.catalog();
            if (catalog.table(mapping.referencing().id()) == mapping.referencing()
                    && catalog.table(mapping.referenced().id()) == mapping.referenced()) {
                return mapping;
            }
            return mappingIn(catalog, id, catalog.table(mapping.referenced().id()));
        });
    }

    private void addCheck(PendingKeys checks, ForeignKeyMapping mapping, byte[] key) {
        ForeignKeyMapping locked = lockTables(mapping);
        if (locked != null) {
            checks.add(locked, key);
        }
    }

    /** Returns whether a check or an action of the statement involves a table. */
    public boolean involves(long tableId) {
        return lockedMappings.values().stream()
                .anyMatch(mapping -> mapping.referencing().id() == tableId
                        || mapping.referenced().id() == tableId);
    }

    /** Runs one round of actions, which may queue more. Returns false if none were pending. */
    public boolean runActions() {
        return actions != null && actions.runRound();
    }

    /**
     * Checks the immediate foreign keys at the end of the statement, and lists the checks of the deferred ones.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    public void check() {
        deferredReferences.flush((mapping, key) -> {
            if (Arrays.equals(key, MIXED_NULLS)) {
                throw mapping.mixedNullsError();
            }
            addCheck(addedReferences, mapping, key);
        });
        deferredRemovals.flush((mapping, key) -> addCheck(removedKeys, mapping, key));
        addedReferences.drain(checks::requireKeyVisible);
        removedKeys.drain((mapping, key) -> checks.requireUnreferenced(mapping, key, false));
    }

    /**
     * Runs the listed checks of the selected foreign keys.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    public void checkDeferred(Predicate<ForeignKeyDef> filter) {
        forEachWrittenSide(
                filter, this::collectDeferredReferences, (mapping, table) -> collectDeferredRemovals(mapping));
        check();
    }

    /** Returns whether the checks of a table's rows are still deferred. */
    public static boolean hasDeferredReferences(Changes changes, TableDef table) {
        return DeferredChecks.listsRowsOf(changes, table);
    }

    private void collectDeferredReferences(ForeignKeyMapping mapping) {
        SortedStore rows =
                statement.changes().writeSet().changesOf(mapping.referencing().id());
        deferredReferences.drain(mapping, rowKey -> {
            byte[] key = referenceOf(mapping, rows.get(rowKey));
            if (key != null) {
                addCheck(addedReferences, mapping, key);
            }
        });
    }

    private void collectDeferredRemovals(ForeignKeyMapping mapping) {
        deferredRemovals.drain(mapping, key -> addCheck(removedKeys, mapping, key));
    }

    /**
     * Checks the write set at commit against foreign keys that were added online after the rows were written. The
     * statements ran no checks or actions for these keys, and an action cannot run late: it would also affect the
     * references that later statements have added.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    public void checkLate(Predicate<ForeignKeyDef> filter) {
        forEachWrittenSide(filter, this::collectAddedReferences, this::collectRemovedKeys);
        addedReferences.drain(checks::requireKeyExists);
        removedKeys.drain((mapping, key) -> {
            try {
                checks.requireUnreferenced(mapping, key, false);
            } catch (TarnException e) {
                throw e.code() == ErrorCode.FOREIGN_KEY_VIOLATION
                        ? e.withHint("The foreign key was added after the row was changed, so no action has run.")
                        : e;
            }
        });
    }

    /** Visits the selected foreign keys from the written tables, and those to them. */
    private void forEachWrittenSide(
            Predicate<ForeignKeyDef> filter,
            Consumer<ForeignKeyMapping> from,
            BiConsumer<ForeignKeyMapping, TableDef> to) {
        Catalog catalog = statement.catalog();
        WriteSet writeSet = statement.changes().writeSet();
        for (int i = 0; i < writeSet.tableCount(); i++) {
            TableDef table = catalog.table(writeSet.tableId(i));
            if (table == null) {
                continue;
            }
            for (ForeignKeyDef key : table.foreignKeys()) {
                if (filter.test(key)) {
                    from.accept(mapping(new ForeignKeyReference(table, key)));
                }
            }
            for (ForeignKeyReference reference : catalog.referencesToRowsOf(table)) {
                if (filter.test(reference.key())) {
                    to.accept(mapping(reference), table);
                }
            }
        }
    }

    /**
     * Validates a foreign key against all rows. Either the writers of both tables are excluded, or they already
     * enforce the key.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    public static void checkTable(RunningStatement statement, ForeignKeyReference reference) {
        new ReferenceChecks(statement).requireAllKeysExist(ForeignKeyMapping.of(statement.catalog(), reference));
    }

    /**
     * Checks that no row references a former partition of the referenced table. Both tables must be locked.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    public static void checkDetached(RunningStatement statement, ForeignKeyReference reference, TableDef detached) {
        new ReferenceChecks(statement)
                .requireNoKeyReferenced(
                        ForeignKeyMapping.of(statement.catalog(), reference),
                        statement.catalog().leavesOf(detached));
    }

    /**
     * Checks the listed removals of a foreign key before the encoding of its keys changes.
     *
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    public static void checkRemovedKeys(RunningStatement statement, ForeignKeyReference reference) {
        ForeignKeyMapping mapping = ForeignKeyMapping.of(statement.catalog(), reference);
        ReferenceChecks checks = new ReferenceChecks(statement);
        new DeferredChecks(statement, true).drain(mapping, key -> checks.requireUnreferenced(mapping, key, false));
    }

    /** Returns the key of a stored row in the referenced table or one of its partitions, or null. */
    private byte @Nullable [] keyOf(ForeignKeyMapping mapping, TableDef table, byte @Nullable [] row) {
        return row == null || row == WriteSet.DELETED
                ? null
                : mapping.keyOf(asReferenced(mapping, table, statement.values().attachKeys(table, row)));
    }

    /** Returns the key that a stored row references, or null. */
    private byte @Nullable [] referenceOf(ForeignKeyMapping mapping, byte @Nullable [] row) {
        return row == null || row == WriteSet.DELETED
                ? null
                : mapping.referencedBy(statement.values().attachKeys(mapping.referencing(), row));
    }

    /** Collects the keys that the written rows did not reference before. The online build checks the other ones. */
    private void collectAddedReferences(ForeignKeyMapping mapping) {
        SortedStore changed =
                statement.changes().writeSet().changesOf(mapping.referencing().id());
        SortedStore before = keysBefore(mapping, changed);
        Cursor<byte[]> rows = changed.cursor(KeyRange.all());
        while (rows.next()) {
            byte[] key = referenceOf(mapping, rows.value());
            if (key != null && before.get(key) == null) {
                addCheck(addedReferences, mapping, key);
            }
        }
    }

    /** Returns the keys that the changed rows referenced before this transaction. */
    private SortedStore keysBefore(ForeignKeyMapping mapping, SortedStore changed) {
        StoreEditor keys = SortedStore.empty().edit();
        DatabaseVersion tip = statement.tip();
        for (Cursor<byte[]> rows = changed.cursor(KeyRange.all()); rows.next(); ) {
            byte[] oldRow = statement.keyedRowIn(tip, mapping.referencing(), rows.key());
            byte[] key = oldRow == null ? null : mapping.existingReference(oldRow);
            if (key != null) {
                keys.put(key, SortedStore.NO_VALUE);
                keys = statement.writes().spillIfLarge(mapping.referencing(), keys);
            }
        }
        return keys.build();
    }

    /**
     * Collects the referenced keys that the transaction removed. The changed rows are locked, so the tip has their old
     * values. These are decoded with the tip's table definition, because the transaction may have altered the table.
     */
    private void collectRemovedKeys(ForeignKeyMapping mapping, TableDef table) {
        WriteSet writeSet = statement.changes().writeSet();
        long tableId = table.id();
        DatabaseVersion tip = statement.tip();
        TableVersion before = tip.table(tableId);
        TableDef tableBefore = tip.catalog().table(tableId);
        if (before == null || tableBefore == null) {
            return;
        }

        ForeignKeyMapping mappingBefore = mappingIn(tip.catalog(), mapping.key().id(), tableBefore);
        if (mappingBefore == null) {
            return; // The key has been dropped, or no committed row can reference this table yet.
        }
        if (writeSet.hasOwnBase(tableId)) {
            // Only a transaction whose own DDL hides the removed keys needs this scan.
            statement.locks().lock(LockKey.table(mapping.referencing().id()), LockMode.SHARE);
            ForeignKeyMapping locked = lockTables(mapping);
            if (locked != null) {
                checks.requireAllKeysExist(locked);
            }
            return;
        }
        Cursor<byte[]> rows = writeSet.changesOf(tableId).cursor(KeyRange.all());
        while (rows.next()) {
            byte[] oldKey = keyOf(mappingBefore, tableBefore, before.rows().get(rows.key()));
            byte[] newKey = keyOf(mapping, table, rows.value());
            if (oldKey != null && !Arrays.equals(oldKey, newKey)) {
                // The row may have been updated before an online build made its columns a key.
                statement.locks().lockKey(table, LockKey.row(tableId, rows.key()), LockMode.KEY_WRITE);
                addCheck(removedKeys, mapping, oldKey);
            }
        }
    }

    private static @Nullable ForeignKeyMapping mappingIn(
            Catalog catalog, long foreignKeyId, @Nullable TableDef referenced) {
        if (referenced == null) {
            return null;
        }
        for (ForeignKeyReference reference : catalog.referencesToRowsOf(referenced)) {
            if (reference.key().id() == foreignKeyId) {
                return ForeignKeyMapping.of(catalog, reference);
            }
        }
        return null;
    }
}

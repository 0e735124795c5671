package org.tarndb.txn.trigger;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TriggerEvaluator;
import org.tarndb.txn.view.WriteSet;

/**
 * A statement's access to the events of the transaction's deferred constraint triggers. The events are in {@link
 * Changes#deferredKeys}, so they count against the memory pool, spill, and follow savepoints.
 *
 * <p>PostgreSQL runs the deferred checks of keys as triggers, so a later trigger cannot repair a violation. If the
 * database has a deferrable trigger, these checks therefore have events too. Such an event only reports a violation
 * earlier, because the commit checks the key again.
 */
public record DeferredTriggers(RunningStatement statement) {
    /** The prefix of the events' keys. It is not the prefix of any foreign key. */
    private static final byte[] PREFIX = new byte[Long.BYTES];

    /** The check of a foreign or unique key of a table. */
    @FunctionalInterface
    public interface KeyCheck {
        /** @param rowKey the row that has received the key, or null if a referenced row has lost it */
        void run(TableDef table, Deferral.Constraint constraint, byte[] key, byte @Nullable [] rowKey);
    }

    /** Returns whether a transaction has events that must fire before it commits. */
    public static boolean exist(Changes changes) {
        return !changes.deferredKeys().isEmpty() && events(changes).next();
    }

    private static Cursor<byte[]> events(Changes changes) {
        return changes.deferredKeys().cursor(KeyRange.prefix(PREFIX));
    }

    void add(
            TableDef table,
            TriggerDef trigger,
            TriggerDef.Event event,
            long userId,
            byte @Nullable [] oldRow,
            byte @Nullable [] newRow) {
        ByteWriter value = header(true, table, trigger);
        value.putVarint(trigger.events().indexOf(event)).putVarint(userId);
        putOptional(value, oldRow);
        putOptional(value, newRow);
        append(table, value);
    }

    /** Adds the event of a {@link KeyCheck} for the row that the statement is writing. */
    public void addCheck(TableDef table, Deferral.Constraint constraint, byte[] key, byte @Nullable [] rowKey) {
        ByteWriter value = header(false, table, constraint);
        value.putVarint(formatOf(table, constraint))
                .putVarint(statement.transaction().statementNumber());
        value.putBytes(key);
        putOptional(value, rowKey);
        append(table, value);
    }

    private static ByteWriter header(boolean isTrigger, TableDef table, Deferral.Constraint constraint) {
        ByteWriter value = new ByteWriter();
        value.putBoolean(isTrigger);
        return value.putVarint(table.id()).putVarint(constraint.id());
    }

    private static void putOptional(ByteWriter value, byte @Nullable [] bytes) {
        value.putBoolean(bytes != null);
        if (bytes != null) {
            value.putBytes(bytes);
        }
    }

    /** Returns a number that changes with the encoding of a constraint's keys. */
    private long formatOf(TableDef table, Deferral.Constraint constraint) {
        TableDef referenced =
                constraint instanceof ForeignKeyDef key ? statement.catalog().table(key.referencedTableId()) : null;
        return table.layout().schemaId()
                + (referenced == null ? 0L : referenced.layout().schemaId());
    }

    private void append(TableDef table, ByteWriter value) {
        StoreEditor events = statement.changes().deferredKeys().edit();
        events.put(
                ByteBuffer.allocate(2 * Long.BYTES)
                        .put(PREFIX)
                        .putLong(statement.transaction().nextEventNumber())
                        .array(),
                value.toBytes());
        statement.writes().setDeferredKeys(table, events);
    }

    /** Fires the events of the selected constraints, oldest first, and then those that they cause. */
    public void fire(Predicate<Deferral.Constraint> selected, KeyCheck check) {
        for (boolean fired = true; fired; ) {
            fired = false;
            // As in PostgreSQL, each round keeps the triggers that a table had at its first event.
            Map<Long, TableDef> tables = new HashMap<>();
            for (Cursor<byte[]> events = events(statement.changes()); events.next(); ) {
                statement.throwIfCancelled();
                // An earlier trigger may have fired the event through SET CONSTRAINTS.
                fired |= statement.changes().deferredKeys().get(events.key()) != null
                        && fire(events.key(), new ByteReader(events.value(), "trigger event"), tables, selected, check);
            }
        }
    }

    private boolean fire(
            byte[] key,
            ByteReader value,
            Map<Long, TableDef> tables,
            Predicate<Deferral.Constraint> selected,
            KeyCheck check) {
        boolean isTrigger = value.getBoolean();
        TableDef table = statement.catalog().table(value.getVarint());
        long id = value.getVarint();
        Deferral.Constraint constraint =
                table == null ? null : (isTrigger ? tables.getOrDefault(table.id(), table) : table).deferralOf(id);
        if (constraint != null && !selected.test(constraint)) {
            return false;
        }
        StoreEditor remaining = statement.changes().deferredKeys().edit();
        remaining.remove(key);
        if (table == null) {
            statement.transaction().setChanges(statement.changes().withDeferredKeys(remaining.build()));
            return true;
        }
        statement.writes().setDeferredKeys(table, remaining);
        tables.putIfAbsent(table.id(), table);
        if (constraint instanceof TriggerDef trigger) {
            call(table, trigger, value);
        } else if (!isTrigger && constraint != null && value.getVarint() == formatOf(table, constraint)) {
            check(table, constraint, value, check);
        }
        return true;
    }

    private void call(TableDef table, TriggerDef trigger, ByteReader value) {
        TriggerDef.Event event = trigger.events().get(value.getInt());
        long userId = value.getVarint();
        TriggerEvaluator.Call call = new TriggerEvaluator.Call(
                table, trigger, event, row(table, value), row(table, value), List.of(), List.of(), false, Set.of());
        TriggerEvaluator evaluator = statement.transaction().evaluator().triggers();
        evaluator.runAs(userId, table, () -> evaluator.call(statement.catalog(), call));
    }

    /** Runs a check, unless a later statement has changed its row. */
    private void check(TableDef table, Deferral.Constraint constraint, ByteReader value, KeyCheck check) {
        long writer = value.getVarint();
        byte[] key = value.getBytes();
        byte[] rowKey = value.getBoolean() ? value.getBytes() : null;
        byte[] row = rowKey == null
                ? null
                : statement.changes().writeSet().changesOf(table.id()).get(rowKey);
        if (rowKey == null
                || (row != null
                        && row != WriteSet.DELETED
                        && table.layout()
                                .sameVersion(
                                        row,
                                        statement.transaction().stamp(table, LargeValue.detachAll(row), writer)))) {
            check.run(table, constraint, key, rowKey);
        }
    }

    private @Nullable Object @Nullable [] row(TableDef table, ByteReader value) {
        return StatementTriggers.decode(statement, table, value.getBoolean() ? value.getBytes() : null);
    }

    /** Throws OBJECT_IN_USE if a table has events, whose rows DDL could make unreadable, or deferred key checks. */
    public void requireNone(SchemaObject table) {
        if (statement.transaction().constraintModes().hasPending(table.id())) {
            throw pendingError(table);
        }
        for (Cursor<byte[]> events = events(statement.changes()); events.next(); ) {
            statement.throwIfCancelled();
            ByteReader value = new ByteReader(events.value(), "trigger event");
            if (value.getBoolean() && value.getVarint() == table.id()) {
                throw pendingError(table);
            }
        }
    }

    public static TarnException pendingError(SchemaObject table) {
        return new TarnException(
                ErrorCode.OBJECT_IN_USE,
                "cannot change " + table.describe() + " because it has pending trigger events");
    }
}

package org.tarndb.txn.trigger;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TriggerDef;
import org.tarndb.storage.codec.ByteReader;
import org.tarndb.storage.codec.ByteWriter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.StoreEditor;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.txn.commit.Changes;
import org.tarndb.txn.statement.RunningStatement;
import org.tarndb.txn.statement.TriggerEvaluator;

/**
 * A statement's access to the events of the transaction's deferred constraint triggers. The events are in {@link
 * Changes#deferredKeys}, so they count against the memory pool, spill, and follow savepoints.
 */
public record DeferredTriggers(RunningStatement statement) {
    /** The prefix of the events' keys. It is not the prefix of any foreign key. */
    private static final byte[] PREFIX = new byte[Long.BYTES];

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
        ByteWriter value = new ByteWriter().putVarint(table.id()).putVarint(trigger.id());
        value.putVarint(trigger.events().indexOf(event)).putVarint(userId);
        for (byte[] row : new byte[][] {oldRow, newRow}) {
            value.putBoolean(row != null);
            if (row != null) {
                value.putBytes(row);
            }
        }
        StoreEditor events = statement.changes().deferredKeys().edit();
        events.put(
                ByteBuffer.allocate(2 * Long.BYTES)
                        .put(PREFIX)
                        .putLong(statement.transaction().nextEventNumber())
                        .array(),
                value.toBytes());
        statement.setDeferredKeys(table, events);
    }

    /** Fires the events of the selected triggers, oldest first, and then those that they cause. */
    public void fire(Predicate<TriggerDef> selected) {
        for (boolean fired = true; fired; ) {
            fired = false;
            for (Cursor<byte[]> events = events(statement.changes()); events.next(); ) {
                statement.throwIfCancelled();
                // An earlier trigger may have fired the event through SET CONSTRAINTS.
                fired |= statement.changes().deferredKeys().get(events.key()) != null
                        && fire(events.key(), new ByteReader(events.value(), "trigger event"), selected);
            }
        }
    }

    private boolean fire(byte[] key, ByteReader value, Predicate<TriggerDef> selected) {
        TableDef table = Objects.requireNonNull(statement.catalog().table(value.getVarint()));
        TriggerDef trigger = table.trigger(value.getVarint());
        if (trigger != null && !selected.test(trigger)) {
            return false;
        }
        StoreEditor remaining = statement.changes().deferredKeys().edit();
        remaining.remove(key);
        statement.setDeferredKeys(table, remaining);
        if (trigger != null) { // Otherwise it has been dropped.
            TriggerDef.Event event = trigger.events().get(value.getInt());
            long userId = value.getVarint();
            @Nullable Object[] oldRow = row(table, value);
            @Nullable Object[] newRow = row(table, value);
            statement
                    .transaction()
                    .evaluator()
                    .triggers()
                    .call(
                            statement.catalog(),
                            new TriggerEvaluator.Call(
                                    table, trigger, event, oldRow, newRow, List.of(), List.of(), userId, false));
        }
        return true;
    }

    private @Nullable Object @Nullable [] row(TableDef table, ByteReader value) {
        return StatementTriggers.decode(statement, table, value.getBoolean() ? value.getBytes() : null);
    }

    /** Throws OBJECT_IN_USE if a table has events, whose rows DDL could make unreadable. */
    public void requireNone(SchemaObject table) {
        for (Cursor<byte[]> events = events(statement.changes()); events.next(); ) {
            statement.throwIfCancelled();
            if (new ByteReader(events.value(), "trigger event").getVarint() == table.id()) {
                throw new TarnException(
                        ErrorCode.OBJECT_IN_USE,
                        "cannot change " + table.describe() + " because it has pending trigger events");
            }
        }
    }
}

package org.tarndb.txn.stream;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.version.LargeValues;
import org.tarndb.txn.capture.CapturedCommit;
import org.tarndb.txn.capture.CapturedItem;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.stream.StreamEvent.Kind;

/** The translation of a captured table's rows into the events that lead a consumer from its old to its new rows. */
final class TableDecoder {
    private final CapturedCommit.Section section;
    private final @Nullable Projection before;
    private final @Nullable Projection after;

    /** Whether both projections have the same target. */
    private final boolean continues;

    /** Whether the consumer must receive all rows again, because it could not find those that it has. */
    private final boolean reloads;

    /** Whether unchanged rows look the same as before. */
    private final boolean keepsRows;

    /** For each new column, its index among the old ones, or -1 if it is new or has another type. */
    private final int[] sources;

    TableDecoder(ChangeLog log, CapturedCommit.Section section, List<String> publications) {
        this.section = section;
        Projection old = section.before() == 0 ? null : Projection.of(log.definition(section.before()), publications);
        Projection now = section.after() == section.before()
                ? old
                : section.after() == 0 ? null : Projection.of(log.definition(section.after()), publications);
        this.before = old;
        this.after = now;
        if (old == null || now == null) {
            continues = false;
            reloads = now != null && now.isTarget() && section.reusesName();
            keepsRows = now == null;
            sources = new int[0];
        } else {
            continues = now.route.hasSameTarget(old.route);
            reloads = now.isTarget()
                    && (old.isTarget()
                            ? !now.source.hasSameIdentity(now.route, old.source, old.route)
                            : section.reusesName());
            keepsRows = now.hasSameRows(old);
            sources = now.route.columns().stream()
                    .mapToInt(name -> now.source.hasSameType(name, old.source)
                            ? old.route.columns().indexOf(name)
                            : -1)
                    .toArray();
        }
    }

    /** Returns the ID of the table if the consumer's rows of it are void without deletions, and otherwise null. */
    @Nullable
    Long voidedTarget() {
        return before != null && before.isTarget() && (!continues || reloads || section.truncated())
                ? before.route.targetId()
                : null;
    }

    /** Throws unless the section has the rows that the consumer needs. */
    void requireNoGap(long end) {
        if (after != null && !keepsRows && !section.complete()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "cannot stream table \"" + after.route.name() + "\" across position "
                                    + SystemType.formatLsn(end))
                    .withDetail("It already had rows when the publication was created or renamed.")
                    .withHint(
                            "Copy the table again, and use a new slot or skip to that position with pg_replication_slot_advance.");
        }
    }

    /** Adds the events that concern the table as a whole. */
    void describe(long position, Queue<StreamEvent> events) {
        if (after == null || !after.isTarget()) {
            return;
        }
        boolean truncates = after.publishes(Action.TRUNCATE);
        if ((section.truncated() && truncates)
                || (reloads && after.publishes(Action.INSERT) && (truncates || after.publishes(Action.DELETE)))) {
            events.add(StreamEvent.of(Kind.TRUNCATE, position, after.relation, null, null));
        } else if (before != null
                && before != after
                && continues
                && !columnsOf(before).equals(columnsOf(after))) {
            events.add(StreamEvent.of(Kind.DEFINITION, position, after.relation, null, null));
        }
    }

    private static List<String> columnsOf(Projection table) {
        return table.relation.columns().stream()
                .map(column -> column.name() + " " + column.type())
                .toList();
    }

    /**
     * Adds the event of one kind that an item causes, if any.
     *
     * @param voided the IDs of the targets whose old rows need no deletions
     */
    void decode(CapturedItem captured, Kind kind, long position, Set<Long> voided, Queue<StreamEvent> events) {
        CapturedItem item = withUnchangedValues(captured);
        byte[] oldRow = before == null || (!voided.isEmpty() && voided.contains(before.route.targetId()))
                ? null
                : item.before();
        byte[] row = item.after();
        if (item.kind() == CapturedItem.Kind.TRANSIENT) {
            if (kind == Kind.INSERT && after != null && row != null) {
                if (after.matches(Action.INSERT, row)) {
                    events.add(StreamEvent.of(Kind.INSERT, position, after.relation, null, after.decode(row)));
                }
                if (after.matches(Action.DELETE, row)) {
                    events.add(StreamEvent.of(Kind.DELETE, position + 1, after.relation, after.decode(row), null));
                }
            }
        } else if (continues && before != null && after != null && oldRow != null && row != null) {
            if (after.publishes(Action.UPDATE)
                    && !(keepsRows && item.kind() == CapturedItem.Kind.COMPARED && oldRow == row)) {
                decodeUpdate(item, before, after, kind, position, events);
            }
        } else if (kind == Kind.DELETE && before != null && oldRow != null && before.matches(Action.DELETE, oldRow)) {
            events.add(deletion(before, oldRow, position));
        } else if (kind == Kind.INSERT && after != null && row != null && after.matches(Action.INSERT, row)) {
            events.add(StreamEvent.of(Kind.INSERT, position, after.relation, null, after.decode(row)));
        }
    }

    /** Attaches to the old row the large values that were captured only with the new one. */
    private CapturedItem withUnchangedValues(CapturedItem item) {
        byte[] oldRow = item.before();
        byte[] row = item.after();
        if (after == null || before != after || oldRow == null || row == null || !LargeValue.isReferencedBy(oldRow)) {
            return item;
        }
        TableDef table = after.source.table();
        byte[] attached = LargeValues.attach(
                table,
                oldRow,
                i -> true,
                value -> Objects.requireNonNull(table.layout().largeValue(row, table.ordinalOfId(value.columnId()))));
        return new CapturedItem(item.kind(), item.section(), attached, row);
    }

    /** As in PostgreSQL, a row that enters or leaves the row filter is inserted or deleted. */
    private void decodeUpdate(
            CapturedItem item, Projection old, Projection now, Kind kind, long position, Queue<StreamEvent> events) {
        byte[] oldRow = Objects.requireNonNull(item.before());
        byte[] row = Objects.requireNonNull(item.after());
        boolean is = now.matches(Action.UPDATE, row);
        boolean was = old.publishes(Action.UPDATE) ? old.matches(Action.UPDATE, oldRow) : is;
        if (was
                && is
                && !(item.kind() == CapturedItem.Kind.DISPLACING
                        && now.publishes(Action.INSERT)
                        && now.publishes(Action.DELETE))) {
            if (kind == Kind.UPDATE) {
                @Nullable Object[] oldValues = old.decode(oldRow);
                @Nullable Object[] values = now.decode(row);
                if (item.kind() != CapturedItem.Kind.COMPARED || differ(old, oldValues, now, values)) {
                    events.add(StreamEvent.of(Kind.UPDATE, position, now.relation, convert(oldValues), values));
                }
            }
        } else if (was && kind == Kind.DELETE) {
            events.add(deletion(old, oldRow, position));
        } else if (is && kind == Kind.INSERT) {
            events.add(StreamEvent.of(Kind.INSERT, position, now.relation, null, now.decode(row)));
        }
    }

    private StreamEvent deletion(Projection old, byte[] row, long position) {
        return continues && after != null
                ? StreamEvent.of(Kind.DELETE, position, after.relation, convert(old.decode(row)), null)
                : StreamEvent.of(Kind.DELETE, position, old.relation, old.decode(row), null);
    }

    /** Arranges old values like the new columns. */
    private @Nullable Object[] convert(@Nullable Object[] oldValues) {
        if (before == after) {
            return oldValues;
        }
        @Nullable Object[] values = new @Nullable Object[sources.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = sources[i] < 0 ? null : oldValues[sources[i]];
        }
        return values;
    }

    private boolean differ(Projection old, @Nullable Object[] oldValues, Projection now, @Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            int source = old.route.columns().indexOf(now.route.columns().get(i));
            Object oldValue = source < 0 ? null : oldValues[source];
            Object value = values[i];
            if (oldValue == null || value == null
                    ? (oldValue == null) != (value == null)
                    : sources[i] < 0 || !text(old, source, oldValue).equals(text(now, i, value))) {
                return true;
            }
        }
        return false;
    }

    private static String text(Projection table, int column, Object value) {
        return table.relation.columns().get(column).type().format(value, ZoneOffset.UTC);
    }
}

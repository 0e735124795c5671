package org.tarndb.txn.stream;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.DiffCursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.tree.Keys;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.capture.BulkChange;
import org.tarndb.txn.stream.StreamEvent.Kind;

/**
 * The events that lead a consumer from the retained old rows of a table to the new ones. Each pass reads the two
 * versions in batches, and retains no database version in between. Not thread-safe.
 */
final class TableComparison {
    /** The passes in order, which keeps a consumer from ever holding a duplicate key. */
    enum Pass {
        /** Finds the unique keys that updates give up, and sends nothing. */
        KEYS,
        DELETE,
        UPDATE,
        INSERT
    }

    private static final int BATCH_ROWS = 2048;
    private static final int BATCH_BYTES = 256 << 10;

    private final BulkChange bulk;

    /** Null if the consumer has no old rows, or is to have no new ones. */
    private final @Nullable Projection old;

    private final @Nullable Projection now;

    /** Whether the rows with the same key in both versions are the same row to the consumer. */
    private boolean pairs;

    /** Whether the old values of a row cannot identify it in the new definition, or would be false in it. */
    private final boolean replacesRows;

    /** For each new column, the index of the same column among the old ones, or -1. */
    private final int[] sources;

    /** For each new column, whether it has a source of the same type. */
    private final boolean[] keepsType;

    private final FreedKeys freedKeys = new FreedKeys();

    private Pass pass = Pass.KEYS;
    private byte @Nullable [] lastKey;
    private int batchRows;
    private long batchBytes;
    private boolean hasTransients;
    private boolean hasUpdates;
    private boolean hasInserts;
    private boolean hasOnlyOldRow;
    private boolean hasOnlyNewRow;

    TableComparison(TableDecoder table) {
        BulkChange.Effect effect = Objects.requireNonNull(table.effect);
        Projection to = effect.hasNew() ? table.after : null;
        boolean isCleared = effect.clearsName() && to != null && table.before != null && to.continues(table.before);
        Projection from = effect.hasOld() && !isCleared ? table.before : null;
        this.bulk = Objects.requireNonNull(table.bulk);
        this.old = from;
        this.now = to;
        this.pairs = from != null && to != null && to.continues(from) && to.hasSameRowKeys(from);
        this.sources = from == null || to == null ? new int[0] : to.sourcesIn(from);
        this.keepsType = new boolean[sources.length];
        boolean replaces = false;
        for (int i = 0; from != null && to != null && i < sources.length; i++) {
            int namesake = from.route.columns().indexOf(to.route.columns().get(i));
            keepsType[i] = sources[i] >= 0 && to.route.isSameType(from.type(sources[i]), to.type(i));
            replaces |= to.relation.fullIdentity()
                    && !to.followsNames
                    && ((sources[i] >= 0 && !keepsType[i]) || (namesake >= 0 && namesake != sources[i]));
        }
        this.replacesRows = replaces;
    }

    private static TableVersion data(DatabaseVersion version, long id) {
        return id == 0 ? TableVersion.empty() : Objects.requireNonNull(version.table(id));
    }

    /** Notes that a row which neither version has is sent before the updates. It may have had any unique key. */
    void expectTransients() {
        hasTransients = true;
    }

    /** Deletes all old rows before the transient ones, which may have their keys. Call this before the first pass. */
    void replaceAllRows() {
        pairs = false;
    }

    /** Returns whether the consumer has the old rows under the name of an ancestor. */
    boolean wasPartition() {
        return old != null && !old.isTarget();
    }

    /** Starts a pass, and returns whether it can find anything. */
    boolean start(Pass next) {
        pass = next;
        lastKey = null;
        return switch (next) {
            case KEYS -> pairs && !bulk.uniqueKeys().isEmpty();
            case DELETE -> old != null;
            case UPDATE -> hasUpdates;
            case INSERT -> old == null || hasInserts;
        };
    }

    /** Passes on the next events of the pass, and returns false if it has ended. */
    boolean next(DatabaseVersion version, Consumer<StreamEvent> events) {
        TableVersion before = data(version, old == null ? 0 : bulk.beforeId());
        TableVersion after = data(version, now == null ? 0 : bulk.afterId());
        KeyRange rest = new KeyRange(lastKey, false, null, false);
        PairSink sink = (key, oldRow, row) -> {
            compare(rowOf(before, oldRow), rowOf(after, row), events);
            lastKey = key;
            return ++batchRows < BATCH_ROWS && batchBytes < BATCH_BYTES;
        };
        batchRows = 0;
        batchBytes = 0;
        if (!pairs || bulk.rewritten() || !Objects.requireNonNull(now).hasSameValues(Objects.requireNonNull(old))) {
            return readAll(before.rows(), after.rows(), rest, sink);
        }
        for (DiffCursor<byte[]> diff = after.rows().changesSince(before.rows(), rest); diff.next(); ) {
            if (!sink.accept(diff.key(), diff.before(), diff.after())) {
                return true;
            }
        }
        return false;
    }

    /** A receiver of the two versions of a row, which returns whether to continue. */
    private interface PairSink {
        boolean accept(byte[] key, byte @Nullable [] before, byte @Nullable [] after);
    }

    private static boolean readAll(SortedStore before, SortedStore after, KeyRange range, PairSink sink) {
        Cursor<byte[]> left = before.uncachedCursor(range);
        Cursor<byte[]> right = after.uncachedCursor(range);
        boolean hasLeft = left.next();
        boolean hasRight = right.next();
        while (hasLeft || hasRight) {
            int order = !hasRight ? -1 : !hasLeft ? 1 : Keys.compare(left.key(), right.key());
            if (!sink.accept(
                    order <= 0 ? left.key() : right.key(),
                    order <= 0 ? left.value() : null,
                    order >= 0 ? right.value() : null)) {
                return true;
            }
            hasLeft = order <= 0 ? left.next() : hasLeft;
            hasRight = order >= 0 ? right.next() : hasRight;
        }
        return false;
    }

    private @Nullable StreamedRow rowOf(TableVersion data, byte @Nullable [] bytes) {
        batchBytes += bytes == null ? 0 : bytes.length;
        return bytes == null
                ? null
                : new StreamedRow(bytes, value -> {
                    batchBytes += value.sizeBytes();
                    return data.largeValues().load(value);
                });
    }

    private void compare(@Nullable StreamedRow oldRow, @Nullable StreamedRow row, Consumer<StreamEvent> events) {
        if (pairs && old != null && now != null && oldRow != null && row != null) {
            comparePair(old, oldRow, now, row, events);
            return;
        }
        hasOnlyOldRow |= oldRow != null;
        hasOnlyNewRow |= row != null;
        if (hasOnlyOldRow && hasOnlyNewRow && old != null && now != null && now.continues(old)) {
            requireMirror(now); // A row may only have received another key.
        }
        hasInserts |= row != null;
        if (pass == Pass.DELETE && old != null && oldRow != null && old.matches(Action.DELETE, oldRow)) {
            events.accept(deletion(old, oldRow));
        } else if (pass == Pass.INSERT && now != null && row != null) {
            now.insert(row, events);
        }
    }

    private void requireMirror(Projection table) {
        if (!table.mirrors()) {
            throw table.cannotStream(
                    "A migration may have changed the identity of its rows, and the publication does not have all of insert, update and delete.");
        }
    }

    private void comparePair(
            Projection from, StreamedRow oldRow, Projection to, StreamedRow row, Consumer<StreamEvent> events) {
        if (pass == Pass.KEYS) {
            visitChangedKeys(from, oldRow, to, row, true);
            return;
        }
        boolean was = from.matches(Action.UPDATE, oldRow);
        boolean is = to.matches(Action.UPDATE, row);
        if (was && is) {
            if (!replacesRows && !(to.mirrors() && visitChangedKeys(from, oldRow, to, row, false))) {
                hasUpdates = true;
                if (pass == Pass.UPDATE && differ(from, oldRow, to, row)) {
                    events.accept(update(from, oldRow, to, row));
                }
                return;
            }
            if (pass == Pass.UPDATE || !differ(from, oldRow, to, row)) {
                return;
            }
            requireMirror(to);
        }
        hasInserts |= is;
        if (was && pass == Pass.DELETE) {
            events.accept(deletion(from, oldRow));
        } else if (is && pass == Pass.INSERT) {
            events.accept(StreamEvent.of(Kind.INSERT, to.relation, null, to.decode(row)));
        }
    }

    /** A consumer that has followed the definition gets the old row in its new columns, unless they cannot hold it. */
    private StreamEvent deletion(Projection from, StreamedRow oldRow) {
        if (now != null && now.continues(from) && (now.followsNames || (pairs && !replacesRows))) {
            return new StreamEvent(Kind.DELETE, now.relation, oldValues(from, oldRow), oldTypes(from, now), null);
        }
        return StreamEvent.of(Kind.DELETE, from.relation, from.decodeOld(oldRow), null);
    }

    private StreamEvent update(Projection from, StreamedRow oldRow, Projection to, StreamedRow row) {
        @Nullable Object[] oldValues = oldValues(from, oldRow);
        return new StreamEvent(
                Kind.UPDATE, to.relation, oldValues, oldTypes(from, to), to.decodeNew(row, from, oldRow, oldValues));
    }

    private @Nullable Object[] oldValues(Projection from, StreamedRow oldRow) {
        @Nullable Object[] values = new @Nullable Object[sources.length];
        for (int i = 0; i < values.length; i++) {
            boolean isSent = sources[i] >= 0 && Objects.requireNonNull(now).sendsOld(i);
            values[i] = isSent ? from.get(oldRow, sources[i]) : null;
        }
        return values;
    }

    private List<SqlType> oldTypes(Projection from, Projection to) {
        List<SqlType> types = new ArrayList<>(sources.length);
        for (int i = 0; i < sources.length; i++) {
            types.add(sources[i] < 0 || keepsType[i] ? to.type(i) : from.type(sources[i]));
        }
        return types;
    }

    /** Compares each column with its old self, and with the old column of its name, which a consumer may match. */
    private boolean differ(Projection from, StreamedRow oldRow, Projection to, StreamedRow row) {
        for (int i = 0; i < sources.length; i++) {
            int namesake = from.route.columns().indexOf(to.route.columns().get(i));
            if (differ(from, oldRow, sources[i], to, row, i)
                    || (namesake >= 0 && namesake != sources[i] && differ(from, oldRow, namesake, to, row, i))) {
                return true;
            }
        }
        return false;
    }

    private boolean differ(
            Projection from, StreamedRow oldRow, int source, Projection to, StreamedRow row, int column) {
        boolean sameType = source == sources[column] && keepsType[column];
        LargeValue large = sameType ? to.largeValue(row, column) : null;
        if (large != null && large.equals(from.largeValue(oldRow, source))) {
            return false;
        }
        Object oldValue = source < 0 ? null : from.get(oldRow, source);
        Object value = to.get(row, column);
        if (oldValue == null || value == null) {
            return (oldValue == null) != (value == null);
        }
        return !sameType || !text(from.type(source), oldValue).equals(text(to.type(column), value));
    }

    private static String text(SqlType type, Object value) {
        return type.format(value, ZoneOffset.UTC);
    }

    /**
     * Records the unique keys that an update gives up, or returns whether it may take one that another update gives up.
     * No order of such updates need be valid.
     */
    private boolean visitChangedKeys(
            Projection from, StreamedRow oldRow, Projection to, StreamedRow row, boolean records) {
        for (int k = 0; k < bulk.uniqueKeys().size(); k++) {
            BulkChange.UniqueKey unique = bulk.uniqueKeys().get(k);
            List<@Nullable String> oldKey = keyOf(from, oldRow, unique);
            List<@Nullable String> key = keyOf(to, row, unique);
            if (oldKey.equals(key)) {
                continue;
            }
            if (!unique.isPlain() || hasTransients) {
                return true;
            }
            long hash = k;
            for (String part : records ? oldKey : key) {
                hash = FreedKeys.mix(hash, Objects.hashCode(part));
            }
            if (records) {
                freedKeys.add(hash);
            } else if (freedKeys.mayContain(hash) && key.stream().anyMatch(Objects::nonNull)) {
                return true;
            }
        }
        return false;
    }

    private static List<@Nullable String> keyOf(Projection table, StreamedRow row, BulkChange.UniqueKey unique) {
        TableDef definition = table.source.table();
        List<@Nullable String> key = new ArrayList<>();
        for (int number : unique.columnNumbers()) {
            int ordinal = definition.ordinalOfNumber(number);
            Object value = ordinal < 0 ? null : table.getStored(row, ordinal);
            key.add(
                    value == null
                            ? null
                            : text(definition.columns().get(ordinal).type(), value));
        }
        return key;
    }
}

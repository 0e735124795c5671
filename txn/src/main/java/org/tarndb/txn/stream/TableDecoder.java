package org.tarndb.txn.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.txn.capture.BulkChange;
import org.tarndb.txn.capture.BulkChange.Effect;
import org.tarndb.txn.capture.CapturedCommit.Section;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.capture.Operation;
import org.tarndb.txn.stream.StreamEvent.Kind;

/** One table of a commit through the publications of a reader, and the translation of its operations. Immutable. */
final class TableDecoder {
    final Section section;
    final long tableId;
    final @Nullable Projection before;
    final @Nullable Projection after;
    final @Nullable BulkChange bulk;

    /** The union of the effects on the reader's publications, or null if the reader receives the operations. */
    final @Nullable Effect effect;

    /** The definitions that may read the row of an operation, starting with the preferred one. */
    private final List<Projection> formats = new ArrayList<>();

    TableDecoder(ChangeLog log, Section section, List<String> publications) {
        this.section = section;
        this.tableId = section.tableId();
        this.bulk = section.bulk();
        this.before = project(log, section.before(), publications);
        this.after = section.after() == section.before() ? before : project(log, section.after(), publications);
        formats.add(after);
        if (bulk != null) {
            bulk.earlier().forEach(hash -> formats.add(project(log, hash, publications)));
        }
        formats.add(before);
        formats.removeIf(Objects::isNull);
        Projection latest = after != null ? after : before;
        this.effect = bulk == null || latest == null ? null : effectOn(bulk, publications, latest);
    }

    private static @Nullable Projection project(ChangeLog log, long hash, List<String> publications) {
        return hash == 0 ? null : Projection.of(log.definition(hash), publications);
    }

    private static @Nullable Effect effectOn(BulkChange bulk, List<String> publications, Projection table) {
        Effect all = bulk.effects().stream()
                .filter(effect -> publications.contains(effect.publication()))
                .reduce((a, b) -> new Effect(
                        "",
                        a.hasOld() || b.hasOld(),
                        a.hasNew() || b.hasNew(),
                        a.empties() || b.empties(),
                        a.fails() || b.fails(),
                        a.clearsName() || b.clearsName()))
                .orElse(null);
        if (all != null && bulk.staged() && table.needsOperations()) {
            // The publication has changed while the stages were running, which would otherwise have blocked.
            return new Effect("", false, false, false, true, false);
        }
        // Without updates, a consumer does not mirror the table, and gets only what the statements have done.
        return table.publishes(Action.UPDATE) ? all : null;
    }

    /**
     * Throws OBJECT_NOT_IN_STATE if the table leaves rows under its previous name, which the original rules do not
     * clear. Another table may take that name in any later commit, so every rename counts.
     */
    void requireNoStaleRows() {
        if (before == null || before.followsNames || !before.publishes(Action.UPDATE)) {
            return;
        }
        boolean isStale = after != null && after.continues(before)
                ? !after.route.hasSameTarget(before.route)
                : effect == null ? !before.isTarget() : !effect.hasOld();
        if (isStale) {
            throw before.cannotStream(
                    "An earlier release has not recorded which rows to remove after a table left this name.");
        }
    }

    /** Passes on the events that concern the table as a whole. */
    void describe(Consumer<StreamEvent> events) {
        if (effect != null && effect.fails()) {
            Projection table = Objects.requireNonNull(after != null ? after : before);
            throw table.cannotStream(
                    table.needsOperations()
                            ? "An online migration has changed its rows, and the publication lacks update."
                            : "Its name now denotes another kind of relation.");
        }
        if (effect != null && effect.empties()) {
            truncate(before, events);
        }
        if (before != null
                && after != null
                && before != after
                && after.isTarget()
                && after.continues(before)
                && !after.hasSameDefinition(before)) {
            events.accept(StreamEvent.definition(after.relation, after.earlierNames(before)));
        }
    }

    /** Makes the consumer discard the rows of the table that had this one's name. */
    void clearName(Consumer<StreamEvent> events) {
        if (effect != null && effect.clearsName() && after != null) {
            if (after.mirrors() && !after.publishes(Action.TRUNCATE)) {
                throw after.cannotStream("Another table has had its name, and the publication lacks truncate.");
            }
            truncate(after, events);
        }
    }

    private static void truncate(@Nullable Projection table, Consumer<StreamEvent> events) {
        if (table != null && table.isTarget() && table.publishes(Action.TRUNCATE)) {
            events.accept(StreamEvent.of(Kind.TRUNCATE, table.relation, null, null));
        }
    }

    /** Passes on the events of an operation. */
    void decode(Operation operation, Consumer<StreamEvent> events) {
        if (operation.kind() == Operation.Kind.TRUNCATE) {
            // The name of a table that has been replaced belongs to its successor.
            boolean isReplaced = effect != null && !effect.hasOld();
            truncate(after != null && after.isTarget() ? after : isReplaced ? null : before, events);
        } else if (effect == null && !formats.isEmpty() && operation.kind() != Operation.Kind.ATTACH) {
            StreamedRow oldRow = rowOf(operation, operation.before());
            StreamedRow row = rowOf(operation, operation.after());
            Projection table = formatOf(operation, oldRow, Objects.requireNonNull(row != null ? row : oldRow));
            // A consumer that does not mirror the table gets an update in one piece.
            boolean splits = table.mirrors();
            switch (operation.kind()) {
                case INSERT -> table.insert(Objects.requireNonNull(row), events);
                case DELETE, DELETE_TRANSIENT, DELETE_CONFLICTING ->
                    table.delete(Objects.requireNonNull(oldRow), events);
                case VACATE -> {
                    if (splits) {
                        table.delete(Objects.requireNonNull(oldRow), events);
                    }
                }
                default -> {
                    if (splits && operation.kind() == Operation.Kind.SETTLE) {
                        table.insert(Objects.requireNonNull(row), events);
                    } else if (table.publishes(Action.UPDATE)) {
                        update(table, Objects.requireNonNull(oldRow), Objects.requireNonNull(row), events);
                    }
                }
            }
        }
    }

    private static @Nullable StreamedRow rowOf(Operation operation, byte @Nullable [] bytes) {
        return bytes == null ? null : new StreamedRow(bytes, operation::find);
    }

    /** Keeps the earlier replica identity and filter for an operation that lacks the values which the new ones need. */
    private Projection formatOf(Operation operation, @Nullable StreamedRow oldRow, StreamedRow row) {
        if (oldRow != null && before != null && before != after && LargeValue.isReferencedBy(oldRow.bytes())) {
            RowLayout layout = before.source.table().layout();
            if (layout.canRead(row.bytes())
                    && after != null
                    && after.source.needsOldValues()
                    && !before.source.needsOldValues()
                    && layout.largeValues(oldRow.bytes()).stream().anyMatch(value -> operation.find(value) == null)) {
                return before;
            }
        }
        Projection format = formatOf(row.bytes());
        if (format == null) {
            throw formats.get(0).cannotStream("It was rewritten while it was not in the publication.");
        }
        return format;
    }

    /** Returns the latest definition that can read a row, or null. */
    @Nullable
    Projection formatOf(byte[] row) {
        for (Projection format : formats) {
            if (format.source.table().layout().canRead(row)) {
                return format;
            }
        }
        return null;
    }

    /** As in PostgreSQL, a row that enters or leaves the row filter is inserted or deleted. */
    private static void update(Projection table, StreamedRow oldRow, StreamedRow row, Consumer<StreamEvent> events) {
        boolean was = table.matches(Action.UPDATE, oldRow);
        boolean is = table.matches(Action.UPDATE, row);
        if (was && is) {
            @Nullable Object[] oldValues = table.decodeOld(oldRow);
            events.accept(StreamEvent.of(
                    Kind.UPDATE, table.relation, oldValues, table.decodeNew(row, table, oldRow, oldValues)));
        } else if (was) {
            events.accept(StreamEvent.of(Kind.DELETE, table.relation, table.decodeOld(oldRow), null));
        } else if (is) {
            events.accept(StreamEvent.of(Kind.INSERT, table.relation, null, table.decode(row)));
        }
    }
}

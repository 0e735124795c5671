package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;

/**
 * The part of a catalog that defines change streams. Immutable. See docs/internals/change-streams.md.
 *
 * @param logId the shadow table with the first segment of the change log, or 0 if there is no slot
 * @param capturing whether a slot is valid, so that statements must record their operations
 */
public record ChangeStreams(
        @Stored(1) SortedMap<String, LogicalPublication> publications,
        @Stored(2) long logId,
        @Stored(3) long secondLogId,
        @Stored(4) boolean capturing) {
    public static final ChangeStreams NONE = new ChangeStreams(new TreeMap<>(), 0, 0, false);

    /** The table ID under which a write set passes the chunks of its operations to the commit. No table has it. */
    public static final long OPERATIONS_ID = 0;

    /** The lowest ID of a retained table. Commits derive these IDs, so they are above those that sessions draw. */
    public static final long FIRST_RETAINED_ID = 1L << 34;

    public ChangeStreams {
        publications = Collections.unmodifiableSortedMap(new TreeMap<>(publications));
    }

    /** Returns the name of the hidden publication of a slot, which no identifier can equal. */
    public static String publicationOfSlot(String slot) {
        return "\0" + slot;
    }

    public static boolean isPublicationOfSlot(String publication) {
        return publication.startsWith("\0");
    }

    public boolean hasLog() {
        return logId != 0;
    }

    /** Returns whether a shadow table is a segment of the change log, or a table that the log retains. */
    public boolean ownsTable(long tableId) {
        return tableId == logId || tableId == secondLogId || tableId >= FIRST_RETAINED_ID;
    }

    long highestId() {
        return publications.values().stream()
                .mapToLong(LogicalPublication::id)
                .max()
                .orElse(0);
    }

    public ChangeStreams withCapturing(boolean value) {
        return new ChangeStreams(publications, logId, secondLogId, value);
    }

    /** Returns a copy with a publication added or replaced, or removed if it is null. */
    public ChangeStreams with(String name, @Nullable LogicalPublication publication) {
        SortedMap<String, LogicalPublication> changed = new TreeMap<>(publications);
        changed.compute(name, (same, old) -> publication);
        return new ChangeStreams(changed, logId, secondLogId, capturing);
    }

    /** Returns the publications that users have created. */
    public SortedMap<String, LogicalPublication> visiblePublications() {
        SortedMap<String, LogicalPublication> visible = new TreeMap<>(publications);
        visible.values().removeIf(LogicalPublication::isHidden);
        return visible;
    }

    /** Rejects a change that drops a column of a column list or row filter, or changes the type of the latter. */
    public static void requireUsedColumns(Catalog before, Catalog after, long tableId) {
        TableDef old = before.table(tableId);
        TableDef table = after.table(tableId);
        after.streams().publications.forEach((name, publication) -> {
            LogicalPublication.Member member = publication.member(tableId);
            if (member == null || old == null || table == null) {
                return;
            }
            List<ColumnDef> filtered =
                    member.filter() == null ? List.of() : member.filter().columns(old);
            for (int i = 0; i < old.columns().size(); i++) {
                ColumnDef column = old.columns().get(i);
                int ordinal = table.ordinalOfSameColumn(old, i);
                if (ordinal < 0
                        && (filtered.contains(column) || member.columnNumbers().contains(old.columnNumber(i)))) {
                    throw new TarnException(
                                    ErrorCode.DEPENDENT_OBJECTS,
                                    "cannot drop column \"" + column.name() + "\" because publication \"" + name
                                            + "\" uses it")
                            .withHint("Change the publication first.");
                }
                if (filtered.contains(column)
                        && !table.columns().get(ordinal).type().equals(column.type())) {
                    throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "cannot alter type of a column used by a publication WHERE clause")
                            .withDetail("Publication \"" + name + "\" depends on column \"" + column.name() + "\".");
                }
            }
        });
    }

    /** Rejects dropping or renaming a listed schema that has no ID of its own, which a publication could not follow. */
    public void requireUnlisted(String schema) {
        publications.forEach((name, publication) -> {
            if (Objects.equals(publication.schemas().get(schema), 0L)) {
                throw new TarnException(
                                ErrorCode.DEPENDENT_OBJECTS,
                                "cannot drop or rename schema \"" + schema + "\" because publication \"" + name
                                        + "\" lists it")
                        .withHint("Change the publication first.");
            }
        });
    }
}

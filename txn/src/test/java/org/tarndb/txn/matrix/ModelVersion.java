package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The model of one table version and the commit that created it. The mutable fields track the commit's outcome. */
final class ModelVersion {
    /** The kind of commit. */
    enum Kind {
        START,
        TRANSACTION,
        REGISTRATION,
        STEP,
        ACTIVATION,
        REMOVAL,
        DROPPED_INDEX,
        DROPPED_TABLE
    }

    enum IndexState {
        ABSENT,
        BUILDING,
        ACTIVE
    }

    /** A build cursor. Cursors are compared by identity, so a retried step has a different one. */
    static final class Cursor {
        static final Cursor NOTHING = new Cursor(Long.MIN_VALUE);
        static final Cursor END = new Cursor(Long.MAX_VALUE);

        private final long last;

        Cursor(long last) {
            this.last = last;
        }

        boolean covers(long a) {
            return a <= last;
        }

        boolean isEnd() {
            return this == END;
        }

        @Override
        public String toString() {
            return isEnd() ? "END" : this == NOTHING ? "NOTHING" : String.valueOf(last);
        }
    }

    final long ordinal;
    final Kind kind;
    final NavigableMap<Long, Row> rows;
    final IndexState index;
    final Cursor cursor;
    /** The primary keys of the rows that received their unique key after the registration. */
    final Set<Long> writtenKeys = new HashSet<>();

    final boolean hasTable;
    final boolean journaled;
    boolean durable;
    boolean confirmed;
    boolean rolledBack;

    ModelVersion(long ordinal, Kind kind, NavigableMap<Long, Row> rows, IndexState index, Cursor cursor) {
        this.ordinal = ordinal;
        this.kind = kind;
        this.rows = Collections.unmodifiableNavigableMap(rows);
        this.index = index;
        this.cursor = cursor;
        this.hasTable = kind != Kind.DROPPED_TABLE;
        this.journaled = kind != Kind.STEP;
    }

    static ModelVersion start(NavigableMap<Long, Row> rows) {
        return new ModelVersion(0, Kind.START, rows, IndexState.ABSENT, Cursor.NOTHING);
    }

    boolean isConfirmable() {
        return !journaled || durable;
    }

    boolean isBuildCommit() {
        return kind == Kind.REGISTRATION || kind == Kind.STEP || kind == Kind.ACTIVATION || kind == Kind.REMOVAL;
    }

    boolean isPending() {
        return !confirmed && !rolledBack;
    }

    boolean hasIndex() {
        return index != IndexState.ABSENT;
    }

    /** Returns this version of a row, under any primary key, or null if the row has been deleted. */
    @Nullable
    Row find(Row row) {
        return rows.values().stream().filter(row::isVersionOf).findAny().orElse(null);
    }

    /** Returns the number of rows up to the build cursor. */
    int rowsCovered() {
        return (int) rows.keySet().stream().filter(cursor::covers).count();
    }

    /** Returns the pairs of rows up to {@code end} that would violate uniqueness. */
    List<Row[]> duplicates(KeyKind kind, Cursor end) {
        List<Row[]> pairs = new ArrayList<>();
        for (Row row : rows.values()) {
            for (Row other : rows.headMap(row.a).values()) {
                Object key = kind.uniqueKey(row);
                if (key != null && key.equals(kind.uniqueKey(other)) && end.covers(row.a)) {
                    pairs.add(new Row[] {other, row});
                }
            }
        }
        return pairs;
    }

    @Override
    public String toString() {
        return kind + " " + rows.values() + " index " + index + " up to " + cursor;
    }
}

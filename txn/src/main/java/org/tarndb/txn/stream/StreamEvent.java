package org.tarndb.txn.stream;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.type.SqlType;

/**
 * A decoded change. Rows have a value in internal form for each column of the relation.
 *
 * @param relation the table, or null for a message
 * @param before the old row, in which only the key is set unless the reader needs more; for a definition, the previous
 *     name of each column that had one; for a message, its prefix and its content
 * @param beforeTypes the types of the old values, or null if they are those of the columns
 */
@SuppressWarnings("ArrayRecordComponent") // Events are never compared.
public record StreamEvent(
        Kind kind,
        @Nullable Relation relation,
        @Nullable Object @Nullable [] before,
        @Nullable List<SqlType> beforeTypes,
        @Nullable Object @Nullable [] after) {
    /** The placeholder for a large value that an update has not changed, and that is not sent. */
    public static final Object UNCHANGED = new Object();

    static final StreamEvent PROGRESS = new StreamEvent(Kind.PROGRESS, null, null, null, null);

    public enum Kind {
        INSERT,
        UPDATE,
        DELETE,
        TRUNCATE,
        /** A change of the name or the columns. A new column is NULL in the rows for which no other event follows. */
        DEFINITION,
        MESSAGE,
        NONTRANSACTIONAL_MESSAGE,
        /** No change. It lets the caller keep its connection alive while the transaction has nothing for it. */
        PROGRESS
    }

    /**
     * A table as a reader sees it.
     *
     * @param key the ordinals of the primary key, or an empty list if all columns identify a row
     * @param fullIdentity whether the consumer must receive all old values
     */
    public record Relation(
            long id, ObjectName name, List<ColumnDef> columns, List<Integer> key, boolean fullIdentity) {}

    static StreamEvent of(
            Kind kind, Relation relation, @Nullable Object @Nullable [] before, @Nullable Object @Nullable [] after) {
        return new StreamEvent(kind, relation, before, null, after);
    }

    static StreamEvent definition(Relation relation, @Nullable Object[] earlierNames) {
        return of(Kind.DEFINITION, relation, earlierNames, null);
    }

    static StreamEvent message(boolean transactional, String prefix, byte[] content) {
        return new StreamEvent(
                transactional ? Kind.MESSAGE : Kind.NONTRANSACTIONAL_MESSAGE,
                null,
                new Object[] {prefix, content},
                null,
                null);
    }

    /** Returns the prefix of a message. */
    public String prefix() {
        return (String) Objects.requireNonNull(Objects.requireNonNull(before)[0]);
    }

    /** Returns the content of a message. */
    public byte[] content() {
        return (byte[]) Objects.requireNonNull(Objects.requireNonNull(before)[1]);
    }
}

package org.tarndb.txn.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;

/**
 * A decoded change. Rows have a value in internal form for each column of the relation.
 *
 * @param position a position that no other event of the transaction has
 * @param relation the table, or null for a message
 * @param prefix the prefix of a message
 * @param content the content of a message
 */
@SuppressWarnings("ArrayRecordComponent") // Events are never compared.
public record StreamEvent(
        Kind kind,
        long position,
        @Nullable Relation relation,
        @Nullable Object @Nullable [] before,
        @Nullable Object @Nullable [] after,
        String prefix,
        byte @Nullable [] content) {
    public enum Kind {
        INSERT,
        UPDATE,
        DELETE,
        TRUNCATE,
        /** A change of the columns. A new column is NULL in the rows for which no other event follows. */
        DEFINITION,
        MESSAGE,
        NONTRANSACTIONAL_MESSAGE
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
            Kind kind,
            long position,
            Relation relation,
            @Nullable Object @Nullable [] before,
            @Nullable Object @Nullable [] after) {
        return new StreamEvent(kind, position, relation, before, after, "", null);
    }
}

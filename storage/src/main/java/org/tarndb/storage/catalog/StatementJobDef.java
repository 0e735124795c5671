package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowSchemas;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * An online {@code UPDATE}, {@code DELETE} or change of a partitioned table that has not taken effect yet, with
 * everything that any node needs to run it. See docs/internals/online-jobs.md.
 *
 * @param id an object ID
 * @param options the job's settings, keyed like {@link IndexDef#options}
 */
public record StatementJobDef(
        @Stored(1) long id,
        @Stored(2) Request request,
        @Stored(3) SortedMap<String, String> options) {
    public StatementJobDef {
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    /**
     * The statement, and the state of the session that has sent it.
     *
     * @param userIds the authenticated user, the session user and the current role
     * @param settings the configuration parameters that differ from their defaults
     * @param nowMicros the value of {@code now()}
     * @param indexName the index that DDL creates, or an empty string
     * @param named the relations and columns that the statement named when it was sent
     */
    public record Request(
            @Stored(1) String sql,
            @Stored(2) boolean deletes,
            @Stored(3) List<Argument> arguments,
            @Stored(4) List<Long> userIds,
            @Stored(5) SortedMap<String, String> settings,
            @Stored(6) long nowMicros,
            @Stored(7) boolean isDdl,
            @Stored(8) String indexName,
            @Stored(9) List<ObjectAddress> named) {
        public Request {
            arguments = List.copyOf(arguments);
            userIds = List.copyOf(userIds);
            named = List.copyOf(named);
            settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        }
    }

    /** The value of a parameter, as a row of one column. */
    @SuppressWarnings("ArrayRecordComponent") // The array is shared by all versions of a job.
    public record Argument(
            @Stored(1) SqlType type,
            @Stored(value = 2, nullable = true) byte @Nullable [] row) {
        public static Argument of(SqlType type, @Nullable Object value) {
            return new Argument(type, value == null ? null : RowSchemas.encodeValue(type, value));
        }

        public @Nullable Object value() {
            return row == null ? null : RowSchemas.decodeValue(type, row);
        }
    }

    public StatementJobDef withOptions(SortedMap<String, String> changed) {
        return new StatementJobDef(id, request, changed);
    }
}

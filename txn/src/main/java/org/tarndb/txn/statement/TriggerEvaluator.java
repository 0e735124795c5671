package org.tarndb.txn.statement;

import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TriggerDef;

/** A session's evaluator for trigger conditions and functions, supplied by the SQL layer. Not thread-safe. */
public interface TriggerEvaluator {
    /**
     * One call of a trigger function. Rows are arrays of values in internal form, which must not be modified.
     *
     * @param inAction whether a referential action is running, which PostgreSQL counts as a trigger
     * @param assigned the ordinals of the columns that an update assigns; empty for an AFTER trigger
     */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    record Call(
            SchemaObject relation,
            TriggerDef trigger,
            TriggerDef.Event event,
            @Nullable Object @Nullable [] oldRow,
            @Nullable Object @Nullable [] newRow,
            Iterable<List<@Nullable Object>> oldRows,
            Iterable<List<@Nullable Object>> newRows,
            boolean inAction,
            Set<Integer> assigned) {}

    long currentUserId();

    /**
     * Runs the expressions and triggers of a relation as a user, in such a way that the current user cannot substitute
     * other objects for those that they name. Throws UNDEFINED_OBJECT if the user has been dropped.
     */
    void runAs(long userId, SchemaObject relation, Runnable action);

    /** See {@link RowEvaluator#runAsOwner}. */
    void runAsOwner(long ownerId, Runnable action);

    /** Throws INSUFFICIENT_PRIVILEGE if the running code must leave nothing in the session, not even an event. */
    void requireCanDefer();

    /** Evaluates a WHEN condition. {@code values} returns the columns of the old row, and then those of the new. */
    boolean test(Catalog catalog, SchemaObject relation, TriggerDef trigger, IntFunction<@Nullable Object> values);

    /** Runs a trigger function, and returns its row or null. */
    @Nullable
    Object @Nullable [] call(Catalog catalog, Call call);
}

package org.tarndb.txn.statement;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TextStyle;

/** A session's evaluator for CHECK constraints and column defaults, supplied by the SQL layer. Not thread-safe. */
public interface RowEvaluator {

    /** An evaluator for use without the SQL layer. Fails if it is called. */
    RowEvaluator NONE = new RowEvaluator() {
        @Override
        public RowCheck checkOf(TableDef table) {
            if (table.rowChecks().isEmpty()) {
                return RowCheck.NONE;
            }
            throw noEvaluator(table);
        }

        @Override
        public @Nullable Object[] defaults(TableDef table, List<Integer> ordinals) {
            throw noEvaluator(table);
        }

        @Override
        public byte[] generate(Catalog catalog, TableDef table, List<Integer> assigned, @Nullable Object[] values) {
            throw noEvaluator(table);
        }

        private TarnException noEvaluator(TableDef table) {
            return TarnException.internal("no expression evaluator for table " + table.name());
        }
    };

    default TextStyle style() {
        return TextStyle.DEFAULT;
    }

    /** Returns the session's time zone. */
    default ZoneId zone() {
        return ZoneOffset.UTC;
    }

    /** Returns the value of {@code now()} in microseconds since 1970. */
    default long nowMicros() {
        return 0;
    }

    /** Returns whether {@code session_replication_role} is {@code replica}. */
    default boolean isReplica() {
        return false;
    }

    /** See {@link TriggerEvaluator#runAs}. */
    default void runAs(long userId, SchemaObject relation, Runnable action) {
        action.run();
    }

    /**
     * Runs expressions that DDL evaluates on behalf of their owner. Unless that is the current user, they get the owner's
     * privileges and can leave nothing in the session.
     */
    default void runAsOwner(long ownerId, Runnable action) {
        action.run();
    }

    default TriggerEvaluator triggers() {
        throw TarnException.internal("no trigger evaluator");
    }

    /**
     * Returns the evaluator of the indexes that call stored functions.
     *
     * @param builds whether it runs them as the table's owner and with the index's settings, instead of as a writer
     */
    default IndexEvaluator indexEvaluator(boolean builds) {
        throw TarnException.internal("no index evaluator");
    }

    /** Returns the compiled constraints of a table that has CHECK constraints. */
    RowCheck checkOf(TableDef table);

    /** Returns whether a check constraint of a table depends on the current time. */
    default boolean readsTime(TableDef table) {
        return false;
    }

    /** Returns whether the validated constraints of a table prove that a column has no nulls. */
    default boolean provesNotNull(TableDef table, int ordinal) {
        return false;
    }

    /**
     * Returns whether the validated constraints of a table prove that all of its rows are within the bound of a partition
     * or, if {@code inside} is false, that none is.
     */
    default boolean provesBound(TableDef table, Catalog catalog, TableDef partition, boolean inside) {
        return false;
    }

    /**
     * Evaluates column defaults in internal form. A column without a default yields null.
     *
     * @throws TarnException if evaluation or assignment fails
     */
    @Nullable
    Object[] defaults(TableDef table, List<Integer> ordinals);

    /** Checks the domains of the assigned columns, computes the generated columns, and encodes the row. */
    byte[] generate(Catalog catalog, TableDef table, List<Integer> assigned, @Nullable Object[] values);
}

package org.tarndb.txn.migration;

import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.TarnException;

/**
 * An INSERT, UPDATE or DELETE whose result can be repaired by running it again on a few rows.
 *
 * <p>The statement's effect is a union of independent <em>units</em>. For UPDATE and DELETE, a unit is a row of the
 * target. For INSERT, it consists of the new rows that agree in some columns. Equality conditions link each source to
 * the units that it can affect, as in the delta rule of Blakeley, Larson and Tompa, "Efficiently Updating Materialized
 * Views" (1986).
 *
 * @param sources the references to tables that the statement reads. The first is the target, and each source follows
 *     its parent.
 * @param assigned the ordinals of the columns that the statement may write
 * @param stable for INSERT, the ordinals of the columns whose values are not generated
 * @param updatesOnConflict whether the statement is an INSERT that can also update existing rows
 * @param isOneScan whether the statement reads only its target, in one scan that obeys a
 *     {@link org.tarndb.txn.statement.ScanGate}
 * @param isDeterministic whether the same inputs always yield the same rows and row keys
 * @param isPruned whether the target is a partition whose bounds exclude every row that could match
 */
public record DataStatement(
        Kind kind,
        List<Source> sources,
        IntPredicate assigned,

        IntPredicate stable,
        boolean updatesOnConflict,
        boolean isOneScan,
        boolean isDeterministic,
        boolean isPruned,

        Body body) {
    /** The session's part of the work. Its methods run in the statement's sandbox. */
    public interface Body {
        Counts execute();

        /** Runs the statement on tables that hold only the rows of a few units. */
        default Counts repair() {
            return execute();
        }

        /** Throws INSUFFICIENT_PRIVILEGE unless the statement's user may still run it. */
        void authorize();

        /** Returns whether another run on the same rows would give the same result, and have no other effect. */
        boolean isReproducible();
    }

    /** The kind of statement. */
    public enum Kind {
        INSERT,
        UPDATE,
        DELETE
    }

    /**
     * Returns whether the values of a row may have caused an error. A function can raise any error, except for
     * conflicts, cancellations and system errors.
     */
    public static boolean dependsOnRow(TarnException error) {
        return ErrorCategory.of(error) != ErrorCategory.ENVIRONMENT;
    }

    /** The numbers of rows that one run of the statement has affected, and has read beyond those of a small table. */
    public record Counts(long affected, long excessReads) {}

    /** One side of an equality condition. */
    @FunctionalInterface
    public interface Link {
        /** The value of a row for which an expression fails. Only the plan can tell whether the statement fails. */
        byte[] FAILS = {(byte) 0xff};

        /**
         * Returns bytes that are equal for equal values, or null if the row cannot match.
         *
         * @param row a row with its large values attached
         */
        byte @Nullable [] valueOf(byte[] row);

        /** Returns whether the value, if any, is the key of the row. */
        default boolean isRowKey() {
            return false;
        }
    }

    /** The rows of a source that the units of its parent's rows need. */
    public enum Extent {
        /** Those with an equal value. */
        MATCHES,
        /** Any one with an equal value, because DISTINCT removes the others. */
        ONE_MATCH,
        /** For an unlinked source, any one relevant row, because only its existence matters. */
        ANY_ROW,
        /** For an unlinked source, the relevant row with the lowest key. */
        FIRST_ROW
    }

    /**
     * A reference to a table.
     *
     * @param reads selects the ordinals of the columns that the statement reads
     * @param parent the position of the source whose rows determine the relevant ones, or {@link #UNLINKED}
     * @param own the value of this source's row. For the target of an INSERT, it identifies the unit. For an unlinked
     *     source, it is empty for each relevant row; a null link then makes all rows relevant.
     * @param inParent the value of the parent's row, or null if the parent is the unit of an INSERT
     */
    public record Source(
            TableDef table,
            IntPredicate reads,
            int parent,
            @Nullable Link own,
            @Nullable Link inParent,
            Extent extent) {
        /** The parent of a source whose rows can affect every unit. */
        public static final int UNLINKED = -1;

        /** The ordinal that {@code reads} selects if the statement reads {@code ctid}, which every update changes. */
        public static final int VERSION = -1;
    }

    public TableDef target() {
        return sources.get(0).table();
    }
}

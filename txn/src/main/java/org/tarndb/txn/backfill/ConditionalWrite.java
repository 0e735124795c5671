package org.tarndb.txn.backfill;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A statement whose update count tells the client whether it has succeeded, such as {@code UPDATE ... WHERE id = 7 AND
 * version = 1}. Stages hold no row locks, so the cut-over validates that count instead.
 */
public final class ConditionalWrite {
    /** The count of a statement in a routine, which the client does not receive. */
    public static final long NOT_REPORTED = -1;

    private final List<DataStage> parts;
    private final long reportedRows;
    private final boolean namesRows;

    private ConditionalWrite(List<DataStage> parts, long reportedRows, boolean namesRows) {
        this.parts = parts;
        this.reportedRows = reportedRows;
        this.namesRows = namesRows;
    }

    /**
     * Returns null unless a statement names its rows, or has changed one and read only a few. Any other statement
     * describes a set of rows, which writers may change.
     *
     * @param parts the statement's stages, one for each partition
     */
    static @Nullable ConditionalWrite of(List<DataStage> parts, long reportedRows) {
        if (reportedRows == NOT_REPORTED) {
            return null;
        }
        boolean namesRows = parts.stream().allMatch(DataStage::namesRows);
        return namesRows || (reportedRows == 1 && parts.stream().allMatch(DataStage::isSmall))
                ? new ConditionalWrite(parts, reportedRows, namesRows)
                : null;
    }

    /** Throws SERIALIZATION_FAILURE if the latest round contradicts the reported count. */
    void validate() {
        long rows = parts.stream().mapToLong(DataStage::changedRows).sum();
        if (namesRows ? rows != reportedRows : rows == 0) {
            throw countChanged(parts.get(0).target(), reportedRows, rows);
        }
    }

    /** Returns the error for a statement whose update count a concurrent write has invalidated. */
    public static TarnException countChanged(TableDef target, long reportedRows, long rows) {
        return new TarnException(ErrorCode.SERIALIZATION_FAILURE, "could not serialize access due to concurrent update")
                .withDetail("The update count of an earlier statement on " + target.describe() + " has changed from "
                        + reportedRows + " to " + rows + ".")
                .withHint("Retry the transaction.");
    }
}

package org.tarndb.txn.constraint;

import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The errors of foreign keys. */
final class Violations {
    private Violations() {}

    static TarnException noSuchKey(ForeignKeyMapping mapping, byte[] referencedKey, FoundRow row) {
        TableDef table = mapping.referencing();
        return new TarnException(
                        ErrorCode.FOREIGN_KEY_VIOLATION,
                        "insert or update on table \"" + table.name() + "\" violates foreign key constraint \""
                                + mapping.key().name() + "\"")
                .withDetail("Key " + mapping.describeReferencing(referencedKey) + " of row "
                        + table.describeKey(row.key()) + " is not present in table \""
                        + mapping.referenced().name() + "\".");
    }

    static TarnException stillReferenced(ForeignKeyMapping mapping, byte[] referencedKey, FoundRow row) {
        TableDef table = mapping.referencing();
        return new TarnException(
                        ErrorCode.FOREIGN_KEY_VIOLATION,
                        "update or delete on table \"" + mapping.referenced().name()
                                + "\" violates foreign key constraint \""
                                + mapping.key().name() + "\" on table \"" + table.name() + "\"")
                .withDetail("Key " + mapping.describe(referencedKey) + " is still referenced from row "
                        + table.describeKey(row.key()) + " of table \"" + table.name() + "\".");
    }

    /** Creates the retryable error for a referential action missed because the foreign key was added concurrently. */
    static TarnException addedMeanwhile(ForeignKeyMapping mapping, TarnException violation) {
        return new TarnException(
                        ErrorCode.SERIALIZATION_FAILURE,
                        "foreign key \"" + mapping.key().name() + "\" was added to table \""
                                + mapping.referencing().name() + "\" concurrently",
                        violation)
                .withDetail("Its referential actions did not run for this transaction's changes.")
                .withHint("Retry the transaction.");
    }

    static TarnException setToNull(ForeignKeyMapping mapping, ColumnDef column, byte[] rowKey) {
        TableDef table = mapping.referencing();
        return new TarnException(
                        ErrorCode.NOT_NULL_VIOLATION,
                        "null value in column \"" + column.name() + "\" of table \"" + table.name()
                                + "\" violates not-null constraint")
                .withDetail("Foreign key \"" + mapping.key().name() + "\" would set the column to NULL in row "
                        + table.describeKey(rowKey) + ".");
    }
}

package org.tarndb.snapshots.schema;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A column of a data file.
 *
 * @param fieldId the ID that identifies the column across all files of the table
 * @param name the current name; older files may use a different one
 * @param sqlType the table column's type, or BIGINT for the row ID
 * @param isRequired whether the column is part of the row key and therefore never NULL
 * @param comparison see {@link org.tarndb.txn.snapshot.SnapshotColumn#comparison}
 */
public record FileColumn(
        int fieldId,
        String name,
        Role role,
        SqlType sqlType,
        FileType fileType,
        boolean isRequired,
        String comparison) {
    public FileColumn(int fieldId, String name, Role role, SqlType sqlType, FileType fileType, boolean isRequired) {
        this(fieldId, name, role, sqlType, fileType, isRequired, "");
    }

    /** The kind of data in a file column. */
    public enum Role {
        VALUE,

        /** The hidden key of a table without a primary key. */
        ROW_ID
    }

    /** Returns the stored text of a {@link FileType#FORMATTED} value. */
    public String format(Object value) {
        return sqlType.format(value, ZoneOffset.UTC);
    }

    /**
     * Returns a {@link FileType#DECIMAL} value at the column's scale.
     *
     * @throws TarnException FEATURE_NOT_SUPPORTED for NaN, which the decimal types of the file formats lack
     */
    public BigDecimal decimal(Object value) {
        if (value instanceof BigDecimal number) {
            return number.setScale(sqlType.scale());
        }
        throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot write " + value + " in column \"" + name + "\" of type " + sqlType + " to a file")
                .withHint("Replace the value, or use numeric without a precision, which is written as text.");
    }

    /** Returns whether the values are padded strings, which SQL compares differently than the file formats do. */
    public boolean isPadded() {
        return sqlType.kind() == TypeKind.CHAR;
    }
}

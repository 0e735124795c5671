package org.tarndb.snapshots.schema;

import org.tarndb.storage.type.SqlType;

/**
 * A column of a data file.
 *
 * @param fieldId the ID that identifies the column across all files of the table
 * @param name the current name; older files may use a different one
 * @param sqlType the table column's type; BIGINT for the row ID and INTEGER for an offset
 * @param isRequired whether the column is part of the row key and therefore never NULL
 */
public record FileColumn(int fieldId, String name, Role role, SqlType sqlType, FileType fileType, boolean isRequired) {
    /** The kind of data in a file column. */
    public enum Role {
        VALUE,
        /** The UTC offset, in seconds, of the preceding TIMESTAMP WITH TIME ZONE column. */
        OFFSET,
        /** The hidden key of a table without a primary key. */
        ROW_ID
    }

    public FileColumn withType(FileType other) {
        return new FileColumn(fieldId, name, role, sqlType, other, isRequired);
    }
}

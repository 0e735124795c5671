package org.tarndb.snapshots.layout;

import org.apache.iceberg.PartitionField;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Term;
import org.apache.iceberg.transforms.Transforms;
import org.tarndb.snapshots.schema.FileColumn;

/** A partition field: a source column and a transform in Iceberg notation. */
record PartitionColumn(FileColumn column, String transform) {
    /**
     * Returns the field name. It ends with the column's field ID to avoid clashing with a column name, which would make
     * the metadata unreadable. Fields of earlier specs cannot be renamed later.
     */
    String name() {
        String suffix = transform.replace('[', '_').replace("]", "");
        return column.name() + "_" + suffix + "_" + column.fieldId();
    }

    Term term() {
        return Expressions.transform(column.name(), Transforms.fromString(transform));
    }

    boolean isIn(Iterable<PartitionField> fields) {
        for (PartitionField field : fields) {
            if (isSame(field)) {
                return true;
            }
        }
        return false;
    }

    boolean isSame(PartitionField field) {
        return field.sourceId() == column.fieldId()
                && field.transform().toString().equals(transform);
    }

    /** Returns whether the fields are duplicates. Iceberg allows only one time transform per column. */
    boolean isRedundantTo(PartitionColumn other) {
        return column.equals(other.column)
                && (transform.equals(other.transform) || (isTimeTransform() && other.isTimeTransform()));
    }

    private boolean isTimeTransform() {
        return switch (transform) {
            case "year", "month", "day", "hour" -> true;
            default -> false;
        };
    }
}

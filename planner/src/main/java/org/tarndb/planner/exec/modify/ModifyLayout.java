package org.tarndb.planner.exec.modify;

/**
 * The numbering of the values that the expressions of a {@link TableModify} can read: three images of the target row,
 * the name of the action, the returned {@code ctid}, and the output of the source plan. Each image ends with a marker
 * that is NULL if the image does not exist.
 */
public record ModifyLayout(int columnCount) {
    /** The image before the change. */
    public static final int OLD = 0;
    /** The image after the change. In ON CONFLICT, it is the row proposed for insertion. */
    public static final int NEW = 1;
    /** The image that RETURNING reads by default: the new row if there is one, otherwise the old row. */
    public static final int RETURNED = 2;

    public int column(int image, int ordinal) {
        return image * (columnCount + 1) + ordinal;
    }

    public int action() {
        return (RETURNED + 1) * (columnCount + 1);
    }

    public int returnedAddress() {
        return action() + 1;
    }

    /** Returns the index of the {@code tableoid} of the returned row. */
    public int returnedTable() {
        return action() + 2;
    }

    public int source(int output) {
        return action() + 3 + output;
    }
}

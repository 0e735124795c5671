package org.tarndb.snapshots.table;

import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;

/** A data file of a snapshot and the delete files that apply to it. */
record LiveFile(DataFile data, List<DeleteFile> deletes) {
    String location() {
        return data.location();
    }

    /** Returns the row count, including deleted rows. */
    long rows() {
        return data.recordCount();
    }
}

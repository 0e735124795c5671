package org.tarndb.snapshots.table;

import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.parquet.ParquetTableReader;
import org.tarndb.snapshots.schema.ColumnPredicate;
import org.tarndb.snapshots.schema.FileColumn;
import org.tarndb.snapshots.table.SnapshotFiles.LiveFile;
import org.tarndb.storage.error.TarnException;

/** A cursor over the live rows of a snapshot, with values in their internal representation. Not thread-safe. */
public final class IcebergScan implements AutoCloseable {
    private final SnapshotFiles files;
    private final Iterator<LiveFile> remaining;
    private final List<FileColumn> allColumns;
    private final List<FileColumn> readColumns;

    private final List<ColumnPredicate> predicates;

    private @Nullable ParquetTableReader reader;
    /** The rows left in the current file when no columns are needed and the file is not opened. */
    private long remainingEmptyRows;

    private BitSet deleted = new BitSet();
    private int filesRead;

    IcebergScan(
            SnapshotFiles files,
            List<LiveFile> live,
            List<FileColumn> allColumns,
            List<FileColumn> columns,
            List<ColumnPredicate> predicates) {
        this.files = files;
        this.remaining = live.iterator();
        this.allColumns = allColumns;
        this.readColumns = columns;
        this.predicates = predicates;
    }

    /** Advances to the next row. Returns false at the end. */
    public boolean next() {
        while (true) {
            ParquetTableReader current = reader;
            if (remainingEmptyRows > 0) {
                remainingEmptyRows--;
                return true;
            }
            if (current == null) {
                if (!remaining.hasNext()) {
                    return false;
                }
                begin(remaining.next());
            } else if (!current.next()) {
                current.close();
                reader = null;
            } else if (!deleted.get(Math.toIntExact(current.position()))) {
                return true;
            }
        }
    }

    private void begin(LiveFile file) {
        deleted = files.deletedPositions(file);
        if (readColumns.isEmpty() && predicates.isEmpty()) {
            remainingEmptyRows = file.rows() - deleted.cardinality();
            return;
        }
        reader = files.open(file.data(), readColumns, predicates, allColumns);
        filesRead++;
    }

    /** Returns the requested values of the current row. The caller may keep the array. */
    public @Nullable Object[] row() {
        if (readColumns.isEmpty()) {
            return new @Nullable Object[0];
        }
        ParquetTableReader current = reader;
        if (current == null) {
            throw TarnException.internal("scan is not positioned on a row");
        }
        return current.row();
    }

    /** Returns the number of data files opened so far. */
    public int filesRead() {
        return filesRead;
    }

    @Override
    public void close() {
        ParquetTableReader current = reader;
        reader = null;
        if (current != null) {
            current.close();
        }
    }
}

package org.tarndb.planner.algebra;

import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.SnapshotSource;
import org.tarndb.planner.exec.scan.SnapshotScan;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.snapshot.SnapshotColumn;
import org.tarndb.txn.snapshot.SnapshotTable;

/** An adapter that exposes one version of a table snapshot to Calcite. */
public final class SnapshotRelation implements ScanRel.Source {
    private final SnapshotSource source;
    private final String uri;
    private final long version;
    private final List<SnapshotColumn> columns;
    private final long rowCount;

    /** Copies the metadata of an open table snapshot without retaining the snapshot. */
    public SnapshotRelation(SnapshotSource source, SnapshotTable snapshot) {
        this.source = source;
        this.uri = snapshot.uri();
        this.version = snapshot.version();
        this.columns = List.copyOf(snapshot.columns());
        this.rowCount = snapshot.rowCount();
    }

    public List<SqlType> columnTypes() {
        return columns.stream().map(SnapshotColumn::type).toList();
    }

    public long rowCount() {
        return rowCount;
    }

    /** Returns a scan of the given fields. The reader uses {@code bounds} to skip data. */
    public Plan scan(List<Integer> fields, List<SnapshotScan.ColumnBounds> bounds) {
        return new SnapshotScan(source, uri, version, columns, fields, bounds, rowCount);
    }

    @Override
    public RelDataType rowType() {
        return TypeMapping.rowType(columnTypes());
    }
}

package org.tarndb.planner.algebra;

import com.google.common.collect.ImmutableList;
import org.apache.calcite.plan.RelOptAbstractTable;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.jspecify.annotations.Nullable;

/** A scan of a base table, a system view or a table snapshot. */
public final class ScanRel extends TableScan {

    /** The relation that a scan reads. */
    public interface Source {

        /** Returns a row type that no other thread uses. */
        RelDataType rowType();
    }

    private final Source source;

    public ScanRel(RelOptCluster cluster, Source source) {
        super(
                cluster,
                cluster.traitSet(),
                ImmutableList.of(),
                new RelOptAbstractTable(null, "table", source.rowType()) {});
        this.source = source;
        this.rowType = table.getRowType();
    }

    /** Returns the relation that a node scans, or null if it is not a scan. */
    public static @Nullable Source source(RelNode rel) {
        return rel instanceof ScanRel scan ? scan.source : null;
    }

    /** Compares by identity, because two scans of a table may read different versions. */
    @Override
    public boolean deepEquals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int deepHashCode() {
        return getId();
    }
}

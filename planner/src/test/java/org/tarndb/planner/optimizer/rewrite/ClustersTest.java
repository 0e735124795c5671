package org.tarndb.planner.optimizer.rewrite;

import static org.junit.jupiter.api.Assertions.assertNull;

import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.analyzer.query.CalciteLoader;

class ClustersTest {
    @Test
    void leavesNoProviderInCallingThread() {
        CalciteLoader.load();
        Clusters.create();

        assertNull(RelMetadataQuery.THREAD_PROVIDERS.get());
    }
}

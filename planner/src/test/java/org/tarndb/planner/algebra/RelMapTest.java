package org.tarndb.planner.algebra;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.analyzer.query.CalciteLoader;
import org.tarndb.planner.optimizer.rewrite.Rels;

class RelMapTest {

    @Test
    void agreesWithIdentityHashMap() {
        CalciteLoader.load();
        RelOptCluster cluster = Rels.newCluster();
        List<ScanRel> nodes = Stream.generate(() -> new ScanRel(cluster, () -> TypeMapping.rowType(List.of())))
                .limit(5_000)
                .toList();
        RelMap<Integer> map = new RelMap<>();
        Map<RelNode, Integer> model = new IdentityHashMap<>();
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            RelNode node = nodes.get(random.nextInt(nodes.size()));
            assertEquals(model.put(node, i), map.get(node));
            map.put(node, i);
        }
    }
}

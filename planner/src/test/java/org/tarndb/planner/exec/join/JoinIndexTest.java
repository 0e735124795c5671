package org.tarndb.planner.exec.join;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinIndexTest {
    /** The more rows a join spills, the narrower is the range of hash codes in each of its partitions. */
    @ParameterizedTest
    @ValueSource(ints = {1 << 14, 1 << 20, 1 << 26})
    void spreadsOnePartitionOverAllBuckets(int range) {
        long buckets = new Random(range)
                .ints(1000, 0, range)
                .map(hash -> JoinIndex.bucketOf(hash, Integer.SIZE - 11))
                .distinct()
                .count();
        assertTrue(buckets > 700, buckets + " buckets");
    }
}

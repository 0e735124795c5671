package org.tarndb.storage.version;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IdMapTest {
    @Test
    void matchesHashMapAndLeavesOlderVersionsUnchanged() {
        Random random = new Random(1);
        Map<Long, Integer> model = new HashMap<>();
        IdMap<Integer> map = IdMap.empty();
        for (int i = 0; i < 2_000; i++) {
            long id = random.nextLong(20) << random.nextInt(1 + i / 30);
            Integer value = random.nextBoolean() ? null : i;
            IdMap<Integer> changed = map.with(id, value);
            assertEquals(model.put(id, value), map.get(id));
            model.forEach((key, expected) -> assertEquals(expected, changed.get(key)));
            map = changed;
        }
    }
}

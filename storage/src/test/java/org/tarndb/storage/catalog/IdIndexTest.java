package org.tarndb.storage.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IdIndexTest {
    /** The first four keys have the same hash code. */
    private static final List<String> KEYS = List.of("AaAa", "AaBB", "BBAa", "BBBB", "other");

    @Test
    void returnsValuesInIdOrderAfterAnyReplacement() {
        Random random = new Random(1);
        Map<Long, Map<String, Integer>> model = new TreeMap<>();
        IdIndex<String, Integer> index = new IdIndex<>();
        for (int i = 0; i < 2_000; i++) {
            long id = random.nextLong(4) * 37;
            Map<String, Integer> entries = new HashMap<>();
            for (int n = random.nextInt(4); n > 0; n--) {
                entries.put(KEYS.get(random.nextInt(KEYS.size())), random.nextInt(3));
            }
            index = index.replace(id, model.getOrDefault(id, Map.of()), entries);
            model.put(id, entries);
            for (String key : KEYS) {
                List<Integer> expected = new ArrayList<>();
                model.values().stream().filter(map -> map.containsKey(key)).forEach(map -> expected.add(map.get(key)));
                assertEquals(expected, index.get(key));
                assertEquals(expected.isEmpty() ? null : expected.get(0), index.first(key));
            }
        }
    }
}

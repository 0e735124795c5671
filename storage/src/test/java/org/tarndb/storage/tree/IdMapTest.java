package org.tarndb.storage.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IdMapTest {
    @Test
    void listsIdsThatDifferBetweenAnyTwoVersions() {
        Random random = new Random(1);
        List<IdMap<Object>> maps = new ArrayList<>(List.of(IdMap.empty()));
        List<Map<Long, Object>> models = new ArrayList<>(List.of(Map.of()));
        for (int i = 0; i < 100; i++) {
            long id = random.nextLong(20) << random.nextInt(1 + i / 4);
            Object value = random.nextInt(4) == 0 ? null : new Object();
            maps.add(maps.get(i).with(id, value));
            models.add(new TreeMap<>(models.get(i)));
            models.get(i + 1).compute(id, (key, old) -> value);
        }
        for (int i = 0; i < maps.size(); i++) {
            for (int j = 0; j < maps.size(); j++) {
                Map<Long, Object> different = new TreeMap<>(models.get(i));
                different.entrySet().removeAll(models.get(j).entrySet());
                assertEquals(List.copyOf(different.keySet()), maps.get(i).idsNotIn(maps.get(j)));
            }
        }
    }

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
            if (!map.isEmpty()) {
                assertEquals(map.values().get(0), map.first());
            }
        }
    }
}

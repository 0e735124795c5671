package org.tarndb.storage.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.IdMap;

/** An immutable multimap in which a key has at most one value per object ID. An update copies only a few nodes. */
final class IdIndex<K, V> {
    /** The entries by a short hash of their keys. */
    private final IdMap<Map<K, IdMap<V>>> buckets;

    IdIndex() {
        this(IdMap.empty());
    }

    private IdIndex(IdMap<Map<K, IdMap<V>>> buckets) {
        this.buckets = buckets;
    }

    private static int hash(Object key) {
        return (key.hashCode() * 0x9E3779B1) >>> 16;
    }

    private Map<K, IdMap<V>> bucket(K key) {
        return Objects.requireNonNullElse(buckets.get(hash(key)), Map.of());
    }

    /** Returns the values of a key in the order of their IDs. */
    List<V> get(K key) {
        IdMap<V> values = bucket(key).get(key);
        return values == null ? List.of() : values.values();
    }

    /** Returns a copy with the entries of one object replaced. */
    IdIndex<K, V> replace(long id, Map<K, V> before, Map<K, V> after) {
        if (before.isEmpty() && after.isEmpty()) {
            return this;
        }
        IdIndex<K, V> changed = this;
        for (K key : before.keySet()) {
            changed = after.containsKey(key) ? changed : changed.with(key, id, null);
        }
        for (Map.Entry<K, V> entry : after.entrySet()) {
            if (!entry.getValue().equals(before.get(entry.getKey()))) {
                changed = changed.with(entry.getKey(), id, entry.getValue());
            }
        }
        return changed;
    }

    private IdIndex<K, V> with(K key, long id, @Nullable V value) {
        Map<K, IdMap<V>> bucket = bucket(key);
        IdMap<V> values = bucket.getOrDefault(key, IdMap.empty()).with(id, value);
        if (bucket.size() == (bucket.containsKey(key) ? 1 : 0)) {
            return new IdIndex<>(buckets.with(hash(key), values.isEmpty() ? null : Map.of(key, values)));
        }
        Map<K, IdMap<V>> changed = new HashMap<>(bucket);
        if (values.isEmpty()) {
            changed.remove(key);
        } else {
            changed.put(key, values);
        }
        return new IdIndex<>(buckets.with(hash(key), Map.copyOf(changed)));
    }
}

package org.tarndb.storage.catalog;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.IdMap;

/** An immutable multimap in which a key has at most one value per object ID. An update copies only a few nodes. */
final class IdIndex<K, V> {
    /** The values of a key, in a chain of the keys that have the same hash. Most lookups need only the first. */
    private record Entry<K, V>(
            K key, IdMap<V> values, V first, @Nullable Entry<K, V> next) {}

    /** The entries by a short hash of their keys. */
    private final IdMap<Entry<K, V>> buckets;

    IdIndex() {
        this(IdMap.empty());
    }

    private IdIndex(IdMap<Entry<K, V>> buckets) {
        this.buckets = buckets;
    }

    private static int hash(Object key) {
        return (key.hashCode() * 0x9E3779B1) >>> 17;
    }

    private @Nullable Entry<K, V> find(K key) {
        Entry<K, V> entry = buckets.get(hash(key));
        while (entry != null && !entry.key.equals(key)) {
            entry = entry.next;
        }
        return entry;
    }

    /** Returns the value of a key that has the lowest ID, or null. */
    @Nullable
    V first(K key) {
        Entry<K, V> entry = find(key);
        return entry == null ? null : entry.first;
    }

    /** Returns the values of a key in the order of their IDs. */
    List<V> get(K key) {
        Entry<K, V> entry = find(key);
        return entry == null ? List.of() : entry.values.values();
    }

    /** Returns a copy with the entries of one object replaced. */
    IdIndex<K, V> replace(long id, Map<K, V> before, Map<K, V> after) {
        IdIndex<K, V> changed = this;
        int kept = 0;
        for (Map.Entry<K, V> entry : after.entrySet()) {
            V old = before.get(entry.getKey());
            kept += old == null ? 0 : 1;
            if (!entry.getValue().equals(old)) {
                changed = changed.with(entry.getKey(), id, entry.getValue());
            }
        }
        if (kept < before.size()) {
            for (K key : before.keySet()) {
                changed = after.containsKey(key) ? changed : changed.with(key, id, null);
            }
        }
        return changed;
    }

    private IdIndex<K, V> with(K key, long id, @Nullable V value) {
        int hash = hash(key);
        IdMap<V> before = IdMap.empty();
        Entry<K, V> others = null;
        for (Entry<K, V> entry = buckets.get(hash); entry != null; entry = entry.next) {
            if (entry.key.equals(key)) {
                before = entry.values;
            } else {
                others = new Entry<>(entry.key, entry.values, entry.first, others);
            }
        }
        IdMap<V> values = before.with(id, value);
        V first = before.isEmpty() || values.isEmpty() ? value : values.first();
        return new IdIndex<>(buckets.with(hash, first == null ? others : new Entry<>(key, values, first, others)));
    }
}

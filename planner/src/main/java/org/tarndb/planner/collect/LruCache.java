package org.tarndb.planner.collect;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A map that evicts its least recently used entries. Thread-safe. The caches of Guava and Caffeine would each add about
 * 80 classes to the first statement of a JVM.
 */
public final class LruCache<K, V> {
    private final Map<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final ToIntFunction<K> weigher;
    private final int capacity;
    private long weight;

    /** Creates a cache that limits the total weight of its keys. */
    public LruCache(int capacity, ToIntFunction<K> weigher) {
        this.capacity = capacity;
        this.weigher = weigher;
    }

    public synchronized @Nullable V get(K key) {
        return entries.get(key);
    }

    /** Adds or replaces an entry, unless it alone exceeds the capacity. */
    public synchronized void put(K key, V value) {
        if (weigher.applyAsInt(key) > capacity) {
            return;
        }
        weight += entries.put(key, value) == null ? weigher.applyAsInt(key) : 0;
        while (weight > capacity) {
            Iterator<K> oldest = entries.keySet().iterator();
            weight -= weigher.applyAsInt(oldest.next());
            oldest.remove();
        }
    }

    /** Returns the existing value of a key, or adds and returns the given one. */
    public synchronized V add(K key, V value) {
        V existing = entries.get(key);
        if (existing == null) {
            put(key, value);
        }
        return existing == null ? value : existing;
    }

    public synchronized int size() {
        return entries.size();
    }
}

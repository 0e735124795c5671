package org.tarndb.storage.run;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An adapter between sorted maps and {@link EntrySource}. */
public final class MapEntries implements EntrySource {
    private final Iterator<Map.Entry<byte[], byte[]>> iterator;
    private Map.@Nullable Entry<byte[], byte[]> current;

    private MapEntries(Map<byte[], byte[]> map) {
        this.iterator = map.entrySet().iterator();
    }

    public static EntrySource of(NavigableMap<byte[], byte[]> map) {
        return new MapEntries(map);
    }

    /** Returns an empty map in unsigned key order. */
    public static NavigableMap<byte[], byte[]> newMap() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }

    public static NavigableMap<byte[], byte[]> readAll(EntrySource source) {
        NavigableMap<byte[], byte[]> map = newMap();
        while (source.next()) {
            map.put(source.key(), source.value());
        }
        return map;
    }

    /** Returns whether two maps have equal keys and values. */
    public static boolean contentEquals(NavigableMap<byte[], byte[]> left, NavigableMap<byte[], byte[]> right) {
        EntrySource a = of(left);
        EntrySource b = of(right);
        while (a.next()) {
            if (!b.next() || !Arrays.equals(a.key(), b.key()) || !Arrays.equals(a.value(), b.value())) {
                return false;
            }
        }
        return !b.next();
    }

    @Override
    public boolean next() {
        current = iterator.hasNext() ? iterator.next() : null;
        return current != null;
    }

    @Override
    public byte[] key() {
        return entry().getKey();
    }

    @Override
    public byte[] value() {
        return entry().getValue();
    }

    private Map.Entry<byte[], byte[]> entry() {
        if (current == null) {
            throw new IllegalStateException("no current entry");
        }
        return current;
    }
}

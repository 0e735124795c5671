package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.tree.IdMap;

/** An immutable map from addresses. An update copies only the entries of one object and its parts. */
record AddressMap<V>(IdMap<Map<ObjectAddress, V>> byId) {
    static <V> AddressMap<V> of(Map<ObjectAddress, V> entries) {
        AddressMap<V> map = new AddressMap<>(IdMap.empty());
        for (Map.Entry<ObjectAddress, V> entry : entries.entrySet()) {
            map = map.with(entry.getKey(), entry.getValue());
        }
        return map;
    }

    @Nullable
    V get(ObjectAddress address) {
        Map<ObjectAddress, V> entries = byId.get(address.id());
        return entries == null ? null : entries.get(address);
    }

    /** Returns the entries of one object and its parts. */
    Map<ObjectAddress, V> entriesOf(long id) {
        return Collections.unmodifiableMap(Objects.requireNonNullElse(byId.get(id), Map.of()));
    }

    /** Returns a new map of all entries, in the order of their IDs. */
    Map<ObjectAddress, V> toMap() {
        Map<ObjectAddress, V> all = new LinkedHashMap<>();
        byId.values().forEach(all::putAll);
        return all;
    }

    /** Returns a copy with an entry set, or removed if the value is null. */
    AddressMap<V> with(ObjectAddress address, @Nullable V value) {
        return update(address.id(), entries -> entries.compute(address, (unused, old) -> value));
    }

    /** Returns a copy without the entries of one ID that fail a test. */
    AddressMap<V> retaining(long id, Predicate<ObjectAddress> test) {
        return byId.get(id) == null
                ? this
                : update(id, entries -> entries.keySet().removeIf(test.negate()));
    }

    private AddressMap<V> update(long id, Consumer<Map<ObjectAddress, V>> change) {
        Map<ObjectAddress, V> entries = new LinkedHashMap<>(entriesOf(id));
        change.accept(entries);
        return new AddressMap<>(byId.with(id, entries.isEmpty() ? null : entries));
    }
}

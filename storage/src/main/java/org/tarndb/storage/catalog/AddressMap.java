package org.tarndb.storage.catalog;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

    boolean hasSameEntries(AddressMap<V> other) {
        return byId == other.byId || (isIn(other) && other.isIn(this));
    }

    private boolean isIn(AddressMap<V> other) {
        return byId.idsNotIn(other.byId).stream().allMatch(id -> entriesOf(id).equals(other.entriesOf(id)));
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
        Map<ObjectAddress, V> entries = new LinkedHashMap<>(entriesOf(address.id()));
        if (value == null) {
            entries.remove(address);
        } else {
            entries.put(address, value);
        }
        return with(address.id(), entries);
    }

    /** Returns a copy without the entries of one ID that fail a test. */
    AddressMap<V> retaining(long id, Predicate<ObjectAddress> test) {
        if (byId.get(id) == null) {
            return this;
        }
        Map<ObjectAddress, V> entries = new LinkedHashMap<>(entriesOf(id));
        entries.keySet().removeIf(test.negate());
        return with(id, entries);
    }

    private AddressMap<V> with(long id, Map<ObjectAddress, V> entries) {
        return new AddressMap<>(byId.with(id, entries.isEmpty() ? null : entries));
    }

    /** Returns the IDs whose entries may differ in another map. */
    List<Long> idsNotSharedWith(AddressMap<V> other) {
        return Stream.concat(byId.idsNotIn(other.byId).stream(), other.byId.idsNotIn(byId).stream())
                .toList();
    }

    /** Returns a copy in which some IDs have only the specified entries. */
    AddressMap<V> replace(Set<Long> ids, Map<ObjectAddress, V> entries) {
        AddressMap<V> changed = this;
        AddressMap<V> replacements = of(entries);
        for (long id : ids) {
            changed = changed.with(id, replacements.entriesOf(id));
        }
        return changed;
    }
}

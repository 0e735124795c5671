package org.tarndb.storage.catalog;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The types that only the signature of a routine can contain. */
public enum PseudoType {
    VOID(2278),
    TRIGGER(2279),
    RECORD(2249),
    ANYELEMENT(2283),
    ANYNONARRAY(2776),
    ANYENUM(3500),
    ANYARRAY(2277),
    ANYRANGE(3831),
    ANYMULTIRANGE(4537),
    ANYCOMPATIBLE(5077),
    ANYCOMPATIBLENONARRAY(5079),
    ANYCOMPATIBLEARRAY(5078),
    ANYCOMPATIBLERANGE(5080),
    ANYCOMPATIBLEMULTIRANGE(4538);

    private final int oid;

    PseudoType(int oid) {
        this.oid = oid;
    }

    /** Returns the type with a lower-case name, or null. */
    public static @Nullable PseudoType find(String name) {
        return Stream.of(values())
                .filter(type -> type.sqlName().equals(name))
                .findFirst()
                .orElse(null);
    }

    public int oid() {
        return oid;
    }

    public String sqlName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether each call determines the actual type. */
    public boolean isPolymorphic() {
        return compareTo(ANYELEMENT) >= 0;
    }

    /** Returns whether the type belongs to the {@code anycompatible} family. */
    public boolean isCompatible() {
        return compareTo(ANYCOMPATIBLE) >= 0;
    }

    /** Returns whether the type stands for a range or a multirange. */
    public boolean isRange() {
        return name().endsWith("RANGE");
    }

    public boolean isArray() {
        return this == ANYARRAY || this == ANYCOMPATIBLEARRAY;
    }
}

package org.tarndb.storage.type;

import java.time.ZoneOffset;
import java.util.Objects;

/** An element of an {@code anyarray}, which carries its own type. */
public record TypedElement(SqlType type, Object value) {
    /** Returns the value of type {@link SystemType#ANYELEMENT}, which consists of the type's OID and the text form. */
    public String pack() {
        return TypeOids.of(type) + ":" + type.format(value, ZoneOffset.UTC);
    }

    /** Reverses {@link #pack}. A value of a user-defined type becomes text. */
    public static TypedElement unpack(Object packed) {
        String[] parts = ((String) packed).split(":", 2);
        SqlType type = Objects.requireNonNullElse(TypeOids.builtin(Integer.parseInt(parts[0])), SqlType.TEXT);
        return new TypedElement(type, type.parse(parts[1], ZoneOffset.UTC));
    }
}

package org.tarndb.storage.type;

import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;

/** An element of an {@code anyarray}, which carries its own type. */
public record TypedElement(SqlType type, SqlType.@Nullable Domain domain, Object value) {
    /** Returns the value of type {@link SystemType#ANYELEMENT}, which holds the encoded type and the text form. */
    public String pack() {
        SqlType unmodified = Objects.requireNonNullElse(TypeOids.builtin(TypeOids.of(type)), type);
        ByteWriter header = new ByteWriter();
        RecordCodec.write(header, SqlType.Field.class, new SqlType.Field("", unmodified, domain));
        return HexFormat.of().formatHex(header.toBytes()) + ":" + type.format(value, ZoneOffset.UTC);
    }

    /** Reverses {@link #pack}. */
    public static TypedElement unpack(Object packed) {
        String[] parts = ((String) packed).split(":", 2);
        SqlType.Field header = RecordCodec.read(
                new ByteReader(HexFormat.of().parseHex(parts[0]), "element type"), SqlType.Field.class);
        return new TypedElement(header.type(), header.domain(), header.type().parse(parts[1], ZoneOffset.UTC));
    }
}

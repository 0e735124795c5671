package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ValueEncoder;
import org.tarndb.server.protocol.MessageMemory;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.server.protocol.ValueReader;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypedElement;

/** Fails for a type that lacks a binary format. The client tests compare the formats with PostgreSQL's. */
class BinaryFormatTest {
    @ParameterizedTest
    @MethodSource("org.tarndb.storage.type.BuiltinTypes#all")
    void roundTripsEveryColumnType(SqlType type) throws IOException {
        String text = switch (type.kind()) {
            case DATE, TIME, TIME_WITH_TIME_ZONE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> "2020-01-02 03:04:05";
            case UUID -> "123e4567-e89b-12d3-a456-426614174000";
            case PG_SNAPSHOT, TXID_SNAPSHOT -> "12:20:13,15";
            case POINT -> "(1.5,-2)";
            case INET, CIDR -> "10.0.0.0/8";
            case MACADDR, MACADDR8 -> "08:00:2b:01:02:03";
            default -> type instanceof RangeType range ? (range.isMultirange() ? "{(,)}" : "(,)") : "1";
        };
        Object value = type.parse(text, ZoneOffset.UTC);
        MessageMemory memory = new MessageMemory(1 << 20);
        MessageReader in = new MessageReader(new ByteArrayInputStream(message(type, value))::read, memory);
        in.next("D");
        Parameters values = new Parameters(1);
        ValueReader.readArgument(in, type, true, ZoneOffset.UTC, TextStyle.DEFAULT, values, 0);
        Object read = Objects.requireNonNull(values.value(0));
        assertEquals(type.format(value, ZoneOffset.UTC), type.format(read, ZoneOffset.UTC));
    }

    @Test
    void anyArrayHasFormatOfItsActualType() throws IOException {
        SqlType type = new TypeDef(EnumDef.of(1, "public", "e", List.of("a"))).type();
        Object label = type.parse("a", ZoneOffset.UTC);
        assertArrayEquals(
                message(SqlType.array(type), List.of(label)),
                message(SystemType.ANYARRAY, List.of(new TypedElement(type, null, label).pack())));
    }

    private static byte[] message(SqlType type, Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        MessageWriter out = new MessageWriter(bytes::write, new MessageMemory(1 << 20));
        ValueEncoder.write(out.begin('D'), type, null, value, true, ZoneOffset.UTC, TextStyle.DEFAULT);
        out.end();
        out.flush();
        return bytes.toByteArray();
    }
}

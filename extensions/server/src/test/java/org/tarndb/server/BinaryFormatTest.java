package org.tarndb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.planner.api.Parameters;
import org.tarndb.server.protocol.MessageMemory;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.server.protocol.ValueReader;
import org.tarndb.server.protocol.ValueWriter;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/** Fails for a type that lacks a binary format. The client tests compare the formats with PostgreSQL's. */
class BinaryFormatTest {
    @ParameterizedTest
    @MethodSource("org.tarndb.storage.type.BuiltinTypes#all")
    void roundTripsEveryColumnType(SqlType type) throws IOException {
        String text = switch (type.kind()) {
            case DATE, TIME, TIME_WITH_TIME_ZONE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE -> "2020-01-02 03:04:05";
            case UUID -> "123e4567-e89b-12d3-a456-426614174000";
            case INET, CIDR -> "10.0.0.0/8";
            case MACADDR, MACADDR8 -> "08:00:2b:01:02:03";
            default -> type instanceof RangeType range ? (range.isMultirange() ? "{(,)}" : "(,)") : "1";
        };
        Object value = type.parse(text, ZoneOffset.UTC);
        MessageMemory memory = new MessageMemory(1 << 20);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        MessageWriter out = new MessageWriter(bytes::write, memory);
        ValueWriter.write(out.begin('D'), type, null, value, true, ZoneOffset.UTC, TextStyle.DEFAULT);
        out.end();
        out.flush();
        MessageReader in = new MessageReader(new ByteArrayInputStream(bytes.toByteArray())::read, memory);
        in.next("D");
        Parameters values = new Parameters(1);
        ValueReader.readArgument(in, type, true, ZoneOffset.UTC, TextStyle.DEFAULT, values, 0);
        Object read = Objects.requireNonNull(values.value(0));
        assertEquals(type.format(value, ZoneOffset.UTC), type.format(read, ZoneOffset.UTC));
    }
}

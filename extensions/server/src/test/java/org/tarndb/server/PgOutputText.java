package org.tarndb.server;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** A decoder of {@code pgoutput} messages into text that has no OIDs, positions or times. */
final class PgOutputText {
    private final Map<Integer, String> tables = new HashMap<>();

    /** Consumes the pending messages of a slot, except for the descriptions of relations and types. */
    static String changes(Connection connection, String slot, String publications) throws SQLException {
        List<String> lines = read(connection, slot, publications, false);
        lines.removeIf(line -> line.startsWith("R ") || line.startsWith("Y"));
        return String.join("; ", lines);
    }

    static List<String> read(Connection connection, String slot, String publications, boolean binary)
            throws SQLException {
        PgOutputText decoder = new PgOutputText();
        List<String> lines = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT data FROM pg_logical_slot_get_binary_changes('" + slot
                        + "', NULL, NULL, 'proto_version', '1', 'messages', 'on', 'binary', '" + binary
                        + "', 'publication_names', '" + publications + "')")) {
            while (rows.next()) {
                lines.add(decoder.decode(ByteBuffer.wrap(rows.getBytes(1))));
            }
        }
        return lines;
    }

    String decode(ByteBuffer in) {
        char type = (char) in.get();
        StringBuilder text = new StringBuilder().append(type);
        switch (type) {
            case 'R' -> {
                int oid = in.getInt();
                text.append(' ').append(string(in)).append('.');
                tables.put(oid, string(in));
                text.append(tables.get(oid)).append(' ').append((char) in.get());
                for (int i = in.getShort(); i > 0; i--) {
                    text.append(in.get() == 1 ? " *" : " ")
                            .append(string(in))
                            .append(':')
                            .append(in.getInt())
                            .append(':')
                            .append(in.getInt());
                }
            }
            case 'I', 'U', 'D' -> {
                text.append(' ').append(tables.get(in.getInt()));
                while (in.hasRemaining()) {
                    StringJoiner values = new StringJoiner(",", " " + (char) in.get() + "(", ")");
                    for (int i = in.getShort(); i > 0; i--) {
                        byte kind = in.get();
                        values.add(
                                kind == 'n' || kind == 'u'
                                        ? (kind == 'n' ? "" : "unchanged")
                                        : kind == 'b'
                                                ? HexFormat.of().formatHex(bytes(in))
                                                : new String(bytes(in), StandardCharsets.UTF_8));
                    }
                    text.append(values);
                }
            }
            case 'T' -> {
                int count = in.getInt();
                in.get();
                for (int i = 0; i < count; i++) {
                    text.append(' ').append(tables.get(in.getInt()));
                }
            }
            case 'M' -> {
                in.position(in.position() + 1 + Long.BYTES);
                text.append(' ').append(string(in)).append(' ').append(new String(bytes(in), StandardCharsets.UTF_8));
            }
            default -> {}
        }
        return text.toString();
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }

    private static String string(ByteBuffer in) {
        StringBuilder text = new StringBuilder();
        for (byte next; (next = in.get()) != 0; ) {
            text.append((char) next);
        }
        return text.toString();
    }
}

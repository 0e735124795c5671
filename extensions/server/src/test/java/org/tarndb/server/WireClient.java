package org.tarndb.server;

import static com.ongres.scram.common.ScramMechanism.SCRAM_SHA_256;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.StringPreparation;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A client that sends arbitrary messages and summarizes the replies, as in {@code T(23) D(1) C(SELECT 1) Z(I)}. */
final class WireClient implements AutoCloseable {
    static final int VERSION_3_0 = 3 << 16;
    static final short NONE = 0;
    static final short ONE = 1;

    final Map<String, String> settings = new HashMap<>();
    /** The fields of the latest error. */
    final Map<Character, String> error = new HashMap<>();

    final Socket socket;
    /** The process ID and the secret key. */
    byte[] keyData = {};

    private final DataInputStream in;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

    WireClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Encodes characters as one byte, and strings with a terminator. */
    static byte[] encode(Object... fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Object field : fields) {
            if (field instanceof Character value) {
                bytes.write(value);
            } else if (field instanceof Short value) {
                bytes.writeBytes(ByteBuffer.allocate(2).putShort(value).array());
            } else if (field instanceof Integer value) {
                bytes.writeBytes(ByteBuffer.allocate(4).putInt(value).array());
            } else {
                bytes.writeBytes(field instanceof byte[] value ? value : (field + "\0").getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    WireClient raw(Object... fields) {
        pending.writeBytes(encode(fields));
        return this;
    }

    WireClient startup(Object... fields) {
        byte[] body = encode(fields);
        return raw(body.length + 4, body);
    }

    WireClient send(char type, Object... fields) {
        return raw(type).startup(fields);
    }

    WireClient parse(String name, String sql) {
        return send('P', name, sql, NONE);
    }

    WireClient bind(String portal, String statement, String... values) {
        Object[] encoded = Arrays.stream(values)
                .map(value -> value.getBytes(UTF_8))
                .map(value -> encode(value.length, value))
                .toArray();
        return send('B', portal, statement, NONE, (short) values.length, encode(encoded), NONE);
    }

    WireClient execute(String portal, int limit) {
        return send('E', portal, limit);
    }

    WireClient run(String sql, String... values) {
        return parse("", sql).bind("", "", values).execute("", 0);
    }

    WireClient copyData(String data) {
        return send('d', (Object) data.getBytes(UTF_8));
    }

    String sync() throws IOException {
        return send('S').until('Z');
    }

    String query(String sql) throws IOException {
        return send('Q', sql).until('Z');
    }

    byte[] takePending() {
        byte[] bytes = pending.toByteArray();
        pending.reset();
        return bytes;
    }

    void flush() throws IOException {
        if (pending.size() > 0) {
            socket.getOutputStream().write(takePending());
        }
    }

    int processId() {
        return ByteBuffer.wrap(keyData).getInt();
    }

    /** Answers the server's authentication request, and returns the replies that follow the exchange. */
    String authenticate(String password) throws IOException {
        return until('R').equals("R()") ? until('Z') : prove(password);
    }

    /** Runs the exchange after the authentication request has been read. */
    String prove(String password) throws IOException {
        String challenge = challenge();
        String[] parts = challenge.split(",[si]=", -1);
        byte[] key = ScramFunctions.clientKey(
                SCRAM_SHA_256,
                ScramFunctions.saltedPassword(
                        SCRAM_SHA_256,
                        StringPreparation.POSTGRESQL_PREPARATION,
                        password.toCharArray(),
                        Base64.getDecoder().decode(parts[1]),
                        Integer.parseInt(parts[2])));
        String answer = "c=biws," + parts[0];
        byte[] signature = ScramFunctions.clientSignature(
                SCRAM_SHA_256,
                ScramFunctions.storedKey(SCRAM_SHA_256, key),
                "n=ignored,r=abc," + challenge + "," + answer);
        send('p', (Object)
                (answer + ",p=" + Base64.getEncoder().encodeToString(ScramFunctions.clientProof(key, signature)))
                        .getBytes(UTF_8));
        return until('Z').replaceAll("R\\(.*?\\) ", "");
    }

    String challenge() throws IOException {
        byte[] first = "n,,n=ignored,r=abc".getBytes(UTF_8);
        return send('p', "SCRAM-SHA-256", first.length, first).until('R').replaceAll("^R\\(|\\)$", "");
    }

    char readByte() throws IOException {
        flush();
        return (char) in.read();
    }

    /** Sends the pending messages and reads up to a message type or the end of the stream. */
    String until(char last) throws IOException {
        flush();
        StringJoiner summary = new StringJoiner(" ");
        try {
            for (char type = 0; type != last; ) {
                type = (char) in.readByte();
                ByteBuffer body = ByteBuffer.wrap(in.readNBytes(in.readInt() - 4));
                if (type == 'S') {
                    settings.put(string(body), string(body));
                } else if (type == 'K') {
                    keyData = body.array();
                } else {
                    summary.add(body.hasRemaining() ? type + "(" + describe(type, body) + ")" : String.valueOf(type));
                }
            }
        } catch (EOFException | SocketException e) {
            summary.add("closed");
        }
        return summary.toString();
    }

    private String describe(char type, ByteBuffer body) {
        return switch (type) {
            case 'C' -> string(body);
            case 'A' -> string(body.position(4)) + ":" + string(body);
            case 'E', 'N' -> {
                error.clear();
                for (char code; (code = (char) body.get()) != 0; ) {
                    error.put(code, string(body));
                }
                yield type == 'N'
                        ? "" + error.get('V')
                        : ("FATAL".equals(error.get('V')) ? "FATAL " : "") + error.get('C');
            }
            case 'D' -> list(body.getShort(), () -> value(body));
            case 't' -> list(body.getShort(), () -> "" + body.getInt());
            case 'T' ->
                list(body.getShort(), () -> {
                    string(body);
                    int end = body.position(body.position() + 18).position();
                    return body.getInt(end - 12) + (body.getShort(end - 2) == 1 ? " binary" : "");
                });
            case 'G', 'H' -> "" + body.getShort(1);
            case 'v' -> (body.getInt() & 0xFFFF) + ":" + list(body.getInt(), () -> string(body));
            default -> UTF_8.decode(body.position(type == 'R' ? 4 : 0)).toString();
        };
    }

    private static String list(int count, Supplier<String> element) {
        return Stream.generate(element).limit(count).collect(Collectors.joining(","));
    }

    private static String value(ByteBuffer body) {
        int length = body.getInt();
        byte[] bytes = new byte[Math.max(0, length)];
        body.get(bytes);
        String text = length < 0 ? "NULL" : new String(bytes, UTF_8);
        return text.chars().anyMatch(c -> c < ' ' || c == 0xFFFD)
                ? "x" + HexFormat.of().formatHex(bytes)
                : text;
    }

    private static String string(ByteBuffer body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte next; (next = body.get()) != 0; ) {
            bytes.write(next);
        }
        return bytes.toString(UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

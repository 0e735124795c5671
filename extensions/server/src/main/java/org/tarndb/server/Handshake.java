package org.tarndb.server;

import static org.tarndb.server.protocol.MessageReader.violation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.StartupOptions;
import org.tarndb.server.protocol.MessageReader;
import org.tarndb.server.protocol.MessageWriter;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The start of a connection: encryption and the startup message. */
final class Handshake {
    private static final int CANCEL_REQUEST = 80_877_102;
    private static final int SSL_REQUEST = 80_877_103;
    private static final int GSS_REQUEST = 80_877_104;
    private static final int VERSION_3_2 = (3 << 16) | 2;
    /** One setting in the {@code options} parameter, where a backslash escapes a space. */

    /** The user, database and configuration parameters that a client requested. */
    record Startup(
            String user, String database, Map<String, String> settings, int cancelKeyLength, boolean replication) {}

    private final BackendGroup group;
    private final @Nullable Tls offered;
    private final Transport transport;
    private final MessageReader in;
    private final MessageWriter out;

    Handshake(BackendGroup group, @Nullable Tls offered, Transport transport) {
        this.group = group;
        this.offered = offered;
        this.transport = transport;
        this.in = transport.in();
        this.out = transport.out();
    }

    /** Returns the request, or null if the client only sent a cancel request. */
    @Nullable
    Startup run() throws IOException {
        Set<Integer> requests = new HashSet<>();
        int code = in.nextStartup();
        while ((code == SSL_REQUEST || code == GSS_REQUEST) && requests.add(code)) {
            negotiateEncryption(code == SSL_REQUEST ? offered : null);
            code = in.nextStartup();
        }
        if (code == CANCEL_REQUEST) {
            group.cancel(in.int32(), in.bytes(in.remaining()));
            return null;
        }
        if (code >>> 16 != 3) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "unsupported frontend protocol " + (code >>> 16) + "." + (code & 0xFFFF)
                            + ": server supports 3.0 to 3.2");
        }
        return toStartup(readParameters(code), code >= VERSION_3_2 ? 32 : 4);
    }

    private void negotiateEncryption(@Nullable Tls tls) throws IOException {
        in.requireEnd();
        // An attacker could have injected these bytes (CVE-2021-23214).
        if (in.hasBufferedInput()) {
            throw violation("received unencrypted data after an encryption request");
        }
        out.sendByte(tls == null ? 'N' : 'S');
        if (tls != null) {
            transport.startTls(tls);
        }
    }

    private Map<String, String> readParameters(int version) throws IOException {
        Map<String, String> parameters = new LinkedHashMap<>();
        List<String> extensions = new ArrayList<>();
        for (String name = in.string(); !name.isEmpty(); name = in.string()) {
            String value = in.string();
            if (name.startsWith("_pq_.")) {
                extensions.add(name);
            } else {
                parameters.put(name.toLowerCase(Locale.ROOT), value);
            }
        }
        in.requireEnd();
        if (version > VERSION_3_2 || !extensions.isEmpty()) {
            out.begin('v').int32(Math.min(version, VERSION_3_2)).int32(extensions.size());
            extensions.forEach(out::string);
            out.end();
        }
        return parameters;
    }

    private static Startup toStartup(Map<String, String> parameters, int cancelKeyLength) {
        String user = take(parameters, "user");
        if (user.isEmpty()) {
            throw new TarnException(ErrorCode.INVALID_AUTHORIZATION, "no user name specified in startup packet");
        }
        String database = take(parameters, "database");
        String replication = take(parameters, "replication").toLowerCase(Locale.ROOT);
        if (!Set.of("", "false", "off", "no", "0", "database").contains(replication)) {
            throw ReplicationCommands.physicalReplicationError();
        }
        Map<String, String> settings = StartupOptions.parse(take(parameters, "options"));
        settings.putAll(parameters);
        return new Startup(user, database, settings, cancelKeyLength, replication.equals("database"));
    }

    private static String take(Map<String, String> parameters, String name) {
        return Objects.requireNonNullElse(parameters.remove(name), "");
    }
}

package org.tarndb.planner.session;

import static org.tarndb.planner.session.ParsedSettings.invalidValue;

import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ConnectionProperty;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.access.ExternalAccess;

/** The link between a database and the server extension. */
record ServerHost(SqlEngine engine, ExternalAccess access) implements Server.Host {
    private static final Pattern ADDRESS = Pattern.compile("(?:(.+)?:)?(\\d{1,5})");

    Server start(ServerSettings settings) {
        return ServiceLoader.load(Server.Provider.class, Server.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new TarnException(
                                ErrorCode.INVALID_PROPERTY,
                                "connection property \"listen\" requires the server extension")
                        .withHint("Add org.tarndb:tarn-server to the class path."))
                .start(settings, this);
    }

    @Override
    public DefaultSession openSession() {
        return engine.openSession(access, List.of(), () -> {});
    }

    @Override
    public RemoteSession openRemoteSession(String user, InetSocketAddress client, Consumer<TarnException> onTerminate) {
        DefaultSession session = openSession();
        try {
            session.logIn(user);
            Cancellation end = session.newCancellation();
            end.onCancel(() -> onTerminate.accept(Objects.requireNonNull(end.reason())));
            DefaultRemoteSession remote = new DefaultRemoteSession(session, client);
            engine.addConnection(remote);
            return remote;
        } catch (RuntimeException | Error e) {
            session.close();
            throw e;
        }
    }

    /** Validates the server's properties. The directory is null for an in-memory database. */
    static ServerSettings parse(ConnectionSettings settings, @Nullable Path directory) {
        InetSocketAddress address = parseAddress(settings.value(ConnectionProperty.LISTEN));
        Path certificate = parsePath(settings, ConnectionProperty.TLS_CERTIFICATE);
        Path key = parsePath(settings, ConnectionProperty.TLS_KEY);
        boolean requireTls = !ParsedSettings.parseBoolean(settings, ConnectionProperty.ALLOW_PLAINTEXT)
                && !address.getAddress().isLoopbackAddress();
        if (certificate == null && key != null) {
            throw invalidValue(ConnectionProperty.TLS_CERTIFICATE, "", "the PEM file that belongs to tls_key");
        }
        if (certificate == null && requireTls) {
            throw new TarnException(
                            ErrorCode.INVALID_PROPERTY, "listening on " + address.getHostString() + " requires TLS")
                    .withHint("Set tls_certificate and tls_key, or allow_plaintext=true on a trusted network.");
        }
        String maxConnections = settings.value(ConnectionProperty.MAX_CONNECTIONS);
        if (!maxConnections.matches("[1-9]\\d{0,4}")) {
            throw invalidValue(ConnectionProperty.MAX_CONNECTIONS, maxConnections, "1 to 99999");
        }
        Path passwordFile = parsePath(settings, ConnectionProperty.PASSWORD_FILE);
        return new ServerSettings(
                address,
                certificate,
                key,
                requireTls,
                Integer.parseInt(maxConnections),
                ParsedSettings.parseDuration(settings, ConnectionProperty.CLIENT_TIMEOUT)
                        .toNanos(),
                passwordFile != null || directory == null ? passwordFile : directory.resolve("admin.password"));
    }

    private static InetSocketAddress parseAddress(String text) {
        Matcher matcher = ADDRESS.matcher(text);
        if (matcher.matches() && Integer.parseInt(matcher.group(2)) <= 0xFFFF) {
            InetSocketAddress address = new InetSocketAddress(
                    Objects.requireNonNullElse(matcher.group(1), "127.0.0.1"), Integer.parseInt(matcher.group(2)));
            if (!address.isUnresolved()) {
                return address;
            }
        }
        throw invalidValue(
                ConnectionProperty.LISTEN, text, "a port, or a local address and a port as in 127.0.0.1:5433");
    }

    private static @Nullable Path parsePath(ConnectionSettings settings, ConnectionProperty property) {
        String text = settings.value(property);
        try {
            return text.isEmpty() ? null : UserPath.of(text);
        } catch (InvalidPathException e) {
            throw invalidValue(property, text, "a file name");
        }
    }
}

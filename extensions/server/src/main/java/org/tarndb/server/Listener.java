package org.tarndb.server;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.planner.api.Session;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A running server: it accepts network connections and authenticates their users. Thread-safe. */
final class Listener implements Server, Gateway {
    static final Logger LOG = System.getLogger("org.tarndb.server");

    private static final long SHUTDOWN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PASSWORD_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long BIND_RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int BACKLOG = 1024;
    private static final int MAX_LOGGED_CHARS = 200;

    /** The ways to admit clients. */
    enum Authentication {
        /** Passwords are checked, and the administrator receives one if it has none. */
        INITIAL_PASSWORD,
        /** Only the passwords that users already have are accepted. */
        EXISTING_PASSWORDS,
        /** Every client logs in without a password. */
        TRUST
    }

    private final Env env = Env.system();
    private final ServerSettings options;
    private final Server.Host host;
    private final @Nullable Tls tls;
    private final boolean opensLater;
    private final ServerSocket socket;
    private final Session trusted;
    private final InitialPassword password;
    private final Authentication authentication;
    private final BackendGroup backends;
    private final Signal closing = new Signal();

    private Listener(
            ServerSettings options,
            Server.Host host,
            @Nullable Tls tls,
            Session trusted,
            InitialPassword password,
            Authentication authentication) {
        this.authentication = authentication;
        this.options = options;
        this.host = host;
        this.tls = tls;
        this.trusted = trusted;
        this.password = password;
        // A script may read the password file as soon as the port is open. Nobody can wait for a random port.
        this.opensLater = password.awaitsFile() && options.address().getPort() != 0;
        this.socket = createSocket(options.address(), opensLater);
        this.backends = new BackendGroup(Integer.toString(port()), options.maxConnections(), options.timeoutNanos());
    }

    static Listener start(ServerSettings options, Server.Host host, Authentication authentication) {
        Path certificate = options.certificate();
        Tls tls = certificate == null
                ? null
                : Tls.load(certificate, Objects.requireNonNullElse(options.key(), certificate));
        Session trusted = host.openSession();
        InitialPassword password = new InitialPassword(trusted, options.passwordFile());
        boolean awaitsPassword;
        Listener listener;
        try {
            awaitsPassword = authentication == Authentication.INITIAL_PASSWORD && !password.ensure();
            listener = new Listener(options, host, tls, trusted, password, authentication);
        } catch (RuntimeException | Error e) {
            password.close();
            trusted.close();
            throw e;
        }
        try {
            if (awaitsPassword) {
                listener.backends.startThread("setup", listener::awaitPassword);
            }
            listener.backends.startThread("listener", listener::acceptAll);
            return listener;
        } catch (RuntimeException | Error e) {
            listener.close();
            throw e;
        }
    }

    private static ServerSocket createSocket(InetSocketAddress address, boolean unbound) {
        try {
            if (!unbound) {
                return new ServerSocket(address.getPort(), BACKLOG, address.getAddress());
            }
            try (Socket probe = new Socket()) { // It detects a port that is in use, but does not listen.
                probe.setReuseAddress(true);
                probe.bind(address);
            }
            return new ServerSocket();
        } catch (IOException e) {
            throw new TarnException(
                    ErrorCode.CANNOT_CONNECT,
                    "could not listen on " + address.getHostString() + ":" + address.getPort() + ": " + e.getMessage(),
                    e);
        }
    }

    private void awaitPassword() {
        while (backends.pause(closing)) {
            try {
                if (password.ensure()) {
                    return;
                }
            } catch (TarnException e) {
                LOG.log(Level.DEBUG, "could not set the administrator's password", e);
            }
        }
    }

    /** Binds the socket once the cluster has a password, which its first leader has written to its file by then. */
    private void openPort() {
        while (!env.waits().awaitUninterruptibly(closing, env.clock().deadlineAfter(PASSWORD_POLL_NANOS))) {
            try {
                if (!password.isPending()) {
                    socket.bind(options.address(), BACKLOG);
                    return;
                }
            } catch (IOException | TarnException e) {
                if (!closing.isSet()) {
                    LOG.log(Level.WARNING, "could not listen on port " + port(), e);
                    env.waits().awaitUninterruptibly(closing, env.clock().deadlineAfter(BIND_RETRY_NANOS));
                }
            }
        }
    }

    private int port() {
        return opensLater ? options.address().getPort() : socket.getLocalPort();
    }

    private void acceptAll() {
        if (opensLater) {
            openPort();
        }
        while (!closing.isSet()) {
            try {
                backends.accept(socket.accept(), this);
            } catch (IOException | OutOfMemoryError e) {
                backends.pause(closing); // File descriptors, threads or memory may become available again.
            }
        }
    }

    @Override
    public @Nullable Tls tls() {
        return tls;
    }

    @Override
    public RemoteSession logIn(Handshake.Startup startup, Transport transport, Consumer<TarnException> onTerminate)
            throws IOException {
        try {
            return authenticate(startup, transport, onTerminate);
        } catch (TarnException e) {
            InetSocketAddress client = transport.client();
            LOG.log(
                    Level.WARNING,
                    () -> "login failed for user \"" + printable(startup.user()) + "\" from " + client.getHostString()
                            + ":" + client.getPort() + ": " + printable(e.primaryMessage()) + " (SQLSTATE "
                            + e.code().sqlState() + ")");
            throw e;
        }
    }

    /** Keeps the text of a client from forging or flooding log records. */
    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LOGGED_CHARS)).replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
    }

    private RemoteSession authenticate(
            Handshake.Startup startup, Transport transport, Consumer<TarnException> onTerminate) throws IOException {
        String user = startup.user();
        Tls used = transport.isEncrypted() ? tls : null;
        if (used == null && options.requireTls()) {
            throw new TarnException(ErrorCode.INVALID_AUTHORIZATION, "this server requires TLS")
                    .withHint("Connect with sslmode=verify-full.");
        }
        if (authentication == Authentication.TRUST) {
            return host.openRemoteSession(
                    user, startup.database(), transport.client(), transport.server(), onTerminate);
        }
        if (password.isPending()) {
            throw new TarnException(ErrorCode.NO_QUORUM, "this node has not joined its cluster yet")
                    .withHint("A new cluster forms when all of its nodes are running.");
        }
        boolean isCurrent = trusted.catchUp();
        ScramVerifier verifier = trusted.passwordVerifier(user);
        new Scram(transport.in(), transport.out(), used == null ? null : used.certificateHash())
                .authenticate(user, verifier, trusted.decoyVerifier(user));

        RemoteSession session =
                host.openRemoteSession(user, startup.database(), transport.client(), transport.server(), onTerminate);
        try {
            // A client can prolong the exchange until its password has changed or its name belongs to another user.
            if (!isCurrent || !trusted.catchUp()) {
                admitWithoutQuorum(session.session());
            }
            ScramVerifier current = trusted.passwordVerifier(user);
            if (current == null
                    || !MessageDigest.isEqual(
                            current.storedKey(),
                            Objects.requireNonNull(verifier).storedKey())) {
                throw Scram.failure(user);
            }
            Optional.ofNullable(transport.tls()).ifPresent(session::setTls);
            return session;
        } catch (RuntimeException | Error e) {
            onTerminate.accept(QueryProcessor.toError(e)); // Otherwise closing would supply the reason.
            session.close();
            throw e;
        }
    }

    /** Lets an administrator diagnose the cluster, although the other nodes may have changed the password. */
    private static void admitWithoutQuorum(Session session) {
        if (!"on".equals(session.setting("is_superuser"))) {
            throw new TarnException(ErrorCode.NO_QUORUM, "could not confirm the login with a quorum")
                    .withHint("Retry, or use another node.");
        }
        session.restrictToClusterStatus();
    }

    @Override
    public InetSocketAddress address() {
        return new InetSocketAddress(options.address().getAddress(), port());
    }

    @Override
    public List<String> startupWarnings() {
        return opensLater
                ? List.of("the port opens once the cluster has a password, which its first leader writes to a file")
                : password.warnings();
    }

    @Override
    public void close() {
        closing.set();
        try (password) {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "could not release the server's port", e);
        }
        trusted.stop();
        backends.close(env.clock().deadlineAfter(SHUTDOWN_TIMEOUT_NANOS));
        trusted.close();
    }
}

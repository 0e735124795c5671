package org.tarndb.server;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.planner.api.ConnectionProperty;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.ScramVerifier;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.planner.api.StartupOptions;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A server on a loopback port that stands in for a test's PostgreSQL instance: it has a superuser and a database of the
 * caller's choice. This class is not part of the public API. Thread-safe.
 */
public final class TestServer implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    private static final SessionFactory SESSIONS = SessionFactory.load();
    private static final long CLIENT_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The configuration of a server.
     *
     * @param port the port, or 0 for a free one
     * @param password the superuser's password, or null to admit every user without one
     * @param arguments the options of the program {@code postgres}, such as {@code -c work_mem=8MB}
     */
    public record Options(int port, String user, @Nullable String password, String database, String arguments) {}

    private record Credential(String password, CompletableFuture<ScramVerifier> verifier) {}

    /** Deriving a verifier is most of the work of a start, and the servers of a test run usually share a password. */
    private static volatile @Nullable Credential lastCredential;

    private final ConnectionSettings settings;
    private final Session owner;
    private final Map<String, String> parameters;
    private final Listener listener;

    private TestServer(ConnectionSettings settings, Session owner, Options options, @Nullable Credential credential) {
        this.settings = settings;
        this.owner = owner;
        createUserAndDatabase(options, credential);
        Map<String, String> requested = StartupOptions.parse("-c timezone=UTC " + options.arguments());
        int maxConnections = Integer.parseInt(Objects.requireNonNullElse(
                requested.get("max_connections"), ConnectionProperty.MAX_CONNECTIONS.defaultValue()));
        parameters = sessionParameters(requested);
        InetSocketAddress address = new InetSocketAddress(HOST, options.port());
        listener = Listener.start(
                new ServerSettings(address, null, null, false, maxConnections, CLIENT_TIMEOUT_NANOS, null),
                SESSIONS.host(owner, parameters),
                options.password() == null
                        ? Listener.Authentication.TRUST
                        : Listener.Authentication.EXISTING_PASSWORDS);
    }

    /** Opens a database and serves it. Unless it has other embedded connections, it closes with the server. */
    public static TestServer start(ConnectionSettings database, Options options) {
        String password = options.password();
        Credential credential = password == null ? null : derive(password);
        Session owner = SESSIONS.open(database.with(ConnectionProperty.KEEP_OPEN.key(), "false"));
        try {
            return new TestServer(database, owner, options, credential);
        } catch (RuntimeException | Error e) {
            owner.close();
            throw e;
        }
    }

    /** Starts deriving a verifier on another thread, while this one opens the database. */
    private static Credential derive(String password) {
        Credential credential = lastCredential;
        if (credential == null || !credential.password.equals(password)) {
            credential = new Credential(
                    password,
                    CompletableFuture.supplyAsync(
                            () -> ScramVerifier.of(
                                    password,
                                    Scram.randomBytes(ScramVerifier.SALT_BYTES),
                                    ScramVerifier.DEFAULT_ITERATIONS),
                            task -> Threads.daemon().start("tarn password", task)));
            lastCredential = credential;
        }
        return credential;
    }

    private void createUserAndDatabase(Options options, @Nullable Credential credential) {
        String user = Identifiers.alwaysQuote(options.user());
        String role = "USER " + user + " SUPERUSER CREATEDB CREATEROLE BYPASSRLS";
        createOrAlter("CREATE " + role, "ALTER " + role);
        String database = "DATABASE " + Identifiers.alwaysQuote(options.database());
        createOrAlter("CREATE " + database + " OWNER " + user, "ALTER " + database + " OWNER TO " + user);
        if (credential != null) {
            execute("ALTER USER " + user + " PASSWORD '" + credential.verifier.join() + "'");
        }
    }

    private void createOrAlter(String create, String alter) {
        try {
            execute(create);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.DUPLICATE_OBJECT && e.code() != ErrorCode.DUPLICATE_DATABASE) {
                throw e;
            }
            execute(alter);
        }
    }

    private void execute(String sql) {
        owner.execute(owner.prepare(sql), new Parameters(0), 0);
    }

    /** Validates parameters, and omits those that only tune PostgreSQL's processes, files and logs. */
    private Map<String, String> sessionParameters(Map<String, String> requested) {
        InetSocketAddress local = new InetSocketAddress(HOST, 0);
        RemoteSession probe = SESSIONS.host(owner, Map.of())
                .openRemoteSession(UserDef.BUILT_IN.name(), "", local, local, reason -> {});
        Map<String, String> accepted = new LinkedHashMap<>();
        try (Session session = probe.session()) {
            requested.forEach((name, value) -> {
                try {
                    probe.setDefault(name, value);
                    accepted.put(name, value);
                } catch (TarnException e) {
                    boolean isUnsupportedTuning = e.code() == ErrorCode.FEATURE_NOT_SUPPORTED
                            && (name.startsWith("log_") || session.setting(name) == null);
                    if (e.code() != ErrorCode.READ_ONLY_PARAMETER && !isUnsupportedTuning) {
                        throw e;
                    }
                }
            });
        }
        return Map.copyOf(accepted);
    }

    public int port() {
        return listener.address().getPort();
    }

    /** Opens an embedded session that has the server's parameters. */
    public Session openSession(String user, String database) {
        StringBuilder options = new StringBuilder();
        parameters.forEach(
                (name, value) -> options.append(" -c " + name + "=" + value.replaceAll("[\\s\\\\]", "\\\\$0")));
        return SESSIONS.open(settings.with(ConnectionProperty.USER.key(), user)
                .with(ConnectionProperty.DATABASE.key(), database)
                .with(ConnectionProperty.OPTIONS.key(), options.toString()));
    }

    /** Terminates all connections and releases the port. */
    @Override
    public void close() {
        try (owner) {
            listener.close();
        }
    }
}

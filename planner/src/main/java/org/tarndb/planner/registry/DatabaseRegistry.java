package org.tarndb.planner.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ConnectionProperty;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Server;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.SessionFactory;
import org.tarndb.planner.api.StartupOptions;
import org.tarndb.planner.session.DefaultRemoteSession;
import org.tarndb.planner.session.DefaultSession;
import org.tarndb.planner.session.Preloader;
import org.tarndb.planner.session.SqlEngine;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.checkpoint.KeyFile;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.Database;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.cluster.ClusterOptions;

/** The {@link SessionFactory} implementation, which tracks the databases open in this class loader. Thread-safe. */
public final class DatabaseRegistry implements SessionFactory {
    /** Keyed by the address of an in-memory database or the real path of a directory. */
    private static final ConcurrentMap<String, SharedDatabase> DATABASES = new ConcurrentHashMap<>();

    /** A function that opens a database with the options of its first session. */
    @FunctionalInterface
    public interface Opener {
        Database open(String address, DatabaseOptions options);
    }

    @Override
    public DefaultSession open(ConnectionSettings settings) {
        return open(settings, null, session -> {
            String user = settings.value(ConnectionProperty.USER);
            // NOLOGIN must not lock the application out of its own database.
            if (!user.isEmpty() && !user.equals(UserDef.BUILT_IN.name())) {
                session.login().trust(user);
            }
            session.applyDatabaseSettings();
            return session;
        });
    }

    @Override
    public RemoteSession openRemote(
            ConnectionSettings settings, String user, String database, Consumer<TarnException> onTerminate) {
        if (settings.isSet(ConnectionProperty.DATABASE)
                && !settings.value(ConnectionProperty.DATABASE).equals(database)) {
            throw new TarnException(
                    ErrorCode.INVALID_PROPERTY, "conflicting values for connection property \"database\"");
        }
        return open(settings, database, session -> {
            session.login().trust(chooseUser(settings.value(ConnectionProperty.USER), user));
            InetSocketAddress local = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            return DefaultRemoteSession.attach(session, local, local, onTerminate);
        });
    }

    @Override
    public Server.Host host(Session session, Map<String, String> sessionDefaults) {
        SqlEngine engine = ((DefaultSession) session).engine();
        return new ServerHost(engine, engine.database().externalAccess(), sessionDefaults);
    }

    /** Lets the user of the embedded URL replace a default name of the client. Two chosen names must be the same. */
    private static String chooseUser(String ofUrl, String ofClient) {
        if (ofUrl.isEmpty() || ofUrl.equals(ofClient) || ofUrl.equals(UserDef.BUILT_IN.name())) {
            return ofClient;
        }
        if (ofClient.equals(UserDef.BUILT_IN.name()) || ofClient.equals(System.getProperty("user.name"))) {
            return ofUrl;
        }
        throw new TarnException(ErrorCode.INVALID_PROPERTY, "conflicting values for connection property \"user\"");
    }

    /**
     * Opens a session in the database that a protocol client has requested or, for null, an embedded session. Explicit
     * connection properties override the stored defaults that {@code start} applies.
     */
    private static <T> T open(ConnectionSettings settings, @Nullable String name, Function<DefaultSession, T> start) {
        ParsedSettings parsed = ParsedSettings.of(settings);
        return connect(settings, parsed, name, session -> configure(session, settings, parsed, start));
    }

    private static <T> T configure(
            DefaultSession session,
            ConnectionSettings settings,
            ParsedSettings parsed,
            Function<DefaultSession, T> start) {
        try {
            if (settings.isSet(ConnectionProperty.ICU_LOCALE)) {
                setLocale(session, settings.value(ConnectionProperty.ICU_LOCALE));
            }
            session.modes().setSessionIsolation(parsed.isolation());
            session.setReadOnly(parsed.readOnly());
            session.settings().setDefaults(parsed.sessionDefaults(), "client");
            T opened = start.apply(session);
            if (settings.isSet(ConnectionProperty.OPTIONS)) {
                StartupOptions.parse(settings.value(ConnectionProperty.OPTIONS))
                        .forEach((setting, value) -> session.settings().setDefault(setting, value, "client"));
            }
            if (settings.isSet(ConnectionProperty.ISOLATION)) {
                session.modes().setSessionIsolation(parsed.isolation());
            }
            for (ConnectionProperty property : List.of(
                    ConnectionProperty.ONLINE_DDL,
                    ConnectionProperty.ONLINE_DML,
                    ConnectionProperty.LOG_MIN_DURATION_STATEMENT)) {
                if (settings.isSet(property)) {
                    session.applyTrustedDefault(
                            property.key(),
                            Objects.requireNonNull(parsed.sessionDefaults().get(property.key())),
                            "client");
                }
            }
            String schema = parsed.schema();
            if (schema != null) {
                session.setSchema(schema);
            }
            return opened;
        } catch (RuntimeException | Error e) {
            session.close();
            throw e;
        }
    }

    /** Gives an empty database its default collation, or checks that of any other. */
    private static void setLocale(DefaultSession session, String locale) {
        String current =
                session.engine().database().confirmedVersion().catalog().property(DatabaseProperty.ICU_LOCALE);
        if (!DatabaseProperty.ICU_LOCALE.validate(locale).equals(current)) {
            session.execute(
                    session.prepare("SET DATABASE ICU_LOCALE " + SqlType.TEXT.literal(locale)), new Parameters(0), 0);
        }
    }

    /**
     * Registers a custom way to open the database {@code mem:name}, so that tests can inject a faulty journal or file
     * system. The registration lasts until that database closes.
     *
     * @throws TarnException with {@code DATABASE_IN_USE} if the name is already open or registered
     */
    public static void registerInMemory(String name, Opener opener) {
        String key = ConnectionSettings.MEMORY_PREFIX + name;
        if (DATABASES.putIfAbsent(key, new SharedDatabase(key, opener)) != null) {
            throw new TarnException(ErrorCode.DATABASE_IN_USE, "database \"" + key + "\" is already open")
                    .withHint("Close it with SHUTDOWN, or choose another name.");
        }
    }

    private static <T> T connect(
            ConnectionSettings settings,
            ParsedSettings parsed,
            @Nullable String name,
            Function<DefaultSession, T> start) {
        Path path = parsed.directory();
        if (path != null && !parsed.create()) {
            DatabaseFiles.requireExists(
                    FileSystem.local(), path.toAbsolutePath().normalize());
        }
        Path directory = path == null ? null : createDirectory(path);
        ExternalAccess access = parsed.access().protecting(directory);
        String key = directory == null ? settings.address() : directory.toString();
        Opener opener = (address, options) -> directory == null
                ? openInMemory(settings, options, parsed.key())
                : openDirectory(directory, options, parsed);
        // Retry if the database closes between the lookup and the connect.
        while (true) {
            SharedDatabase database = isPrivate(settings)
                    ? new SharedDatabase(key, opener)
                    : DATABASES.computeIfAbsent(key, k -> new SharedDatabase(k, opener));
            T session = database.connect(settings, parsed, access, name, start);
            if (session != null) {
                return session;
            }
        }
    }

    private static Database openDirectory(Path directory, DatabaseOptions options, ParsedSettings parsed) {
        EncryptionKey key = parsed.key();
        Env env = key == null ? Env.system() : KeyFile.unlockOrCreate(Env.system(), directory, key);
        ClusterOptions cluster = parsed.cluster();
        return cluster == null
                ? Database.open(directory, env, options)
                : Database.openReplicated(directory, env, options, cluster);
    }

    /** Checks the key of a connection, and changes it if the connection also has the previous one. */
    private static void authorize(Database database, @Nullable EncryptionKey key) {
        Encryption encryption = database.env().files().encryption();
        if (encryption != null) {
            encryption.authorize(key, "database \"" + database.name() + "\"");
        } else if (key != null) {
            throw Encryption.notEncrypted("database \"" + database.name() + "\"");
        }
    }

    private static Database openInMemory(
            ConnectionSettings settings, DatabaseOptions options, @Nullable EncryptionKey key) {
        if (!settings.isSet(ConnectionProperty.TEMPLATE)) {
            Env env = key == null ? Env.system() : KeyFile.withNewKey(Env.system(), key);
            return Database.openInMemory(settings.address(), env, options);
        }
        String name = settings.value(ConnectionProperty.TEMPLATE);
        Database template = findOpen(ConnectionSettings.MEMORY_PREFIX + name);
        if (template == null) {
            throw new TarnException(ErrorCode.UNDEFINED_TEMPLATE, "template database \"" + name + "\" does not exist")
                    .withHint("Specify the name of an open in-memory database, without \"mem:\".");
        }
        authorize(template, key);
        return template.fork(settings.address(), options);
    }

    /** Takes no lock, so two databases that name each other as templates cannot deadlock. */
    private static @Nullable Database findOpen(String key) {
        SqlEngine engine = findEngine(key);
        return engine == null ? null : engine.database();
    }

    private static @Nullable SqlEngine findEngine(String key) {
        SharedDatabase shared = DATABASES.get(key);
        return shared == null ? null : shared.engine;
    }

    @Override
    public @Nullable Metrics findMetrics(String databaseName) {
        Database database = findOpen(databaseName);
        return database == null ? null : database.metrics();
    }

    private static boolean isPrivate(ConnectionSettings settings) {
        return settings.address().equals(ConnectionSettings.MEMORY_PREFIX);
    }

    /** Creates the directory if necessary and returns its real path, which is the same for all of its aliases. */
    private static Path createDirectory(Path directory) {
        Path path = directory.toAbsolutePath().normalize();
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new TarnException(ErrorCode.CANNOT_CONNECT, "\"" + path + "\" is not a directory");
        }
        try {
            FileSystem.local().createPrivateRoot(path);
            return path.toRealPath();
        } catch (TarnException e) {
            throw e.wrap(ErrorCode.CANNOT_CONNECT, e.primaryMessage());
        } catch (IOException e) {
            throw new TarnException(ErrorCode.CANNOT_CONNECT, "could not create directory \"" + path + "\": " + e, e);
        }
    }

    /** Rejects database-wide settings that differ from those that the database was opened with. */
    private static void requireCompatible(ConnectionSettings current, ConnectionSettings requested) {

        for (ConnectionProperty property : ConnectionProperty.values()) {
            if (property.isDatabaseWide()
                    && requested.isSet(property)
                    && !(property == ConnectionProperty.TEMPLATE
                            ? requested.value(property).equals(current.value(property))
                            : requested.value(property).equalsIgnoreCase(current.value(property)))) {
                throw conflict(requested, "with " + property.key() + "=" + current.value(property))
                        .withDetail(
                                "This connection requests " + property.key() + "=" + requested.value(property) + ".");
            }
        }
    }

    private static TarnException conflict(ConnectionSettings requested, String difference) {
        return new TarnException(
                        ErrorCode.INVALID_PROPERTY,
                        "database \"" + requested.address() + "\" is already open " + difference)
                .withHint("Omit the setting, or close the database first.");
    }

    /** A reference-counted database. It opens and closes once; reopening the database creates a new instance. */
    private static final class SharedDatabase {
        private final String key;
        private final Opener opener;
        private final Preloader preloader = new Preloader();

        /** Held while the database opens or closes, so that concurrent connects wait for the outcome. */
        private final ReentrantLock lock = new ReentrantLock();

        /** Written under the lock. */
        private volatile @Nullable SqlEngine engine;

        @GuardedBy("lock")
        private @Nullable ConnectionSettings openedWith;

        @GuardedBy("lock")
        private boolean keepOpen;

        @GuardedBy("lock")
        private int references;

        @GuardedBy("lock")
        private boolean closed;

        SharedDatabase(String key, Opener opener) {
            this.key = key;
            this.opener = opener;
        }

        /** Opens a session, and on the first call the database. Returns null if the database has been closed. */
        <T> @Nullable T connect(
                ConnectionSettings settings,
                ParsedSettings parsed,
                ExternalAccess access,
                @Nullable String name,
                Function<DefaultSession, T> start) {
            List<String> warnings = new ArrayList<>();
            AtomicBoolean released = new AtomicBoolean();
            Runnable releaseOnce = () -> {
                if (!released.getAndSet(true)) {
                    release();
                }
            };
            SqlEngine main = acquire(settings, parsed, access, warnings);
            if (main == null) {
                return null;
            }
            try {
                // The lock is not held here, because DROP DATABASE makes a login wait for other sessions to close.
                Function<SqlEngine, T> login =
                        target -> start.apply(target.openSession(access, List.copyOf(warnings), releaseOnce));
                if (name == null && !settings.isSet(ConnectionProperty.DATABASE)) {
                    return login.apply(main);
                }
                return main.server()
                        .logIn(name == null ? settings.value(ConnectionProperty.DATABASE) : name, name == null, login);
            } catch (RuntimeException | Error e) {
                releaseOnce.run();
                throw e;
            }
        }

        /** Adds a reference, and collects the warnings if that opens the database. Returns null if it has been closed. */
        private @Nullable SqlEngine acquire(
                ConnectionSettings settings, ParsedSettings parsed, ExternalAccess access, List<String> warnings) {
            lock.lock();
            try {
                if (closed) {
                    return null;
                }
                if (engine == null) {
                    if (settings.isInMemory() && !parsed.create()) {
                        throw new TarnException(ErrorCode.CANNOT_CONNECT, "database \"" + key + "\" does not exist");
                    }
                    preloader.beforeOpen();
                    ServerSettings server =
                            settings.value(ConnectionProperty.LISTEN).isEmpty()
                                    ? null
                                    : ParsedSettings.parseServer(settings, settings.isInMemory() ? null : Path.of(key));
                    DatabaseOptions options = parsed.options().withExternalAccess(access);
                    SqlEngine template = settings.isSet(ConnectionProperty.TEMPLATE)
                            ? findEngine(ConnectionSettings.MEMORY_PREFIX + settings.value(ConnectionProperty.TEMPLATE))
                            : null;
                    engine = new SqlEngine(opener.open(settings.address(), options), this::close, template);
                    engine.setPreloader(preloader);
                    authorize(engine.database(), parsed.key());
                    warnings.addAll(engine.database().recoveryWarnings());
                    warnings.addAll(engine.server().databases.recover());
                    if (server != null) {
                        warnings.addAll(new ServerHost(engine, access, parsed.sessionDefaults()).listen(server));
                    }
                    openedWith = settings;
                    keepOpen = parsed.keepOpen()
                            || (settings.isInMemory()
                                    && !isPrivate(settings)
                                    && !settings.isSet(ConnectionProperty.KEEP_OPEN));

                } else {
                    requireCompatible(Objects.requireNonNull(openedWith), settings);
                    authorize(engine.database(), parsed.key());
                }
                references++;
                return engine;
            } catch (RuntimeException | Error e) {
                closeIfUnused();
                throw e;
            } finally {
                lock.unlock();
            }
        }

        private void release() {
            lock.lock();
            try {
                references--;
                closeIfUnused();
            } finally {
                lock.unlock();
            }
        }

        @GuardedBy("lock")
        private void closeIfUnused() {
            if (references == 0 && !keepOpen) {
                close();
            }
        }

        private void close() {
            lock.lock();
            try {
                if (closed) {
                    return;
                }
                closed = true;
                if (engine != null) {
                    try (Database database = engine.database()) {
                        engine.close();
                    }
                }
            } finally {
                preloader.close();
                DATABASES.remove(key, this);
                lock.unlock();
            }
        }
    }
}

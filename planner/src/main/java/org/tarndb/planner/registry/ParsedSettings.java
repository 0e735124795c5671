package org.tarndb.planner.registry;

import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.api.ConnectionProperty;
import org.tarndb.planner.api.ConnectionSettings;
import org.tarndb.planner.api.ServerSettings;
import org.tarndb.storage.catalog.ByteSize;
import org.tarndb.storage.catalog.TableEngine;
import org.tarndb.storage.checkpoint.DatabaseFiles;
import org.tarndb.storage.env.EncryptionKey;
import org.tarndb.storage.env.UserPath;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.journal.SyncPolicy;
import org.tarndb.storage.lsm.StorageOptions;
import org.tarndb.storage.pattern.LazyPattern;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.cluster.ClusterOptions;

/**
 * The validated, typed form of {@link ConnectionSettings}.
 *
 * @param directory the database directory, or null for an in-memory database
 * @param schema the initial schema, folded like an unquoted identifier, or null for the default
 * @param sessionDefaults the initial values of settings, which the sessions of a server inherit
 */
record ParsedSettings(
        @Nullable Path directory,
        DatabaseOptions options,
        @Nullable ClusterOptions cluster,
        @Nullable EncryptionKey key,
        IsolationLevel isolation,
        @Nullable String schema,
        boolean readOnly,
        boolean keepOpen,
        boolean create,
        Map<String, String> sessionDefaults,
        ExternalAccess access) {

    private static final LazyPattern DURATION = new LazyPattern("(\\d{1,9})\\s*(ms|s|min)");
    private static final LazyPattern ADDRESS = new LazyPattern("(?:(.+)?:)?(\\d{1,5})");
    private static final LazyPattern PERCENT = new LazyPattern("(\\d{1,3})\\s*%");

    static ParsedSettings of(ConnectionSettings settings) {
        if (settings.isSet(ConnectionProperty.TEMPLATE) && !settings.isInMemory()) {
            throw new TarnException(ErrorCode.INVALID_PROPERTY, "only an in-memory database can have a template")
                    .withHint("Use BACKUP and RESTORE to copy a database to a directory.");
        }

        DatabaseOptions options = DatabaseOptions.defaults()
                .withSync(parseSync(
                        settings, ConnectionProperty.SYNC, parseDuration(settings, ConnectionProperty.SYNC_INTERVAL)))
                .withLockTimeout(parseDuration(settings, ConnectionProperty.LOCK_TIMEOUT))
                .withLimboTimeout(parseDuration(settings, ConnectionProperty.LIMBO_TIMEOUT))
                .withStorage(parseStorage(settings))
                .withCheckpointJournalBytes(parseSize(settings, ConnectionProperty.CHECKPOINT_SIZE))
                .withMemoryLimitBytes(parseMemoryLimit(settings, ConnectionProperty.MEMORY_LIMIT));
        return new ParsedSettings(
                settings.isInMemory() ? null : parseDirectory(settings.address()),
                options,
                parseCluster(settings),
                parseKey(settings),
                IsolationLevel.valueOf(
                        parseChoice(settings, ConnectionProperty.ISOLATION).toUpperCase(Locale.ROOT)),
                settings.isSet(ConnectionProperty.SCHEMA)
                        ? settings.value(ConnectionProperty.SCHEMA).toLowerCase(Locale.ROOT)
                        : null,
                parseBoolean(settings, ConnectionProperty.READ_ONLY),
                parseBoolean(settings, ConnectionProperty.KEEP_OPEN),
                parseBoolean(settings, ConnectionProperty.CREATE),
                Map.of(
                        ConnectionProperty.LOG_MIN_DURATION_STATEMENT.key(),
                        parseThreshold(settings, ConnectionProperty.LOG_MIN_DURATION_STATEMENT),
                        ConnectionProperty.ONLINE_DDL.key(),
                        parseChoice(settings, ConnectionProperty.ONLINE_DDL),
                        ConnectionProperty.ONLINE_DML.key(),
                        parseChoice(settings, ConnectionProperty.ONLINE_DML)),
                ExternalAccess.allowing(settings.value(ConnectionProperty.ALLOWED_LOCATIONS))
                        .withStores(settings.storeProperties()));
    }

    private static @Nullable EncryptionKey parseKey(ConnectionSettings settings) {
        String current = settings.value(ConnectionProperty.ENCRYPTION_KEY);
        String previous = settings.value(ConnectionProperty.PREVIOUS_ENCRYPTION_KEY);
        if (!settings.isSet(ConnectionProperty.ENCRYPTION_KEY) && previous.isEmpty()) {
            return null;
        }
        // An undefined variable in a configuration file must not turn encryption off.
        if (current.isBlank()) {
            throw invalidValue(ConnectionProperty.ENCRYPTION_KEY, "", "a passphrase, or 64 hexadecimal digits");
        }
        if (!previous.isEmpty() && parseBoolean(settings, ConnectionProperty.READ_ONLY)) {
            throw new TarnException(
                    ErrorCode.INVALID_PROPERTY, "a read-only connection cannot change the encryption key");
        }
        return new EncryptionKey(current, previous.isEmpty() ? null : previous);
    }

    /** Parses a duration, 0 or -1, and returns it in the syntax of SET. */
    private static String parseThreshold(ConnectionSettings settings, ConnectionProperty property) {
        String value = settings.value(property);
        Matcher duration = DURATION.matcher(normalize(value));
        if (duration.matches() && Long.parseLong(duration.group(1)) == 0) {
            return "0";
        }
        return value.equals("-1") || value.equals("0")
                ? value
                : Long.toString(parseDuration(settings, property).toMillis());
    }

    private static StorageOptions parseStorage(ConnectionSettings settings) {
        StorageOptions storage = StorageOptions.defaults();
        if (!isAuto(settings, ConnectionProperty.DEFAULT_ENGINE)) {
            String value = settings.value(ConnectionProperty.DEFAULT_ENGINE);
            storage = storage.withDefaultEngine(TableEngine.find(value.strip()));
            if (storage.defaultEngine() == null) {
                throw invalidValue(ConnectionProperty.DEFAULT_ENGINE, value, "auto, lsm, memory");
            }
        }
        if (!isAuto(settings, ConnectionProperty.MEMTABLE_SIZE)) {
            storage = storage.withMemtableBytes(parseMemoryLimit(settings, ConnectionProperty.MEMTABLE_SIZE));
        }
        if (!isAuto(settings, ConnectionProperty.LARGE_VALUE_SIZE)) {
            long bytes = parseSize(settings, ConnectionProperty.LARGE_VALUE_SIZE);
            storage = storage.withLargeValueBytes((int) Math.min(bytes, Integer.MAX_VALUE));
        }
        return isAuto(settings, ConnectionProperty.CACHE_SIZE)
                ? storage
                : storage.withCacheBytes(parseMemoryLimit(settings, ConnectionProperty.CACHE_SIZE));
    }

    private static boolean isAuto(ConnectionSettings settings, ConnectionProperty property) {
        return normalize(settings.value(property)).equals("auto");
    }

    private static @Nullable ClusterOptions parseCluster(ConnectionSettings settings) {
        boolean replicated = settings.isSet(ConnectionProperty.NODE);
        if (replicated != settings.isSet(ConnectionProperty.PEERS)) {
            throw new TarnException(
                    ErrorCode.INVALID_PROPERTY, "connection properties \"node\" and \"peers\" must be set together");
        }
        if (!replicated) {
            return null;
        }
        if (settings.isInMemory()) {
            throw new TarnException(ErrorCode.INVALID_PROPERTY, "an in-memory database cannot be replicated");
        }
        return new ClusterOptions(
                settings.value(ConnectionProperty.NODE),
                settings.value(ConnectionProperty.PEERS),
                settings.value(ConnectionProperty.PEER_BIND),
                settings.value(
                        settings.isSet(ConnectionProperty.CLIENT_ADDRESS)
                                ? ConnectionProperty.CLIENT_ADDRESS
                                : ConnectionProperty.LISTEN),
                parseDuration(settings, ConnectionProperty.ELECTION_TIMEOUT),
                settings.value(ConnectionProperty.PEER_TLS_CERTIFICATE),
                settings.value(ConnectionProperty.PEER_TLS_KEY),
                settings.value(ConnectionProperty.PEER_TLS_CA),
                settings.value(ConnectionProperty.RECOVER_CLUSTER));
    }

    private static Path parseDirectory(String address) {
        String message = "invalid database address \"" + address + "\"";
        // A bare "mem" or an unknown scheme is more likely a mistake than a directory name.
        if (address.isBlank() || address.equalsIgnoreCase("mem") || UserPath.hasScheme(address)) {
            throw new TarnException(ErrorCode.INVALID_URL, message)
                    .withHint("Use a directory path, \"mem:\" or \"mem:name\". Start an ambiguous path with \"./\".");
        }
        try {
            return UserPath.of(address);
        } catch (InvalidPathException e) {
            throw new TarnException(ErrorCode.INVALID_URL, message + ": " + e.getReason(), e);
        }
    }

    /** Parses the sync policy. The interval is always kept because a transaction may request DURABILITY INTERVAL. */
    private static SyncPolicy parseSync(ConnectionSettings settings, ConnectionProperty property, Duration interval) {
        String value = settings.value(property);
        return switch (normalize(value)) {
            case "sync" -> new SyncPolicy(Durability.SYNC, interval.toNanos());
            case "interval" -> SyncPolicy.interval(interval.toNanos());
            case "off" -> new SyncPolicy(Durability.OFF, interval.toNanos());
            default -> throw invalidValue(property, value, String.join(", ", property.choices()));
        };
    }

    private static String parseChoice(ConnectionSettings settings, ConnectionProperty property) {
        String value = settings.value(property);
        if (!property.choices().contains(normalize(value))) {
            throw invalidValue(property, value, String.join(", ", property.choices()));
        }
        return normalize(value);
    }

    private static boolean parseBoolean(ConnectionSettings settings, ConnectionProperty property) {
        String value = settings.value(property);
        return switch (normalize(value)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalidValue(property, value, "true, false");
        };
    }

    /** Parses a positive duration such as {@code 500ms}. */
    private static Duration parseDuration(ConnectionSettings settings, ConnectionProperty property) {
        String value = settings.value(property);
        Matcher matcher = DURATION.matcher(normalize(value));
        if (!matcher.matches() || Long.parseLong(matcher.group(1)) == 0) {
            throw invalidValue(property, value, "a positive number with ms, s or min, as in 500ms or 10s");
        }
        long amount = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "ms" -> Duration.ofMillis(amount);
            case "s" -> Duration.ofSeconds(amount);
            default -> Duration.ofMinutes(amount);
        };
    }

    /** Parses a positive size such as {@code 64MB}. */
    private static long parseSize(ConnectionSettings settings, ConnectionProperty property) {
        String value = settings.value(property);
        long bytes = ByteSize.parse(value);
        if (bytes <= 0) {
            throw invalidValue(property, value, "a positive number with B, KB, MB or GB, as in 64MB");
        }
        return bytes;
    }

    /** Parses a size or a percentage of the maximum heap. */
    private static long parseMemoryLimit(ConnectionSettings settings, ConnectionProperty property) {
        String value = settings.value(property);
        Matcher matcher = PERCENT.matcher(value.strip());
        if (!matcher.matches()) {
            return parseSize(settings, property);
        }
        long percent = Long.parseLong(matcher.group(1));
        if (percent < 1 || percent > 100) {
            throw invalidValue(property, value, "1% to 100%, or a size as in 512MB");
        }
        long heapBytes = Runtime.getRuntime().maxMemory();
        return heapBytes / 100 * percent + heapBytes % 100 * percent / 100;
    }

    private static String normalize(String value) {
        return value.strip().toLowerCase(Locale.ROOT);
    }

    private static TarnException invalidValue(ConnectionProperty property, String value, String accepted) {
        return new TarnException(
                        ErrorCode.INVALID_PROPERTY,
                        "invalid value for connection property \"" + property.key() + "\": \"" + value + "\"")
                .withHint("Valid values: " + accepted + ".");
    }

    /** Validates the server's properties. The directory is null for an in-memory database. */
    static ServerSettings parseServer(ConnectionSettings settings, @Nullable Path directory) {
        InetSocketAddress address = parseAddress(settings.value(ConnectionProperty.LISTEN));
        Path certificate = parsePath(settings, ConnectionProperty.TLS_CERTIFICATE);
        Path key = parsePath(settings, ConnectionProperty.TLS_KEY);
        boolean requireTls = !parseBoolean(settings, ConnectionProperty.ALLOW_PLAINTEXT)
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
                parseDuration(settings, ConnectionProperty.CLIENT_TIMEOUT).toNanos(),
                passwordFile != null || directory == null
                        ? passwordFile
                        : directory.resolve(DatabaseFiles.PASSWORD_NAME));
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

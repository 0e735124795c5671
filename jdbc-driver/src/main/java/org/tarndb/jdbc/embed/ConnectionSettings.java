package org.tarndb.jdbc.embed;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.DatabaseOptions;
import org.tarndb.txn.IsolationLevel;
import org.tarndb.txn.quorum.Quorum;

/** What a URL and its properties ask for. Immutable. */
public final class ConnectionSettings {
    public static final String PREFIX = "jdbc:tarn:";
    static final String URL_FORMS =
            "A URL is jdbc:tarn:/path/to/directory, jdbc:tarn:relative/directory, jdbc:tarn:mem:"
                    + " (private) or jdbc:tarn:mem:name (shared in this JVM), each with ;property=value after it";

    private final String url;
    private final DatabaseAddress address;
    private final Map<ConnectionProperty, String> given;
    private final DatabaseOptions options;
    private final IsolationLevel isolation;

    private ConnectionSettings(
            String url, DatabaseAddress address, Map<ConnectionProperty, String> given, @Nullable Quorum quorum) {
        this.url = url;
        this.address = address;
        this.given = given;
        this.options = readOptions().withQuorum(quorum);
        this.isolation =
                PropertyValues.parseIsolation(ConnectionProperty.ISOLATION, value(ConnectionProperty.ISOLATION));
        PropertyValues.parseBoolean(ConnectionProperty.READ_ONLY, value(ConnectionProperty.READ_ONLY));
        PropertyValues.parseBoolean(ConnectionProperty.KEEP_OPEN, value(ConnectionProperty.KEEP_OPEN));
    }

    /** Whether a URL is for this driver at all. */
    public static boolean accepts(@Nullable String url) {
        return url != null && url.startsWith(PREFIX);
    }

    /**
     * Reads a URL and its properties. A property may stand in both if the values are the same.
     *
     * @throws TarnException INVALID_URL, INVALID_PROPERTY
     */
    public static ConnectionSettings parse(String url, Properties properties) {
        if (!accepts(url)) {
            throw new TarnException(ErrorCode.INVALID_URL, "'" + url + "' is not a Tarn URL. " + URL_FORMS);
        }
        String[] parts = url.substring(PREFIX.length()).split(";", -1);
        Map<ConnectionProperty, String> given = new EnumMap<>(ConnectionProperty.class);
        for (int i = 1; i < parts.length; i++) {
            if (!parts[i].isBlank()) {
                addFromUrl(given, parts[i]);
            }
        }
        for (String name : properties.stringPropertyNames()) {
            add(given, name, properties.getProperty(name));
        }
        return new ConnectionSettings(PREFIX + parts[0], DatabaseAddress.parse(parts[0]), given, null);
    }

    /** The same with a quorum, which no text can name. */
    public ConnectionSettings withQuorum(Quorum quorum) {
        return new ConnectionSettings(url, address, given, quorum);
    }

    private static void addFromUrl(Map<ConnectionProperty, String> given, String part) {
        int equals = part.indexOf('=');
        if (equals < 0) {
            throw new TarnException(
                    ErrorCode.INVALID_URL, "'" + part + "' in the URL is not of the form property=value. " + URL_FORMS);
        }
        add(given, part.substring(0, equals).strip(), part.substring(equals + 1).strip());
    }

    private static void add(Map<ConnectionProperty, String> given, String name, String value) {
        ConnectionProperty property = ConnectionProperty.find(name);
        if (property == null) {
            throw unknown(name);
        }
        String before = given.putIfAbsent(property, value);
        if (before != null && !before.equalsIgnoreCase(value)) {
            throw new TarnException(
                    ErrorCode.INVALID_PROPERTY,
                    "Property " + property.key() + " is given twice, as '" + hide(property, before) + "' and as '"
                            + hide(property, value) + "'; give it once");
        }
    }

    private static String hide(ConnectionProperty property, String value) {
        return property == ConnectionProperty.PASSWORD ? "***" : value;
    }

    private static TarnException unknown(String name) {
        ConnectionProperty nearest = ConnectionProperty.findSimilar(name);
        String hint = nearest == null ? "." : "; did you mean " + nearest.key() + "?";
        return new TarnException(
                ErrorCode.INVALID_PROPERTY,
                "Unknown connection property '" + name + "'" + hint + " The known ones are: "
                        + ConnectionProperty.list());
    }

    private DatabaseOptions readOptions() {
        Duration interval =
                PropertyValues.parseDuration(ConnectionProperty.SYNC_INTERVAL, value(ConnectionProperty.SYNC_INTERVAL));
        return DatabaseOptions.defaults()
                .withSync(PropertyValues.parseSync(ConnectionProperty.SYNC, value(ConnectionProperty.SYNC), interval))
                .withLockTimeout(PropertyValues.parseDuration(
                        ConnectionProperty.LOCK_TIMEOUT, value(ConnectionProperty.LOCK_TIMEOUT)))
                .withLimboTimeout(PropertyValues.parseDuration(
                        ConnectionProperty.LIMBO_TIMEOUT, value(ConnectionProperty.LIMBO_TIMEOUT)))
                .withCheckpointJournalBytes(PropertyValues.parseSize(
                        ConnectionProperty.CHECKPOINT_SIZE, value(ConnectionProperty.CHECKPOINT_SIZE)))
                .withMemoryLimitBytes(PropertyValues.parseMemoryLimit(
                        ConnectionProperty.MEMORY_LIMIT, value(ConnectionProperty.MEMORY_LIMIT)));
    }

    /** The URL without its properties, so without a password. */
    public String url() {
        return url;
    }

    public DatabaseAddress address() {
        return address;
    }

    /** How to open the database, when this connection is the first. */
    public DatabaseOptions options() {
        return options;
    }

    public IsolationLevel isolation() {
        return isolation;
    }

    /** After case folding, as for an unquoted identifier; null when not given. */
    public @Nullable String schema() {
        String schema = given.get(ConnectionProperty.SCHEMA);
        return schema == null ? null : schema.toLowerCase(Locale.ROOT);
    }

    public boolean readOnly() {
        return Boolean.parseBoolean(value(ConnectionProperty.READ_ONLY));
    }

    boolean keepOpen() {
        return Boolean.parseBoolean(value(ConnectionProperty.KEEP_OPEN));
    }

    /** The user given, or an empty string. */
    public String user() {
        return value(ConnectionProperty.USER);
    }

    /** Whether the URL or the properties give it. */
    public boolean isGiven(ConnectionProperty property) {
        return given.containsKey(property);
    }

    /** What was given, else the default. */
    public String value(ConnectionProperty property) {
        String value = given.get(property);
        return value == null ? property.defaultValue() : value;
    }
}

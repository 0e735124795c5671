package org.tarndb.planner.api;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.access.ExternalAccess;

/**
 * The database address and properties for a new session. Immutable. The address and the property values are validated
 * when the session is opened.
 */
public final class ConnectionSettings {
    /** The prefix of in-memory database addresses. */
    public static final String MEMORY_PREFIX = "mem:";

    /**
     * A regular expression whose group matches all properties of a URL. A key that is misspelled, or follows the wrong
     * separator, is as confidential as a correct one.
     */
    public static final String CONFIDENTIAL_PART = "(?s)[;?=](.+)";

    private static final String HIDDEN_PREFIX = ";hidden=";

    /** The properties that {@link #hideSecrets} has removed, and the text that replaces them. */
    private static final Map<String, String> HIDDEN = new ConcurrentHashMap<>();

    private final String address;
    private final Map<String, String> properties;

    private ConnectionSettings(String address, Map<String, String> properties) {
        this.address = address;
        this.properties = properties;
    }

    /**
     * Returns the default settings for a database.
     *
     * @param address a directory path, {@code mem:name} for a shared in-memory database, or {@code mem:} for a private
     *     one
     */
    public static ConnectionSettings of(String address) {
        return new ConnectionSettings(address, Map.of());
    }

    /**
     * Parses {@code address;name=value;...}, the part of a JDBC URL after {@code jdbc:tarn:}.
     *
     * @throws TarnException if the syntax is invalid or a property is unknown
     */
    public static ConnectionSettings parse(String text) {
        for (Map.Entry<String, String> hidden : HIDDEN.entrySet()) {
            text = text.replace(hidden.getValue(), hidden.getKey());
        }
        String[] parts = text.split(";", -1);
        // The messages do not quote the URL, which may contain a password.
        if (parts[0].contains("?")) {
            throw invalidUrl("URL must not contain a query string");
        }
        requireSeparateKey(parts[0]);
        ConnectionSettings settings = of(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", 2);
            if (pair.length == 2) {
                requireSeparateKey(pair[1]);
                String name = pair[0].strip();
                // The name may be the rest of a secret that contains a semicolon, or lacks its equals sign.
                if (ConnectionProperty.find(name) == null
                        && !ExternalAccess.isStoreProperty(name.toLowerCase(Locale.ROOT))
                        && (settings.hasSecrets() || !name.matches("[\\w.-]*"))) {
                    throw new TarnException(
                                    ErrorCode.INVALID_PROPERTY, "unrecognized name in property " + i + " of the URL")
                            .withHint("Pass a value that contains a semicolon as a separate property.");
                }
                settings = settings.with(name, pair[1].strip());
            } else if (!parts[i].isBlank()) {
                throw invalidUrl("missing \"=\" in property " + i + " of the URL");
            }
        }
        return settings;
    }

    private boolean hasSecrets() {
        return isSet(ConnectionProperty.PASSWORD)
                || isSet(ConnectionProperty.ENCRYPTION_KEY)
                || isSet(ConnectionProperty.PREVIOUS_ENCRYPTION_KEY)
                || !storeProperties().isEmpty();
    }

    /**
     * Returns an argument for {@link #parse} that other libraries may print. Properties that can contain a secret are
     * replaced with a reference, which is valid only in this class loader.
     */
    public static String hideSecrets(String text) {
        Matcher properties = Pattern.compile(CONFIDENTIAL_PART).matcher(text);
        return properties.find() && text.matches("(?is).*(encr|key|passw|_store).*=.*")
                ? text.substring(0, properties.start())
                        + HIDDEN.computeIfAbsent(
                                properties.group(),
                                hidden -> HIDDEN_PREFIX + Entropy.system().nextUuid())
                : text;
    }

    /** Rejects a key after the wrong separator, which would be ignored and then quoted as part of a path or value. */
    private static void requireSeparateKey(String value) {
        String text = value.toLowerCase(Locale.ROOT);
        if (text.contains("encryption") && text.matches("(?s).*encryption.?key\\s*[=:].*")) {
            throw invalidUrl("missing \";\" before the encryption key in the URL");
        }
    }

    /** Returns the error for a malformed URL. */
    public static TarnException invalidUrl(String message) {
        return new TarnException(ErrorCode.INVALID_URL, message)
                .withHint("Use jdbc:tarn:/path or jdbc:tarn:mem:name, optionally followed by ;property=value.");
    }

    /**
     * Works like {@link #with}, but ignores a property that is meant for another driver. A name that closely resembles
     * a known one is still rejected as a misspelling.
     */
    public ConnectionSettings withIfKnown(String name, String value) {
        if (name.equals("currentSchema")) { // Ignoring this property of pgjdbc would change results.
            return with(ConnectionProperty.SCHEMA.key(), value);
        }
        String similar = ConnectionProperty.similarKey(name);
        // Short names such as "node" resemble too many words.
        boolean misspelled = similar != null && similar.length() > 5;
        return misspelled
                        || ConnectionProperty.find(name) != null
                        || ExternalAccess.isStoreProperty(name.toLowerCase(Locale.ROOT))
                ? with(name, value)
                : this;
    }

    /**
     * Returns a copy with the encryption keys among a driver's properties. Ignoring one would store plaintext, so a
     * misspelled name is an error.
     */
    public ConnectionSettings withKeysOf(Properties supplied) {
        ConnectionSettings settings = this;
        Set<Object> names = new HashSet<>(supplied.keySet());
        names.addAll(supplied.stringPropertyNames()); // Includes the defaults.
        for (Object key : names) {
            String name = key.toString();
            String similar = ConnectionProperty.similarKey(name);
            if (similar != null && similar.endsWith(ConnectionProperty.ENCRYPTION_KEY.key())) {
                String value = supplied.getProperty(name);
                if (value == null) {
                    throw new TarnException(
                            ErrorCode.INVALID_PROPERTY, "connection property \"" + name + "\" must be a string");
                }
                settings = settings.with(name, value);
            }
        }
        return settings;
    }

    /**
     * Returns a copy with a {@link ConnectionProperty} or a {@linkplain #storeProperties store property} set. The name
     * is case-insensitive.
     *
     * @throws TarnException if the property is unknown or already has a different value
     */
    public ConnectionSettings with(String name, String value) {
        ConnectionProperty property = ConnectionProperty.find(name);
        String key = property == null ? name.toLowerCase(Locale.ROOT) : property.key();
        if (property == null && !ExternalAccess.isStoreProperty(key)) {
            String similar = ConnectionProperty.similarKey(name);
            throw new TarnException(ErrorCode.INVALID_PROPERTY, "unrecognized connection property \"" + name + "\"")
                    .withDetail("Available properties: " + ConnectionProperty.allKeys()
                            + ", manifest_store.NAME, object_store.NAME.OPTION.")
                    .withHint(similar == null ? null : "Did you mean \"" + similar + "\"?");
        }
        Map<String, String> updated = new HashMap<>(properties);
        String previous = updated.putIfAbsent(key, value);
        boolean secret = property != null && property.isSecret();
        if (previous != null && !(secret ? previous.equals(value) : previous.equalsIgnoreCase(value))) {
            throw new TarnException(
                            ErrorCode.INVALID_PROPERTY, "conflicting values for connection property \"" + key + "\"")
                    .withDetail(
                            property == null || secret
                                    ? null
                                    : "The values are \"" + previous + "\" and \"" + value + "\".");
        }
        return new ConnectionSettings(address, updated);
    }

    public String address() {
        return address;
    }

    public boolean isInMemory() {
        return address.startsWith(MEMORY_PREFIX);
    }

    /** Returns whether a property was set explicitly. */
    public boolean isSet(ConnectionProperty property) {
        return properties.containsKey(property.key());
    }

    /** Returns a property's value, or its default. */
    public String value(ConnectionProperty property) {
        return properties.getOrDefault(property.key(), property.defaultValue());
    }

    /** Returns the {@code manifest_store.name} and {@code object_store.name.option} properties, which may be secret. */
    public Map<String, String> storeProperties() {
        Map<String, String> stores = new HashMap<>();
        for (Map.Entry<String, String> property : properties.entrySet()) {
            if (ExternalAccess.isStoreProperty(property.getKey())) {
                stores.put(property.getKey(), property.getValue());
            }
        }
        return stores;
    }
}

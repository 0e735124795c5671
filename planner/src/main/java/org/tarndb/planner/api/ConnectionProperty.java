package org.tarndb.planner.api;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.error.Suggestions;

/** The connection properties that Tarn recognizes. */
public enum ConnectionProperty {
    USER("user", false, "", "Role whose privileges the connection has; the administrator if empty"),
    PASSWORD("password", false, "", "Ignored; embedded connections are trusted"),
    ENCRYPTION_KEY("encryption_key", false, "", "Passphrase, or key of 64 hexadecimal digits, that encrypts all files"),
    PREVIOUS_ENCRYPTION_KEY(
            "previous_encryption_key", false, "", "Key that encryption_key replaces, if it is still in use"),
    SCHEMA("schema", false, "public", "Schema for unqualified names"),
    OPTIONS("options", false, "", "Initial settings of the session, as in -c search_path=app -c statement_timeout=5s"),
    ISOLATION(
            "isolation",
            false,
            "read_committed",
            "Default transaction isolation level",
            "read_committed",
            "repeatable_read",
            "serializable"),
    READ_ONLY("read_only", false, "false", "Whether the connection is read-only", "false", "true"),
    DATABASE("database", false, "tarn", "Database of the server to connect to"),
    CREATE("create", false, "true", "Whether to create the database if it does not exist", "true", "false"),
    TEMPLATE("template", true, "", "Name of the in-memory database that a new in-memory database starts as a copy of"),
    ICU_LOCALE("icu_locale", false, "", "Language of the default collation of a new database, such as en-US"),
    LOG_MIN_DURATION_STATEMENT(
            "log_min_duration_statement", false, "-1", "Duration from which statements are logged, or -1 to log none"),
    ONLINE_DDL(
            "online_ddl",
            false,
            "off",
            "Whether DDL reads tables in the background instead of blocking their writers",
            "off",
            "prefer",
            "require"),
    ONLINE_DML(
            "online_dml",
            false,
            "off",
            "Whether online_ddl also applies to the data statements on tables that the transaction does not alter",
            "off",
            "on",
            "false",
            "true"),
    ALLOWED_LOCATIONS(
            "allowed_locations",
            false,
            "",
            "Comma-separated directories and URI prefixes that SQL may read and write, or * for all"),
    SYNC(
            "sync",
            true,
            "sync",
            "When commits are forced to disk: immediately (sync), periodically (interval) or by the OS (off)",
            "sync",
            "interval",
            "off"),
    SYNC_INTERVAL("sync_interval", true, "1s", "Maximum delay before a commit is forced to disk with sync=interval"),
    LOCK_TIMEOUT("lock_timeout", true, "10s", "How long a statement waits for a lock before it fails with 55P03"),
    LIMBO_TIMEOUT(
            "limbo_timeout",
            true,
            "5s",
            "How long a commit in a cluster waits for a quorum before it fails with 08007"),
    DEFAULT_ENGINE("default_engine", true, "auto", "Storage engine of new tables", "auto", "lsm", "memory"),
    MEMTABLE_SIZE("memtable_size", true, "auto", "Heap size of the changes to LSM tables that triggers a dump"),
    LARGE_VALUE_SIZE("large_value_size", true, "auto", "Size from which a value is stored outside its row"),
    CACHE_SIZE("cache_size", true, "auto", "Capacity of the block cache for LSM tables"),
    CHECKPOINT_SIZE("checkpoint_size", true, "64MB", "Journal size that triggers a checkpoint"),
    MEMORY_LIMIT(
            "memory_limit",
            true,
            "25%",
            "Memory for queries, uncommitted changes and time travel, as a size or a percentage of the maximum heap"),
    LISTEN("listen", true, "", "Port, or address and port, on which to serve PostgreSQL clients"),
    TLS_CERTIFICATE("tls_certificate", true, "", "PEM file with the server's certificate chain"),
    TLS_KEY("tls_key", true, "", "PEM file with the server's private key"),
    ALLOW_PLAINTEXT(
            "allow_plaintext", true, "false", "Whether a non-loopback address works without TLS", "false", "true"),
    MAX_CONNECTIONS("max_connections", true, "1000", "Maximum number of network connections"),
    CLIENT_TIMEOUT("client_timeout", true, "60s", "How long a client may take to log in, or pause within a message"),
    PASSWORD_FILE("password_file", true, "", "File with the administrator's first password; created if missing"),
    NODE("node", true, "", "Name of this node in a cluster"),
    PEERS("peers", true, "", "Nodes of the cluster, including this one, as NAME=HOST:PORT,..."),
    PEER_BIND("peer_bind", true, "", "Local address for other nodes, if it differs from the one in peers"),
    PEER_TLS_CERTIFICATE("peer_tls_certificate", true, "", "PEM file with this node's certificate chain"),
    PEER_TLS_KEY("peer_tls_key", true, "", "PEM file with this node's private key"),
    PEER_TLS_CA("peer_tls_ca", true, "", "PEM file with the certificate authority of the cluster"),
    CLIENT_ADDRESS("client_address", true, "", "Address that followers report while this node leads"),
    ELECTION_TIMEOUT("election_timeout", true, "1s", "Silence after which a follower seeks election"),
    RECOVER_CLUSTER("recover_cluster", true, "", "ID of a cluster without a majority, which this node replaces"),
    KEEP_OPEN(
            "keep_open",
            true,
            "false",
            "Whether the database stays open when its last connection closes, until SHUTDOWN or the end of the JVM",
            "false",
            "true");

    private final String key;
    private final boolean isDatabaseWide;
    private final String defaultValue;
    private final String description;
    /** Immutable, although Error Prone cannot tell from the type. */
    @SuppressWarnings("Immutable")
    private final List<String> choices;

    ConnectionProperty(String key, boolean isDatabaseWide, String defaultValue, String description, String... choices) {
        this.key = key;
        this.isDatabaseWide = isDatabaseWide;
        this.defaultValue = defaultValue;
        this.description = description;
        this.choices = List.of(choices);
    }

    public String key() {
        return key;
    }

    /** Returns whether the property applies to the whole database and is fixed by the connection that opens it. */
    public boolean isDatabaseWide() {
        return isDatabaseWide;
    }

    /** Returns whether the value is case-sensitive and must not be shown. */
    public boolean isSecret() {
        return this == PASSWORD || this == ENCRYPTION_KEY || this == PREVIOUS_ENCRYPTION_KEY;
    }

    public String defaultValue() {
        return defaultValue;
    }

    public String description() {
        return description;
    }

    /** Returns the valid values, or an empty list if they cannot be enumerated. */
    public List<String> choices() {
        return choices;
    }

    /** Finds a property by its case-insensitive name, or returns null. */
    static @Nullable ConnectionProperty find(String name) {
        for (ConnectionProperty property : values()) {
            if (property.key.equalsIgnoreCase(name)) {
                return property;
            }
        }
        return null;
    }

    static String allKeys() {
        return Arrays.stream(values()).map(ConnectionProperty::key).collect(Collectors.joining(", "));
    }

    /** Returns the most similar key within two edits of a misspelled name, or null. */
    static @Nullable String similarKey(String name) {
        return Suggestions.nearest(
                name, Arrays.stream(values()).map(ConnectionProperty::key).toList(), 2);
    }
}

package org.tarndb.planner.settings;

import static org.tarndb.planner.analyzer.SettingValues.parseBoolean;
import static org.tarndb.planner.settings.SettingSyntax.invalidValue;
import static org.tarndb.planner.settings.SettingSyntax.onOff;
import static org.tarndb.planner.settings.SettingSyntax.parse;
import static org.tarndb.planner.settings.SettingSyntax.parseDuration;
import static org.tarndb.planner.settings.SettingSyntax.parseSize;
import static org.tarndb.planner.settings.SettingSyntax.print;
import static org.tarndb.planner.settings.SettingSyntax.printDuration;
import static org.tarndb.planner.settings.SettingSyntax.validate;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.planner.exec.Parallelism;
import org.tarndb.planner.exec.parallel.ParallelPolicy;
import org.tarndb.planner.function.Extension;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.SessionServices.SettingInfo;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.function.search.Configuration;
import org.tarndb.planner.prepare.RetainedMemory;
import org.tarndb.planner.settings.SettingChanges.Saved;
import org.tarndb.planner.settings.SettingDefinitions.Definition;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.DatabaseProperty;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.type.IntervalStyle;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.Utf8;
import org.tarndb.txn.Database;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.memory.SessionMemory;
import org.tarndb.txn.schema.OnlineDdl;

/** The current values of a session's configuration parameters. Not thread-safe. */
public final class SessionSettings {
    private static final int MAX_CUSTOM_PARAMETERS = 10_000;
    private static final long MAX_CUSTOM_CHARS = Runtime.getRuntime().maxMemory() / 128;
    /** The server reports some values in a message that libpq limits to 30,000 bytes. */
    private static final int MAX_BUILT_IN_CHARS = 8192;

    public static final String DEFERRABLE = "transaction_deferrable";

    private static final String APPLICATION_NAME = "application_name";
    private static final String LOG_MIN_DURATION = "log_min_duration_statement";
    /** A constant, because quoting names would load the parser before the first statement. */
    private static final String DEFAULT_SEARCH_PATH = "\"$user\", public";

    private static final String DEFAULT_TEXT_SEARCH_CONFIG = "pg_catalog.english";

    private enum ReplicationRole {
        ORIGIN,
        REPLICA,
        LOCAL
    }

    /** The values of {@code online_ddl}. ENFORCE is a form of REQUIRE that no assignment can end. */
    private enum OnlineDdlSetting {
        OFF(OnlineDdl.OFF),
        PREFER(OnlineDdl.PREFER),
        REQUIRE(OnlineDdl.REQUIRE),
        ENFORCE(OnlineDdl.REQUIRE);

        final OnlineDdl mode;

        OnlineDdlSetting(OnlineDdl mode) {
            this.mode = mode;
        }
    }

    /** The parameters that {@link #value} and {@link #apply} implement, with the text that restores each default. */
    private static final Map<String, String> BUILT_IN = Map.ofEntries(
            Map.entry("search_path", DEFAULT_SEARCH_PATH),
            Map.entry("timezone", "LOCAL"),
            Map.entry("statement_timeout", "0"),
            Map.entry(LOG_MIN_DURATION, "-1"),
            Map.entry("work_mem", "0"),
            // Each join reads it, which must not load the definitions of all parameters.
            Map.entry("optimize_above_cost", "500000"),
            Map.entry("online_ddl", "off"),
            Map.entry("online_dml", "off"),
            Map.entry("session_replication_role", "origin"),
            Map.entry(Configuration.SETTING, DEFAULT_TEXT_SEARCH_CONFIG),
            Map.entry("autocommit", "on"),
            Map.entry("lock_timeout", "default"),
            Map.entry("read_consistency", "linearizable"),
            Map.entry("transaction_durability", "default"),
            Map.entry(DEFERRABLE, "default"),
            Map.entry("transaction_isolation", "read committed"),
            Map.entry("default_transaction_isolation", "read committed"),
            Map.entry("transaction_read_only", "default"),
            Map.entry("default_transaction_read_only", "default"),
            Map.entry("role", SessionIdentity.NONE),
            Map.entry("session_authorization", SessionIdentity.NONE),
            Map.entry(APPLICATION_NAME, ""),
            Map.entry("client_encoding", "UTF8"),
            Map.entry("datestyle", "ISO, MDY"),
            Map.entry("intervalstyle", "postgres"),
            Map.entry("bytea_output", "hex"),
            Map.entry("quote_all_identifiers", "off"),
            Map.entry("extra_float_digits", "1"),
            Map.entry("plpgsql.variable_conflict", "error"));

    /** The read-only parameters that {@link #value} computes. */
    private static final List<String> COMPUTED =
            List.of("is_superuser", "in_hot_standby", "fsync", "archive_mode", "max_slot_wal_keep_size");

    /** The value that RESET restores, as SHOW prints it, and its source as {@code pg_settings} names it. */
    private record Reset(String value, String source) {}

    private final Database database;
    private final TransactionModes modes;
    private final SessionMemory memory;
    private final Consumer<Boolean> autoCommitSetter;
    private final SessionIdentity identity;
    private final SettingChanges changes = new SettingChanges(this);
    private final RetainedMemory.Account retained;
    /** The defined parameters, with the text that restores each default. */
    private final SortedMap<String, String> parameters = new TreeMap<>(BUILT_IN);
    /** The time limits that others enforce, in nanoseconds. */
    private final Map<String, AtomicLong> durations = new HashMap<>();
    /** The values of the parameters that the engine stores but does not use. */
    private final Map<String, String> storedValues = new HashMap<>();
    /** The defaults that override those of the table. */
    private final Map<String, Reset> resets = new HashMap<>();
    /** The parameters that have been set since their last reset. */
    private final Set<String> assigned = new HashSet<>();

    /** The custom parameters, in the order in which this session has defined them. A rollback removes none. */
    private final List<String> defined = new ArrayList<>();
    /** The parameters that count as undefined while an earlier statement is repeated. */
    private Set<String> hidden = new HashSet<>();

    /** The cached result of {@link #freeze}, or null after a change. */
    private @Nullable Frozen frozen;

    private final Set<String> readOnly = new HashSet<>();
    /** The stored parameters that only administrators may set. */
    private final Set<String> restricted = new HashSet<>();

    private volatile String applicationName = "";
    private String clientEncoding = "UTF8";
    private int version;
    private long reservedBytes;
    private SessionInfo info;

    private volatile boolean hasTemporarySchema;

    /** The role that RESET restores, or null. */
    private @Nullable UserDef defaultRole;
    /** The name of a time zone that was set as an offset. */
    private @Nullable String offsetName;
    /** The search path as it was written. */
    private String searchPathText = DEFAULT_SEARCH_PATH;

    /** The cached result of {@link #parallelism}, or null after a change. */
    private @Nullable Parallelism parallelism;

    private long timeoutNanos;
    private long slowStatementNanos = -1;
    private String textSearchConfig = DEFAULT_TEXT_SEARCH_CONFIG;
    private OnlineDdlSetting onlineDdl = OnlineDdlSetting.OFF;
    private boolean onlineDml;
    private Variables.Conflict variableConflict = Variables.Conflict.ERROR;
    private ReplicationRole replicationRole = ReplicationRole.ORIGIN;

    /** @param latestCatalog the source of the users and their privileges */
    public SessionSettings(
            Database database,
            TransactionModes modes,
            Supplier<Catalog> latestCatalog,
            SessionMemory memory,
            RetainedMemory.Account retained,
            SessionInfo info,
            Consumer<Boolean> autoCommitSetter) {
        this.database = database;
        this.modes = modes;
        this.identity = new SessionIdentity(latestCatalog, this);
        this.memory = memory;
        this.retained = retained;
        this.autoCommitSetter = autoCommitSetter;
        this.info = info;
        resets.put("timezone", new Reset(new TimeZoneSetting(info.zone(), offsetName).text(), "default"));
        for (String name : COMPUTED) {
            defineReadOnly(name, "");
        }
    }

    public SessionIdentity identity() {
        return identity;
    }

    public SettingChanges changes() {
        return changes;
    }

    /** Returns the search path of the current user, whom another session may have renamed or demoted. */
    public SearchPath searchPath() {
        if (!identity.isBuiltIn()) {
            identity.refresh();
        }
        return info.searchPath();
    }

    void setCurrentUser(UserDef user) {
        info = info.withUser(user);
    }

    /** Returns the value of a defined parameter as SHOW prints it. */
    private String value(String name) {
        return switch (name) {
            case "search_path" -> searchPathText;
            case "timezone" -> new TimeZoneSetting(info.zone(), offsetName).text();
            case "statement_timeout" -> printDuration(timeoutNanos);
            case LOG_MIN_DURATION -> slowStatementNanos < 0 ? "-1" : printDuration(slowStatementNanos);
            case "work_mem" -> SettingSyntax.printInteger(memory.operatorLimitBytes(), "B");
            case "online_ddl" -> print(onlineDdl);
            case "online_dml" -> onOff(onlineDml);
            case "session_replication_role" -> print(replicationRole);
            case Configuration.SETTING -> textSearchConfig;
            case "autocommit" -> onOff(modes.autoCommit());
            case "lock_timeout" ->
                printDuration(modes.lockTimeoutNanos() == 0 ? database.lockTimeoutNanos() : modes.lockTimeoutNanos());
            case "read_consistency" -> print(modes.consistency());
            case "transaction_durability" -> print(modes.durability());
            case DEFERRABLE ->
                state(name).equals("default") ? Objects.requireNonNull(get("default_" + name)) : state(name);
            case "transaction_isolation" -> print(modes.isolation());
            case "default_transaction_isolation" -> print(modes.sessionIsolation());
            case "transaction_read_only" -> onOff(modes.readOnly() || !database.isLeader());
            case "default_transaction_read_only" -> onOff(modes.sessionReadOnly());
            case "role" -> identity.role();
            case "session_authorization" -> identity.sessionUser().name();
            case APPLICATION_NAME -> applicationName;
            case "client_encoding" -> clientEncoding;
            case "datestyle" -> SettingSyntax.printDateStyle(style());
            case "intervalstyle" -> style().intervals().name().toLowerCase(Locale.ROOT);
            case "bytea_output" -> print(style().bytea());
            case "quote_all_identifiers" -> onOff(style().quotesAll());
            case "extra_float_digits" -> String.valueOf(style().extraFloatDigits());
            case "plpgsql.variable_conflict" -> variableConflict.name().toLowerCase(Locale.ROOT);
            case "is_superuser" -> onOff(identity.isAdministrator());
            case "in_hot_standby" -> onOff(!database.isLeader());
            case "fsync" -> onOff(database.syncsJournal());
            case "max_slot_wal_keep_size" ->
                SettingSyntax.printInteger(
                        ChangeLog.limitBytes(database.confirmedVersion().catalog()) >> 20, "MB");
            case "archive_mode" ->
                onOff(database.confirmedVersion().catalog().property(DatabaseProperty.ARCHIVE) != null);
            default -> {
                AtomicLong nanos = durations.get(name);
                yield nanos != null ? printDuration(nanos.get()) : storedValues.getOrDefault(name, defaultOf(name));
            }
        };
    }

    /** Returns the text with which {@link #apply} restores the current state of a defined parameter. */
    private String state(String name) {
        return switch (name) {
            case "lock_timeout" -> modes.lockTimeoutNanos() == 0 ? "default" : value(name);
            case DEFERRABLE -> storedValues.getOrDefault(name, "default");
            default -> value(name);
        };
    }

    private String defaultOf(String name) {
        return Objects.requireNonNull(parameters.get(name));
    }

    /** Validates and sets the value of a defined parameter. */
    private void apply(String name, String text) {
        if (readOnly.contains(name)) {
            throw new TarnException(ErrorCode.READ_ONLY_PARAMETER, "parameter \"" + name + "\" cannot be changed");
        }

        switch (name) {
            case "search_path" -> setSearchPath(text);
            case "timezone" -> setTimeZone(text);
            case "statement_timeout" -> timeoutNanos = parseDuration(name, text);
            case LOG_MIN_DURATION -> setSlowStatementThreshold(text);
            case "work_mem" -> memory.setOperatorLimitBytes(parseSize(name, text));
            case "online_ddl" -> onlineDdl = parse(name, text, OnlineDdlSetting.values());
            case "online_dml" -> onlineDml = parseBoolean(name, text);
            case "session_replication_role" -> setReplicationRole(text);
            case Configuration.SETTING -> setTextSearchConfig(text);
            case "autocommit" -> autoCommitSetter.accept(parseBoolean(name, text));
            case "lock_timeout" -> modes.setLockTimeoutNanos(parseLockTimeout(text));
            case "read_consistency" -> modes.setConsistency(parse(name, text, ReadConsistency.values()));
            case "transaction_durability" -> modes.setSessionDurability(parse(name, text, Durability.values()));
            // This mode is only recorded: no read-only transaction can have a serialization failure.
            case DEFERRABLE -> storedValues.put(name, text.equals("default") ? text : onOff(parseBoolean(name, text)));
            case "transaction_isolation", "default_transaction_isolation" ->
                modes.setSessionIsolation(parseIsolation(text));
            case "transaction_read_only", "default_transaction_read_only" ->
                modes.setAccessMode(text.equals("default") ? null : parseBoolean("transaction_read_only", text));
            case "role" -> identity.setRole(text);
            case "session_authorization" -> identity.setSessionUser(text);
            case APPLICATION_NAME -> applicationName = text;
            case "client_encoding" -> {
                SettingDefinitions.requireSupported(name, text, "'?(utf[-_]?8|unicode|sql_ascii)'?");
                clientEncoding = text.toLowerCase(Locale.ROOT).contains("ascii") ? "SQL_ASCII" : "UTF8";
            }
            case "datestyle" -> setStyle(SettingSyntax.withDateStyle(style(), text));
            case "intervalstyle" ->
                setStyle(style().withIntervals(parse("IntervalStyle", text, IntervalStyle.values())));
            case "bytea_output" -> setStyle(style().withBytea(parse(name, text, TextStyle.ByteaOutput.values())));
            case "quote_all_identifiers" -> setStyle(style().withQuotesAll(parseBoolean(name, text)));
            case "extra_float_digits" -> {
                BigDecimal digits =
                        validate(name, text, value -> SettingSyntax.parseNumber(value, true, "-15", "3", ""));
                setStyle(style().withExtraFloatDigits(digits.intValue()));
            }
            case "plpgsql.variable_conflict" -> setVariableConflict(text);
            default -> store(name, text);
        }
    }

    /** Sets a parameter that is not built in. An undeclared one accepts any value. */
    private void store(String name, String text) {
        AtomicLong nanos = durations.get(name);
        if (nanos != null) {
            nanos.set(parseDuration(name, text));
        } else {
            Extension.Setting setting = SettingDefinitions.declared(name);
            storedValues.put(name, setting == null ? text : validate(name, text, setting.parser()));
            parallelism = name.contains("parallel") ? null : parallelism;
            if (name.equals("max_parallel_workers_per_gather")) {
                modes.setMaxWorkers(Integer.parseInt(value(name)));
            }
        }
    }

    /** Returns the rules for parallel execution. */
    public Parallelism parallelism() {
        if (parallelism == null) {
            String size = storedValues.get("min_parallel_table_scan_size");
            parallelism = new ParallelPolicy(
                    database.workers(),
                    modes.maxWorkers(),
                    size == null
                            ? 8 << 20
                            : SettingSyntax.parseNumber(size, true, "0", "", "kB")
                                            .longValue()
                                    << 10,
                    !storedValues.getOrDefault("debug_parallel_query", "off").equals("off"));
        }
        return parallelism;
    }

    /** Returns 0 for the default, which is the connection property. A value of zero disables the timeout. */
    private static long parseLockTimeout(String text) {
        if (text.equals("default")) {
            return 0;
        }
        long nanos = parseDuration("lock_timeout", text);
        return nanos == 0 ? Waits.NO_DEADLINE : nanos;
    }

    public TextStyle style() {
        return info.style();
    }

    private void setStyle(TextStyle style) {
        info = info.withStyle(style);
    }

    public void defineReadOnly(String name, String value) {
        readOnly.add(name);
        parameters.put(name, value);
    }

    /** Defines a time limit that the caller enforces, and returns a view of its value in nanoseconds. */
    public LongSupplier defineDuration(String name) {
        AtomicLong nanos = new AtomicLong();
        durations.put(name, nanos);
        parameters.put(name, "0");
        return nanos::get;
    }

    /** Returns the current value of a time limit. */
    public long durationNanos(String name) {
        return parseDuration(name, Objects.requireNonNull(get(name)));
    }

    /** Returns the application name. Thread-safe. */
    public String applicationName() {
        return applicationName;
    }

    /** Returns a number that changes with every assignment. */
    public int version() {
        return version;
    }

    /** Sets a parameter and the value that RESET restores. */
    public void setDefault(String name, String value, String source) {
        set(name, value);
        assigned.remove(name);
        resets.put(name, new Reset(value(name), source));
        if (name.equals("role")) {
            defaultRole = identity.userOf(name);
        }
        // A partial DateStyle such as "ISO" would keep the current field order at RESET.
        String complete = name.equals("datestyle")
                ? SettingSyntax.printDateStyle(style())
                : name.equals(APPLICATION_NAME) ? applicationName : value;
        parameters.put(name, complete);
    }

    /** Applies the connection properties that are also parameters. */
    public void setDefaults(Map<String, String> properties, String source) {
        for (String name : properties.keySet()) {
            String before = get(name);
            setDefault(name, properties.get(name), source);
            Reset reset = resets.get(name);
            if (reset != null && Objects.equals(before, get(name))) {
                resets.put(name, new Reset(reset.value, "default"));
            }
        }
    }

    /** Returns the values behind functions such as CURRENT_USER. */
    public SessionInfo info() {
        return info;
    }

    /** Returns the default statement timeout, or 0 for none. */
    public long timeoutNanos() {
        return timeoutNanos;
    }

    /** Returns the duration from which statements are logged, or -1 if none are. */
    public long slowStatementNanos() {
        return slowStatementNanos;
    }

    public OnlineDdl onlineDdl() {
        return onlineDdl.mode;
    }

    public boolean enforcesOnlineDdl() {
        return onlineDdl == OnlineDdlSetting.ENFORCE;
    }

    public boolean onlineDml() {
        return onlineDml;
    }

    /** Returns whether ordinary triggers and foreign keys are turned off. */
    public boolean isReplica() {
        return replicationRole == ReplicationRole.REPLICA;
    }

    /** Requires an administrator, because the setting changes the meaning of other users' routines. */
    private void setVariableConflict(String text) {
        Variables.Conflict conflict = parse("plpgsql.variable_conflict", text, Variables.Conflict.values());
        if (conflict != variableConflict && conflict != Variables.Conflict.ERROR) {
            identity.authorizer().requireAdministrator("set parameter \"plpgsql.variable_conflict\"");
        }
        variableConflict = conflict;
    }

    private void setReplicationRole(String text) {
        ReplicationRole role = parse("session_replication_role", text, ReplicationRole.values());
        if (role != replicationRole && role != ReplicationRole.ORIGIN) {
            identity.authorizer().requireAdministrator("set parameter \"session_replication_role\"");
        }
        replicationRole = role;
    }

    /** Returns the rows of {@code pg_settings}, which omit the custom parameters that no extension declares. */
    public List<SettingInfo> describeAll() {
        Set<String> names = new TreeSet<>(SettingDefinitions.names());
        names.addAll(parameters.keySet());
        List<SettingInfo> rows = new ArrayList<>();
        for (String name : names) {
            Definition entry = SettingDefinitions.find(name);
            Extension.Setting added = entry == null ? SettingDefinitions.declared(name) : null;
            entry = added == null ? entry : Definition.of(added);
            String value = get(name);
            if (entry != null && value != null && !entry.flags().contains("hidden")) {
                rows.add(describe(name, entry, value));
            }
        }
        return rows;
    }

    private SettingInfo describe(String name, Definition entry, String value) {
        String boot = name.equals("lock_timeout")
                ? printDuration(database.lockTimeoutNanos())
                : Objects.requireNonNullElse(entry.defaultValue(), value);
        if (readOnly.contains(name)) {
            return entry.describe(value, value.equals(boot) ? "default" : "override", value);
        }
        Reset reset = resets.getOrDefault(name, new Reset(boot, "default"));
        // The JDBC methods of a connection change some parameters without SET.
        String source = Set.of("transaction_isolation", "transaction_read_only", "transaction_deferrable")
                        .contains(name)
                ? "override"
                : assigned.contains(name) || !value.equals(reset.value) ? "session" : reset.source;
        return entry.describe(value, source, reset.value);
    }

    public @Nullable String get(String name) {
        return parameters.containsKey(name) && !hidden.contains(name)
                ? value(name)
                : SettingDefinitions.declaredDefault(name);
    }

    /** Returns the current values, which later assignments do not affect. */
    public Frozen freeze() {
        if (frozen == null) {
            frozen = new Frozen();
        }
        return frozen;
    }

    /** The values of all parameters at some point. They are copied only when the first of them changes. */
    public final class Frozen {
        private @Nullable Map<String, @Nullable String> copy;

        private void copyValues() {
            Map<String, @Nullable String> values = new HashMap<>();
            for (String name : parameters.keySet()) {
                values.put(name, SessionSettings.this.get(name));
            }
            copy = values;
        }

        public @Nullable String get(String name) {
            if (copy == null) {
                return SessionSettings.this.get(name);
            }
            return copy.containsKey(name) ? copy.get(name) : SettingDefinitions.declaredDefault(name);
        }
    }

    /** Sets a parameter regardless of the transaction. A null value restores the default. */
    public void set(String name, @Nullable String value) {
        require(name);
        if (!isEnforced(name, value)) {
            assign(name, value);
            changes.forget(isTransactionMode(name) ? "default_" + name : name);
        }
    }

    void assign(String name, @Nullable String value) {
        Utf8.requireValid(value);
        hidden.remove(name);
        if (value == null) {
            if (name.equals("role") && defaultRole != null) {
                identity.restore(name, defaultRole);
            } else {
                apply(name, defaultOf(name));
            }
            assigned.remove(name);
        } else {
            if (restricted.contains(name)) {
                identity.authorizer().requireAdministrator("set parameter \"" + name + "\"");
            }
            apply(name, name.equals(APPLICATION_NAME) ? cleanName(value) : value);
            assigned.add(name);
        }
    }

    /**
     * Returns whether {@code online_ddl = enforce} prevents a change, and warns if that would have allowed blocking. An
     * error would reject scripts that ask for {@code prefer} but never need it, such as most undos.
     */
    boolean isEnforced(String name, @Nullable String value) {
        boolean isMode = name.equals("online_ddl");
        if (!enforcesOnlineDdl() || !(isMode || (name.equals("online_dml") && onlineDml))) {
            return false;
        }
        String text = value == null ? defaultOf(name) : value;
        OnlineDdlSetting mode = isMode ? parse(name, text, OnlineDdlSetting.values()) : null;
        if (isMode ? mode == OnlineDdlSetting.ENFORCE : parseBoolean(name, text)) {
            return false;
        }
        if (mode != OnlineDdlSetting.REQUIRE) {
            info.services().warn("this session keeps " + name + " = " + value(name));
        }
        return true;
    }

    /** Truncates a name like an identifier, and then escapes the bytes that are not printable ASCII. */
    private static String cleanName(String name) {
        StringBuilder clean = new StringBuilder();
        for (byte b : Identifier.truncate(name).getBytes(StandardCharsets.UTF_8)) {
            clean.append(
                    b >= ' ' && b <= '~'
                            ? Character.toString(b)
                            : "\\x" + HexFormat.of().toHexDigits(b));
        }
        return clean.toString();
    }

    Saved save(String name) {
        return new Saved(state(name), assigned.contains(name), identity.userOf(name));
    }

    /** Changes only the current transaction, like SET TRANSACTION. */
    void setTransactionMode(String name, String value) {
        Boolean accessMode = name.equals("transaction_read_only") ? Boolean.valueOf(parseBoolean(name, value)) : null;
        modes.setTransactionModes(accessMode == null ? parseIsolation(value) : null, accessMode);
    }

    void requireRoom(String name, @Nullable String value) {
        int length = value == null || name.equals(APPLICATION_NAME) ? 0 : value.length();
        if (length == 0 && parameters.containsKey(name)) {
            return;
        }
        long available = !name.contains(".")
                ? MAX_BUILT_IN_CHARS
                : MAX_CUSTOM_CHARS
                        - storedValues.entrySet().stream()
                                .filter(other -> !other.getKey().equals(name))
                                .mapToLong(other -> other.getKey().length()
                                        + other.getValue().length())
                                .sum();
        if (name.length() + length > available) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "configuration parameter is too long")
                    .withDetail("There is room for " + available + " characters.");
        }
        if (name.contains(".")) {
            // The reservation never shrinks, because a rollback must be able to restore an earlier value.
            reserve(Math.max(reservedBytes, Character.BYTES * (MAX_CUSTOM_CHARS - available + name.length() + length)));
        }
    }

    private void reserve(long bytes) {
        retained.resize(reservedBytes, bytes);
        reservedBytes = bytes;
    }

    public void releaseMemory() {
        reserve(0);
    }

    private static IsolationLevel parseIsolation(String text) {
        return parse("transaction_isolation", text, IsolationLevel.values());
    }

    static boolean isTransactionMode(String name) {
        return List.of("autocommit", "transaction_isolation", "transaction_read_only", "transaction_durability")
                .contains(name);
    }

    /** Returns the values for the session of a background job. They exclude its users and its transaction control. */
    public Map<String, Saved> inheritable() {
        Map<String, Saved> values = new HashMap<>();
        parameters.keySet().forEach(name -> {
            if (!readOnly.contains(name)
                    && !Set.of(
                                    "autocommit",
                                    "transaction_isolation",
                                    "transaction_read_only",
                                    "role",
                                    "session_authorization")
                            .contains(name)) {
                values.put(name, save(name));
            }
        });
        return values;
    }

    /** Returns the parameters that RESET ALL restores. */
    List<String> resettable() {
        return parameters.keySet().stream()
                .filter(name -> !isTransactionMode(name) && !readOnly.contains(name))
                .filter(name -> !Set.of("role", "session_authorization").contains(name))
                .toList();
    }

    /** Returns an executor that runs an action without the custom parameters that are defined from now on. */
    Consumer<Runnable> captureDefinitions() {
        int definedCount = defined.size();
        Set<String> undefined = Set.copyOf(hidden);
        return action -> {
            Set<String> outer = hidden;
            hidden = new HashSet<>(defined.subList(definedCount, defined.size()));
            hidden.addAll(undefined);
            try {
                action.run();
            } finally {
                hidden = outer;
            }
        };
    }

    /** Returns the inheritable values that a new session may not have, whichever node it runs on. */
    public SortedMap<String, String> changedValues() {
        SortedMap<String, String> values = new TreeMap<>();
        inheritable().forEach((name, saved) -> {
            if (saved.assigned() || resets.containsKey(name)) {
                values.put(name, saved.value());
            }
        });
        return values;
    }

    /** Keeps a current value if the earlier one has become invalid. An error would misreport a successful commit. */
    public void restore(Map<String, Saved> values) {
        // This order restores the users before most of the parameters that need privileges.
        for (String name :
                values.keySet().stream().sorted(Comparator.reverseOrder()).toList()) {
            try {
                Saved saved = Objects.requireNonNull(values.get(name));
                require(name);
                if (saved.user() == null) {
                    apply(name, saved.value());
                } else {
                    identity.restore(name, saved.user());
                }
                if (saved.assigned()) {
                    assigned.add(name);
                } else {
                    assigned.remove(name);
                }
            } catch (TarnException e) {
                info.services().warn("could not restore parameter \"" + name + "\": " + e.primaryMessage());
            }
        }
    }

    /** Prepares a change of a parameter, and defines a stored one on its first assignment. */
    void require(String name) {
        if (name.equals("transaction_isolation") || name.equals("transaction_read_only")) {
            modes.requireNotStarted(name);
        }
        if (frozen != null) {
            frozen.copyValues();
            frozen = null;
        }
        version++;
        changes.invalidateSnapshot();
        if (!parameters.containsKey(name)
                && (SettingDefinitions.stored(name) != null
                        || (name.contains(".") && parameters.size() < MAX_CUSTOM_PARAMETERS))) {
            defineStored(name);
        }
        if (!parameters.containsKey(name)) {
            throw SettingDefinitions.undefined(name);
        }
    }

    private void defineStored(String name) {
        Extension.Setting setting = SettingDefinitions.declared(name);
        parameters.put(name, setting == null ? "" : setting.defaultValue());
        if (setting == null) {
            defined.add(name);
        }
        Definition entry = SettingDefinitions.find(name);
        if (entry != null && entry.isReadOnly()) {
            readOnly.add(name);
        } else if (entry != null && entry.context().equals("superuser")) {
            restricted.add(name);
        }
    }

    private void setSlowStatementThreshold(String text) {
        long nanos = text.equals("-1") ? -1 : parseDuration(LOG_MIN_DURATION, text);
        if (nanos != slowStatementNanos && !text.equals(defaultOf(LOG_MIN_DURATION))) {
            identity.authorizer().requireAdministrator("change the logging of statements");
        }
        slowStatementNanos = nanos;
    }

    private void setTextSearchConfig(String text) {
        try {
            String quote = style().quotesAll() ? "\"" : "";
            textSearchConfig = quote + "pg_catalog" + quote + "." + quote + RegconfigType.named(text) + quote;
        } catch (TarnException e) {
            throw invalidValue(Configuration.SETTING, text);
        }
    }

    private void setSearchPath(String text) {
        List<String> schemas = Identifiers.split(text, ',');
        if (schemas == null) {
            throw invalidValue("search_path", text);
        }
        info = info.withSearchPath(info.searchPath().withSchemas(schemas));
        searchPathText = text;
    }

    /** Returns the name of the session's temporary schema, adding it to the search path on first use. */
    public String temporarySchema() {
        String name = info.searchPath().temporarySchema();
        if (name == null) {
            if (hasTemporarySchema) {
                throw new TarnException(
                        ErrorCode.INSUFFICIENT_PRIVILEGE,
                        "cannot create a temporary object in a trigger that runs as another user");
            }
            name = database.newTemporarySchemaName();
            info = info.withSearchPath(info.searchPath().withTemporarySchema(name));
            hasTemporarySchema = true;
        }
        return name;
    }

    /** Runs an action for which the temporary objects that the session already has do not exist. */
    public void hideTemporarySchema(Runnable action) {
        String name = info.searchPath().temporarySchema();
        info = info.withSearchPath(info.searchPath().withTemporarySchema(null));
        try {
            action.run();
        } finally {
            if (name != null) {
                info = info.withSearchPath(info.searchPath().withTemporarySchema(name));
            }
        }
    }

    /** Returns whether the session may have temporary objects. Thread-safe. */
    public boolean hasTemporarySchema() {
        return hasTemporarySchema;
    }

    /** Drops all temporary objects of the session. */
    public void dropTemporarySchema() {
        String name = info.searchPath().temporarySchema();
        if (name != null) {
            database.dropTemporarySchema(name);
            // The drop is confirmed later, but the objects must disappear now.
            info = info.withSearchPath(info.searchPath().withTemporarySchema(null));
            hasTemporarySchema = false;
        }
    }

    private void setTimeZone(String text) {
        TimeZoneSetting parsed = TimeZoneSetting.parse(text);
        info = info.withZone(parsed.zone());
        offsetName = parsed.offsetName();
    }
}

package org.tarndb.planner.session;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.function.Extension;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/**
 * The PostgreSQL parameters that a session only validates and stores. Most are hints that do not change results. The
 * others accept only the values that describe Tarn's behavior.
 */
final class StoredSettings {
    /**
     * Each entry is a type followed by parameters with their defaults. The types are {@code bool}, {@code enum:VALUES},
     * {@code only:SUPPORTED}, and {@code int} or {@code real} with {@code :MIN:MAX:UNIT}.
     */
    private static final String TABLE = """
            bool check_function_bodies=on debug_pretty_print=on debug_print_parse=off debug_print_plan=off \
            debug_print_rewritten=off enable_async_append=on enable_bitmapscan=on enable_distinct_reordering=on \
            enable_gathermerge=on enable_group_by_reordering=on enable_hashagg=on enable_hashjoin=on \
            enable_incremental_sort=on enable_indexonlyscan=on enable_indexscan=on enable_material=on \
            enable_memoize=on enable_mergejoin=on enable_nestloop=on enable_parallel_append=on \
            enable_parallel_hash=on enable_partition_pruning=on enable_partitionwise_aggregate=off \
            enable_partitionwise_join=off enable_presorted_aggregate=on enable_self_join_elimination=on \
            enable_seqscan=on enable_sort=on enable_tidscan=on escape_string_warning=on geqo=on jit=off \
            jit_expressions=on jit_tuple_deforming=on md5_password_warnings=on parallel_leader_participation=on \
            plpgsql.check_asserts=on plpgsql.print_strict_params=off row_security=on synchronize_seqscans=on \
            trace_notify=off trace_sort=off vacuum_truncate=on
            bool default_transaction_deferrable=off
            enum:debug[1-5]?|log|info|notice|warning|error client_min_messages=notice
            enum:disabled|debug[1-5]?|log|notice|warning|error icu_validation_level=warning
            enum:partition|on|off constraint_exclusion=partition
            enum:auto|force_generic_plan|force_custom_plan plan_cache_mode=auto
            enum:off|on|regress debug_parallel_query=off
            enum:buffered|immediate debug_logical_replication_streaming=buffered
            enum:copy|clone file_copy_method=copy
            enum:none|cache|snapshot stats_fetch_consistency=cache
            enum:pglz|lz4 default_toast_compression=pglz
            enum:local|remote_write|remote_apply|on|off synchronous_commit=on
            enum:base64|hex xmlbinary=base64
            enum:content|document xmloption=content
            real:0 cpu_index_tuple_cost=0.005 cpu_operator_cost=0.0025 cpu_tuple_cost=0.01 parallel_setup_cost=1000 \
            parallel_tuple_cost=0.1 random_page_cost=4 seq_page_cost=1
            real:-1 jit_above_cost=100000 jit_inline_above_cost=500000 jit_optimize_above_cost=500000
            real:0:1 cursor_tuple_fraction=0.1 geqo_seed=0 vacuum_max_eager_freeze_failure_rate=0.03
            real:1.5:2 geqo_selection_bias=2
            real:1:1000 hash_mem_multiplier=2
            real:0.001:1000000 recursive_worktable_factor=10
            real:0:100:ms vacuum_cost_delay=0
            int:0 geqo_generations=0 geqo_pool_size=0 tcp_keepalives_count=0 vacuum_failsafe_age=1600000000 \
            vacuum_freeze_min_age=50000000 vacuum_freeze_table_age=150000000 \
            vacuum_multixact_failsafe_age=1600000000 vacuum_multixact_freeze_min_age=5000000 \
            vacuum_multixact_freeze_table_age=150000000
            int:1 from_collapse_limit=8 join_collapse_limit=8
            int:2 geqo_threshold=12
            int:1:10 geqo_effort=5
            int:0:1000 commit_siblings=5 effective_io_concurrency=16 maintenance_io_concurrency=16
            int:0:1024 max_parallel_maintenance_workers=2 max_parallel_workers=8 max_parallel_workers_per_gather=2
            int:0:10000 vacuum_cost_page_dirty=20 vacuum_cost_page_hit=1 vacuum_cost_page_miss=2
            int:1:10000 default_statistics_target=100 vacuum_cost_limit=200
            int:-1::B log_parameter_max_length_on_error=0
            int:0::kB vacuum_buffer_usage_limit=2MB wal_skip_threshold=2MB
            int:64::kB gin_pending_list_limit=4MB logical_decoding_work_mem=64MB maintenance_work_mem=64MB
            int:0::8kB backend_flush_after=0 min_parallel_index_scan_size=512kB min_parallel_table_scan_size=8MB
            int:1::8kB effective_cache_size=4GB io_combine_limit=128kB
            int:100::8kB temp_buffers=8MB
            int:0::ms client_connection_check_interval=0 tcp_user_timeout=0 wal_sender_timeout=1min
            int:0::s tcp_keepalives_idle=0 tcp_keepalives_interval=0
            only:on array_nulls=on standard_conforming_strings=on
            only:off default_with_oids=off exit_on_error=off quote_all_identifiers=off transform_null_equals=off
            only:off log_duration=off
            only:0 gin_fuzzy_search_limit=0 idle_in_transaction_session_timeout=0 idle_session_timeout=0 \
            transaction_timeout=0
            only: createrole_self_grant= local_preload_libraries=
            only:|pg_default default_tablespace= temp_tablespaces=
            only:C|POSIX|C\\.utf-?8 lc_monetary=C lc_numeric=C lc_time=C
            only:C|POSIX|(C|en_\\w+)(\\.utf-?8)? lc_messages=C
            only:safe_encoding|on backslash_quote=safe_encoding
            only:heap default_table_access_method=heap
            only:32 max_index_keys=32
            only:scram-sha-256 password_encryption=scram-sha-256
            only:4096 scram_iterations=4096
            only:none log_statement=none track_functions=none plpgsql.extra_errors=none plpgsql.extra_warnings=none
            only:default timezone_abbreviations=Default
            """;

    private static final Pattern NUMBER =
            Pattern.compile("\\s*([+-]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d{1,3})?)\\s*(\\w*)\\s*");
    /** The units of memory and of time, largest first. */
    private static final List<List<Map.Entry<String, Long>>> UNITS = List.of(
            List.of(
                    Map.entry("TB", 1L << 40),
                    Map.entry("GB", 1L << 30),
                    Map.entry("MB", 1L << 20),
                    Map.entry("kB", 1L << 10),
                    Map.entry("B", 1L)),
            List.of(
                    Map.entry("d", 86_400_000_000L),
                    Map.entry("h", 3_600_000_000L),
                    Map.entry("min", 60_000_000L),
                    Map.entry("s", 1_000_000L),
                    Map.entry("ms", 1000L),
                    Map.entry("us", 1L)));

    private static final Map<String, Extension.Setting> SETTINGS = new HashMap<>();

    private static final Map<String, String> TYPES = new HashMap<>();

    static {
        for (String line : TABLE.split("\n", -1)) {
            String[] words = line.split(" ", -1);
            String[] type = splitType(words[0]);
            for (int i = 1; i < words.length; i++) {
                String[] entry = words[i].split("=", -1);
                TYPES.put(entry[0], words[0]);
                SETTINGS.put(entry[0], new Extension.Setting(entry[0], entry[1], text -> parse(entry[0], type, text)));
            }
        }
    }

    private StoredSettings() {}

    static Extension.@Nullable Setting find(String name) {
        return SETTINGS.get(name);
    }

    /** Describes any parameter, given its value as SHOW prints it. */
    static SessionServices.SettingInfo describe(String name, String value, boolean readOnly) {
        String[] type = splitType(typeOf(name, value));
        String kind = type[0].equals("int") ? "integer" : type[0];
        String unit = type[3];
        if (unit.isEmpty()) {
            return new SessionServices.SettingInfo(value, null, kind, context(name, readOnly));
        }
        BigDecimal number = parseNumber(value, type[0].equals("int"), "-1", "", unit);
        return new SessionServices.SettingInfo(
                number.stripTrailingZeros().toPlainString(), unit, kind, context(name, readOnly));
    }

    /** Returns a type in the notation of {@link #TABLE}. It is inferred for parameters that have none there. */
    private static String typeOf(String name, String value) {
        String declared = TYPES.get(name);
        if (declared != null && !declared.startsWith("only:")) {
            return declared;
        } else if (name.matches("\\w*_timeout|log_min_duration_statement")) {
            return "int:::ms";
        } else if (name.equals("work_mem")) {
            return "int:::kB";
        } else if (name.matches("(default_)?transaction_isolation|intervalstyle|bytea_output|session_replication_role"
                + "|backslash_quote|log_statement|password_encryption|track_functions")) {
            return "enum";
        } else if (name.matches(".*\\..*|application_name|search_path|timezone|role")) {
            return "string";
        }
        return value.matches("on|off") ? "bool" : value.matches("-?\\d+") ? "int" : "string";
    }

    private static String[] splitType(String type) {
        return (type + ":::").split(":", -1);
    }

    private static String context(String name, boolean readOnly) {
        if (name.matches("session_replication_role|plpgsql.variable_conflict|lc_messages|track_(counts|functions)"
                + "|log_(duration|statement|min_duration_statement)")) {
            return "superuser";
        }
        if (name.matches(
                "server_.*|integer_datetimes|in_hot_standby|is_superuser|max_(identifier_length|index_keys)")) {
            return "internal";
        }
        return readOnly ? "postmaster" : "user";
    }

    static Set<String> names() {
        return Set.copyOf(SETTINGS.keySet());
    }

    /** Returns a value as SHOW prints it. Throws IllegalArgumentException if it is invalid. */
    private static String parse(String name, String[] type, String text) {
        String word = text.toLowerCase(Locale.ROOT);
        if (type[0].equals("bool") || type[1].matches("on|off")) {
            word = SettingValues.parseBoolean(name, text) ? "on" : "off";
        } else if (type[1].matches(".*\\bon\\b.*")) {
            word = word.replaceFirst("^(true|yes|1)$", "on").replaceFirst("^(false|no|0)$", "off");
        }
        return switch (type[0]) {
            case "bool" -> word;
            case "enum" -> {
                require(word.matches(type[1]), "The value must match " + type[1] + ".");
                yield word;
            }
            case "only" -> {
                requireSupported(name, word, type[1]);
                yield word.matches("on|off") ? word : text;
            }
            default ->
                print(
                        parseNumber(text, type[0].equals("int"), type[1], type[2], type[3]),
                        type[0].equals("int"),
                        type[3]);
        };
    }

    static void requireSupported(String name, String value, String supported) {
        if (!value.matches("(?is)" + supported)) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "value \"" + value + "\" of parameter \"" + name + "\" is not supported");
        }
    }

    /** Parses a number with an optional unit, and converts it to the base unit. An empty {@code max} is the type's. */
    static BigDecimal parseNumber(String text, boolean integer, String min, String max, String baseUnit) {
        Matcher matcher = NUMBER.matcher(text);
        require(matcher.matches(), "The value must be a number.");
        String digits = matcher.group(1);
        BigDecimal number = (integer && digits.matches("[+-]?0\\d+")
                        ? new BigDecimal(new BigInteger(digits, 8))
                        : new BigDecimal(digits))
                .multiply(size(matcher.group(2).isEmpty() ? baseUnit : matcher.group(2), baseUnit))
                .divide(size(baseUnit, baseUnit), MathContext.DECIMAL64);
        number = integer ? number.setScale(0, RoundingMode.HALF_EVEN) : number;
        double limit = !max.isEmpty() ? Double.parseDouble(max) : integer ? Integer.MAX_VALUE : Double.MAX_VALUE;
        require(
                number.doubleValue() >= Double.parseDouble(min) && number.doubleValue() <= limit,
                "The value must be at least " + min + (max.isEmpty() ? "." : " and at most " + max + "."));
        return number;
    }

    static String printInteger(long number, String baseUnit) {
        return print(BigDecimal.valueOf(number), true, baseUnit);
    }

    /** Returns a number as SHOW prints it, in the largest unit that divides it. */
    private static String print(BigDecimal number, boolean integer, String baseUnit) {
        for (Map.Entry<String, Long> unit : units(baseUnit)) {
            BigDecimal[] parts =
                    number.multiply(size(baseUnit, baseUnit)).divideAndRemainder(BigDecimal.valueOf(unit.getValue()));
            if (number.signum() > 0 && parts[1].signum() == 0) {
                return parts[0].toBigInteger() + unit.getKey();
            }
        }
        return integer
                ? number.toPlainString()
                : SqlType.REAL.format(number.doubleValue(), ZoneOffset.UTC, TextStyle.DEFAULT.withExtraFloatDigits(0));
    }

    private static List<Map.Entry<String, Long>> units(String baseUnit) {
        return baseUnit.isEmpty() ? List.of() : UNITS.get(baseUnit.endsWith("B") ? 0 : 1);
    }

    private static BigDecimal size(String unit, String baseUnit) {
        return unit.isEmpty() || unit.equals("8kB")
                ? BigDecimal.valueOf(unit.isEmpty() ? 1 : 8192)
                : units(baseUnit).stream()
                        .filter(entry -> entry.getKey().equals(unit))
                        .map(entry -> BigDecimal.valueOf(entry.getValue()))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("The unit \"" + unit + "\" is not valid."));
    }

    private static void require(boolean condition, String detail) {
        if (!condition) {
            throw new IllegalArgumentException(detail);
        }
    }
}

package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.IndexOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.job.JobSettings;

/**
 * Parser for the options of an index build, and for PostgreSQL's parameters of tables, views, columns, methods and
 * operator classes.
 */
final class IndexOptions {
    /**
     * A parameter that is validated and stored. Only those of views have an effect.
     *
     * @param owners a pattern for the methods and operator classes that have the parameter
     * @param name a pattern for the name
     * @param type the type of the value, or null if it is one of the words
     * @param words the valid words
     */
    private record Parameter(
            String owners, String name, @Nullable SqlType type, double min, double max, List<String> words) {

        Parameter(String owners, String name, SqlType type, double min, double max) {
            this(owners, name, type, min, max, List.of());
        }

        Parameter(String owners, String name, String... words) {
            this(owners, name, null, 0, 0, List.of(words));
        }

        boolean accepts(String text) {
            if (type == null) {
                return words.contains(Identifier.fold(text));
            }
            try {
                return !(type.parse(text, ZoneOffset.UTC) instanceof Number number)
                        || (number.doubleValue() >= min && number.doubleValue() <= max);
            } catch (TarnException e) {
                return false;
            }
        }
    }

    private static final List<Parameter> PARAMETERS = List.of(
            new Parameter("btree|hash|gist|spgist|table", "fillfactor", SqlType.DOUBLE, 10, 100),
            new Parameter("table", "autovacuum_enabled|vacuum_truncate|user_catalog_table", SqlType.BOOLEAN, 0, 0),
            new Parameter("table", "vacuum_index_cleanup", "on", "off", "auto", "true", "false"),
            new Parameter("table", "toast_tuple_target", SqlType.DOUBLE, 128, 8160),
            new Parameter("table", "parallel_workers", SqlType.DOUBLE, 0, 1024),
            new Parameter("table", "autovacuum_(vacuum|analyze)_threshold", SqlType.DOUBLE, 0, Integer.MAX_VALUE),
            new Parameter(
                    "table",
                    "autovacuum_vacuum_(insert|max)_threshold|log_autovacuum_min_duration",
                    SqlType.DOUBLE,
                    -1,
                    Integer.MAX_VALUE),
            new Parameter(
                    "table",
                    "autovacuum_((vacuum|vacuum_insert|analyze)_scale_factor|vacuum_cost_delay)",
                    SqlType.DOUBLE,
                    0,
                    100),
            new Parameter("table", "autovacuum_vacuum_cost_limit", SqlType.DOUBLE, 1, 10_000),
            new Parameter("table", "autovacuum_(multixact_)?freeze_min_age", SqlType.DOUBLE, 0, 1e9),
            new Parameter("table", "autovacuum_(multixact_)?freeze_table_age", SqlType.DOUBLE, 0, 2e9),
            new Parameter("table", "autovacuum_freeze_max_age", SqlType.DOUBLE, 1e5, 2e9),
            new Parameter("table", "autovacuum_multixact_freeze_max_age", SqlType.DOUBLE, 1e4, 2e9),
            new Parameter("table", "vacuum_max_eager_freeze_failure_rate", SqlType.DOUBLE, 0, 1),
            new Parameter("view", "security_(barrier|invoker)", SqlType.BOOLEAN, 0, 0),
            new Parameter("view", "check_option", "local", "cascaded"),
            new Parameter("column", "n_distinct(_inherited)?", SqlType.DOUBLE, -1, Double.MAX_VALUE),
            new Parameter("btree", "deduplicate_items", SqlType.BOOLEAN, 0, 0),
            new Parameter("gist", "buffering", "on", "off", "auto", "true", "false"),
            new Parameter("gin", "fastupdate", SqlType.BOOLEAN, 0, 0),
            new Parameter("gin", "gin_pending_list_limit", SqlType.DOUBLE, 64, Integer.MAX_VALUE),
            new Parameter("brin", "pages_per_range", SqlType.DOUBLE, 1, 131_072),
            new Parameter("brin", "autosummarize", SqlType.BOOLEAN, 0, 0),
            new Parameter("hnsw", "m", SqlType.DOUBLE, 2, 100),
            new Parameter("hnsw", "ef_construction", SqlType.DOUBLE, 4, 1000),
            new Parameter("ivfflat", "lists", SqlType.DOUBLE, 1, 32_768),
            new Parameter("gist (tsvector|gist_trgm|gist_hstore|gist__?ltree)_ops", "siglen", SqlType.DOUBLE, 1, 2024),
            new Parameter("brin .*_bloom_ops", "n_distinct_per_range", SqlType.DOUBLE, -1, Integer.MAX_VALUE),
            new Parameter("brin .*_bloom_ops", "false_positive_rate", SqlType.DOUBLE, 0.0001, 0.25),
            new Parameter("brin .*_minmax_multi_ops", "values_per_range", SqlType.DOUBLE, 8, 256));

    private IndexOptions() {}

    /** Returns the options of CREATE INDEX that are not storage parameters. */
    static List<Option> buildOptions(List<Option> options) {
        return Lists.filter(
                options,
                option -> Arrays.stream(IndexOption.values())
                        .anyMatch(known ->
                                known.name().equalsIgnoreCase(option.name().text())));
    }

    /** Validates parameters and returns them as {@code name=value}. */
    static List<String> parameters(String owner, List<Option> options) {
        List<String> parameters = new ArrayList<>();
        for (Map.Entry<String, String> parameter : validate(owner, options).entrySet()) {
            parameters.add(parameter.getKey() + "=" + parameter.getValue());
        }
        return parameters;
    }

    /**
     * Validates parameters and returns their values in the given order.
     *
     * @param owner {@code table}, {@code view}, {@code column}, or the name of a method, optionally followed by a space
     *     and that of an operator class
     * @throws TarnException INVALID_PARAMETER_VALUE
     */
    static Map<String, String> validate(String owner, List<Option> options) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Option option : options) {
            String name = option.name().text();
            Parameter parameter = PARAMETERS.stream()
                    .filter(known -> name.matches(known.name) && owner.matches(known.owners))
                    .findFirst()
                    .orElseThrow(() -> errorAt(
                            option, ErrorCode.INVALID_PARAMETER_VALUE, "unrecognized parameter \"" + name + "\""));
            String text = Objects.requireNonNullElse(SettingValues.of(name, option.value()), "default");
            if (!parameter.accepts(text)) {
                throw errorAt(
                        option,
                        ErrorCode.INVALID_PARAMETER_VALUE,
                        "invalid value for parameter \"" + name + "\": \"" + text + "\"");
            }
            if (values.put(name, text) != null) {
                throw errorAt(
                        option,
                        ErrorCode.INVALID_PARAMETER_VALUE,
                        "parameter \"" + name + "\" specified more than once");
            }
        }
        return values;
    }

    /**
     * Returns the settings for a new build.
     *
     * @throws TarnException if an option is invalid; INVALID_DEFINITION if it requires ONLINE and {@code online} is
     *     false
     */
    static JobSettings ofNewIndex(List<Option> options, boolean online) {
        for (Option node : options) {
            if (!online && option(node) == IndexOption.MAX_ROWS_PER_SECOND) {
                throw errorAt(
                                node,
                                ErrorCode.INVALID_DEFINITION,
                                "option \"" + node.name() + "\" requires an ONLINE build")
                        .withHint("Add ONLINE or remove the option.");
            }
        }
        return parseChanges(options).apply(JobSettings.DEFAULT);
    }

    /**
     * Validates options and returns a function that applies them to existing settings.
     *
     * @throws TarnException UNDEFINED_OBJECT for an unknown option; INVALID_PARAMETER_VALUE for an invalid value;
     *     INVALID_DEFINITION for a duplicate option
     */
    static UnaryOperator<JobSettings> parseChanges(List<Option> options) {
        Set<IndexOption> seen = EnumSet.noneOf(IndexOption.class);
        UnaryOperator<JobSettings> change = settings -> settings;
        for (Option node : options) {
            IndexOption option = option(node);
            if (!seen.add(option)) {
                throw errorAt(
                        node, ErrorCode.INVALID_DEFINITION, "option \"" + node.name() + "\" specified more than once");
            }
            long value = value(option, node);
            UnaryOperator<JobSettings> before = change;
            change = settings -> apply(before.apply(settings), option, value);
        }
        return change;
    }

    private static JobSettings apply(JobSettings settings, IndexOption option, long value) {
        return switch (option) {
            case MAX_ROWS_PER_SECOND -> settings.withMaxRowsPerSecond(value);
            case MEMORY -> settings.withMemoryBytes(value);
        };
    }

    private static IndexOption option(Option node) {
        try {
            return IndexOption.forName(node.name().text());
        } catch (TarnException e) {
            throw withPosition(node, e);
        }
    }

    /** Returns the option's value, or 0 for DEFAULT. */
    private static long value(IndexOption option, Option node) {
        try {
            String text = SettingValues.of(node.name().text(), node.value());
            return text == null ? 0 : Long.parseLong(option.validate(text));
        } catch (TarnException e) {
            throw withPosition(node, e);
        }
    }

    private static TarnException withPosition(Option node, TarnException e) {
        return e.withPosition(node.position().line(), node.position().column());
    }
}

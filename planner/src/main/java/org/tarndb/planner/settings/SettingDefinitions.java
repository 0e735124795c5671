package org.tarndb.planner.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Extension;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The table of configuration parameters in {@code settings.txt}. A session only
 * validates and stores most of them: hints that do not change results, and those that accept only the values that
 * describe Tarn's behavior.
 */
public final class SettingDefinitions {
    /**
     * An entry of the table.
     *
     * @param defaultValue null if the session supplies it
     * @param type the kind, followed by an enum's values or by a number's minimum, maximum and unit
     */
    record Definition(
            String name,
            @Nullable String defaultValue,
            String category,
            List<String> type,
            List<String> flags,
            @Nullable String description) {

        /** Returns the definition of an extension's parameter. */
        static Definition of(Extension.Setting added) {
            return new Definition(
                    added.name(), added.defaultValue(), "Customized Options", splitType("string"), List.of(), null);
        }

        String context() {
            return flags.stream().filter(CONTEXTS::contains).findAny().orElse("user");
        }

        boolean isReadOnly() {
            return !context().equals("user") && !context().equals("superuser");
        }

        private boolean isInteger() {
            return type.get(0).equals("int");
        }

        private boolean isNumber() {
            return isInteger() || type.get(0).equals("real");
        }

        private List<String> choices() {
            return List.of(type.get(1).split(",", -1));
        }

        /** Returns a value as SHOW prints it. Throws IllegalArgumentException if it is invalid. */
        String parse(String text) {
            String value = text;
            if (isNumber()) {
                value = SettingSyntax.print(
                        SettingSyntax.parseNumber(text, isInteger(), type.get(1), type.get(2), type.get(3)),
                        isInteger(),
                        type.get(3));
            } else if (type.get(0).equals("bool")) {
                value = SettingValues.parseBoolean(name, text) ? "on" : "off";
            } else if (type.get(0).equals("enum")) {
                value = text.toLowerCase(Locale.ROOT)
                        .replaceFirst("^(true|yes|1)$", "on")
                        .replaceFirst("^(false|no|0)$", "off")
                        .replaceFirst("^debug$", "debug2");
                // PostgreSQL accepts this severity without listing it.
                SettingSyntax.require(
                        choices().contains(value)
                                || (value.equals("info") && choices().contains("notice")),
                        "The value must be one of " + String.join(", ", choices()) + ".");
            }
            for (String flag : flags) {
                if (flag.startsWith("only:")) {
                    requireSupported(name, value, flag.substring("only:".length()));
                }
            }
            return value;
        }

        /** Returns the row of {@code pg_settings}, given the values as SHOW prints them. */
        SessionServices.SettingInfo describe(String value, String source, String resetValue) {
            String max = !type.get(2).isEmpty()
                    ? type.get(2)
                    : Double.toString(isInteger() ? Integer.MAX_VALUE : Double.MAX_VALUE);
            return new SessionServices.SettingInfo(
                    name,
                    value,
                    inBaseUnit(value),
                    type.get(3).isEmpty() ? null : type.get(3),
                    category,
                    description,
                    flags.contains("hint") ? "Accepted for compatibility with PostgreSQL. Has no effect." : null,
                    context(),
                    isInteger() ? "integer" : type.get(0),
                    source,
                    isNumber() ? type.get(1) : null,
                    isNumber() ? SettingSyntax.print(new BigDecimal(max), isInteger(), "") : null,
                    type.get(0).equals("enum") ? choices() : null,
                    inBaseUnit(Objects.requireNonNullElse(defaultValue, resetValue)),
                    inBaseUnit(resetValue));
        }

        private String inBaseUnit(String value) {
            return type.get(3).isEmpty()
                    ? value
                    : SettingSyntax.parseNumber(value, isInteger(), "-1", "Infinity", type.get(3))
                            .stripTrailingZeros()
                            .toPlainString();
        }
    }

    private static final Set<String> CONTEXTS = Set.of("superuser", "internal", "postmaster", "sighup");

    /** Loads the table on first use, which most embedded sessions never reach. */
    private static final class Table {
        static final Set<String> ABSENT = new HashSet<>();
        static final Map<String, Definition> BY_NAME = load(ABSENT);
    }

    private SettingDefinitions() {}

    private static Map<String, Definition> load(Set<String> absent) {
        String text;
        try (InputStream in = Objects.requireNonNull(SettingDefinitions.class.getResourceAsStream("settings.txt"))) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, Definition> table = new HashMap<>();
        Pattern separator = Pattern.compile(" \\| ");
        String category = "";
        for (String line : text.replace("\r", "").replace("\n    ", " ").split("\n", -1)) {
            if (line.startsWith("[")) {
                category = line.substring(1, line.length() - 1);
            } else if (line.startsWith("ABSENT ")) {
                absent.addAll(List.of(line.substring("ABSENT ".length()).split(" ", -1)));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] fields = separator.split(line, 3);
                String[] head = fields[0].split("=", 2);
                // The quoted values of an enum contain spaces.
                int end = (fields[1] + " ").indexOf(' ', fields[1].lastIndexOf('"') + 1);
                table.put(
                        head[0].toLowerCase(Locale.ROOT),
                        new Definition(
                                head[0],
                                head.length > 1 ? head[1] : null,
                                category,
                                splitType(fields[1].substring(0, end).replace("\"", "")),
                                List.of(fields[1].substring(end).split(" ", -1)),
                                fields[2]));
            }
        }
        return table;
    }

    private static List<String> splitType(String type) {
        return List.of((type + ":::").split(":", -1));
    }

    static @Nullable Definition find(String name) {
        return Table.BY_NAME.get(name);
    }

    /** Creates the error for a name that a session does not have. */
    public static TarnException undefined(String name) {
        return Table.ABSENT.contains(name)
                ? new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED, "configuration parameter \"" + name + "\" is not supported")
                : new TarnException(ErrorCode.UNDEFINED_OBJECT, "unrecognized configuration parameter \"" + name + "\"")
                        .withHint(Suggestions.didYouMean(name, List.copyOf(new TreeSet<>(names()))));
    }

    static Set<String> names() {
        return Table.BY_NAME.keySet();
    }

    static void requireSupported(String name, String value, String supported) {
        if (!value.matches("(?is)" + supported)) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "value \"" + value + "\" of parameter \"" + name + "\" is not supported");
        }
    }

    static Extension.@Nullable Setting declared(String name) {
        Extension.Setting stored = stored(name);
        return stored == null && name.contains(".") ? AvailableExtension.setting(name) : stored;
    }

    static Extension.@Nullable Setting stored(String name) {
        Definition entry = find(name);
        return entry == null || entry.defaultValue() == null
                ? null
                : new Extension.Setting(name, entry.defaultValue(), entry::parse);
    }

    static @Nullable String declaredDefault(String name) {
        Extension.Setting added = declared(name);
        return added == null ? null : added.defaultValue();
    }

    /** Returns whether only an administrator may choose the default of a parameter. */
    public static boolean isPrivileged(String name) {
        return Set.of("session_replication_role", "plpgsql.variable_conflict", "log_min_duration_statement")
                        .contains(name)
                || (name.contains(".") && declared(name) == null);
    }
}

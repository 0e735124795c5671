package org.tarndb.planner.session;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.function.Extension;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/**
 * The table of configuration parameters in {@code settings.txt}, and the syntax of their values. A session only
 * validates and stores most of them: hints that do not change results, and those that accept only the values that
 * describe Tarn's behavior.
 */
final class StoredSettings {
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
                value = print(
                        parseNumber(text, isInteger(), type.get(1), type.get(2), type.get(3)),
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
                require(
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
                    isNumber() ? print(new BigDecimal(max), isInteger(), "") : null,
                    type.get(0).equals("enum") ? choices() : null,
                    inBaseUnit(Objects.requireNonNullElse(defaultValue, resetValue)),
                    inBaseUnit(resetValue));
        }

        private String inBaseUnit(String value) {
            return type.get(3).isEmpty()
                    ? value
                    : parseNumber(value, isInteger(), "-1", "Infinity", type.get(3))
                            .stripTrailingZeros()
                            .toPlainString();
        }
    }

    private static final Set<String> CONTEXTS = Set.of("superuser", "internal", "postmaster", "sighup");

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

    /** Loads the table on first use, which most embedded sessions never reach. */
    private static final class Table {
        static final Set<String> ABSENT = new HashSet<>();
        static final Map<String, Definition> BY_NAME = load(ABSENT);
    }

    private StoredSettings() {}

    private static Map<String, Definition> load(Set<String> absent) {
        String text;
        try (InputStream in = Objects.requireNonNull(StoredSettings.class.getResourceAsStream("settings.txt"))) {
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
    static TarnException undefined(String name) {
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

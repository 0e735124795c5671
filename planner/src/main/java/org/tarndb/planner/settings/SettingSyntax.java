package org.tarndb.planner.settings;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TextStyle.DateFormat;
import org.tarndb.storage.type.TextStyle.DateOrder;

/** The parsing and printing of the values of configuration parameters, and their units. */
final class SettingSyntax {
    private static final LazyPattern NUMBER =
            new LazyPattern("\\s*([+-]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d{1,3})?)\\s*(\\w*)\\s*");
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

    private SettingSyntax() {}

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
    static String print(BigDecimal number, boolean integer, String baseUnit) {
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

    static void require(boolean condition, String detail) {
        if (!condition) {
            throw new IllegalArgumentException(detail);
        }
    }

    static <T> T validate(String name, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw invalidValue(name, text).withDetail(e.getMessage());
        }
    }

    static long parseDuration(String name, String text) {
        return TimeUnit.MILLISECONDS.toNanos(validate(name, text, value -> parseNumber(value, true, "0", "", "ms"))
                .longValue());
    }

    /** Parses a size in bytes. The default unit is kilobytes. */
    static long parseSize(String name, String text) {
        return (long) (1024
                * validate(name, text, value -> parseNumber(value, false, "0", "2147483647", "kB"))
                        .doubleValue());
    }

    static String printDuration(long nanos) {
        return printInteger(nanos == Waits.NO_DEADLINE ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos), "ms");
    }

    static String print(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static <E extends Enum<E>> E parse(String name, String text, E[] values) {
        List<String> choices = new ArrayList<>();
        for (E value : values) {
            choices.add(print(value));
        }
        int index = choices.indexOf(text.toLowerCase(Locale.ROOT).replace('_', ' '));
        if (index < 0) {
            throw invalidValue(name, text).withHint("Available values: " + String.join(", ", choices) + ".");
        }
        return values[index];
    }

    static String onOff(boolean on) {
        return on ? "on" : "off";
    }

    static TarnException invalidValue(String name, String text) {
        return new TarnException(
                ErrorCode.INVALID_PARAMETER_VALUE, "invalid value for parameter \"" + name + "\": \"" + text + "\"");
    }

    static String printDateStyle(TextStyle style) {
        String format = style.dateFormat().name();
        return (format.length() == 3
                        ? format
                        : format.charAt(0) + print(style.dateFormat()).substring(1)) + ", " + style.dateOrder();
    }

    /** Returns a style with another date format, field order or both. The German format implies DMY. */
    static TextStyle withDateStyle(TextStyle style, String text) {
        Set<DateFormat> formats = EnumSet.noneOf(DateFormat.class);
        Set<DateOrder> orders = EnumSet.noneOf(DateOrder.class);
        TextStyle base = style;
        for (String word : text.strip().toUpperCase(Locale.ROOT).split("\\s*,\\s*", -1)) {
            switch (word) {
                case "ISO", "SQL", "GERMAN" -> formats.add(DateFormat.valueOf(word));
                case "POSTGRES", "POSTGRESQL" -> formats.add(DateFormat.POSTGRES);
                case "YMD" -> orders.add(DateOrder.YMD);
                case "DMY", "EURO", "EUROPEAN" -> orders.add(DateOrder.DMY);
                case "MDY", "US", "NONEURO", "NONEUROPEAN" -> orders.add(DateOrder.MDY);
                case "DEFAULT" -> base = TextStyle.DEFAULT;
                default -> throw invalidValue("DateStyle", text);
            }
        }
        if (formats.size() > 1 || orders.size() > 1) {
            throw invalidValue("DateStyle", text).withDetail("The specifications conflict.");
        }
        DateOrder implied = formats.contains(DateFormat.GERMAN) ? DateOrder.DMY : base.dateOrder();
        return style.withDates(
                formats.stream().findAny().orElse(base.dateFormat()),
                orders.stream().findAny().orElse(implied));
    }
}

package org.tarndb.storage.type;

import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.pattern.LazyPattern;

/**
 * The session settings that select the text form of values: {@code DateStyle}, {@code IntervalStyle},
 * {@code bytea_output}, {@code extra_float_digits} and {@code quote_all_identifiers}. Stored text always has the
 * default style.
 */
public record TextStyle(
        @Stored(1) DateFormat dateFormat,
        @Stored(2) DateOrder dateOrder,
        @Stored(3) IntervalStyle intervals,
        @Stored(4) ByteaOutput bytea,
        @Stored(5) int extraFloatDigits,
        @Stored(6) boolean quotesAll) {
    public static final TextStyle DEFAULT =
            new TextStyle(DateFormat.ISO, DateOrder.MDY, IntervalStyle.POSTGRES, ByteaOutput.HEX, 1, false);

    private static final TextStyle ALL_CHANGED =
            new TextStyle(DateFormat.SQL, DateOrder.DMY, IntervalStyle.SQL_STANDARD, ByteaOutput.ESCAPE, 0, true);

    private static final TextStyle INPUT_CHANGED =
            ALL_CHANGED.withBytea(ByteaOutput.HEX).withExtraFloatDigits(1).withQuotesAll(false);

    /** The most common input, which need not be parsed in every style. */
    private static final LazyPattern UNAMBIGUOUS = new LazyPattern("\\d{4}-|\\d+ (day|hour|minute|second)s?\\z");

    /** One style for each way to read input. */
    private static final List<TextStyle> INPUT_STYLES = List.of(
            DEFAULT,
            DEFAULT.withDates(DateFormat.ISO, DateOrder.DMY),
            DEFAULT.withDates(DateFormat.ISO, DateOrder.YMD),
            DEFAULT.withIntervals(IntervalStyle.SQL_STANDARD));

    boolean isDefault() {
        return equals(DEFAULT);
    }

    /** The output format of dates and timestamps. */
    public enum DateFormat {
        ISO,
        SQL,
        POSTGRES,
        GERMAN
    }

    /** The order of the fields of a date. */
    public enum DateOrder {
        MDY,
        DMY,
        YMD
    }

    /** The output format of binary strings. */
    public enum ByteaOutput {
        ESCAPE,
        HEX
    }

    public TextStyle withDates(DateFormat format, DateOrder order) {
        return new TextStyle(format, order, intervals, bytea, extraFloatDigits, quotesAll);
    }

    public TextStyle withIntervals(IntervalStyle style) {
        return new TextStyle(dateFormat, dateOrder, style, bytea, extraFloatDigits, quotesAll);
    }

    public TextStyle withBytea(ByteaOutput output) {
        return new TextStyle(dateFormat, dateOrder, intervals, output, extraFloatDigits, quotesAll);
    }

    public TextStyle withExtraFloatDigits(int digits) {
        return new TextStyle(dateFormat, dateOrder, intervals, bytea, digits, quotesAll);
    }

    public TextStyle withQuotesAll(boolean all) {
        return new TextStyle(dateFormat, dateOrder, intervals, bytea, extraFloatDigits, all);
    }

    /** Returns whether the text form of a type differs between styles. */
    public static boolean appliesTo(SqlType type) {
        return ALL_CHANGED.affects(type);
    }

    /** Returns whether this style reads or prints some value of a type differently from the default style. */
    public boolean affects(SqlType type) {
        if (type instanceof NestedType nested) {
            return nested.children().anyMatch(this::affects);
        }
        if (type instanceof RangeType range) {
            return affects(range.subtype());
        }
        return switch (type.kind()) {
            case DATE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                dateFormat != DateFormat.ISO || dateOrder != DateOrder.MDY;
            case REGCONFIG, REGDICTIONARY -> quotesAll;
            case INTERVAL -> intervals != IntervalStyle.POSTGRES;
            case REAL, DOUBLE_PRECISION, POINT -> extraFloatDigits <= 0;
            default -> type.kind() == SqlType.BYTEA.kind() && bytea != ByteaOutput.HEX;
        };
    }

    /** Returns whether the meaning of text as input for a type may differ between styles. */
    public static boolean appliesToInput(SqlType type) {
        return INPUT_CHANGED.affects(type);
    }

    /** Returns whether the value or the validity of text depends on the style, as for the date {@code 01/02/03}. */
    public static boolean isAmbiguous(String text, SqlType type) {
        if (!appliesToInput(type) || UNAMBIGUOUS.matcher(text).lookingAt()) {
            return false;
        }
        Set<Optional<Object>> values = new HashSet<>();
        for (TextStyle style : INPUT_STYLES) {
            try {
                values.add(Optional.of(type.format(type.input(text, ZoneOffset.UTC, style), ZoneOffset.UTC)));
            } catch (TarnException e) {
                values.add(Optional.empty());
            }
        }
        return values.size() > 1;
    }
}

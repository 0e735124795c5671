package org.tarndb.storage.type;

import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The parser for one array literal, such as {@code [0:1][1:2]={{a,"b c"},{NULL,d}}}. */
final class ArrayParser {
    /** A quoted or an unquoted element. Possessive quantifiers keep the matcher from recursing. */
    private static final Pattern ELEMENT =
            Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|((?:\\s*+(?:[^\\s\"\\\\{},]++|\\\\.))++)", Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);
    private static final Pattern BOUNDS = Pattern.compile("(?:([-+]?\\d++):)?([-+]?\\d++)]");

    private final String text;
    private final TextScanner in;
    private final SqlType elementType;
    private final ZoneId zone;
    private final TextStyle style;
    private final Matcher element;
    private final ArrayBuilder values;

    /** The number of items in the braces at each depth, or -1 until the first closing brace at that depth. */
    private final long[] lengths = new long[ArrayShape.MAX_DIMENSIONS];

    private int dimensions;

    ArrayParser(String text, SqlType elementType, ZoneId zone, TextStyle style) {
        this.text = text;
        this.in = new TextScanner(text, ErrorCode.INVALID_TEXT_REPRESENTATION, "malformed array literal");
        this.elementType = elementType;
        this.zone = zone;
        this.style = style;
        this.element = ELEMENT.matcher(text);
        this.values = new ArrayBuilder(elementType);
        Arrays.fill(lengths, -1);
    }

    List<@Nullable Object> parse() {
        ArrayShape declared = ArrayShape.EMPTY;
        if (in.acceptToken("[")) {
            declared = bounds(1);
            in.require(in.acceptToken("="), "Missing \"=\" after array dimensions.");
        }
        in.require(in.acceptToken("{"), "Array value must start with \"{\" or dimension information.");
        items(1);
        in.requireEnd();
        in.require(
                declared.size() == 0 || Arrays.equals(declared.lengths(), Arrays.copyOf(lengths, dimensions)),
                "Specified array dimensions do not match array contents.");
        return (declared.size() == 0 ? ArrayShape.ofLengths(Arrays.copyOf(lengths, dimensions)) : declared)
                .apply(values.elements());
    }

    /** Reads the bounds of this dimension, after the opening bracket, and those of the following ones. */
    private ArrayShape bounds(int depth) {
        ArrayShape.checkDimensions(depth);
        Matcher bounds = BOUNDS.matcher(text);
        in.require(in.acceptMatch(bounds), "Invalid array dimensions.");
        long lower = bounds.group(1) == null ? 1 : bound(bounds.group(1));
        long upper = bound(bounds.group(2));
        if (upper < lower) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "upper bound cannot be less than lower bound");
        }
        return (in.acceptToken("[") ? bounds(depth + 1) : ArrayShape.EMPTY).nestedIn(lower, upper - lower + 1);
    }

    private static int bound(String digits) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "array bound is out of integer range", e);
        }
    }

    /** Reads the items after an opening brace, and the closing brace. */
    private void items(int depth) {
        ArrayShape.checkDimensions(depth);
        requireRectangular(depth <= dimensions || values.elements().isEmpty());
        dimensions = Math.max(dimensions, depth);
        int count = 0;
        while (!in.acceptToken("}")) {
            in.require(count++ == 0 || in.acceptToken(","), "Expected \",\" or \"}\".");
            if (in.acceptToken("{")) {
                items(depth + 1);
            } else {
                requireRectangular(depth == dimensions);
                values.add(element());
            }
        }
        requireRectangular(lengths[depth - 1] < 0 || lengths[depth - 1] == count);
        lengths[depth - 1] = count;
    }

    private @Nullable Object element() {
        in.require(in.acceptMatch(element), "Expected an array element.");
        String unquoted = element.group(2);
        String content =
                ESCAPE.matcher(unquoted != null ? unquoted : element.group(1)).replaceAll("$1");
        return "null".equalsIgnoreCase(unquoted) ? null : elementType.input(content, zone, style);
    }

    private void requireRectangular(boolean condition) {
        in.require(condition, "Multidimensional arrays must have sub-arrays with matching dimensions.");
    }
}

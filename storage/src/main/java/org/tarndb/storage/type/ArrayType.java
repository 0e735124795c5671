package org.tarndb.storage.type;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A one-dimensional array type. Subscripts start at 1, except in the vectors of the system catalogs and in TG_ARGV. */
final class ArrayType extends NestedType {
    /** A quoted or an unquoted element. Possessive quantifiers keep the matcher from recursing. */
    private static final Pattern ELEMENT = Pattern.compile(
            "\\G\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|((?:\\s*+(?:[^\\s\"\\\\{},]++|\\\\.))++))\\s*+(,|}\\z)",
            Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);
    private static final Pattern BOUNDS = Pattern.compile("(?:\\[[-+\\d:]+])++\\s*=");

    private static final int VALUE = 1;
    private static final int NULL = 2;

    private final SqlType element;

    private final boolean isVector;

    ArrayType(SqlType element) {
        this(element, false);
    }

    private ArrayType(SqlType element, boolean isVector) {
        super(TypeKind.ARRAY);
        this.isVector = isVector;
        if (element.kind() == TypeKind.ARRAY) {
            throw multidimensional();
        }
        this.element = element;
    }

    static SqlType vector(SqlType element) {
        return new ArrayType(element, true);
    }

    @Override
    public int lowerBound() {
        return isVector ? 0 : 1;
    }

    @Override
    public SqlType element() {
        return element;
    }

    @Override
    SqlType typeAt(int position) {
        return element;
    }

    @Override
    Stream<SqlType> children() {
        return Stream.of(element);
    }

    @Override
    Object identity() {
        return isVector ? List.of(element) : element;
    }

    @Override
    public SqlType unconstrained() {
        return array(element.unconstrained());
    }

    @Override
    Object input(String text, ZoneId zone) {
        String body = afterOpeningBrace(text.strip());
        ArrayBuilder values = new ArrayBuilder(element);
        Matcher matcher = ELEMENT.matcher(body);
        boolean more = !body.equals("}");
        while (more) {
            if (!matcher.find()) {
                throw malformed(text);
            }
            String unquoted = matcher.group(2);
            String content = ESCAPE.matcher(unquoted != null ? unquoted : matcher.group(1))
                    .replaceAll("$1");
            values.add("null".equalsIgnoreCase(unquoted) ? null : element.input(content, zone));
            more = matcher.group(3).equals(",");
        }
        return values.elements();
    }

    private static String afterOpeningBrace(String text) {
        if (BOUNDS.matcher(text).lookingAt()) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "explicit array bounds are not supported");
        }
        if (!text.startsWith("{")) {
            throw malformed(text).withDetail("Array value must start with \"{\".");
        }
        String body = text.replaceFirst("\\{\\s*", "");
        if (body.startsWith("{")) {
            throw multidimensional();
        }
        return body;
    }

    @Override
    public String format(Object value, ZoneId zone) {
        String bounds = isVector ? "[0:" + (elements(value).size() - 1) + "]=" : "";
        StringJoiner text = isCatalogVector() ? new StringJoiner(" ") : new StringJoiner(",", bounds + "{", "}");
        for (Object item : elements(value)) {
            text.add(item == null ? "NULL" : quote(element.format(item, zone)));
        }
        return text.toString();
    }

    private boolean isCatalogVector() {
        return isVector && element.kind().isInteger();
    }

    private static String quote(String text) {
        return text.equalsIgnoreCase("null") || needsQuotes(text, "{},\"\\")
                ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                : text;
    }

    @Override
    boolean canConvert(SqlType from) {
        return from.kind() == kind() && Casts.exists(from.element(), element);
    }

    @Override
    boolean includes(SqlType other) {
        return other.kind() == kind() && Casts.isIdentity(other.element(), element);
    }

    @Override
    byte[] write(Object value, boolean asKey) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int position = 0;
        for (Object element : elements(value)) {
            SqlType type = typeAt(position++);
            out.write(element == null ? NULL : VALUE);
            if (element != null) {
                byte[] bytes = asKey ? type.encodeKey(element) : type.encode(element);
                if (type.width() > 0) {
                    out.writeBytes(bytes);
                } else {
                    Encodings.writeDelimited(out, bytes);
                }
            }
        }
        return out.toByteArray();
    }

    @Override
    List<@Nullable Object> read(ByteBuffer in, boolean asKey) {
        List<@Nullable Object> elements = new ArrayList<>();
        while (in.hasRemaining()) {
            elements.add(in.get() == NULL ? null : readElement(in, typeAt(elements.size()), asKey));
        }
        return elements;
    }

    private static Object readElement(ByteBuffer in, SqlType type, boolean asKey) {
        byte[] bytes;
        if (type.width() > 0) {
            bytes = new byte[asKey ? type.keyWidth() : type.width()];
            in.get(bytes);
        } else {
            bytes = Encodings.readDelimited(in);
        }
        return asKey ? type.decodeKey(bytes) : type.decode(bytes, 0, bytes.length);
    }

    @Override
    public String shortName() {
        return isCatalogVector() ? toString() : "_" + element.shortName();
    }

    @Override
    public String toString() {
        return isCatalogVector() ? element.shortName() + "vector" : element + "[]";
    }

    private static TarnException malformed(String text) {
        return new TarnException(
                ErrorCode.INVALID_TEXT_REPRESENTATION, "malformed array literal: " + Casts.quote(text));
    }

    private static TarnException multidimensional() {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "multidimensional arrays are not supported");
    }
}

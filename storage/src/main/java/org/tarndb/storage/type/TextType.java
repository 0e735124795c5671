package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The TEXT and VARCHAR types, and the base of other types that hold strings. This class sorts by code point. */
class TextType extends SqlType {
    final Collation collation;

    /** The scale is the position among the standard collations, or -1. */
    TextType(TypeKind kind, int length, Collation collation) {
        super(kind, length, Collation.STANDARD.indexOf(collation));
        this.collation = collation;
    }

    /** Creates a type without a collation, whose scale distinguishes it from other types of its kind. */
    TextType(TypeKind kind, int code) {
        super(kind, UNSPECIFIED, code);
        this.collation = Collation.DEFAULT;
    }

    static TextType of(TypeKind kind, int length, Collation collation) {
        // With a more specific type, the bytecode verifier would load every subclass.
        Object type = !collation.sortsByCodePoint()
                ? (Object) new CollatedType(kind, length, collation)
                : kind == TypeKind.CHAR
                        ? (Object) new CharType(length, collation)
                        : new TextType(kind, length, collation);
        return (TextType) type;
    }

    @Override
    @Nullable
    Object identity() {
        return scale() < 0 ? collation : null;
    }

    @Override
    public SqlType unconstrained() {
        return isName() ? this : super.unconstrained();
    }

    @Override
    Object input(String text, ZoneId zone) {
        return text;
    }

    @Override
    public final boolean storesAscii(int length) {
        return precision() == UNSPECIFIED
                ? kind() == TypeKind.TEXT || kind() == TypeKind.VARCHAR
                : kind() == TypeKind.VARCHAR && length <= precision();
    }

    @Override
    boolean canConvert(SqlType from) {
        return true;
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        if (equals(BYTE_CHAR) && from.equals(INTEGER)) {
            long code = (Long) value;
            if (code != (byte) code) {
                throw Numbers.outOfRange(value, this);
            }
            return byteText((byte) code);
        }
        if (from.kind() == TypeKind.CHAR && kind() != TypeKind.CHAR) {
            return stripPadding((String) value);
        }
        return (value instanceof Boolean || value instanceof Inet) && !isName()
                ? value.toString()
                : from.format(value, zone);
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        String text = (String) value;
        if (isName() && precision() == 1) {
            return text.isEmpty() ? text : byteText(firstByte(text));
        }
        if (isName()) {
            return Utf8.truncate(text, precision());
        }
        if (precision() == UNSPECIFIED || text.length() <= precision()) {
            return text;
        }
        int length = text.codePointCount(0, text.length());
        int end = text.offsetByCodePoints(0, Math.min(length, precision()));
        if (!truncate && stripPadding(text).length() > end) {
            throw new TarnException(ErrorCode.STRING_TOO_LONG, "value too long for type " + this)
                    .withDetail("The value " + Casts.quote(text) + " has " + length + " characters.");
        }
        return text.substring(0, end);
    }

    /** Returns the value of a {@code "char"}, whose text form is an octal escape unless it is ASCII. */
    static byte firstByte(String text) {
        if (text.length() == 4 && text.matches("\\\\[0-3][0-7]{2}")) {
            return (byte) Integer.parseInt(text.substring(1), 8);
        }
        return text.isEmpty() ? 0 : Utf8.encode(text)[0];
    }

    private static String byteText(byte code) {
        return code == 0 ? "" : code > 0 ? Character.toString(code) : "\\" + Integer.toOctalString(code & 0xFF);
    }

    @Override
    public byte[] send(Object value) {
        return equals(BYTE_CHAR) ? new byte[] {firstByte((String) value)} : super.send(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        return equals(BYTE_CHAR) ? byteText(data.get()) : super.receive(data);
    }

    @Override
    public String shortName() {
        return !isName() ? super.shortName() : precision() == 1 ? "char" : "name";
    }

    /** Returns whether this is {@code name} or {@code "char"}. */
    private boolean isName() {
        return kind() == TypeKind.TEXT && precision() != UNSPECIFIED;
    }

    @Override
    public String toString() {
        return !isName() ? super.toString() : precision() == 1 ? "\"char\"" : "name";
    }

    static String stripPadding(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }

    @Override
    boolean includes(SqlType other) {
        return (other.kind() == TypeKind.TEXT || other.kind() == TypeKind.VARCHAR)
                && hasPrecisionOf(other)
                && !isName();
    }

    @Override
    public int compare(Object left, Object right) {
        String a = (String) left;
        String b = (String) right;
        int end = Math.min(a.length(), b.length());
        for (int i = 0; i < end; i++) {
            char x = a.charAt(i);
            char y = b.charAt(i);
            if (x != y) {
                // Surrogates encode supplementary code points, which sort after all other characters.
                int order = Boolean.compare(Character.isSurrogate(x), Character.isSurrogate(y));
                return order != 0 ? order : Character.compare(x, y);
            }
        }
        return Integer.compare(a.length(), b.length());
    }

    /** Counts one byte for each character of a Latin-1 string and otherwise two, as the JVM stores them. */
    @Override
    public final long heapBytes(Object value) {
        String text = (String) value;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return 2 * (OBJECT_BYTES + text.length());
            }
        }
        return 2 * OBJECT_BYTES + text.length();
    }

    @Override
    public final byte[] encode(Object value) {
        return Utf8.encode((String) value);
    }

    @Override
    public final Object decode(byte[] bytes, int from, int to) {
        return Utf8.decode(bytes, from, to - from);
    }
}

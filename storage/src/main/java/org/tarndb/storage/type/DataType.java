package org.tarndb.storage.type;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A scalar type that an extension adds. Only the name and the text form are required: by default, values are stored,
 * sent and ordered as their text. Implementations are thread-safe, and their values are immutable and never null.
 *
 * <p>Files contain the results of {@link #encode} and {@link #sortKey}, so these can never change.
 */
public interface DataType {

    /** The places where a cast is applied. Each includes the later ones. */
    enum CastContext {
        IMPLICIT,
        ASSIGNMENT,
        EXPLICIT
    }

    /** An immutable conversion from or to another type without modifiers. It never receives or returns null. */
    record Cast(SqlType other, CastContext context, UnaryOperator<Object> function) {}

    /** The state of {@code sum} or {@code avg} for one group. Not thread-safe. */
    interface Total {
        void add(Object value);

        /** Returns the result so far. At least one value has been added. */
        Object result();
    }

    /** Returns the SQL name in lower case. */
    String name();

    /** Returns the class of the values. The JDBC driver also accepts its instances as parameters. */
    Class<?> javaClass();

    /** Converts text to a value. An {@link IllegalArgumentException} is reported as invalid input syntax. */
    Object parse(String text);

    /**
     * Converts text to a value in a cast that can be canceled. Override it if parsing can take long.
     *
     * @param poll a cheap check to run in every step, which throws if the statement was canceled
     */
    default Object parse(String text, Runnable poll) {
        return parse(text);
    }

    /** Returns the text of any instance of {@link #javaClass}, in a form that {@link #parse} accepts. */
    default String format(Object value) {
        return value.toString();
    }

    /** Returns the object that JDBC getters return for a value. */
    default Object toJava(Object value) {
        return value;
    }

    /** Returns the class of the results of {@link #toJava}. */
    default Class<?> jdbcClass() {
        return javaClass();
    }

    /** Validates the numbers in a type name such as {@code vector(3)}, and returns the modifier, which is not negative. */
    default int modifier(List<Integer> written) {
        throw new TarnException(ErrorCode.SYNTAX_ERROR, "type modifier is not allowed for type \"" + name() + "\"");
    }

    /** Throws a {@link TarnException} unless a value satisfies a {@link #modifier}. */
    default void check(Object value, int modifier) {}

    /** Returns the form of a value in stored rows and in the binary wire format. */
    default byte[] encode(Object value) {
        return Utf8.encode(format(value));
    }

    /** Reverses {@link #encode}. By default, {@link #receive} relies on it to throw for invalid bytes. */
    default Object decode(byte[] bytes) {
        return parse(Utf8.decode(bytes, 0, bytes.length));
    }

    /** Decodes bytes from a client, and throws a {@link TarnException} if they are invalid. */
    default Object receive(byte[] bytes) {
        Object value;
        try {
            value = decode(bytes);
        } catch (RuntimeException e) {
            throw new TarnException(
                    ErrorCode.INVALID_BINARY_REPRESENTATION, "incorrect binary data format for type " + name(), e);
        }
        // Decoding replaces malformed UTF-8, which a client must not send.
        String text = format(value);
        if (text.contains("\0")
                || (text.contains("\uFFFD")
                        && !new String(bytes, StandardCharsets.ISO_8859_1).contains("\u00EF\u00BF\u00BD"))) {
            throw new TarnException(
                    ErrorCode.CHARACTER_NOT_IN_REPERTOIRE, "invalid byte sequence for encoding \"UTF8\"");
        }
        return value;
    }

    /** Returns the bytes whose unsigned order defines equality and the sort order. */
    default byte[] sortKey(Object value) {
        return encode(value);
    }

    /** Returns any value that has a {@link #sortKey}. */
    default Object fromSortKey(byte[] key) {
        return decode(key);
    }

    /** Compares the sort keys of two values. An override can only be faster. */
    default int compare(Object a, Object b) {
        return Arrays.compareUnsigned(sortKey(a), sortKey(b));
    }

    /** Estimates the heap size of a value. */
    default long heapBytes(Object value) {
        return 2 * (SqlType.OBJECT_BYTES + format(value).length());
    }

    /**
     * Returns whether the values are strings that convert implicitly to {@code text} and {@code varchar}. Any value can
     * be assigned to such a type.
     */
    default boolean isString() {
        return false;
    }

    /** Returns an empty state. Required if the extension declares {@code sum} or {@code avg} for this type. */
    default Total newTotal(boolean average) {
        throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "values of type " + name() + " cannot be added");
    }

    /** Returns the casts to other types. Without one, a value converts to the string types on assignment. */
    default List<Cast> castsTo() {
        return List.of();
    }

    /** Returns the casts from other types. Without one, a string converts explicitly. */
    default List<Cast> castsFrom() {
        return List.of();
    }
}

package org.tarndb.storage.type;

import java.util.Comparator;
import java.util.List;

/**
 * The rules for case conversion and character classes of a string type. They do not affect comparisons. Later constants
 * take precedence. The type's scale holds the ordinal.
 */
@SuppressWarnings("EnumOrdinal")
public enum Collation {
    /** Unicode rules. */
    DEFAULT,
    /** ASCII rules. */
    C,
    /** Unicode rules that a COLLATE clause in an expression requests. */
    EXPLICIT_DEFAULT;

    /** Returns the collation of a string or string array type, or DEFAULT for any other type. */
    public static Collation of(SqlType type) {
        SqlType base = type.baseType();
        return base.equals(SqlType.NAME) ? C : base.kind().isCharacter() ? values()[base.scale()] : DEFAULT;
    }

    /** Returns the collation of an operation on values of the given types. */
    public static Collation of(List<SqlType> types) {
        return types.stream().map(Collation::of).max(Comparator.naturalOrder()).orElse(DEFAULT);
    }

    /** Converts to lower case one code point at a time. {@link String#toLowerCase} also considers the context. */
    public static String lower(String text) {
        StringBuilder result = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            result.appendCodePoint(Character.toLowerCase(text.codePointAt(i)));
        }
        return result.toString();
    }

    /** Returns a string or string array type with this collation. Returns any other type unchanged. */
    public SqlType applyTo(SqlType type) {
        if (of(type) == this || !type.baseType().kind().isCharacter()) {
            return type;
        }
        if (type.kind() == TypeKind.ARRAY) {
            return SqlType.array(applyTo(type.element()));
        }
        return SqlType.of(
                type.kind(), type.kind() == TypeKind.TEXT ? SqlType.UNSPECIFIED : type.precision(), ordinal());
    }

    /** Like {@link #applyTo}, but keeps the type's own collation if that takes precedence. */
    public SqlType passTo(SqlType type) {
        return compareTo(of(type)) > 0
                        && !type.baseType().equals(SqlType.NAME)
                        && !type.baseType().equals(SqlType.BYTE_CHAR)
                ? applyTo(type)
                : type;
    }
}

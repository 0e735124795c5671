package org.tarndb.storage.type;

import java.util.List;
import java.util.stream.Stream;
import org.tarndb.storage.pattern.Unicode;

/**
 * The rules for case conversion and character classes of a string type. They do not affect comparisons. The
 * type's scale holds the ordinal.
 */
@SuppressWarnings("EnumOrdinal")
public enum Collation {
    /** Unicode rules. */
    DEFAULT("default", 100, 0),
    /** ASCII rules. */
    C("C", 950, 2),
    /** The default rules that a COLLATE clause in an expression requests. */
    EXPLICIT_DEFAULT("default", 100, 5),
    /** The same rules as {@link #C}. */
    POSIX("POSIX", 951, 3),
    /** The same rules as {@link #C}. */
    UCS_BASIC("ucs_basic", 962, 4),
    /** The same rules as {@link #DEFAULT}. */
    PG_C_UTF8("pg_c_utf8", 811, 1),
    /** The rules of {@link #PG_C_UTF8} that a COLLATE clause in an expression requests. */
    EXPLICIT_PG_C_UTF8("pg_c_utf8", 811, 6);

    private static final Collation[] ALL = values();

    private final String sqlName;
    private final long oid;
    private final int precedence;

    Collation(String sqlName, long oid, int precedence) {
        this.sqlName = sqlName;
        this.oid = oid;
        this.precedence = precedence;
    }

    /** Returns the collation that a column or an index declares with an SQL name. */
    public static Collation named(String name) {
        return Stream.of(values())
                .filter(collation -> collation.sqlName.equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the variant for a COLLATE clause in an expression, which overrides the collations of columns. */
    public Collation explicit() {
        return this == DEFAULT ? EXPLICIT_DEFAULT : this == PG_C_UTF8 ? EXPLICIT_PG_C_UTF8 : this;
    }

    public String sqlName() {
        return sqlName;
    }

    public long oid() {
        return oid;
    }

    public boolean isAscii() {
        return this == C || this == POSIX || this == UCS_BASIC;
    }

    public boolean isDefault() {
        return this == DEFAULT || this == EXPLICIT_DEFAULT;
    }

    static boolean exists(int ordinal) {
        return ordinal < ALL.length;
    }

    /** Returns the collation of a string or string array type, or DEFAULT for any other type. */
    public static Collation of(SqlType type) {
        SqlType base = type.baseType();
        return base.equals(SqlType.NAME) ? C : base.kind().isCharacter() ? ALL[base.scale()] : DEFAULT;
    }

    /** Returns the collation of an operation on values of the given types. */
    public static Collation of(List<SqlType> types) {
        Collation strongest = DEFAULT;
        for (int i = 0; i < types.size(); i++) {
            Collation next = of(types.get(i));
            strongest = next.precedence > strongest.precedence ? next : strongest;
        }
        return strongest;
    }

    /** Converts to lower case one code point at a time. {@link String#toLowerCase} also considers the context. */
    public static String lower(String text) {
        StringBuilder result = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            result.appendCodePoint(Unicode.toLowerCase(text.codePointAt(i)));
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
        return precedence > of(type).precedence
                        && !type.baseType().equals(SqlType.NAME)
                        && !type.baseType().equals(SqlType.BYTE_CHAR)
                ? applyTo(type)
                : type;
    }
}

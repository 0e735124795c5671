package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.pattern.Unicode;

/**
 * The rules for the order, equality and case conversion of strings. A collation is part of a string type, so whatever
 * compares or encodes the values of a type follows it. See docs/internals/query-processing.md.
 *
 * @param provider {@code pg_collation.collprovider}. All but {@link #ICU} sort by code point.
 * @param rules the tailoring of an ICU locale, or the empty string
 * @param version the version of the ICU collator with which the keys of a column or an index were built
 * @param explicit whether a COLLATE clause in an expression has requested the collation. No column has such a type.
 */
public record Collation(
        @Stored(1) long oid,
        @Stored(2) String schema,
        @Stored(3) String name,
        @Stored(4) String provider,
        @Stored(5) String locale,
        @Stored(6) String rules,
        @Stored(7) boolean nondeterministic,
        @Stored(8) String version,
        @Stored(9) boolean explicit) {
    public static final String ICU = "i";

    private static final String SYSTEM_SCHEMA = "pg_catalog";
    private static final String ICU_SUFFIX = "-x-icu";

    /** Code point order with Unicode's case conversion, unless the database has {@linkplain #ofDatabase a locale}. */
    public static final Collation DEFAULT = builtIn(100, "default", "d", "");

    /** Code point order with the case conversion and character classes of ASCII. */
    public static final Collation C = builtIn(950, "C", "c", "C");

    /** The C library's name for the rules of {@code pg_c_utf8}. */
    private static final Collation C_UTF8 = builtIn((1 << 30) - 1, "C.utf8", "c", "C.utf8");

    private static final Collation UNICODE = builtIn(963, "unicode", ICU, "und");

    /** The result of combining different collations of columns. Whatever needs a collation then fails. */
    public static final Collation INDETERMINATE = builtIn(0, "", "", "");

    /** The collations that need no provider. Files store the position. */
    public static final List<Collation> STANDARD = List.of(
            DEFAULT,
            C,
            DEFAULT.withExplicit(true),
            builtIn(951, "POSIX", "c", "POSIX"),
            builtIn(962, "ucs_basic", "b", "C"),
            builtIn(811, "pg_c_utf8", "b", "C.UTF-8"));

    private static final class ProviderHolder {
        static final @Nullable CollationProvider PROVIDER = ServiceLoader.load(
                        CollationProvider.class, CollationProvider.class.getClassLoader())
                .findFirst()
                .orElse(null);
    }

    private static Collation builtIn(long oid, String name, String provider, String locale) {
        return new Collation(oid, SYSTEM_SCHEMA, name, provider, locale, "", false, "", false);
    }

    /** Returns the predefined collation of an ICU locale, without a version. Its OID is a hash of its name. */
    private static Collation predefined(String locale) {
        return builtIn((1 << 30) + Math.floorMod(locale.hashCode(), 1 << 29), locale + ICU_SUFFIX, ICU, locale);
    }

    /** Returns the collations of {@code pg_catalog}. Those of ICU have no version, and need the provider. */
    public static List<Collation> builtIns() {
        List<Collation> all = new ArrayList<>(STANDARD);
        all.removeIf(Collation::explicit);
        all.add(C_UTF8);
        if (ProviderHolder.PROVIDER != null) {
            all.add(UNICODE);
            ProviderHolder.PROVIDER.locales().forEach(locale -> all.add(predefined(locale)));
        }
        return all;
    }

    /** Returns a collation of {@code pg_catalog}, or null. Throws FEATURE_NOT_SUPPORTED if its provider is missing. */
    public static @Nullable Collation builtIn(String name) {
        for (Collation standard : STANDARD) {
            if (standard.name.equals(name)) {
                return standard;
            }
        }
        if (name.equals(C_UTF8.name)) {
            return C_UTF8;
        } else if (name.equals(UNICODE.name)) {
            return UNICODE.current();
        }
        String locale = name.endsWith(ICU_SUFFIX) ? name.substring(0, name.length() - ICU_SUFFIX.length()) : null;
        return locale != null && icu().locales().contains(locale)
                ? predefined(locale).current()
                : null;
    }

    /** Returns the default collation of a database with an ICU locale, the locale C, or none if it is null. */
    public static Collation ofDatabase(@Nullable String locale) {
        return locale == null
                ? DEFAULT
                : builtIn(DEFAULT.oid, DEFAULT.name, locale.equals(C.locale) ? "b" : ICU, locale)
                        .current();
    }

    /** Returns the provider of ICU collations. Throws FEATURE_NOT_SUPPORTED if the class path lacks it. */
    public static CollationProvider icu() {
        if (ProviderHolder.PROVIDER == null) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "ICU collations need org.tarndb:tarn-icu")
                    .withHint("Add that dependency to the class path.");
        }
        return ProviderHolder.PROVIDER;
    }

    /** Returns a copy with the version of the collator on the class path. */
    public Collation current() {
        String actual = isIcu() ? icu().open(locale, rules).version() : version;
        return new Collation(oid, schema, name, provider, locale, rules, nondeterministic, actual, explicit);
    }

    /** Returns {@code pg_collation.collversion}. A predefined collation always has the current version. */
    public @Nullable String reportedVersion() {
        return isIcu() ? (isUserDefined() ? this : current()).version : provider.equals("b") ? "1" : null;
    }

    /** Returns whether keys with this collation were built by another version of the collator. */
    public boolean isOutdated() {
        return isIcu() && !current().version.equals(version);
    }

    /**
     * Returns the collator of a collation that does not {@linkplain #sortsByCodePoint sort by code point}.
     *
     * @throws TarnException INDETERMINATE_COLLATION, or COLLATION_VERSION_MISMATCH
     */
    public CollationProvider.Collator collator() {
        if (isIndeterminate()) {
            throw new TarnException(ErrorCode.INDETERMINATE_COLLATION, "could not determine which collation to use")
                    .withHint("Use the COLLATE clause to set the collation explicitly.");
        }
        CollationProvider.Collator collator = icu().open(locale, rules);
        if (!collator.version().equals(version)) {
            throw new TarnException(
                            ErrorCode.COLLATION_VERSION_MISMATCH, "collation \"" + name + "\" has a version mismatch")
                    .withDetail("A column or index was created with version " + version
                            + ", but the class path provides version " + collator.version() + ".")
                    .withHint("Dump and restore the database, or use the earlier release of ICU4J.");
        }
        return collator;
    }

    public Collation withName(long newOid, String newSchema, String newName) {
        return new Collation(newOid, newSchema, newName, provider, locale, rules, nondeterministic, version, explicit);
    }

    public Collation withExplicit(boolean changed) {
        return changed == explicit
                ? this
                : new Collation(oid, schema, name, provider, locale, rules, nondeterministic, version, changed);
    }

    public boolean isIcu() {
        return provider.equals(ICU);
    }

    public boolean hasLocale() {
        return !locale.isEmpty();
    }

    public boolean isAscii() {
        return !isIcu() && (locale.equals("C") || locale.equals("POSIX"));
    }

    /** Returns whether this is {@link #DEFAULT} or the collation of a database. */
    public boolean isDefault() {
        return oid == DEFAULT.oid;
    }

    public boolean isUserDefined() {
        return !schema.equals(SYSTEM_SCHEMA);
    }

    public boolean isIndeterminate() {
        return oid == INDETERMINATE.oid;
    }

    public boolean sortsByCodePoint() {
        return this == DEFAULT || (!isIcu() && !isIndeterminate());
    }

    /** Returns whether only identical strings are equal. */
    public boolean isDeterministic() {
        return !nondeterministic && !isIndeterminate();
    }

    /** Returns an unnamed collation that is equal for all collations with this one's order. */
    Collation order() {
        return sortsByCodePoint()
                ? DEFAULT
                : isIcu() ? withName(1, SYSTEM_SCHEMA, locale).withExplicit(false) : this;
    }

    public boolean hasOrderOf(Collation other) {
        return sortsByCodePoint() ? other.sortsByCodePoint() : order().equals(other.order());
    }

    public boolean hasEqualityOf(Collation other) {
        return isDeterministic() ? other.isDeterministic() : hasOrderOf(other);
    }

    /** Returns whether two types have collations with the same order. That is true if they are not strings. */
    public static boolean haveSameOrder(SqlType a, SqlType b) {
        return of(a).hasOrderOf(of(b));
    }

    /** Returns the collation of a string or string array type, or DEFAULT for any other type. */
    public static Collation of(SqlType type) {
        return type.baseType() instanceof TextType text ? (text.equals(SqlType.NAME) ? C : text.collation) : DEFAULT;
    }

    /** Returns the collation of an operation. Throws COLLATION_MISMATCH if two COLLATE clauses conflict. */
    public static Collation of(List<SqlType> types) {
        Collation result = DEFAULT;
        for (int i = 0; i < types.size(); i++) {
            Collation next = of(types.get(i));
            if (result.explicit && next.explicit && result.oid != next.oid) {
                throw new TarnException(
                        ErrorCode.COLLATION_MISMATCH,
                        "collation mismatch between explicit collations \"" + result.name + "\" and \"" + next.name
                                + "\"");
            }
            result = result.combine(next);
        }
        return result;
    }

    /** Returns the collation of an operation on two values, following section 23.2.1 of the PostgreSQL manual. */
    public Collation combine(Collation other) {
        if (other == this) {
            return this;
        }
        return other.strength() > strength()
                ? other
                : other.strength() < strength() || oid == other.oid ? this : INDETERMINATE;
    }

    private int strength() {
        return explicit ? 4 : isIndeterminate() ? 3 : !isDefault() ? 2 : hasLocale() ? 1 : 0;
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
        if (of(type).equals(this) || !type.baseType().kind().isCharacter()) {
            return type;
        }
        if (type.kind() == TypeKind.ARRAY) {
            return SqlType.array(applyTo(type.element()));
        }
        return TextType.of(type.kind(), type.kind() == TypeKind.TEXT ? SqlType.UNSPECIFIED : type.precision(), this);
    }

    /** Like {@link #applyTo}, but keeps the type's own collation unless this one takes precedence. */
    public SqlType passTo(SqlType type) {
        return strength() > of(type).strength()
                        && !type.baseType().equals(SqlType.NAME)
                        && !type.baseType().equals(SqlType.BYTE_CHAR)
                ? applyTo(type)
                : type;
    }

    /** Returns a type as a column has it, whose collation no longer overrides others. */
    public static SqlType implicit(SqlType type) {
        return of(type).withExplicit(false).applyTo(type);
    }

    /** Hashes only the name, because few collations share one. */
    @Override
    public int hashCode() {
        return name.hashCode();
    }
}

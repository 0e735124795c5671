package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;

/** The names of the built-in types: those of PostgreSQL and the SQL standard, and those of {@code java.sql.Types}. */
public final class BuiltinTypes {
    /** The interval types. Files store positions in this list. */
    static final List<String> INTERVAL_NAMES = List.of(
            "interval",
            "interval year",
            "interval month",
            "interval day",
            "interval hour",
            "interval minute",
            "interval second",
            "interval year to month",
            "interval day to hour",
            "interval day to minute",
            "interval day to second",
            "interval hour to minute",
            "interval hour to second",
            "interval minute to second");

    private static final int MAX_CHAR_LENGTH = 10 << 20;
    private static final int REAL_BITS = 24;
    private static final int DOUBLE_BITS = 53;
    private static final Map<String, TypeKind> KINDS = new HashMap<>();
    /** The base types of the domains of {@code information_schema}. */
    private static final Map<String, SqlType> STANDARD_DOMAINS = Map.of(
            "sql_identifier",
            SqlType.NAME,
            "character_data",
            SqlType.VARCHAR,
            "yes_or_no",
            SqlType.varchar(3),
            "cardinal_number",
            SqlType.INTEGER);

    private static final LazyPattern MODIFIERS = new LazyPattern(" ?\\((\\d{1,9})(?:, ?(-?\\d{1,9}))?\\)");
    /** The PostgreSQL types that Tarn lacks, each with its OID and that of its array type. */
    private static final Map<String, List<Integer>> UNSUPPORTED = Map.ofEntries(
            Map.entry("lseg", List.of(601, 1018)),
            Map.entry("path", List.of(602, 1019)),
            Map.entry("box", List.of(603, 1020)),
            Map.entry("polygon", List.of(604, 1027)),
            Map.entry("line", List.of(628, 629)),
            Map.entry("circle", List.of(718, 719)),
            Map.entry("xml", List.of(142, 143)));

    static {
        for (TypeKind kind : TypeKind.values()) {
            if (kind.oid != 0 && kind != TypeKind.ROW && kind != TypeKind.UNKNOWN) {
                define(kind, kind.sqlName(), kind.shortName());
            }
        }
        define(TypeKind.SMALLINT, "tinyint");
        define(TypeKind.INTEGER, "int");
        define(TypeKind.BIGINT, "oid");
        define(TypeKind.DECIMAL, "decimal", "dec");
        define(TypeKind.DOUBLE_PRECISION, "double", "float");
        define(TypeKind.CHAR, "char", "nchar", "national char", "national character");
        define(
                TypeKind.VARCHAR,
                "char varying",
                "nvarchar",
                "nchar varying",
                "national char varying",
                "national character varying");
        define(
                TypeKind.TEXT,
                "name",
                "string",
                "longvarchar",
                "longnvarchar",
                "clob",
                "nclob",
                "char large object",
                "character large object");
        define(TypeKind.BYTEA, "binary", "varbinary", "binary varying", "longvarbinary", "blob", "binary large object");
        define(TypeKind.TIME_WITH_TIME_ZONE, "time_with_timezone");
        define(TypeKind.TIMESTAMP_WITH_TIME_ZONE, "timestamp_with_timezone");
        define(TypeKind.INTERVAL, INTERVAL_NAMES.toArray(new String[0]));
    }

    private BuiltinTypes() {}

    private static void define(TypeKind kind, String... aliases) {
        for (String alias : aliases) {
            KINDS.put(alias, kind);
        }
    }

    /** Returns all names and aliases. */
    public static Set<String> names() {
        return Collections.unmodifiableSet(KINDS.keySet());
    }

    /** Returns whether a name denotes a built-in type, or its array as {@code _int4} does. Such a name hides others. */
    public static boolean hasName(String name) {
        return KINDS.containsKey(name)
                || (name.startsWith("_")
                        && TypeOids.entries().stream()
                                .anyMatch(type -> name.equals("_" + type.name()) && KINDS.containsKey(type.name())));
    }

    /** Returns the scalar types that a column can have, without modifiers. */
    public static List<SqlType> all() {
        return KINDS.values().stream()
                .distinct()
                .sorted()
                .map(SqlType::of)
                .filter(type -> !type.isPseudoType())
                .toList();
    }

    /** Parses a type as {@link SqlType#toString} prints it, ignoring case. Otherwise behaves like {@link #find}. */
    public static @Nullable SqlType parse(String text) {
        if (text.endsWith("[]")) {
            return arrayOf(parse(text.replace("[]", "")));
        }
        Matcher matcher = MODIFIERS.matcher(text.toLowerCase(Locale.ROOT));
        List<Integer> modifiers = matcher.find()
                ? Stream.of(matcher.group(1), matcher.group(2))
                        .filter(Objects::nonNull)
                        .map(Integer::valueOf)
                        .toList()
                : List.of();
        return find(matcher.replaceFirst(""), modifiers);
    }

    /**
     * Returns the type with a name, or null if there is none.
     *
     * @param name the name in lower case, with single spaces between its words
     * @throws TarnException FEATURE_NOT_SUPPORTED for a PostgreSQL type that Tarn lacks; SYNTAX_ERROR or
     *     INVALID_PARAMETER_VALUE for invalid modifiers
     */
    public static @Nullable SqlType find(String name, List<Integer> modifiers) {
        if (name.startsWith("_") && KINDS.containsKey(name.substring(1))) {
            return arrayOf(find(name.substring(1), modifiers));
        }
        if (name.startsWith("information_schema.")) {
            return STANDARD_DOMAINS.get(name.substring(name.indexOf('.') + 1));
        }
        TypeKind kind = KINDS.get(name);
        if (kind == null) {
            for (OidAlias alias : OidAlias.values()) {
                if (alias.type().shortName().equals(name)) {
                    return alias.type();
                }
            }
            List<SqlType> others = new ArrayList<>(SystemType.NAMED);
            others.addAll(List.of(SqlType.BYTE_CHAR, SqlType.INT2VECTOR, SqlType.OIDVECTOR));
            for (SqlType other : others) {
                if (other.toString().equals(name)) {
                    return other;
                }
            }
            if (UNSUPPORTED.containsKey(name) || name.equals("sqlxml")) {
                throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "type " + name + " is not supported");
            }
            return null;
        }
        if (modifiers.isEmpty() && (name.equals("oid") || name.equals("name"))) {
            return name.equals("oid") ? SqlType.OID : SqlType.NAME;
        }
        if (modifiers.isEmpty()) {
            return SqlType.of(
                    kind,
                    kind == TypeKind.CHAR && !name.equals("bpchar") ? 1 : SqlType.UNSPECIFIED,
                    intervalFields(name));
        }
        if (kind == TypeKind.DECIMAL) {
            return numeric(modifiers);
        }
        SqlType type = modifiers.size() == 1 ? withPrecision(kind, name, modifiers.get(0)) : null;
        if (type == null) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "type modifier is not allowed for type \"" + name + "\"");
        }
        return type;
    }

    /** Returns the name of a PostgreSQL type or array type that Tarn lacks. */
    public static Optional<String> unsupportedName(long oid) {
        return UNSUPPORTED.entrySet().stream()
                .filter(type -> type.getValue().contains((int) oid))
                .map(type -> type.getKey() + (type.getValue().get(0) == oid ? "" : "[]"))
                .findAny();
    }

    private static @Nullable SqlType arrayOf(@Nullable SqlType element) {
        return element == null ? null : SqlType.array(element);
    }

    private static int intervalFields(String name) {
        return Math.max(0, INTERVAL_NAMES.indexOf(name));
    }

    private static @Nullable SqlType withPrecision(TypeKind kind, String name, int precision) {
        if (name.equals("float")) {
            return checkRange("precision for type float", precision, 1, DOUBLE_BITS) <= REAL_BITS
                    ? SqlType.REAL
                    : SqlType.DOUBLE;
        }
        if (kind.hasFractionalSeconds()) {
            int max = SqlType.MAX_TIME_PRECISION;
            return SqlType.of(
                    kind,
                    checkRange("precision for type " + name, Math.min(precision, max), 0, max),
                    intervalFields(name));
        }
        if (name.equals("text")
                || name.equals("bytea")
                || !(kind.isCharacter() || kind == TypeKind.BYTEA || kind.isBitString())) {
            return null;
        }
        int length = checkRange(
                "length for type " + name,
                precision,
                1,
                kind == TypeKind.CHAR || kind.isBitString() ? MAX_CHAR_LENGTH : SqlType.MAX_LENGTH);
        return SqlType.of(kind == TypeKind.TEXT ? TypeKind.VARCHAR : kind, length, 0);
    }

    private static SqlType numeric(List<Integer> modifiers) {
        checkRange("number of modifiers for type numeric", modifiers.size(), 1, 2);
        int precision = checkRange("precision for type numeric", modifiers.get(0), 1, SqlType.MAX_DECIMAL_PRECISION);
        int max = SqlType.MAX_DECIMAL_PRECISION;
        int scale = modifiers.size() == 2 ? checkRange("scale for type numeric", modifiers.get(1), -max, max) : 0;
        return SqlType.decimal(precision, scale);
    }

    private static int checkRange(String subject, int value, int min, int max) {
        if (value < min || value > max) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, subject + " must be between " + min + " and " + max);
        }
        return value;
    }
}

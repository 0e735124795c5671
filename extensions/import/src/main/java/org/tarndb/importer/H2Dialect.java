package org.tarndb.importer;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;

/** The translation of H2's names, types and expressions. Anything unknown is left for Tarn to reject. */
final class H2Dialect {
    /**
     * How to read the values of a type, and the ways to store them.
     *
     * @param checks the conditions on {@code %s} that enforce the limits which the new type lacks
     * @param losses the limits and conversions that are not carried over
     */
    record Type(Column.Reader reader, List<Mapping> mappings, List<String> checks, List<String> losses) {
        Type(Column.Reader reader, List<Mapping> mappings) {
            this(reader, mappings, List.of(), List.of());
        }

        Type checkedIf(boolean applies, String condition) {
            return applies ? new Type(reader, mappings, append(checks, condition), losses) : this;
        }

        Type losingIf(boolean applies, String loss) {
            return applies ? new Type(reader, mappings, checks, append(losses, loss)) : this;
        }

        private static List<String> append(List<String> list, String last) {
            return Stream.concat(list.stream(), Stream.of(last)).toList();
        }

        static Type of(Mapping mapping) {
            return of(List.of(mapping));
        }

        static Type of(List<Mapping> mappings) {
            Class<?> javaClass = mappings.get(0).javaClass();
            return new Type((rows, index) -> read(rows, index, javaClass), mappings);
        }
    }

    /** The lowest precision that a version of H2 gives to a computed column. */
    private static final int UNLIMITED_PRECISION = 65535;

    private static final String UNLIMITED_SCALE = "32767";
    private static final String ANY_INTERVAL = "interval has no limit on its fields and their precision";

    final Names names = new Names(H2Dialect::fold);

    /** Whether this is H2 1.x, which does not pad BINARY, and does not round a NUMERIC without a scale. */
    private final boolean isVersion1;

    H2Dialect(String version) {
        isVersion1 = version.startsWith("1.");
    }

    /** Converts a name in upper case to lower case, so that it still needs no quotes. */
    private static String fold(String name) {
        return name.equals(name.toUpperCase(Locale.ROOT)) ? name.toLowerCase(Locale.ROOT) : name;
    }

    String name(Tokens name) {
        String last = names.quoted(name.unquoted(name.size() - 1));
        String schema = name.size() == 1 ? "public" : names.quoted(name.unquoted(0));
        return schema.equals("public") ? last : schema + "." + last;
    }

    /** Returns a name with its schema, so that a built-in type such as {@code money} cannot hide it. */
    String typeName(Tokens name) {
        return (name.size() == 1 ? "public" : names.quoted(name.unquoted(0))) + "."
                + names.quoted(name.unquoted(name.size() - 1));
    }

    /** Returns a built-in type. H2 1.4 keeps the alias with which a column was declared. */
    Type type(Tokens type) {
        int array = type.list().lastIndexOf("ARRAY");
        if (array > 0 && array == type.find("ARRAY") && !type.is(0, "ENUM")) {
            Type element = type(type.slice(0, array));
            String cardinality = type.from(array + 1).toString().replaceAll("\\D", "");
            return new Type(
                            (rows, index) -> readArray(rows.getArray(index), element.reader),
                            element.mappings.stream().map(Mapping::array).toList(),
                            List.of(),
                            element.losses)
                    .losingIf(!element.checks.isEmpty(), "the elements are not limited to " + type.slice(0, array))
                    .checkedIf(cardinality.matches("\\d+"), "cardinality(%s) <= " + cardinality);
        }
        String name = type.toString().toUpperCase(Locale.ROOT).replaceAll(" \\(.*?\\)", "");
        Tokens arguments = type.inside(type.firstGroup());
        String size = arguments.get(0).matches("\\d{1,9}") ? "(" + arguments.get(0) + ")" : "";
        String digits = size.matches("\\([0-5]\\)") ? size : "";
        String timeDigits = size.isEmpty() && !isVersion1 ? "(0)" : digits;
        String length = size.replaceAll("[()]", "");
        boolean isPadded = name.equals("BINARY") && !isVersion1;
        return switch (name) {
            case "BOOLEAN", "BOOL", "BIT" -> Type.of(Mapping.BOOLEAN);
            case "TINYINT" -> Type.of(Mapping.BIGINT.as("smallint")).checkedIf(true, "%s BETWEEN -128 AND 127");
            case "SMALLINT", "INT2", "YEAR" -> Type.of(Mapping.BIGINT.as("smallint"));
            case "INTEGER", "INT", "INT4", "MEDIUMINT", "SIGNED", "SERIAL" -> Type.of(Mapping.BIGINT.as("integer"));
            case "BIGINT", "INT8", "LONG", "IDENTITY", "BIGSERIAL" -> Type.of(Mapping.BIGINT);
            case "REAL", "FLOAT4" -> Type.of(Mapping.exact("real", Float.class));
            case "DOUBLE", "DOUBLE PRECISION", "FLOAT8" -> Type.of(Mapping.DOUBLE);
            case "FLOAT" ->
                Type.of(size.matches("\\((1?\\d|2[0-4])\\)") ? Mapping.exact("real", Float.class) : Mapping.DOUBLE);
            case "NUMERIC", "DECIMAL", "DEC", "NUMBER" ->
                size.isEmpty() || Integer.parseInt(arguments.get(0)) >= UNLIMITED_PRECISION
                        ? Type.of(Mapping.SCALED_NUMERIC)
                                .losingIf(
                                        !isVersion1
                                                || arguments.size() > 2
                                                        && !arguments.get(2).equals(UNLIMITED_SCALE),
                                        "new values are not rounded to its scale")
                        : Type.of(List.of(
                                Mapping.decimal(
                                        Integer.parseInt(arguments.get(0)),
                                        arguments.size() > 2
                                                ? Integer.parseInt(arguments
                                                        .from(2)
                                                        .toString()
                                                        .replace(" ", ""))
                                                : 0),
                                Mapping.SCALED_NUMERIC.reported()));
            case "DECFLOAT" ->
                new Type(H2Dialect::readDecimalFloat, List.of(Mapping.NUMERIC))
                        .losingIf(!size.isEmpty(), "new values are not rounded to " + length + " digits");
            case "CHARACTER VARYING", "VARCHAR", "VARCHAR2", "NVARCHAR", "NVARCHAR2", "VARCHAR_CASESENSITIVE" ->
                Type.of(List.of(Mapping.TEXT.as("varchar" + size), Mapping.TEXT.reported()));
            case "VARCHAR_IGNORECASE" -> Type.of(Mapping.ignoringCase(Mapping.TEXT.as("varchar" + size)));
            case "CHARACTER", "CHAR", "NCHAR" ->
                Type.of(Mapping.of(
                        size.isEmpty() && name.equals("CHAR") ? "bpchar" : "char" + size,
                        String.class,
                        H2Dialect::unpad));
            case "CHARACTER LARGE OBJECT",
                    "CLOB",
                    "NCLOB",
                    "TEXT",
                    "NTEXT",
                    "TINYTEXT",
                    "MEDIUMTEXT",
                    "LONGTEXT",
                    "LONGVARCHAR" -> Type.of(Mapping.TEXT).checkedIf(!size.isEmpty(), "char_length(%s) <= " + length);
            case "BINARY",
                    "BINARY VARYING",
                    "BINARY LARGE OBJECT",
                    "VARBINARY",
                    "LONGVARBINARY",
                    "RAW",
                    "BYTEA",
                    "BLOB",
                    "TINYBLOB",
                    "MEDIUMBLOB",
                    "LONGBLOB",
                    "IMAGE",
                    "OID",
                    // The bytes of objects are never deserialized.
                    "JAVA_OBJECT",
                    "OTHER",
                    "OBJECT" ->
                Type.of(Mapping.BYTEA)
                        .checkedIf(
                                isPadded || !size.isEmpty(), "octet_length(%s) <= " + (size.isEmpty() ? "1" : length))
                        .losingIf(isPadded, "new values are not padded with zeros");
            case "UUID" -> Type.of(Mapping.exact("uuid", UUID.class));
            case "JSON" ->
                Type.of(Mapping.TEXT.as("json")).checkedIf(!size.isEmpty(), "octet_length(%s::text) <= " + length);
            case "DATE" -> Type.of(Mapping.exact("date", LocalDate.class));
            case "TIME", "TIME WITHOUT TIME ZONE" -> Type.of(Mapping.time("time" + timeDigits, LocalTime.class));
            case "TIME WITH TIME ZONE" -> Type.of(Mapping.time("timetz" + timeDigits, OffsetTime.class));
            case "TIMESTAMP", "TIMESTAMP WITHOUT TIME ZONE", "DATETIME", "DATETIME2", "SMALLDATETIME" ->
                Type.of(Mapping.time("timestamp" + digits, LocalDateTime.class));
            case "TIMESTAMP WITH TIME ZONE" -> Type.of(Mapping.time("timestamptz" + digits, OffsetDateTime.class));
            case "INTERVAL YEAR", "INTERVAL MONTH", "INTERVAL YEAR TO MONTH" ->
                Type.of(Mapping.of("interval", Period.class, value -> ((Period) value).normalized()))
                        .losingIf(true, ANY_INTERVAL);
            // Tarn rejects the name of any other type, which reports it and selects the fallback.
            default ->
                name.startsWith("INTERVAL ")
                        ? Type.of(Mapping.exact("interval", Duration.class)).losingIf(true, ANY_INTERVAL)
                        : Type.of(Mapping.TEXT.as(Identifiers.alwaysQuote(name)));
        };
    }

    private static @Nullable Object read(ResultSet rows, int index, Class<?> javaClass) throws SQLException {
        return javaClass == String.class
                ? rows.getString(index)
                : javaClass == byte[].class ? rows.getBytes(index) : rows.getObject(index, javaClass);
    }

    private static @Nullable Object readDecimalFloat(ResultSet rows, int index) throws SQLException {
        String text = rows.getString(index);
        return text == null || text.matches("NaN|-?Infinity") ? text : new BigDecimal(text);
    }

    private static @Nullable Object readArray(@Nullable Array array, Column.Reader reader) throws SQLException {
        if (array == null) {
            return null;
        }
        List<@Nullable Object> elements = new ArrayList<>();
        try (ResultSet rows = array.getResultSet()) {
            while (rows.next()) {
                elements.add(reader.read(rows, 2));
            }
        }
        array.free();
        return elements.toArray();
    }

    private static @Nullable Object unpad(Object value) {
        String text = (String) value;
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return Mapping.TEXT.converter().convert(text.substring(0, end));
    }

    String translate(Tokens tokens) {
        List<String> result = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            if (tokens.isGroup(i)) {
                result.add("(" + translate(tokens.inside(i)) + ")");
            } else if (token.startsWith("\"") || token.startsWith("U&\"") || names.isReplaced(token)) {
                result.add(name(tokens.slice(i, i + 1)));
            } else if (token.startsWith("X'")) {
                result.add("'\\x" + token.substring(2) + "::bytea");
            } else if (tokens.is(i, "STRINGDECODE") && tokens.get(i + 1).matches("\\('[^']*(''[^']*)*'\\)")) {
                result.add("E" + tokens.inside(++i));
            } else if (token.matches("CURRENT_(DATE|TIME|TIMESTAMP)|LOCALTIME(STAMP)?") && tokens.isGroup(i + 1)) {
                result.add(token + (tokens.get(++i).matches("\\([0-6]\\)") ? tokens.get(i) : ""));
            } else if (tokens.is(i, "CAST") && tokens.inside(i + 1).is(1, "AS", "ENUM")) {
                result.add(translate(tokens.inside(++i).slice(0, 1)));
            } else if (tokens.is(i, "CHARACTER", "LARGE", "OBJECT")) {
                result.add("text");
                i += 2;
            } else {
                result.add(tokens.isGroup(i + 1) ? function(token) : token);
            }
        }
        return Tokens.join(result);
    }

    private static String function(String name) {
        return switch (name) {
            case "RANDOM_UUID", "UUID" -> "gen_random_uuid";
            case "IFNULL", "NVL" -> "coalesce";
            case "RAND" -> "random";
            case "LCASE" -> "lower";
            case "UCASE" -> "upper";
            default -> name;
        };
    }
}

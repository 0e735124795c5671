package org.tarndb.importer;

import static org.tarndb.importer.Mapping.BIGINT;
import static org.tarndb.importer.Mapping.BYTEA;
import static org.tarndb.importer.Mapping.DOUBLE;
import static org.tarndb.importer.Mapping.NUMERIC;
import static org.tarndb.importer.Mapping.TEXT;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.parser.ast.Identifier;

/** The translation of SQLite's names, types and expressions. Anything unknown is left for Tarn to reject. */
final class SqliteDialect {
    private static final Pattern DECIMAL =
            Pattern.compile("(?:NUMERIC|DECIMAL) *\\( *(\\d{1,3}) *(?:, *(\\d{1,3}) *)?\\)");
    private static final Set<String> BEFORE_OPERAND =
            Set.of("", ",", "=", "==", "<>", "!=", "<", ">", "<=", ">=", "||", "LIKE", "WHEN", "THEN", "ELSE");
    private static final String UTC_NOW = "date_trunc('second', now() AT TIME ZONE 'UTC')";

    /** The names of all tables, views and columns. */
    final Set<String> known = new HashSet<>();

    /** The names are declared in lower case. */
    final Names names = new Names(name -> name);

    /** Converts a name to lower case, because SQLite ignores case even in quotes. */
    String name(String name) {
        return names.quoted(Identifier.fold(name));
    }

    /** Returns the mappings of a declared type. SQLite enforces neither the type nor its length. */
    static List<Mapping> mappings(String declaredType, String collation) {
        String type = declaredType.toUpperCase(Locale.ROOT);
        List<Mapping> strings = collation.equalsIgnoreCase("NOCASE") ? Mapping.ignoringCase(TEXT) : List.of(TEXT);
        List<Mapping> mappings = new ArrayList<>();
        Matcher decimal = DECIMAL.matcher(type);
        if (type.startsWith("BOOL")) {
            mappings.add(Mapping.BOOLEAN);
        } else if (type.contains("INT")) {
            mappings.add(BIGINT);
        } else if (type.matches(".*(CHAR|CLOB|TEXT).*")) {
            mappings.addAll(strings);
        } else if (type.matches(".*(BLOB|BINARY|BYTEA).*")) {
            mappings.add(BYTEA);
        } else if (type.matches(".*(REAL|FLOA|DOUB).*")) {
            mappings.add(DOUBLE);
        } else if (decimal.matches()) {
            int scale = decimal.group(2) == null ? 0 : Integer.parseInt(decimal.group(2));
            mappings.addAll(List.of(Mapping.decimal(Integer.parseInt(decimal.group(1)), scale), NUMERIC.reported()));
        } else if (type.matches("(NUMERIC|DECIMAL|NUMBER|MONEY).*")) {
            mappings.add(NUMERIC);
        } else if (type.matches("DATE|(DATETIME|TIMESTAMP).*")) {
            mappings.addAll(Mapping.time("timestamp", LocalDateTime.class));
            mappings.addAll(Mapping.time("timestamptz", OffsetDateTime.class));
            if (type.equals("DATE")) {
                mappings.replaceAll(Mapping::reported);
                mappings.add(0, Mapping.DATE);
            }
        } else if (type.equals("TIME")) {
            mappings.addAll(Mapping.time("time", LocalTime.class));
        } else {
            mappings.addAll(strings);
            mappings.addAll(List.of(BIGINT, DOUBLE, NUMERIC, BYTEA));
        }
        return Mapping.withFallbacks(mappings);
    }

    /** Translates a default for the type that its column has received. */
    String defaultValue(String sql, String type) {
        Tokens tokens = Tokens.of(sql, Tokens.SQLITE);
        while (tokens.size() == 1 && tokens.isGroup(0)) {
            tokens = tokens.inside(0);
        }
        boolean text = type.startsWith("text");
        String compact =
                tokens.toString().replaceAll("\\s", "").replace('"', '\'').toLowerCase(Locale.ROOT);
        return switch (compact) {
            case "current_timestamp", "datetime('now')", "datetime()" ->
                text
                        ? "to_char(" + UTC_NOW + ", 'YYYY-MM-DD HH24:MI:SS')"
                        : type.equals("timestamptz") ? "now()" : UTC_NOW;
            case "datetime('now','localtime')" ->
                text ? "to_char(now(), 'YYYY-MM-DD HH24:MI:SS')" : "LOCALTIMESTAMP(0)";
            case "strftime('%y-%m-%dt%h:%m:%fz','now')" ->
                text
                        ? "to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS.MS\"Z\"')"
                        : "CURRENT_TIMESTAMP(3)" + (type.equals("timestamptz") ? "" : " AT TIME ZONE 'UTC'");
            case "current_date" -> UTC_NOW + "::date";
            case "current_time" -> UTC_NOW + "::time";
            case "unixepoch()", "unixepoch('now')", "strftime('%s','now')", "cast(strftime('%s','now')asinteger)" ->
                "floor(extract(epoch FROM now()))::bigint";
            case "null" -> "NULL";
            case "true" -> "'1'";
            case "false" -> "'0'";
            // Tarn checks a quoted literal against the type, whereas it would round a number.
            default ->
                tokens.size() == 1 && !compact.matches("x'.*|0x.*")
                        ? Tokens.literal(tokens.unquoted(0))
                        : translate(tokens);
        };
    }

    String translate(Tokens tokens) {
        return translate(tokens, false);
    }

    /** @param list whether the tokens are a list of values that a column is compared with */
    private String translate(Tokens tokens, boolean list) {
        List<String> result = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            String previous = tokens.upper(i - 1);
            boolean compared =
                    previous.matches("==?|<>|!=|IN") && known.contains(Identifier.fold(tokens.unquoted(i - 2)));
            if (tokens.isGroup(i)) {
                result.add("("
                        + translate(
                                tokens.inside(i), compared && !tokens.inside(i).has("SELECT")) + ")");
            } else if (token.matches("\\d+")
                    && (list || compared)
                    && tokens.upper(i + 1).matches("|,|[A-Z]+")) {
                result.add("'" + token + "'"); // The column may be a Boolean or a string.
            } else if (token.matches("[xX]'.*")) {
                result.add("'\\x" + token.substring(2) + "::bytea");
            } else if (previous.equals("LIKE") && token.startsWith("'")) {
                // SQLite's LIKE ignores the case of ASCII letters under any collation, and has no default escape.
                result.add((tokens.has("ESCAPE") ? token : token.replace("\\", "\\\\")) + " COLLATE \"C\"");
            } else if (previous.equals("COLLATE")) {
                result.add(tokens.is(i, "BINARY") ? "\"C\"" : name(tokens.unquoted(i)));
            } else if (tokens.isGroup(i + 1)
                    && Set.of("IIF", "GROUP_CONCAT", "JSON_VALID", "DATE", "TIME", "DATETIME")
                            .contains(tokens.upper(i))) {
                result.add(call(tokens.upper(i), tokens.inside(++i)));
            } else {
                result.add(word(tokens, i));
            }
        }
        return Tokens.join(result);
    }

    private String call(String function, Tokens inside) {
        List<String> arguments =
                inside.splitAtCommas().stream().map(this::translate).toList();
        if (Set.of("DATE", "TIME", "DATETIME").contains(function) && arguments.size() <= 1) {
            // Tarn would evaluate 'now' only once.
            boolean now = arguments.isEmpty() || arguments.get(0).equalsIgnoreCase("'now'");
            return "(" + (now ? UTC_NOW : arguments.get(0)) + ")::"
                    + (function.equals("DATETIME") ? "timestamp" : function);
        }
        return switch (function + "/" + arguments.size()) {
            case "IIF/3" -> String.format("CASE WHEN %s THEN %s ELSE %s END", arguments.toArray());
            case "GROUP_CONCAT/1" -> String.format("string_agg((%s)::text, ',')", arguments.toArray());
            case "GROUP_CONCAT/2" -> String.format("string_agg((%s)::text, %s)", arguments.toArray());
            case "JSON_VALID/1" -> String.format("((%s) IS JSON)", arguments.toArray());
            default -> function + "(" + String.join(", ", arguments) + ")";
        };
    }

    private String word(Tokens tokens, int i) {
        String token = tokens.get(i);
        String previous = tokens.upper(i - 1);
        boolean isKnown = known.contains(Identifier.fold(tokens.unquoted(i)));
        boolean operand = BEFORE_OPERAND.contains(previous);
        if (token.startsWith("\"") && !isKnown && operand && !tokens.is(i + 1, ".") && !tokens.isGroup(i + 1)) {
            return Tokens.literal(tokens.unquoted(i)); // SQLite reads an unknown name in double quotes as a string.
        }
        if (token.startsWith("'") ? previous.equals("AS") : "\"`[".indexOf(token.charAt(0)) >= 0) {
            return name(tokens.unquoted(i));
        }
        // A name such as "user" or "end" is reserved only in Tarn.
        if (isKnown
                && Character.isLetter(token.charAt(0))
                && !tokens.isGroup(i + 1)
                && (operand
                        || Set.of("SELECT", "FROM", "JOIN", "WHERE", "ON", "AND", "OR", "BY", "AS")
                                .contains(previous))
                && !Set.of("CASE", "NOT", "NULL", "DISTINCT", "ALL", "SELECT", "WITH")
                        .contains(tokens.upper(i))) {
            return name(token);
        }
        return switch (tokens.upper(i)) {
            case "YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND" -> '"' + Identifier.fold(token) + '"';
            case "==" -> "=";
            case "LIKE" -> "ILIKE";
            case "IFNULL" -> "coalesce";
            case "INSTR" -> tokens.isGroup(i + 1) ? "strpos" : token;
            case "REAL" -> previous.equals("AS") ? "float8" : token;
            default -> names.isReplaced(Identifier.fold(token)) ? name(token) : token;
        };
    }
}

package org.tarndb.jdbc;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import org.tarndb.planner.api.FunctionInfo;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.TokenBoundaries;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A translator from JDBC escape syntax (JDBC 4.3, section 13.4 and appendix C) to SQL. Quoted text and comments are
 * left unchanged.
 */
final class EscapeTranslator {
    private static final int END_OF_INPUT = -1;
    private static final int MAX_NESTING = 200;

    private static final Map<String, String> NO_ARGUMENT_FUNCTIONS = Map.of(
            "CURDATE", "CURRENT_DATE",
            "CURRENT_DATE", "CURRENT_DATE",
            "CURTIME", "LOCALTIME",
            "CURRENT_TIME", "LOCALTIME",
            "NOW", "LOCALTIMESTAMP",
            "CURRENT_TIMESTAMP", "LOCALTIMESTAMP",
            "USER", "CURRENT_USER",
            "DATABASE", "CURRENT_CATALOG");
    private static final Map<String, String> RENAMED_FUNCTIONS = Map.of(
            "UCASE", "UPPER",
            "LCASE", "LOWER",
            "LENGTH", "CHAR_LENGTH",
            "IFNULL", "COALESCE",
            "LOG", "LN");
    private static final List<String> DATE_FIELDS =
            List.of("YEAR", "MONTH", "HOUR", "MINUTE", "SECOND", "QUARTER", "WEEK");

    private final String sql;
    private final TokenBoundaries tokens;
    private final StringBuilder out;
    private int position;
    private int nesting;

    private final Function<String, List<FunctionInfo>> routines;

    /** The zero-based positions of the markers that a call has for the OUT parameters of a function. They are removed. */
    private final BitSet outputMarkers;

    private EscapeTranslator(String sql, Function<String, List<FunctionInfo>> routines, BitSet outputMarkers) {
        this.routines = routines;
        this.outputMarkers = outputMarkers;
        this.sql = sql;
        this.tokens = new TokenBoundaries(sql);
        this.out = new StringBuilder(sql.length() + 16);
    }

    /**
     * Returns the SQL with all escapes translated.
     *
     * @throws TarnException if an escape is unknown or unterminated
     */
    static String translate(String sql, Session session) {
        return sql.indexOf('{') < 0 ? sql : translate(sql, session::routines, new BitSet());
    }

    /** Translates like {@link #translate(String, Session)}, and reports the markers that it removes from a call. */
    static String translate(String sql, Function<String, List<FunctionInfo>> routines, BitSet outputMarkers) {
        return sql.indexOf('{') < 0 ? sql : new EscapeTranslator(sql, routines, outputMarkers).run();
    }

    private String run() {
        copyUntil(END_OF_INPUT);
        return out.toString();
    }

    /** Translates the input up to the closing character, which is consumed but not copied. */
    private void copyUntil(int closing) {
        while (position < sql.length()) {
            char c = sql.charAt(position);
            if (c == closing) {
                position++;
                return;
            }
            if (c == '{') {
                if (++nesting > MAX_NESTING) {
                    throw error(ErrorCode.STATEMENT_TOO_COMPLEX, "JDBC escapes are nested too deeply", position);
                }
                translateEscape();
                nesting--;
            } else {
                int end = tokens.endOfToken(position);
                out.append(sql, position, end);
                position = end;
            }
        }
        if (closing != END_OF_INPUT) {
            throw error(ErrorCode.SYNTAX_ERROR, "unterminated JDBC escape", sql.length());
        }
    }

    private void translateEscape() {
        int start = position++;
        skipSpaces();
        int wordStart = position;
        while (position < sql.length()
                && (Character.isLetter(sql.charAt(position)) || "?=".indexOf(sql.charAt(position)) >= 0)) {
            position++;
        }
        String word = sql.substring(wordStart, position).toLowerCase(Locale.ROOT);
        int outStart = out.length();
        switch (word) {
            case "d" -> translateLiteral("DATE");
            case "t" -> translateLiteral("TIME");
            case "ts" -> translateLiteral("TIMESTAMP");
            case "oj" -> copyUntil('}');
            case "escape" -> translateLiteral("ESCAPE");
            case "limit" -> {
                out.append("LIMIT");
                copyUntil('}');
            }
            case "fn" -> {
                copyUntil('}');
                rewriteFunction(out, outStart);
            }
            case "call" -> translateCallEscape();
            case "?=call", "?=", "?" ->
                throw error(ErrorCode.SYNTAX_ERROR, "a result parameter requires prepareCall", start);
            default -> throw error(ErrorCode.SYNTAX_ERROR, "unrecognized JDBC escape \"" + word + "\"", start);
        }
    }

    private void translateCallEscape() {
        int start = out.length();
        copyUntil('}');
        String call = out.substring(start).strip();
        out.setLength(start);
        int open = call.indexOf('(');
        List<FunctionInfo> overloads = routines.apply(open < 0 ? call : call.substring(0, open));
        call = open < 0 ? call + "()" : call;
        if (overloads.stream().anyMatch(FunctionInfo::procedure)) {
            out.append("CALL ").append(call);
        } else {
            out.append("SELECT * FROM ").append(withoutOutputs(call, overloads)).append(" AS result");
        }
    }

    /** Removes the markers for OUT parameters if the call has an argument for every parameter of a function. */
    private String withoutOutputs(String call, List<FunctionInfo> overloads) {
        int open = call.indexOf('(');
        List<String> arguments =
                call.endsWith(")") ? splitArguments(call.substring(open + 1, call.length() - 1)) : List.of();
        List<List<Boolean>> modes = overloads.stream()
                .map(function -> function.parameters().stream()
                        .map(FunctionInfo.Value::input)
                        .toList())
                .filter(inputs ->
                        inputs.size() == arguments.size() || Collections.frequency(inputs, true) == arguments.size())
                .distinct()
                .toList();
        if (modes.size() != 1
                || modes.get(0).size() != arguments.size()
                || !modes.get(0).contains(false)) {
            return call;
        }
        StringJoiner inputs = new StringJoiner(", ", call.substring(0, open + 1), ")");
        int marker = 0;
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (!modes.get(0).get(i) && argument.equals("?")) {
                outputMarkers.set(marker);
            } else {
                inputs.add(argument);
            }
            TokenBoundaries parts = new TokenBoundaries(argument);
            for (int at = 0; at < argument.length(); at = parts.endOfToken(at)) {
                marker += argument.charAt(at) == '?' ? 1 : 0;
            }
        }
        return inputs.toString();
    }

    private void translateLiteral(String keyword) {
        out.append(keyword).append(' ');
        skipSpaces();
        copyUntil('}');
    }

    private void skipSpaces() {
        while (position < sql.length() && Character.isWhitespace(sql.charAt(position))) {
            position++;
        }
    }

    private TarnException error(ErrorCode code, String message, int offset) {
        int line = 1;
        int column = 1;
        for (int i = 0; i < offset; i++) {
            boolean newLine = sql.charAt(i) == '\n';
            line += newLine ? 1 : 0;
            column = newLine ? 1 : column + 1;
        }
        return new TarnException(code, message).withPosition(line, column);
    }

    /** Rewrites the function call that starts at {@code start} in the output. Unknown functions are left unchanged. */
    private static void rewriteFunction(StringBuilder out, int start) {
        String call = out.substring(start).strip();
        out.setLength(start);
        int open = call.indexOf('(');
        if (open < 0 || !call.endsWith(")")) {
            out.append(call);
            return;
        }
        String name = call.substring(0, open).strip().toUpperCase(Locale.ROOT);
        List<String> arguments = splitArguments(call.substring(open + 1, call.length() - 1));
        out.append(translateCall(name, arguments, call));
    }

    private static String translateCall(String name, List<String> arguments, String call) {
        String constant = NO_ARGUMENT_FUNCTIONS.get(name);
        if (constant != null && arguments.isEmpty()) {
            return constant;
        }
        if (name.equals("CONVERT") && arguments.size() == 2) {
            return "CAST(" + arguments.get(0) + " AS " + typeName(arguments.get(1)) + ")";
        }
        if (name.equals("LOCATE") && arguments.size() == 2) {
            return "POSITION(" + arguments.get(0) + " IN " + arguments.get(1) + ")";
        }
        if ((name.equals("TIMESTAMPADD") || name.equals("TIMESTAMPDIFF")) && arguments.size() == 3) {
            return call.replaceFirst("(?i)\\(\\s*(?:SQL_TSI_)?(\\w+)", "('$1'");
        }
        if (DATE_FIELDS.contains(name) && arguments.size() == 1) {
            return "EXTRACT(" + name + " FROM " + arguments.get(0) + ")";
        }
        if (name.equals("DAYOFMONTH") && arguments.size() == 1) {
            return "EXTRACT(DAY FROM " + arguments.get(0) + ")";
        }
        String sqlName = RENAMED_FUNCTIONS.get(name);
        return sqlName == null ? call : sqlName + "(" + String.join(", ", arguments) + ")";
    }

    /** Translates a JDBC type name such as SQL_VARCHAR to an SQL type name. */
    private static String typeName(String type) {
        String name = type.toUpperCase(Locale.ROOT);
        String bare = name.startsWith("SQL_") ? name.substring("SQL_".length()) : name;
        return switch (bare) {
            case "DOUBLE", "FLOAT" -> "DOUBLE PRECISION";
            case "BIT" -> "BOOLEAN";
            case "TINYINT" -> "SMALLINT";
            case "CHAR", "NCHAR", "NVARCHAR", "LONGVARCHAR", "LONGNVARCHAR", "CLOB", "NCLOB" -> "VARCHAR";
            case "BINARY", "VARBINARY", "LONGVARBINARY", "BLOB" -> "BYTEA";
            case "TIME_WITH_TIMEZONE" -> "TIME WITH TIME ZONE";
            case "TIMESTAMP_WITH_TIMEZONE" -> "TIMESTAMPTZ";
            default -> bare;
        };
    }

    /** Splits an argument list at the commas outside parentheses and quotes. */
    private static List<String> splitArguments(String text) {
        List<String> arguments = new ArrayList<>();
        int depth = 0;
        int start = 0;
        TokenBoundaries parts = new TokenBoundaries(text);
        for (int i = 0; i < text.length(); i = parts.endOfToken(i)) {
            char c = text.charAt(i);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            if (c == ',' && depth == 0) {
                arguments.add(text.substring(start, i).strip());
                start = i + 1;
            }
        }
        if (!text.isBlank()) {
            arguments.add(text.substring(start).strip());
        }
        return arguments;
    }
}

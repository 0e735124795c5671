package org.tarndb.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.Tokenizer;

/** Conversions between names and their SQL text. */
public final class Identifiers {
    private static final Pattern PLAIN = Pattern.compile("[a-z_][a-z0-9_]*");

    private Identifiers() {}

    /** Returns an identifier that is quoted only if necessary. */
    public static Identifier of(String name) {
        boolean plain = PLAIN.matcher(name).matches() && !Keywords.reserved().contains(name.toUpperCase(Locale.ROOT));
        return new Identifier(name, !plain, Position.NONE);
    }

    /** Returns the reserved or the non-reserved keywords in upper case. */
    public static Set<String> keywords(boolean reserved) {
        return reserved ? Keywords.reserved() : Keywords.nonReserved();
    }

    /** Returns whether a name is a reserved or non-reserved keyword. */
    public static boolean isKeyword(String name) {
        return Keywords.isKeyword(Tokenizer.lexer(name).nextToken().getType());
    }

    /** Returns whether a routine's parameter can have a name without quoting it. */
    public static boolean canNameParameter(String name) {
        return !of(name).quoted()
                && !Keywords.isColumnWord(Tokenizer.lexer(name).nextToken().getType());
    }

    public static QualifiedName qualified(List<String> parts) {
        return new QualifiedName(parts.stream().map(Identifiers::of).toList(), Position.NONE);
    }

    /** Returns the SQL text of a name, in quotes only if necessary. */
    public static String quote(String name) {
        return of(name).quoted() ? '"' + name.replace("\"", "\"\"") + '"' : name;
    }

    /**
     * Splits a string such as {@code app."Orders"} into names. Unquoted names fold to lower case and may be keywords.
     *
     * @param separator a period or a comma
     * @return null if the text is malformed
     */
    public static @Nullable List<String> split(String text, char separator) {
        Matcher matcher = Pattern.compile("\\G\\s*+(?:\"((?:[^\"]++|\"\")*+)\"|([^\\s\"" + separator + "]++))\\s*+(["
                        + separator + "]|\\z)")
                .matcher(text);
        List<String> names = new ArrayList<>();
        while (matcher.find()) {
            String quoted = matcher.group(1);
            names.add(Identifier.truncate(
                    quoted == null ? Identifier.fold(matcher.group(2)) : quoted.replace("\"\"", "\"")));
            if (matcher.group(3).isEmpty()) {
                return names;
            }
        }
        return text.isBlank() ? names : null;
    }

    /** Returns the keywords that must be quoted, in upper case and alphabetical order. */
    public static Set<String> reservedWords() {
        return Keywords.reserved();
    }
}

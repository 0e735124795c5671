package org.tarndb.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A piece of H2's or SQLite's SQL. Each part in parentheses is a single token, called a group. */
record Tokens(List<String> list, Pattern syntax) {
    private static final String COMMON = "(--[^\\n]*+|(?s:/\\*.*?(?:\\*/|\\z)))"
            + "|(?i:U&|X)?'(?:[^']++|'')*+'|(?:U&)?\"(?:[^\"]++|\"\")*+\"|`(?:[^`]++|``)*+`"
            + "|0[xX]\\p{XDigit}+|(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d+)?|[\\w$\\x{80}-\\x{10FFFF}]++"
            + "|<>|[<>!=]=|\\|\\||<<|>>|->>?|::|\\S";
    static final Pattern H2 = Pattern.compile(COMMON);
    static final Pattern SQLITE = Pattern.compile("\\[[^]]*+]|" + COMMON);

    static Tokens of(String sql, Pattern syntax) {
        List<String> list = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (Matcher token = syntax.matcher(sql); token.find(); ) {
            if (depth == 0) {
                start = token.start();
            }
            depth += token.group().equals("(") ? 1 : token.group().equals(")") ? -1 : 0;
            if (depth == 0 && token.group(1) == null && !token.group().equals(";")) {
                list.add(sql.substring(start, token.end()));
            }
        }
        return new Tokens(list, syntax);
    }

    int size() {
        return list.size();
    }

    /** Returns a token, or an empty string if the index is out of range. */
    String get(int index) {
        return index >= 0 && index < size() ? list.get(index) : "";
    }

    String upper(int index) {
        return get(index).toUpperCase(Locale.ROOT);
    }

    /** Returns whether the given words start at an index. */
    boolean is(int index, String... words) {
        return IntStream.range(0, words.length).allMatch(i -> words[i].equalsIgnoreCase(get(index + i)));
    }

    /** Returns the index at which the given words start, or -1. */
    int find(String... words) {
        return IntStream.range(0, size()).filter(i -> is(i, words)).findFirst().orElse(-1);
    }

    boolean has(String... words) {
        return find(words) >= 0;
    }

    boolean isGroup(int index) {
        return get(index).startsWith("(");
    }

    /** Returns the index of the first group, or the size. */
    int firstGroup() {
        return IntStream.range(0, size()).filter(this::isGroup).findFirst().orElse(size());
    }

    /** Returns the content of a group, or nothing for any other token. */
    Tokens inside(int index) {
        return of(isGroup(index) ? get(index).substring(1, get(index).length() - 1) : "", syntax);
    }

    Tokens slice(int from, int to) {
        return new Tokens(list.subList(Math.min(from, size()), Math.min(to, size())), syntax);
    }

    Tokens from(int index) {
        return slice(index, size());
    }

    /** Returns the first token and those that follow it before any of the given upper-case words. */
    Tokens until(Set<String> words) {
        return slice(
                0,
                IntStream.range(1, size())
                        .filter(i -> words.contains(upper(i)))
                        .findFirst()
                        .orElse(size()));
    }

    /** Returns the possibly qualified name that starts at an index. */
    Tokens nameAt(int index) {
        return slice(index, is(index + 1, ".") ? index + 3 : index + 1);
    }

    List<Tokens> splitAtCommas() {
        List<Tokens> parts = new ArrayList<>();
        for (Tokens rest = this;
                rest.size() > 0;
                rest = rest.from(parts.get(parts.size() - 1).size() + 1)) {
            parts.add(rest.until(Set.of(",")));
        }
        return parts;
    }

    /** Returns a name or string without its quotes and escapes. */
    String unquoted(int index) {
        String token = get(index);
        boolean escaped = token.startsWith("U&");
        token = escaped ? token.substring(2) : token;
        if (token.isEmpty() || "\"'`[".indexOf(token.charAt(0)) < 0) {
            return token;
        }
        String quote = token.substring(token.length() - 1);
        String text = token.substring(1, token.length() - 1).replace(quote + quote, quote);
        return !escaped
                ? text
                : Pattern.compile("\\\\(\\\\|\\+\\p{XDigit}{6}|\\p{XDigit}{4})")
                        .matcher(text)
                        .replaceAll(escape -> Matcher.quoteReplacement(
                                escape.group(1).equals("\\")
                                        ? "\\"
                                        : Character.toString(Integer.parseInt(escape.group(1), 16))));
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** Joins tokens, with spaces except around periods. */
    static String join(List<String> tokens) {
        StringBuilder text = new StringBuilder();
        String previous = ".";
        for (String token : tokens) {
            text.append(previous.equals(".") || token.equals(".") ? "" : " ").append(token);
            previous = token;
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return join(list);
    }
}

package org.tarndb.planner.function.builtin;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LikePattern;
import org.tarndb.storage.pattern.Regex;
import org.tarndb.storage.pattern.Regex.Match;
import org.tarndb.storage.pattern.SimilarPattern;
import org.tarndb.storage.type.CollationProvider;
import org.tarndb.storage.type.ResultSize;

/** LIKE, SIMILAR TO and the regular expression functions. The first two arguments are the text and the pattern. */
final class PatternFunctions implements FunctionLibrary {
    /** The approximate heap size of an array element without its characters. */
    private static final int ELEMENT_BYTES = 48;

    @Override
    public void declare(Declarations d) {
        operators(d);
        searches(d);
        d.scalar(
                "regexp_replace(string text, pattern text, replacement text, flags text = '') -> text",
                "Replaces the first match, or all with the flag `g`. `\\1` to `\\9` and `\\&` insert matched text.",
                a -> replace(a, 1, a.text(3).contains("g") ? 0 : 1, a.text(3)));
        d.scalar(
                "regexp_replace(string text, pattern text, replacement text, start integer, N integer = 1, flags text = '') -> text",
                "Replaces match `N`, or all if `N` is 0.",
                a -> replace(a, atLeast(1, a, 3, "start"), atLeast(0, a, 4, "n"), a.text(5)));
        d.scalar(
                "regexp_split_to_array(string text, pattern text, flags text = '') -> text[]",
                "Splits at each match.",
                PatternFunctions::split);
        d.setReturning(
                "regexp_split_to_table(string text, pattern text, flags text = '') -> setof text",
                "Splits at each match.",
                a -> SeriesFunctions.rows(split(a).stream()));
    }

    private static void operators(Declarations d) {
        operator(d, "~~", "`LIKE`.", a -> like(a.text(0), a.text(1), a));
        operator(d, "~~*", "`ILIKE`.", a -> {
            a.requireDeterministic("ILIKE");
            return like(TextFunctions.lower(a.text(0), a), TextFunctions.lower(a.text(1), a), a);
        });
        operator(d, "~", "Tests for a regular expression match.", a -> occurs(a, ""));
        operator(d, "~*", "Tests for a regular expression match, ignoring case.", a -> occurs(a, "i"));
        d.scalar(
                "like_escape(pattern text, escape text) -> text", "Implements `ESCAPE`.", PatternFunctions::likeEscape);
        d.scalar(
                "similar_to_escape(pattern text, escape text = '\\') -> text",
                "Converts a `SIMILAR TO` pattern to a regular expression.",
                a -> SimilarPattern.toRegex(a.text(0), escapeCharacter(a.text(1))));
    }

    private static void searches(Declarations d) {
        d.scalar(
                "regexp_like(string text, pattern text, flags text = '') -> boolean",
                "Tests for a match.",
                a -> occurs(a, a.text(2)));
        d.scalar(
                "regexp_count(string text, pattern text, start integer = 1, flags text = '') -> integer",
                "Number of matches.",
                a -> matches(a, atLeast(1, a, 2, "start"), a.text(3)).count());
        d.scalar(
                "regexp_instr(string text, pattern text, start integer = 1, N integer = 1, endoption integer = 0,"
                        + " flags text = '', subexpr integer = 0) -> integer",
                "Position of the start or end of match `N`, or 0.",
                PatternFunctions::position);
        d.scalar(
                        "regexp_substr(string text, pattern text, start integer = 1, N integer = 1, flags text = '',"
                                + " subexpr integer = 0) -> text",
                        "Text of match `N`.",
                        a -> group(nthMatch(a, a.text(4)), atLeast(0, a, 5, "subexpr")))
                .mayReturnNull();
        d.scalar(
                        "substring(text, pattern text) -> text",
                        "First group of the first match. Also `substring(text FROM pattern)`.",
                        a -> firstGroup(a, a.text(1)))
                .mayReturnNull();
        d.scalar(
                        "substring(text, pattern text, escape text) -> text",
                        "Implements `substring(text SIMILAR pattern ESCAPE escape)`.",
                        a -> firstGroup(a, SimilarPattern.toRegex(a.text(1), escapeCharacter(a.text(2)))))
                .mayReturnNull();
        d.scalar(
                        "regexp_match(string text, pattern text, flags text = '') -> text[]",
                        "Groups of the first match.",
                        a -> matches(a, 1, a.text(2))
                                .findFirst()
                                .map(PatternFunctions::groups)
                                .orElse(null))
                .mayReturnNull();
        d.setReturning(
                "regexp_matches(string text, pattern text, flags text = '') -> setof text[]",
                "Groups of the first match, or of all with the flag `g`.",
                a -> SeriesFunctions.rows(matches(a, 1, a.text(2).replace("g", ""))
                        .limit(a.text(2).contains("g") ? Long.MAX_VALUE : 1)
                        .map(PatternFunctions::groups)));
    }

    /** Declares an operator and its negation. The padding of a CHAR value takes part in the match. */
    private static void operator(Declarations d, String symbol, String description, Predicate<Arguments> test) {
        String signature = symbol + "(T, pattern text) -> boolean for text, bpchar, name";
        d.scalar(signature, description, test::test);
        d.scalar("!" + signature, "Negation of `" + symbol + "`.", a -> !test.test(a));
    }

    static boolean like(String text, String pattern, Arguments a) {
        CollationProvider.Collator collator = a.collation().isDeterministic() ? null : a.collator();
        return collator == null
                ? LikePattern.matches(text, pattern, a::checkCancelled)
                : LikePattern.matches(text, pattern, collator::compare, a::checkCancelled);
    }

    private static String likeEscape(Arguments a) {
        ResultSize.check(2L * a.text(0).length());
        return LikePattern.withBackslashEscape(a.text(0), escapeCharacter(a.text(1)));
    }

    /** Returns the code point of an ESCAPE clause, or -1 if it is empty. */
    static int escapeCharacter(String escape) {
        if (TextFunctions.length(escape) > 1) {
            throw new TarnException(ErrorCode.INVALID_ESCAPE, "invalid escape string")
                    .withHint("The escape string must be empty or one character.");
        }
        return escape.isEmpty() ? -1 : escape.codePointAt(0);
    }

    private static Regex regex(Arguments a, String pattern, String flags) {
        a.requireDeterministic("regular expressions");
        return a.cached(
                List.of(pattern, flags),
                Regex.class,
                () -> Regex.compile(
                        pattern,
                        flags,
                        a.collation().isIcu()
                                ? Regex.Classes.ICU
                                : a.collation().isAscii() ? Regex.Classes.ASCII : Regex.Classes.UNICODE));
    }

    private static boolean occurs(Arguments a, String flags) {
        return regex(a, a.text(1), flags).occursIn(a.text(0), a::checkCancelled);
    }

    /** Returns the matches from a one-based position, lazily. */
    private static Stream<Match> matches(Arguments a, int start, String flags) {
        String text = a.text(0);
        int from = start - 1 > TextFunctions.length(text) ? Integer.MAX_VALUE : text.offsetByCodePoints(0, start - 1);
        Match first = regex(a, a.text(1), flags).find(text, from, a::checkCancelled);
        return Stream.iterate(Optional.ofNullable(first), Optional::isPresent, match -> match.map(Match::next))
                .map(Optional::orElseThrow);
    }

    private static @Nullable Match nthMatch(Arguments a, String flags) {
        return matches(a, atLeast(1, a, 2, "start"), flags)
                .skip(atLeast(1, a, 3, "n") - 1L)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable String firstGroup(Arguments a, String pattern) {
        return group(regex(a, pattern, "").find(a.text(0), 0, a::checkCancelled), 1);
    }

    private static @Nullable String group(@Nullable Match match, int group) {
        return match == null ? null : match.group(groupIndex(match, group));
    }

    /** In a pattern without groups, the whole match counts as the first group. */
    private static int groupIndex(Match match, int group) {
        return group == 1 && match.groupCount() == 0 ? 0 : group;
    }

    private static List<@Nullable String> groups(Match match) {
        List<@Nullable String> groups = new ArrayList<>();
        long length = 0;
        for (int group = groupIndex(match, 1); group <= match.groupCount(); group++) {
            String text = match.group(group);
            length = ResultSize.check(length + (text == null ? 0 : text.length()));
            groups.add(text);
        }
        return groups;
    }

    private static long position(Arguments a) {
        if (atLeast(0, a, 4, "endoption") > 1) {
            throw invalidParameter("endoption", a.integer(4));
        }
        int requested = atLeast(0, a, 6, "subexpr");
        Match match = nthMatch(a, a.text(5));
        if (match == null || group(match, requested) == null) {
            return 0;
        }
        int group = groupIndex(match, requested);
        return 1L + a.text(0).codePointCount(0, a.integer(4) == 0 ? match.start(group) : match.end(group));
    }

    private static String replace(Arguments a, int start, int occurrence, String flags) {
        Stream<Match> all = matches(a, start, flags.replace("g", ""));
        Iterator<Match> replaced =
                (occurrence == 0 ? all : all.skip(occurrence - 1L).limit(1)).iterator();
        StringBuilder result = new StringBuilder();
        int copied = 0;
        while (replaced.hasNext()) {
            Match match = replaced.next();
            ResultSize.append(result, a.text(0).substring(copied, match.start(0)));
            appendReplacement(result, match, a);
            copied = match.end(0);
        }
        ResultSize.append(result, a.text(0).substring(copied));
        return result.toString();
    }

    private static void appendReplacement(StringBuilder result, Match match, Arguments a) {
        String template = a.text(2);
        ResultSize.check((long) result.length() + template.length());
        for (int i = 0; i < template.length(); i++) {
            a.checkCancelled();
            char c = template.charAt(i);
            int group = c == '\\' && i + 1 < template.length() ? "&123456789".indexOf(template.charAt(i + 1)) : -1;
            if (group >= 0) {
                ResultSize.append(result, Objects.toString(match.group(group), ""));
            } else {
                result.append(c);
            }
            if (group >= 0 || template.startsWith("\\\\", i)) {
                i++;
            }
        }
    }

    /** Splits the text, ignoring empty matches at either end or directly after another match. */
    private static List<String> split(Arguments a) {
        String text = a.text(0);
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (Iterator<Match> all = matches(a, 1, a.text(2)).iterator(); all.hasNext(); ) {
            Match match = all.next();
            if (match.start(0) < text.length() && match.end(0) > start) {
                ResultSize.check((long) parts.size() * ELEMENT_BYTES);
                parts.add(text.substring(start, match.start(0)));
                start = match.end(0);
            }
        }
        parts.add(text.substring(start));
        return parts;
    }

    private static int atLeast(int minimum, Arguments a, int index, String name) {
        if (a.integer(index) < minimum) {
            throw invalidParameter(name, a.integer(index));
        }
        return (int) a.integer(index);
    }

    private static TarnException invalidParameter(String name, long value) {
        return new TarnException(
                ErrorCode.INVALID_PARAMETER_VALUE, "invalid value for parameter \"" + name + "\": " + value);
    }
}

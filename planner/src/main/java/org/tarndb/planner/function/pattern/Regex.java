package org.tarndb.planner.function.pattern;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.pattern.RegexTranslator.Fragment;
import org.tarndb.planner.function.pattern.RegexTranslator.Preference;
import org.tarndb.storage.error.TarnException;

/**
 * A regular expression with PostgreSQL's syntax, matched by RE2/J in linear time. Thread-safe.
 *
 * <p>As in PostgreSQL, the whole match is the longest possible one, or the shortest if the first quantifier is
 * reluctant. The other quantifiers only divide that match among the groups.
 */
public final class Regex {
    /** Each thread of the automaton copies all group positions, so their number must be limited. */
    private static final int MAX_GROUPS = 200;

    private final Pattern extent;
    /** The pattern that assigns groups within a shortest match, or null if {@link #extent} does. */
    private final @Nullable Pattern groups;

    private Regex(Fragment translated) {
        boolean shortest = translated.preference() == Preference.SHORTEST;
        this.extent = shortest
                ? Pattern.compile(translated.reluctant())
                : Pattern.compile(translated.regex(), Pattern.LONGEST_MATCH);
        this.groups = shortest ? Pattern.compile(translated.regex()) : null;
        if (extent.groupCount() > MAX_GROUPS) {
            throw RegexTranslator.tooComplex();
        }
    }

    /**
     * Compiles a pattern with PostgreSQL's option letters.
     *
     * @throws TarnException INVALID_REGULAR_EXPRESSION, or FEATURE_NOT_SUPPORTED for constructs that need backtracking
     */
    public static Regex compile(String pattern, String flags) {
        return guarded(() -> new Regex(RegexTranslator.translate(pattern, flags)));
    }

    /** Translates the failures of RE2/J, which recurses over the pattern both to compile and to match it. */
    private static <T> T guarded(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (PatternSyntaxException e) {
            throw RegexTranslator.invalid(e.getDescription());
        } catch (StackOverflowError e) {
            throw RegexTranslator.tooComplex();
        }
    }

    /** Returns whether the text contains a match. {@code poll} is called regularly and throws to stop the search. */
    public boolean occursIn(String text, Runnable poll) {
        return guarded(() -> extent.matcher(new PolledText(text, poll)).find());
    }

    /** Returns the first match at or after a UTF-16 offset, or null. */
    public @Nullable Match find(String text, int from, Runnable poll) {
        Matcher matcher = extent.matcher(new PolledText(text, poll));
        if (from > text.length() || !guarded(() -> matcher.find(from))) {
            return null;
        }
        return guarded(() -> {
            Matcher inner = groups == null ? null : groups.matcher(new PolledText(matcher.group(), poll));
            return inner != null && inner.matches()
                    ? new Match(text, inner, matcher.start(), poll)
                    : new Match(text, matcher, 0, poll);
        });
    }

    /** The positions of a match and its groups, as UTF-16 offsets. Group 0 is the whole match. */
    public final class Match {
        private final String text;
        private final Runnable poll;
        private final int[] starts;
        private final int[] ends;

        private Match(String text, Matcher matcher, int offset, Runnable poll) {
            this.text = text;
            this.poll = poll;
            this.starts = new int[matcher.groupCount() + 1];
            this.ends = new int[starts.length];
            for (int group = 0; group < starts.length; group++) {
                starts[group] = matcher.start(group) < 0 ? -1 : offset + matcher.start(group);
                ends[group] = offset + matcher.end(group);
            }
        }

        public int groupCount() {
            return starts.length - 1;
        }

        public int start(int group) {
            return starts[group];
        }

        public int end(int group) {
            return ends[group];
        }

        /** Returns the text of a group, or null if it does not exist or did not take part in the match. */
        public @Nullable String group(int group) {
            return group > groupCount() || starts[group] < 0 ? null : text.substring(starts[group], ends[group]);
        }

        /** Returns the following match, or null. */
        public @Nullable Match next() {
            int end = end(0);
            if (end > start(0)) {
                return find(text, end, poll);
            }
            return end == text.length() ? null : find(text, text.offsetByCodePoints(end, 1), poll);
        }
    }

    private record PolledText(String text, Runnable poll) implements CharSequence {
        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            poll.run();
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}

package org.tarndb.storage.pattern;

import static org.tarndb.storage.pattern.RegexNode.UNBOUNDED;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.RegexNode.Alternatives;
import org.tarndb.storage.pattern.RegexNode.Characters;
import org.tarndb.storage.pattern.RegexNode.Constraint;
import org.tarndb.storage.pattern.RegexNode.Group;
import org.tarndb.storage.pattern.RegexNode.Preference;
import org.tarndb.storage.pattern.RegexNode.Repetition;
import org.tarndb.storage.pattern.RegexNode.Sequence;

/**
 * A regular expression with PostgreSQL's syntax and matching rules, which differ from those of Java's libraries.
 * Thread-safe.
 *
 * <p>The whole match is the longest possible one, or the shortest if the first quantifier is reluctant. It is found in
 * linear time, and then divided among the groups: from left to right, each part takes the longest or shortest text that
 * lets the remaining parts match.
 */
public final class Regex {
    /** The rule that assigns groups within the text that a fragment has matched. */
    @FunctionalInterface
    private interface Division {
        void apply(Match match, int from, int to);
    }

    /**
     * The part of the automaton that matches a subexpression.
     *
     * @param division null if the fragment assigns no groups
     */
    private record Fragment(
            int first, int last, boolean shortest, @Nullable Division division) {
        void divide(Match match, int from, int to) {
            if (division != null) {
                division.apply(match, from, to);
            }
        }

        int end(Match match, int from, int limit, IntPredicate allowed) {
            return match.scanner.end(first, last, from, limit, shortest, allowed);
        }

        boolean matches(Match match, int from, int to) {
            return end(match, from, to, end -> end == to) == to;
        }
    }

    private final Automaton automaton = new Automaton();
    /** The lookaround constraints, which the copies in a counted repetition share. */
    private final Map<RegexNode, Automaton.Lookaround> lookarounds = new IdentityHashMap<>(0);

    private final int groupCount;
    private final Fragment root;
    private final boolean[] initials;
    /** The number of nodes compiled, which nested counted repetitions multiply. */
    private int size;

    private Regex(RegexParser parser) {
        this.root = compile(parser.parse(), automaton.addState(), true);
        this.groupCount = parser.groupCount();
        this.initials = automaton.initials(root.first, root.last);
    }

    /** The definitions of the character classes, which depend on the collation. */
    public enum Classes {
        /** Only ASCII characters have a case or belong to a class. */
        ASCII,
        UNICODE,
        /** Digits include those of all scripts, symbols are not punctuation, and marks are not letters. */
        ICU
    }

    /**
     * Compiles a pattern with PostgreSQL's option letters.
     *
     * @throws TarnException INVALID_REGULAR_EXPRESSION, or FEATURE_NOT_SUPPORTED for constructs such as back references
     */
    public static Regex compile(String pattern, String flags, Classes classes) {
        return new Regex(new RegexParser(pattern, flags, classes));
    }

    /** Adds a node to the automaton. Its groups are ignored unless {@code captures} is true. */
    private Fragment compile(RegexNode node, int first, boolean captures) {
        RegexParser.checkSize(++size / 2);
        if (node instanceof Characters characters) {
            return new Fragment(first, automaton.extend(first, characters.members(), null), false, null);
        }
        if (node instanceof Constraint constraint) {
            return new Fragment(first, automaton.extend(first, null, constraint.condition()), false, null);
        }
        if (node instanceof RegexNode.Lookaround constraint) {
            return new Fragment(first, automaton.extend(first, lookaround(constraint)), false, null);
        }
        boolean divides = captures && node.hasGroups();
        if (node instanceof Group group) {
            Fragment body = compile(group.body(), first, captures);
            return new Fragment(first, body.last, body.shortest, (match, from, to) -> {
                match.starts[group.number()] = from;
                match.ends[group.number()] = to;
                body.divide(match, from, to);
            });
        }
        if (node instanceof Alternatives alternatives) {
            return alternatives(alternatives, first, divides);
        }
        if (node instanceof Repetition repetition) {
            return divides && repetition.min() > 0
                    ? withLastIteration(repetition, first)
                    : repetition(repetition, first, divides);
        }
        List<Fragment> parts = new ArrayList<>();
        int last = first;
        for (RegexNode item : divides ? segments(node.children()) : node.children()) {
            parts.add(compile(item, last, divides));
            last = parts.get(parts.size() - 1).last;
        }
        return new Fragment(first, last, prefersShortest(node), divides ? concatenation(parts) : null);
    }

    private Automaton.Lookaround lookaround(RegexNode.Lookaround node) {
        Automaton.Lookaround compiled = lookarounds.get(node);
        if (compiled == null) {
            Fragment body = compile(node.body(), automaton.addState(), false);
            compiled = new Automaton.Lookaround(body.first, body.last, node.behind(), node.negated());
            lookarounds.put(node, compiled);
        }
        return compiled;
    }

    private static boolean prefersShortest(RegexNode node) {
        return node.preference() == Preference.SHORTEST;
    }

    /** Combines each run of items without groups or conflicting preferences, because it is matched as a unit. */
    private static List<RegexNode> segments(List<RegexNode> items) {
        List<RegexNode> segments = new ArrayList<>();
        int start = 0;
        boolean longest = false;
        boolean shortest = false;
        for (int i = 0; i < items.size(); i++) {
            RegexNode item = items.get(i);
            longest |= item.contains(Preference.LONGEST);
            shortest |= item.contains(Preference.SHORTEST);
            if (item.hasGroups() || (longest && shortest)) {
                if (start < i) {
                    segments.add(new Sequence(items.subList(start, i)));
                }
                segments.add(item);
                start = i + 1;
                longest = false;
                shortest = false;
            }
        }
        if (start < items.size()) {
            segments.add(new Sequence(items.subList(start, items.size())));
        }
        return segments;
    }

    private static Division concatenation(List<Fragment> parts) {
        Fragment tail = parts.get(parts.size() - 1);
        return (match, from, to) -> {
            int start = from;
            for (Fragment part : parts.subList(0, parts.size() - 1)) {
                int end = part.end(match, start, to, match.scanner.starts(part.last, tail.last, start, to));
                part.divide(match, start, end);
                start = end;
            }
            tail.divide(match, start, to);
        };
    }

    private Fragment alternatives(Alternatives node, int first, boolean divides) {
        int last = automaton.addState();
        List<Fragment> branches = new ArrayList<>();
        for (RegexNode branch : node.branches()) {
            branches.add(compile(branch, automaton.extend(first), divides));
            automaton.link(branches.get(branches.size() - 1).last, last);
        }
        Division division = (match, from, to) -> branches.stream()
                .filter(branch -> branch.matches(match, from, to))
                .findFirst()
                .orElseThrow()
                .divide(match, from, to);
        return new Fragment(first, last, false, divides ? division : null);
    }

    /** Compiles {@code x{m,n}} as {@code x{m-1,n-1}x}, in which only the last {@code x} assigns groups. */
    private Fragment withLastIteration(Repetition node, int first) {
        int max = node.max() == UNBOUNDED ? UNBOUNDED : node.max() - 1;
        Fragment head = repetition(new Repetition(node.body(), node.min() - 1, max, node.quantifier()), first, false);
        Fragment tail = compile(node.body(), head.last, true);
        return new Fragment(first, tail.last, head.shortest, concatenation(List.of(head, tail)));
    }

    /** Compiles a repetition as a chain of copies of its body, the last of which loops if there is no maximum. */
    private Fragment repetition(Repetition node, int first, boolean divides) {
        boolean loops = node.max() == UNBOUNDED;
        int last = automaton.addState();
        List<Fragment> copies = new ArrayList<>();
        List<Integer> continuations = new ArrayList<>();
        int state = first;
        for (int i = 0; i < (loops ? Math.max(node.min(), 1) : node.max()); i++) {
            if (i >= node.min()) {
                automaton.link(state, last);
            }
            copies.add(compile(node.body(), automaton.extend(state), divides && i == 0));
            state = automaton.extend(copies.get(i).last);
            // A fragment cannot start at the state itself, to which the loop returns.
            continuations.add(automaton.addState());
            automaton.link(continuations.get(i), state);
        }
        if (loops) {
            automaton.link(state, copies.get(copies.size() - 1).first);
        }
        automaton.link(state, last);
        return new Fragment(
                first, last, prefersShortest(node), divides ? iteration(copies.get(0), continuations, last) : null);
    }

    /**
     * Returns the division of an optional repetition into nonempty iterations, the last of which assigns the groups.
     *
     * @param continuations the state after each iteration; the last one also applies to any further iterations
     */
    private static Division iteration(Fragment body, List<Integer> continuations, int last) {
        return (match, from, to) -> {
            if (from == to && (body.shortest || !body.matches(match, from, to))) {
                return;
            }
            int start = from;
            IntPredicate completes = position -> false;
            for (int i = 0, end = from; end < to; i++) {
                if (i < continuations.size()) {
                    completes = match.scanner.starts(continuations.get(i), last, end, to);
                }
                int previous = end;
                start = end;
                end = body.end(match, start, to, completes.and(position -> position > previous));
            }
            body.divide(match, start, to);
        };
    }

    /** Returns whether the text contains a match. {@code poll} is called regularly and throws to stop the search. */
    public boolean occursIn(String text, Runnable poll) {
        return automaton.new Scanner(text, poll).search(root.first, root.last, 0, true, initials) != null;
    }

    /** Returns the first match at or after a UTF-16 offset, or null. */
    public @Nullable Match find(String text, int from, Runnable poll) {
        return from > text.length() ? null : find(automaton.new Scanner(text, poll), from);
    }

    private @Nullable Match find(Automaton.Scanner scanner, int from) {
        int[] extent = scanner.search(root.first, root.last, from, root.shortest, initials);
        return extent == null ? null : new Match(scanner, extent[0], extent[1]);
    }

    /** The positions of a match and its groups, as UTF-16 offsets. Group 0 is the whole match. Not thread-safe. */
    public final class Match {
        private final Automaton.Scanner scanner;
        private final int[] starts = new int[groupCount + 1];
        private final int[] ends = new int[groupCount + 1];
        private boolean divided;

        private Match(Automaton.Scanner scanner, int start, int end) {
            this.scanner = scanner;
            Arrays.fill(starts, -1);
            starts[0] = start;
            ends[0] = end;
        }

        public int groupCount() {
            return groupCount;
        }

        public int start(int group) {
            divideFor(group);
            return starts[group];
        }

        public int end(int group) {
            divideFor(group);
            return ends[group];
        }

        private void divideFor(int group) {
            if (group > 0 && !divided) {
                root.divide(this, starts[0], ends[0]);
                divided = true;
            }
        }

        /** Returns the text of a group, or null if it does not exist or did not take part in the match. */
        public @Nullable String group(int group) {
            return group > groupCount || start(group) < 0
                    ? null
                    : scanner.text().substring(start(group), end(group));
        }

        /** Returns the following match, or null. */
        public @Nullable Match next() {
            String text = scanner.text();
            int end = end(0);
            if (end > start(0)) {
                return find(scanner, end);
            }
            return end == text.length() ? null : find(scanner, text.offsetByCodePoints(end, 1));
        }
    }
}

package org.tarndb.planner.contrib;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.pattern.Unicode;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextScanner;

/** A parsed {@code lquery} or {@code ltxtquery}, whose {@code toString} is PostgreSQL's text form. Immutable. */
sealed interface LtreeQuery {
    int MAX_LEVELS = 65535;

    /** Tests a path. {@code poll} is called regularly, and throws to stop the match. */
    boolean matches(List<String> labels, Runnable poll);

    /** Returns a condition on the keys of every matching path. */
    KeyQuery keys();

    /** Returns the index key of a whole path. It starts with the key of each ancestor, and sorts like the path. */
    static byte[] pathKey(List<String> labels) {
        return SqlType.TEXT.encode(labels.stream().map(label -> label + "\1").collect(Collectors.joining("", "P", "")));
    }

    static byte[] labelKey(String label) {
        return SqlType.TEXT.encode("L" + label);
    }

    /** A pattern for one label, with the modifiers {@code %}, {@code @} and {@code *}. */
    record Word(String text, boolean byWords, boolean ignoresCase, boolean isPrefix) implements LtreeQuery {
        boolean matches(String label) {
            String pattern = ignoresCase ? Collation.lower(text) : text;
            return split(pattern)
                    .allMatch(word -> split(ignoresCase ? Collation.lower(label) : label)
                            .anyMatch(part -> isPrefix ? part.startsWith(word) : part.equals(word)));
        }

        private Stream<String> split(String label) {
            return byWords ? Stream.of(label.split("_")).filter(word -> !word.isEmpty()) : Stream.of(label);
        }

        @Override
        public boolean matches(List<String> labels, Runnable poll) {
            poll.run();
            return labels.stream().anyMatch(this::matches);
        }

        @Override
        public KeyQuery keys() {
            return byWords || ignoresCase
                    ? KeyQuery.ALL
                    : isPrefix ? KeyQuery.prefix(labelKey(text)) : KeyQuery.key(labelKey(text));
        }

        @Override
        public String toString() {
            return text + (byWords ? "%" : "") + (ignoresCase ? "@" : "") + (isPrefix ? "*" : "");
        }
    }

    /** An operator of an {@code ltxtquery}: {@code !}, or a chain of {@code &} or {@code |}. */
    record Operation(char operator, List<LtreeQuery> operands) implements LtreeQuery {
        @Override
        public boolean matches(List<String> labels, Runnable poll) {
            return operator == '&'
                    ? Lists.allMatch(operands, operand -> operand.matches(labels, poll))
                    : Lists.anyMatch(operands, operand -> operand.matches(labels, poll)) == (operator == '|');
        }

        @Override
        public KeyQuery keys() {
            return operator == '!'
                    ? KeyQuery.ALL
                    : KeyQuery.atLeast(operator == '&' ? operands.size() : 1, Lists.map(operands, LtreeQuery::keys));
        }

        @Override
        public String toString() {
            if (operator == '!') {
                return operands.get(0) instanceof Word ? "!" + operands.get(0) : "!( " + operands.get(0) + " )";
            }
            // PostgreSQL encloses each inner OR, even in a chain.
            StringBuilder text = new StringBuilder("( ".repeat(operator == '|' ? operands.size() - 2 : 0));
            for (int i = 0; i < operands.size(); i++) {
                LtreeQuery operand = operands.get(i);
                text.append(i == 0 ? "" : operator == '&' ? " & " : i > 1 ? " ) | " : " | ")
                        .append(
                                operand instanceof Operation inner && inner.operator == '|'
                                        ? "( " + inner + " )"
                                        : operand);
            }
            return text.toString();
        }
    }

    /**
     * An item of an {@code lquery}, which matches from {@code min} to {@code max} labels.
     *
     * @param words the alternatives, or none for {@code *}
     * @param counted whether the item has a quantifier
     */
    record Level(List<Word> words, boolean negated, boolean counted, int min, int max) {
        boolean matches(String label) {
            return words.isEmpty() || Lists.anyMatch(words, word -> word.matches(label)) != negated;
        }

        @Override
        public String toString() {
            String count = min == max
                    ? "{" + min + "}"
                    : "{" + (min == 0 ? "" : min) + "," + (max == MAX_LEVELS ? "" : max) + "}";
            return words.isEmpty()
                    ? "*" + count.replace("{,}", "")
                    : words.stream()
                            .map(Word::toString)
                            .collect(Collectors.joining("|", negated ? "!" : "", counted ? count : ""));
        }
    }

    /** An {@code lquery}. */
    record Levels(List<Level> levels) implements LtreeQuery {
        /** Tracks all the positions that the levels so far can reach, so it needs no backtracking. */
        @Override
        public boolean matches(List<String> labels, Runnable poll) {
            BitSet reached = BitSet.valueOf(new long[] {1});
            for (Level level : levels) {
                BitSet next = new BitSet();
                int end = 0; // The end of the run of matching labels
                for (int start = reached.nextSetBit(0); start >= 0; start = reached.nextSetBit(start + 1)) {
                    poll.run();
                    end = Math.max(end, start);
                    while (end < labels.size() && end - start < level.max && level.matches(labels.get(end))) {
                        poll.run();
                        end++;
                    }
                    next.set(Math.min(start + level.min, end + 1), end + 1);
                }
                reached = next;
            }
            return reached.get(labels.size());
        }

        @Override
        public KeyQuery keys() {
            List<String> leading = levels.stream()
                    .takeWhile(level -> !level.counted
                            && !level.negated
                            && level.words.size() == 1
                            && level.words.get(0).keys() instanceof KeyQuery.Key)
                    .map(level -> level.words.get(0).text)
                    .toList();
            List<KeyQuery> required =
                    new ArrayList<>(List.of(leading.isEmpty() ? KeyQuery.ALL : KeyQuery.prefix(pathKey(leading))));
            levels.stream()
                    .skip(leading.size())
                    .filter(level -> level.min > 0 && !level.negated && !level.words.isEmpty())
                    .forEach(level -> required.add(KeyQuery.or(Lists.map(level.words, Word::keys))));
            return KeyQuery.and(required);
        }

        @Override
        public String toString() {
            return levels.stream().map(Level::toString).collect(Collectors.joining("."));
        }
    }

    /** The parser of the text forms of all three types. */
    final class Parser extends TextScanner {
        private static final int MAX_LABEL_LENGTH = 1000;
        private static final int MAX_DEPTH = 100;

        private final String text;
        private final Runnable poll;

        Parser(String text, String type, Runnable poll) {
            super(text, ErrorCode.SYNTAX_ERROR, type + " syntax error");
            this.text = text;
            this.poll = poll;
        }

        static void checkLevels(long count) {
            if (count > MAX_LEVELS) {
                throw new TarnException(
                        ErrorCode.LIMIT_EXCEEDED, "number of labels exceeds the maximum allowed (" + MAX_LEVELS + ")");
            }
        }

        /** Checks an {@code ltree}, and returns its text. */
        String path() {
            for (int count = 1; !text.isEmpty() && (count == 1 || accept('.')); count++) {
                checkLevels(count);
                label();
            }
            return end(text);
        }

        private <T> T end(T result) {
            require(atEnd(), "Unexpected character.");
            return result;
        }

        private String label() {
            poll.run();
            String label = acceptWhile(c -> Unicode.isAlphabetic(c) || Unicode.isDigit(c) || c == '_' || c == '-');
            require(!label.isEmpty(), "Expected a label.");
            if (label.codePointCount(0, label.length()) > MAX_LABEL_LENGTH) {
                throw new TarnException(ErrorCode.NAME_TOO_LONG, "label string is too long");
            }
            return label;
        }

        private Word word() {
            String label = label();
            String modifiers = acceptWhile(c -> c == '%' || c == '@' || c == '*');
            return new Word(label, modifiers.contains("%"), modifiers.contains("@"), modifiers.contains("*"));
        }

        LtreeQuery lquery() {
            List<Level> levels = new ArrayList<>();
            do {
                List<Word> words = new ArrayList<>();
                boolean star = accept('*');
                boolean negated = !star && accept('!');
                while (!star && (words.isEmpty() || accept('|'))) {
                    words.add(word());
                }
                boolean counted = accept('{');
                int min = star || counted ? 0 : 1;
                int max = star ? MAX_LEVELS : 1;
                if (counted) {
                    require(peek() != '}', "Expected a number.");
                    min = number(0);
                    max = accept(',') ? number(MAX_LEVELS) : min;
                    require(accept('}') && min <= max, "Invalid quantifier.");
                }
                levels.add(new Level(words, negated, counted, min, max));
                checkLevels(levels.size());
            } while (accept('.'));
            return end(new Levels(levels));
        }

        private int number(int otherwise) {
            String digits = acceptWhile(c -> c >= '0' && c <= '9');
            double number = digits.isEmpty() ? otherwise : Double.parseDouble(digits);
            checkLevels((long) number);
            return (int) number;
        }

        LtreeQuery ltxtquery() {
            LtreeQuery query = chain('|', 0);
            skipSpaces();
            return end(query);
        }

        private LtreeQuery chain(char operator, int depth) {
            List<LtreeQuery> operands = new ArrayList<>();
            do {
                LtreeQuery operand = operator == '|' ? chain('&', depth) : operand(depth);
                // The text form of a chain has parentheses on the left, which must not add to the depth.
                operands.addAll(
                        operands.isEmpty() && operand instanceof Operation inner && inner.operator == operator
                                ? inner.operands
                                : List.of(operand));
                checkLevels(operands.size());
            } while (acceptToken(String.valueOf(operator)));
            return operands.size() == 1 ? operands.get(0) : new Operation(operator, operands);
        }

        private LtreeQuery operand(int depth) {
            if (depth > MAX_DEPTH) {
                throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "ltxtquery is too complex");
            } else if (acceptToken("!")) {
                return new Operation('!', List.of(operand(depth + 1)));
            } else if (!accept('(')) {
                return word();
            }
            LtreeQuery inner = chain('|', depth + 1);
            require(acceptToken(")"), "Expected \")\".");
            return inner;
        }
    }
}

package org.tarndb.snapshots.layout;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The parser for the {@code partition_by} and {@code sort_by} options. Syntax errors raise INVALID_PARAMETER_VALUE. */
final class LayoutParser {
    private static final Set<String> WITH_NUMBER = Set.of("bucket", "truncate");
    private static final Set<String> WITHOUT_NUMBER = Set.of("identity", "year", "month", "day", "hour");

    private LayoutParser() {}

    static List<PartitionTerm> partitionTerms(@Nullable String text) {
        List<PartitionTerm> terms = new ArrayList<>();
        if (text != null && !text.isBlank()) {
            Tokenizer tokens = new Tokenizer(LayoutOptions.PARTITION_BY, text);
            do {
                terms.add(partitionTerm(tokens));
            } while (hasNext(tokens));
        }
        return terms;
    }

    private static boolean hasNext(Tokenizer tokens) {
        if (tokens.atEnd()) {
            return false;
        }
        tokens.require(",");
        return true;
    }

    private static PartitionTerm partitionTerm(Tokenizer tokens) {
        String function = tokens.acceptFunction();
        if (function == null) {
            return new PartitionTerm("identity", tokens.requireName());
        }
        boolean hasNumber = WITH_NUMBER.contains(function);
        if (!hasNumber && !WITHOUT_NUMBER.contains(function)) {
            throw tokens.invalid("unknown transform \"" + function + "\"")
                    .withHint("Valid transforms are identity, bucket, truncate, year, month, day and hour.");
        }
        tokens.require("(");
        String transform = function;
        if (hasNumber) {
            transform += "[" + tokens.requirePositive() + "]";
            tokens.require(",");
        }
        String column = tokens.requireName();
        tokens.require(")");
        return new PartitionTerm(transform, column);
    }

    static List<SortTerm> sortTerms(@Nullable String text) {
        List<SortTerm> terms = new ArrayList<>();
        if (text != null && !text.isBlank()) {
            Tokenizer tokens = new Tokenizer(LayoutOptions.SORT_BY, text);
            do {
                terms.add(sortTerm(tokens));
            } while (hasNext(tokens));
        }
        return terms;
    }

    /** Parses a sort term. As in ORDER BY, NULL sorts above all values by default. */
    private static SortTerm sortTerm(Tokenizer tokens) {
        String column = tokens.requireName();
        boolean descending = tokens.accept("DESC");
        if (!descending) {
            tokens.accept("ASC");
        }
        boolean nullsFirst = descending;
        if (tokens.accept("NULLS")) {
            nullsFirst = tokens.accept("FIRST");
            if (!nullsFirst) {
                tokens.require("LAST");
            }
        }
        return new SortTerm(column, descending, nullsFirst);
    }

    /** An element of {@code partition_by}, with the transform in Iceberg notation such as {@code bucket[16]}. */
    record PartitionTerm(String transform, String column) {}

    /** An element of {@code sort_by}. */
    record SortTerm(String column, boolean descending, boolean nullsFirst) {}

    /** A tokenizer for SQL identifiers, integers, parentheses and commas. */
    private static final class Tokenizer {
        private static final Pattern TOKEN = Pattern.compile(
                "\\s*(?:\"((?:[^\"]|\"\")+)\"|([\\p{L}_][\\p{L}\\p{N}_$]*)|([0-9]+)|([(),]))\\s*",
                Pattern.UNICODE_CHARACTER_CLASS);
        private static final int QUOTED = 1;
        private static final int WORD = 2;
        private static final int NUMBER = 3;

        /** A token and its character offset. */
        private record Token(int kind, String text, int start) {}

        private final String option;
        private final String text;
        private final List<Token> tokens = new ArrayList<>();
        private int next;

        Tokenizer(String option, String text) {
            this.option = option;
            this.text = text;
            Matcher matcher = TOKEN.matcher(text);
            int offset = 0;
            while (offset < text.length()) {
                matcher.region(offset, text.length());
                if (!matcher.lookingAt()) {
                    throw invalid("syntax error at or near \"" + text.substring(offset) + "\"");
                }
                tokens.add(token(matcher));
                offset = matcher.end();
            }
        }

        private static Token token(Matcher matcher) {
            int kind = QUOTED;
            while (matcher.group(kind) == null) {
                kind++;
            }
            String found = matcher.group(kind);
            int start = kind == QUOTED ? matcher.start(kind) - 1 : matcher.start(kind);
            return new Token(kind, kind == QUOTED ? found.replace("\"\"", "\"") : found, start);
        }

        boolean atEnd() {
            return next == tokens.size();
        }

        private boolean isNext(int kind) {
            return !atEnd() && tokens.get(next).kind() == kind;
        }

        /** Consumes the next token if it is the specified keyword or punctuation. */
        boolean accept(String expected) {
            boolean matches = !atEnd()
                    && tokens.get(next).kind() != QUOTED
                    && tokens.get(next).text().equalsIgnoreCase(expected);
            next += matches ? 1 : 0;
            return matches;
        }

        void require(String expected) {
            if (!accept(expected)) {
                throw invalid("expected \"" + expected + "\" " + describePosition());
            }
        }

        /** Consumes a word that is followed by "(" and returns it in lower case. Returns null for any other token. */
        @Nullable
        String acceptFunction() {
            boolean isFunction = isNext(WORD)
                    && next + 1 < tokens.size()
                    && tokens.get(next + 1).text().equals("(");
            return isFunction ? tokens.get(next++).text().toLowerCase(Locale.ROOT) : null;
        }

        /** Consumes an identifier, folding it to lower case unless it is quoted. */
        String requireName() {
            if (isNext(QUOTED)) {
                return tokens.get(next++).text();
            }
            if (!isNext(WORD)) {
                throw invalid("expected a column name " + describePosition());
            }
            return tokens.get(next++).text().toLowerCase(Locale.ROOT);
        }

        int requirePositive() {
            if (!isNext(NUMBER)) {
                throw invalid("expected a positive integer " + describePosition());
            }
            BigInteger number = new BigInteger(tokens.get(next).text());
            if (number.signum() == 0 || number.bitLength() >= Integer.SIZE) {
                throw invalid(number + " is not between 1 and " + Integer.MAX_VALUE);
            }
            next++;
            return number.intValueExact();
        }

        /** Describes the current position for an error message. */
        private String describePosition() {
            return atEnd()
                    ? "at end of input"
                    : "at or near \"" + text.substring(tokens.get(next).start()) + "\"";
        }

        TarnException invalid(String reason) {
            return new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "invalid value \"" + text + "\" for option \"" + option + "\": " + reason);
        }
    }
}

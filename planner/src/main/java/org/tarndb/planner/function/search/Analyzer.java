package org.tarndb.planner.function.search;

import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.pattern.Unicode;
import org.tarndb.storage.type.TextScanner;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsQuery.Kind;
import org.tarndb.storage.type.TsVector;

/** The conversion of text to documents and queries with a configuration, for one function call. Not thread-safe. */
public final class Analyzer {
    /** One less than a {@code tsvector} can hold, as in PostgreSQL. */
    private static final int MAX_OCCURRENCES = 255;

    private static final String QUERY_OPERATORS = "!&|()<";

    private final Configuration configuration;
    private final Runnable poll;
    private final Consumer<String> notices;

    /** @param poll a check for cancellation, which runs for every token */
    public Analyzer(Configuration configuration, Runnable poll, Consumer<String> notices) {
        configuration.requireAvailable();
        this.configuration = configuration;
        this.poll = poll;
        this.notices = notices;
    }

    TextParser parse(String text) {
        return new TextParser(text, poll);
    }

    /** Moves to the next token that is not too long, and returns whether there is one. */
    boolean next(TextParser parser) {
        while (parser.next()) {
            if (parser.end() - parser.start() <= TsVector.MAX_LEXEME_BYTES) {
                return true;
            }
            notices.accept("word is too long to be indexed\nWords longer than " + (TsVector.MAX_LEXEME_BYTES + 1)
                    + " characters are ignored.");
        }
        return false;
    }

    /** Returns the lexeme of the current token. It is empty for a stop word, and null if the token has no position. */
    byte @Nullable [] lexeme(TextParser parser) {
        Dictionary dictionary = configuration.dictionary(parser.type());
        return dictionary == null ? null : dictionary.lexize(parser.bytes(), parser.start(), parser.end());
    }

    /** Reports each lexeme with its position, counting on from {@code before}, and returns the last position. */
    private int forEachLexeme(String text, int before, ObjIntConsumer<byte[]> action) {
        int position = before;
        for (TextParser parser = parse(text); next(parser); ) {
            byte[] lexeme = lexeme(parser);
            if (lexeme != null) {
                position++;
                if (lexeme.length > 0) {
                    action.accept(lexeme, position);
                }
            }
        }
        return position;
    }

    public Document newDocument() {
        return new Document();
    }

    /** A {@code tsvector} that is built from consecutive texts. */
    public final class Document {
        private final TsVector.Builder vector = new TsVector.Builder(MAX_OCCURRENCES);
        private int position;
        private boolean grown;

        private Document() {}

        public Document add(String text) {
            grown = false;
            position = forEachLexeme(text, position, (lexeme, at) -> {
                vector.add(lexeme, TsVector.occurrence(at, 0));
                grown = true;
            });
            return this;
        }

        /** Adds a text, and a gap that keeps phrases from continuing into the next one. */
        public void addSeparately(String text) {
            add(text);
            position += grown ? 1 : 0;
        }

        public TsVector build() {
            return vector.build();
        }
    }

    /** Implements {@code to_tsquery}. */
    public TsQuery toQuery(String text) {
        return checked(
                TsQuery.parse(text, operand -> join(operand.text(), Kind.PHRASE, operand.weights(), operand.prefix())));
    }

    /** Returns the lexemes of a text, joined by AND or PHRASE. */
    public TsQuery toPlainQuery(String text, Kind operator) {
        return checked(join(text, operator, 0, false));
    }

    private TsQuery join(String text, Kind operator, int weights, boolean prefix) {
        TsQuery[] query = {TsQuery.EMPTY};
        int[] previous = {0};
        forEachLexeme(text, 0, (lexeme, position) -> {
            int distance = Math.min(position - previous[0], TsQuery.MAX_DISTANCE);
            query[0] = TsQuery.of(operator, query[0], TsQuery.lexeme(lexeme, weights, prefix), distance);
            previous[0] = position;
        });
        return query[0];
    }

    /** Implements {@code websearch_to_tsquery}, which accepts any text. */
    public TsQuery toWebQuery(String text) {
        TsQuery.Builder query = new TsQuery.Builder();
        int at = skipSeparators(text, 0);
        while (true) {
            for (; text.startsWith("-", at); at = skipSeparators(text, at + 1)) {
                query.not();
            }
            boolean quoted = text.startsWith("\"", at);
            int end = Math.min(at + 1, text.length());
            while (end < text.length()
                    && text.charAt(end) != '"'
                    && (quoted || (text.charAt(end) != ':' && !isSeparator(text.charAt(end))))) {
                end++;
            }
            query.operand(join(text.substring(quoted ? at + 1 : at, end), Kind.PHRASE, 0, false));
            at = skipSeparators(text, quoted ? end + 1 : end);
            if (at >= text.length()) {
                return checked(query.build());
            }
            boolean or = isOr(text, at);
            query.operator(or ? Kind.OR : Kind.AND, 0);
            at = skipSeparators(text, or ? at + 2 : at);
        }
    }

    /** Returns whether the word "or" is at an offset, and something follows the character after it. */
    private static boolean isOr(String text, int at) {
        if (!text.regionMatches(true, at, "or", 0, 2) || at + 2 == text.length()) {
            return false;
        }
        int next = text.codePointAt(at + 2);
        if (next == '-' || next == '_' || Unicode.isLetterOrDigit(next)) {
            return false;
        }
        int rest = at + 2 + Character.charCount(next);
        while (rest < text.length() && TextScanner.isSpace(text.charAt(rest))) {
            rest++;
        }
        return rest < text.length();
    }

    private static int skipSeparators(String text, int from) {
        int at = from;
        while (at < text.length() && isSeparator(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private static boolean isSeparator(char c) {
        return TextScanner.isSpace(c) || QUERY_OPERATORS.indexOf(c) >= 0;
    }

    private TsQuery checked(TsQuery query) {
        if (query.isEmpty()) {
            notices.accept("text-search query contains only stop words or doesn't contain lexemes, ignored");
        }
        return query;
    }
}

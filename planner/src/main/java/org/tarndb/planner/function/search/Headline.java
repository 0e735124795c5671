package org.tarndb.planner.function.search;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.search.Matcher.Spans;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsQuery.Kind;
import org.tarndb.storage.type.TsVector;

/**
 * The choice and highlighting of the excerpts of one text for {@code ts_headline}. Excerpts grow from covers, which
 * are the shortest ranges of tokens that satisfy the query. All ranges include both ends. Not thread-safe.
 */
public final class Headline {
    private static final TokenType[] TYPES = TokenType.values();
    private static final Set<TokenType> POOR_ENDS = EnumSet.of(
            TokenType.SFLOAT,
            TokenType.VERSION,
            TokenType.FLOAT,
            TokenType.INT,
            TokenType.UINT,
            TokenType.PROTOCOL,
            TokenType.ENTITY);

    /** A range of tokens with its numbers of words and hits. */
    private record Excerpt(int first, int last, int words, int hits) {}

    private final HeadlineOptions options;
    private final TsQuery query;
    private final Runnable poll;
    private final byte[] text;

    /** The offset, length and type of each token. A token is repeated for each further lexeme that it matches. */
    private long[] tokens = new long[64];

    private int count;
    private final BitSet matching = new BitSet();
    private final BitSet repeated = new BitSet();
    private final BitSet shown = new BitSet();
    private final WindowMatcher window;

    /** The first and last matching token by position, or 0. Tokens are counted from 1 here. */
    private int[] firstAt = new int[64];

    private int[] lastAt = new int[64];

    private Headline(Analyzer analyzer, String document, TsQuery query, HeadlineOptions options, Runnable poll) {
        this.options = options;
        this.query = query;
        this.poll = poll;
        this.window = new WindowMatcher(poll);
        TextParser parser = analyzer.parse(document);
        this.text = parser.bytes();
        List<TsQuery> lexemes = query.lexemes();
        for (int position = 0; analyzer.next(parser); ) {
            addToken(parser);
            byte[] word = analyzer.lexeme(parser);
            if (word != null) {
                position = Math.min(position + 1, TsVector.MAX_POSITION);
                for (TsQuery lexeme : lexemes) {
                    poll.run();
                    if (lexeme.matches(word, 0, word.length)) {
                        addHit(parser, lexeme, position);
                    }
                }
            }
        }
    }

    public static String of(Analyzer analyzer, String document, TsQuery query, HeadlineOptions options, Runnable poll) {
        Headline headline = new Headline(analyzer, document, query, options, poll);
        if (options.maxFragments > 0) {
            headline.chooseFragments();
        } else if (options.highlightAll) {
            headline.shown.set(0, headline.count);
        } else {
            headline.chooseBest();
        }
        return headline.print();
    }

    private void addToken(TextParser parser) {
        if (count == tokens.length) {
            ResultSize.checkHeapBytes((long) Long.BYTES * count);
            tokens = Arrays.copyOf(tokens, count + count / 2);
        }
        tokens[count++] = (long) parser.start() << Integer.SIZE
                | (long) (parser.end() - parser.start()) << Byte.SIZE
                | parser.type().ordinal();
    }

    private void addHit(TextParser parser, TsQuery lexeme, int position) {
        if (matching.get(count - 1)) {
            repeated.set(count);
            addToken(parser);
        }
        matching.set(count - 1);
        window.add(lexeme, count - 1, position);
        if (position >= firstAt.length) {
            firstAt = Arrays.copyOf(firstAt, 2 * position);
            lastAt = Arrays.copyOf(lastAt, 2 * position);
        }
        firstAt[position] = firstAt[position] == 0 ? count : firstAt[position];
        lastAt[position] = count;
    }

    private TokenType type(int token) {
        return TYPES[(byte) tokens[token]];
    }

    private int length(int token) {
        return (int) tokens[token] >> Byte.SIZE;
    }

    /** Returns 1 if a token counts as a word, otherwise 0. */
    private int word(int token) {
        TokenType type = type(token);
        return type == TokenType.BLANK || type == TokenType.TAG || type.isCompound() ? 0 : 1;
    }

    /** Returns 1 if a token counts as a hit, otherwise 0. */
    private int hit(int token) {
        return matching.get(token) && !repeated.get(token) ? 1 : 0;
    }

    private boolean isPoorEnd(int token) {
        return hit(token) == 0
                && (word(token) == 0 || POOR_ENDS.contains(type(token)) || length(token) <= options.shortWord);
    }

    private Excerpt excerpt(int first, int last) {
        int words = 0;
        int hits = 0;
        for (int token = first; token <= last; token++) {
            words += word(token);
            hits += hit(token);
        }
        return new Excerpt(first, last, words, hits);
    }

    /** Returns the longest start of a range that ends with at most the given word. */
    private Excerpt limit(int first, int last, int maxWords) {
        int end = first;
        for (int words = 0; end <= last && words < maxWords; end++) {
            words += word(end);
        }
        return excerpt(first, end - 1);
    }

    /** Returns lists of places such that a match needs one place from each, or null if the query does not match. */
    private @Nullable List<Spans> places(TsQuery node) {
        if (node.kind() == Kind.NOT) {
            return places(node.right()) == null ? List.of() : null;
        }
        if (node.kind() == Kind.LEXEME || node.kind() == Kind.PHRASE) {
            Spans spans = window.spans(node);
            return spans == null || spans.isEmpty() ? null : spans.negated() ? List.of() : List.of(spans);
        }
        List<Spans> all = null;
        for (TsQuery operand : node.operands()) {
            List<Spans> own = places(operand);
            if (own == null) {
                if (node.kind() == Kind.AND) {
                    return null;
                }
            } else if (all == null || all.isEmpty()) {
                all = new ArrayList<>(own);
            } else if (node.kind() == Kind.AND) {
                all.addAll(own);
            } else if (!own.isEmpty()) {
                all = distribute(all, own);
            }
        }
        return all;
    }

    private List<Spans> distribute(List<Spans> left, List<Spans> right) {
        List<Spans> product = new ArrayList<>();
        long bytes = 0;
        for (Spans a : left) {
            for (Spans b : right) {
                poll.run();
                int[] ends = Matcher.union(a.ends(), b.ends());
                product.add(new Spans(ends, Math.max(a.width(), b.width()), false));
                bytes += Integer.BYTES * (ends.length + 12L);
                ResultSize.checkHeapBytes(bytes);
            }
        }
        return product;
    }

    /** Returns the first and last token of each cover. */
    private List<int[]> covers() {
        List<int[]> covers = new ArrayList<>();
        List<Spans> places = query.isEmpty() ? null : places(query);
        for (int from = 0; places != null && !places.isEmpty(); from++) {
            int to = 0;
            for (Spans spans : places) {
                poll.run();
                int next = ceiling(spans.ends(), from);
                if (next == spans.ends().length) {
                    return covers;
                }
                to = Math.max(to, spans.ends()[next]);
            }
            int start = Integer.MAX_VALUE;
            for (Spans spans : places) {
                start = Math.min(
                        start, spans.ends()[ceiling(spans.ends(), to + spans.width() + 1) - 1] - spans.width());
            }
            from = Math.max(from, start);
            int first = from;
            int last = Math.min(to, lastAt.length - 1);
            while (first <= last && firstAt[first] == 0) {
                first++;
            }
            while (first <= last && lastAt[last] == 0) {
                last--;
            }
            if (first <= last && window.matches(query, firstAt[first] - 1, lastAt[last] - 1)) {
                covers.add(new int[] {firstAt[first] - 1, lastAt[last] - 1});
            }
        }
        return covers;
    }

    private static int ceiling(int[] sorted, int value) {
        int index = Arrays.binarySearch(sorted, value);
        return index < 0 ? -index - 1 : index;
    }

    /** Shows one excerpt. It prefers a complete cover, then more hits, then a good last word. */
    private void chooseBest() {
        Excerpt best = limit(0, count - 1, options.minWords);
        long bestScore = -1;
        for (int[] cover : covers()) {
            poll.run();
            Excerpt start = limit(cover[0], cover[1], options.maxWords);
            Excerpt excerpt = start.words < options.maxWords ? lengthen(start) : shorten(start, cover[1]);
            long score = (excerpt.last >= cover[1] ? 1L << 40 : 0)
                    + 2L * excerpt.hits
                    + (excerpt.last < 0 || isPoorEnd(excerpt.last) ? 0 : 1);
            if (score > bestScore) {
                best = excerpt;
                bestScore = score;
            }
        }
        shown.set(best.first, best.last + 1);
    }

    /** Adds words after a cover, and before it if the text ends too soon. */
    private Excerpt lengthen(Excerpt cover) {
        int words = cover.words;
        int last = cover.last;
        while (last + 1 < count && !isLongEnough(words, last)) {
            words += word(++last);
        }
        int first = cover.first;
        for (boolean done = words >= options.minWords; first > 0 && !done; done = isLongEnough(words, first)) {
            words += word(--first);
        }
        return excerpt(first, last);
    }

    private boolean isLongEnough(int words, int end) {
        return words >= options.maxWords || (words >= options.minWords && !isPoorEnd(end));
    }

    /** Moves the end of a truncated cover back to a good word. The search starts at the token after it. */
    private Excerpt shorten(Excerpt start, int coverEnd) {
        int last = start.last;
        int words = start.words;
        for (int token = Math.min(last + 1, coverEnd); words > options.minWords && isPoorEnd(token); token--) {
            words -= word(token);
            last = token - 1;
        }
        return excerpt(start.first, last);
    }

    /** Shows the pieces of covers that have the most hits and the fewest words, and do not overlap. */
    private void chooseFragments() {
        List<Excerpt> fragments = new ArrayList<>();
        for (int[] cover : covers()) {
            for (int first = cover[0]; first <= cover[1]; ) {
                poll.run();
                Excerpt fragment = nextFragment(first, cover[1]);
                fragments.add(fragment);
                ResultSize.checkHeapBytes(40L * fragments.size());
                first = fragment.last + 1;
            }
        }
        fragments.sort(Comparator.comparingInt(Excerpt::hits).reversed().thenComparingInt(Excerpt::words));
        int chosen = 0;
        for (Excerpt fragment : fragments) {
            poll.run();
            if (chosen < options.maxFragments
                    && shown.get(fragment.first, fragment.last + 1).isEmpty()) {
                showWithContext(fragment);
                chosen++;
            }
        }
        if (chosen == 0) {
            shown.set(0, limit(0, count - 1, options.minWords).last + 1);
        }
    }

    /** Returns the next piece of a cover that starts and ends with a hit. */
    private Excerpt nextFragment(int from, int coverEnd) {
        int first = from;
        while (first < coverEnd && hit(first) == 0) {
            first++;
        }
        Excerpt start = limit(first, coverEnd, options.maxWords);
        int words = start.words;
        int last = Math.min(start.last + 1, coverEnd);
        for (boolean truncated = last < coverEnd; truncated && last > first && hit(last) == 0; last--) {
            words -= word(last);
        }
        return new Excerpt(first, last, words, start.hits);
    }

    private void showWithContext(Excerpt fragment) {
        int first = fragment.first;
        int last = fragment.last;
        int words = fragment.words;
        int withLeftHalf = words + (options.maxWords - words) / 2;
        while (first > 0 && words < withLeftHalf && !shown.get(first - 1)) {
            words += word(--first);
        }
        while (first < fragment.first && isPoorEnd(first)) {
            words -= word(first++);
        }
        while (last + 1 < count && words < options.maxWords && !shown.get(last + 1)) {
            words += word(++last);
        }
        while (last > fragment.last && isPoorEnd(last)) {
            last--;
        }
        shown.set(first, last + 1);
    }

    private String print() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int token = shown.nextSetBit(0), previous = -1; token >= 0; token = shown.nextSetBit(token + 1)) {
            if (repeated.get(token)) {
                continue;
            }
            if (previous >= 0 && repeated.nextClearBit(previous + 1) < token) {
                out.writeBytes(options.fragmentDelimiter);
            }
            previous = token;
            if (type(token) == TokenType.TAG && !options.highlightAll) {
                out.write(' ');
            } else if (!type(token).isCompound()) {
                out.write(options.startSel, 0, hit(token) * options.startSel.length);
                out.write(text, (int) (tokens[token] >> Integer.SIZE), length(token));
                out.write(options.stopSel, 0, hit(token) * options.stopSel.length);
            }
            ResultSize.check(out.size());
        }
        return out.toString(StandardCharsets.UTF_8);
    }
}

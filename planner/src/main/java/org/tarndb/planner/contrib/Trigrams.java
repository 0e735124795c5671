package org.tarndb.planner.contrib;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import org.tarndb.storage.pattern.Unicode;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.TsQueryType;

/**
 * The trigrams of a text, in order. A word is a run of letters and digits, in lower case, with two spaces before it and
 * one after it.
 *
 * <p>A trigram is a 24-bit number: its characters if they are ASCII, and otherwise a hash of them. The hash is
 * PostgreSQL's, so that collisions and {@code show_trgm} agree.
 */
final class Trigrams {
    /** Flips the sign of each byte, so that numeric order is the order of signed bytes. */
    private static final int SIGNS = 0x808080;

    /** A longer sequence is ordered with a bit for each possible trigram, because a sort cannot be canceled. */
    private static final int MAX_SORTED = 1 << 15;

    /** The positions of the first trigrams of the words. */
    private final BitSet starts = new BitSet();

    private final int[] sequence;
    private int size;

    /** The two previous characters. A space stands for a word boundary, and 0 for a wildcard. */
    private int first = ' ';

    private int second = ' ';

    private Trigrams(String text) {
        ResultSize.checkHeapBytes((long) Integer.BYTES * text.length());
        sequence = new int[text.length() + 1];
    }

    static Trigrams of(String text, Runnable poll) {
        Trigrams trigrams = new Trigrams(text);
        for (int i = 0; i < text.length(); ) {
            poll.run();
            int codePoint = text.codePointAt(i);
            trigrams.append(codePoint);
            i += Character.charCount(codePoint);
        }
        trigrams.append(' ');
        return trigrams;
    }

    /** Returns trigrams that every text that matches a LIKE pattern has. */
    static Trigrams ofPattern(String pattern) {
        Trigrams trigrams = new Trigrams(pattern);
        boolean escaped = false;
        for (int c : pattern.codePoints().toArray()) {
            if (!escaped && (c == '%' || c == '_')) {
                trigrams.first = 0;
                trigrams.second = 0;
            } else if (escaped || c != '\\') {
                trigrams.append(c);
            }
            escaped = !escaped && c == '\\';
        }
        trigrams.append(' ');
        return trigrams;
    }

    private void append(int codePoint) {
        int lower = Unicode.toLowerCase(codePoint);
        int third = Unicode.isAlphabetic(lower) || Unicode.isDigit(lower) ? lower : ' ';
        if (first != 0 && (second != ' ' || third != ' ')) {
            if (second == ' ') {
                starts.set(size);
            }
            sequence[size++] = pack(first, second, third) ^ SIGNS;
        }
        first = third == ' ' ? ' ' : second;
        second = third;
    }

    private static int pack(int a, int b, int c) {
        if ((a | b | c) < 0x80) {
            return (a << 16) | (b << 8) | c;
        }
        byte[] bytes = new String(new int[] {a, b, c}, 0, 3).getBytes(StandardCharsets.UTF_8);
        return Integer.reverseBytes(TsQueryType.checksum(bytes)) >>> 8;
    }

    /** Returns the distinct trigrams in ascending order. */
    int[] distinct() {
        if (size > MAX_SORTED) {
            BitSet found = new BitSet();
            Arrays.stream(sequence, 0, size).forEach(found::set);
            return found.stream().toArray();
        }
        int[] sorted = Arrays.copyOf(sequence, size);
        Arrays.sort(sorted);
        int count = 0;
        for (int trigram : sorted) {
            if (count == 0 || sorted[count - 1] != trigram) {
                sorted[count++] = trigram;
            }
        }
        return Arrays.copyOf(sorted, count);
    }

    static byte[] bytes(int trigram) {
        int plain = trigram ^ SIGNS;
        return new byte[] {(byte) (plain >> 16), (byte) (plain >> 8), (byte) plain};
    }

    static String show(int trigram) {
        String text = new String(bytes(trigram), StandardCharsets.ISO_8859_1);
        return text.matches("[ \\p{Alnum}]+") ? text : String.format(Locale.ROOT, "0x%06x", trigram ^ SIGNS);
    }

    /** Returns the Jaccard index of two sets that have {@code shared} elements in common. */
    static float similarity(int shared, int leftSize, int rightSize) {
        return shared == 0 ? 0 : (float) shared / (leftSize + rightSize - shared);
    }

    /** Returns the similarity of two results of {@link #distinct}. */
    static float similarity(int[] left, int[] right, Runnable poll) {
        int shared = 0;
        for (int trigram : left) {
            poll.run();
            shared += Arrays.binarySearch(right, trigram) >= 0 ? 1 : 0;
        }
        return similarity(shared, left.length, right.length);
    }

    /**
     * Returns the greatest similarity between a set and an extent of this sequence. As in PostgreSQL, the search is
     * greedy: for each end of the extent, its start moves forward to the best position, and never back.
     *
     * @param wholeWords whether the extent must start and end at word boundaries
     */
    float bestExtent(int[] query, boolean wholeWords, Runnable poll) {
        int[] own = distinct();
        int[] ids = new int[size];
        for (int i = 0; i < size; i++) {
            poll.run();
            ids[i] = Arrays.binarySearch(own, sequence[i]);
        }
        BitSet wanted = new BitSet();
        for (int id = 0; id < own.length; id++) {
            poll.run();
            if (Arrays.binarySearch(query, own[id]) >= 0) {
                wanted.set(id);
            }
        }
        int[] lastSeen = new int[own.length];
        Arrays.fill(lastSeen, -1);
        int start = 0;
        while (!wholeWords && start < size && !wanted.get(ids[start])) {
            start++;
        }
        int shared = 0;
        int count = 0;
        float best = 0;
        for (int end = start; end < size; end++) {
            poll.run();
            if (lastSeen[ids[end]] < start) {
                count++;
                shared += wanted.get(ids[end]) ? 1 : 0;
            }
            lastSeen[ids[end]] = end;
            if (wholeWords ? end + 1 < size && !starts.get(end + 1) : !wanted.get(ids[end])) {
                continue;
            }
            int restShared = shared;
            int restCount = count;
            float current = similarity(shared, query.length, count);
            for (int i = start; i <= end && restShared > 0; i++) {
                poll.run();
                float shorter = similarity(restShared, query.length, restCount);
                if (shorter > current && (!wholeWords || starts.get(i))) {
                    current = shorter;
                    start = i;
                    shared = restShared;
                    count = restCount;
                }
                if (lastSeen[ids[i]] == i) {
                    restCount--;
                    restShared -= wanted.get(ids[i]) ? 1 : 0;
                }
            }
            best = Math.max(best, current);
        }
        return best;
    }
}

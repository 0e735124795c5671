package org.tarndb.storage.type;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A {@code tsvector}: distinct lexemes in the order of their UTF-8 bytes, each with its occurrences. An occurrence is
 * an {@code int} that holds a position and a weight. Methods read the row encoding in place. Immutable.
 *
 * <p>The encoding has the number of lexemes, a directory with the offset and length of each, and then each lexeme
 * followed by its occurrences.
 */
public final class TsVector {
    public static final int MAX_POSITION = (1 << 14) - 1;
    public static final int MAX_LEXEME_BYTES = (1 << 11) - 2;

    /** The letters of the weights 0 to 3. */
    public static final String WEIGHTS = "DCBA";

    static final int MAX_OCCURRENCES = 256;
    static final int MAX_DATA_BYTES = (1 << 20) - 1;

    private static final int LENGTH_BITS = 11;
    private static final int WEIGHT_SHIFT = 14;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    private final int size;

    TsVector(byte[] bytes) {
        this.bytes = bytes;
        this.size = (int) INT.get(bytes, 0);
    }

    /** Creates an occurrence. A position beyond {@link #MAX_POSITION} becomes that position. */
    public static int occurrence(int position, int weight) {
        return weight << WEIGHT_SHIFT | Math.min(position, MAX_POSITION);
    }

    public static int position(int occurrence) {
        return occurrence & MAX_POSITION;
    }

    public static int weight(int occurrence) {
        return occurrence >> WEIGHT_SHIFT;
    }

    /** Returns the weight that a letter in either case denotes, or -1. */
    public static int weightOf(char letter) {
        return WEIGHTS.indexOf(Character.toUpperCase(letter));
    }

    byte[] encoding() {
        return bytes;
    }

    /** Returns the number of lexemes. */
    public int size() {
        return size;
    }

    private int start(int index) {
        return index == size ? bytes.length : Integer.BYTES * (size + 1) + (directory(index) >>> LENGTH_BITS);
    }

    private int directory(int index) {
        return (int) INT.get(bytes, Integer.BYTES * (index + 1));
    }

    private int length(int index) {
        return directory(index) & ((1 << LENGTH_BITS) - 1);
    }

    /** Returns a lexeme in UTF-8. */
    public byte[] lexeme(int index) {
        return Arrays.copyOfRange(bytes, start(index), start(index) + length(index));
    }

    public String text(int index) {
        return Utf8.decode(bytes, start(index), length(index));
    }

    /** Returns the number of occurrences of a lexeme, which is 0 if they have been stripped. */
    public int count(int index) {
        return (start(index + 1) - start(index) - length(index)) / Character.BYTES;
    }

    /** Returns the occurrences of a lexeme, ordered by position. */
    public int[] occurrences(int index) {
        int[] occurrences = new int[count(index)];
        for (int i = 0, at = start(index) + length(index); i < occurrences.length; i++, at += Character.BYTES) {
            occurrences[i] = (bytes[at] & 0xFF) << Byte.SIZE | (bytes[at + 1] & 0xFF);
        }
        return occurrences;
    }

    /** Returns the index of the first lexeme that is not less than a key, or {@link #size}. */
    public int ceiling(byte[] key) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int from = start(middle);
            if (Arrays.compareUnsigned(bytes, from, from + length(middle), key, 0, key.length) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns whether a lexeme exists at an index and matches a query's lexeme, ignoring weights. */
    public boolean matches(int index, TsQuery lexeme) {
        return index < size && lexeme.matches(bytes, start(index), start(index) + length(index));
    }

    /** Returns the size of the lexemes and occurrences in PostgreSQL, on which its limit and sort order depend. */
    int dataBytes() {
        int total = 0;
        for (int i = 0; i < size; i++) {
            total += length(i);
            total += count(i) == 0 ? 0 : (total & 1) + Character.BYTES * (1 + count(i));
        }
        return total;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TsVector that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < size; i++) {
            TsScanner.appendQuoted(text.append(i == 0 ? "" : " "), text(i));
            char separator = ':';
            for (int occurrence : occurrences(i)) {
                text.append(separator).append(position(occurrence));
                if (weight(occurrence) > 0) {
                    text.append(WEIGHTS.charAt(weight(occurrence)));
                }
                separator = ',';
            }
        }
        return text.toString();
    }

    /**
     * A collector of lexemes and occurrences in any order. It retains the arrays that it is given, and throws
     * LIMIT_EXCEEDED as soon as the result would be too large. Not thread-safe.
     */
    public static final class Builder {
        private static final char[] NO_OCCURRENCES = {};

        private final int maxOccurrences;
        private @Nullable Entry[] table = new Entry[64];
        private int size;
        private int dataBytes;

        private static final class Entry implements Comparable<Entry> {
            final byte[] lexeme;
            final int hash;

            /** The first bytes of the lexeme, which decide most comparisons. */
            long head;

            char[] occurrences = NO_OCCURRENCES;
            int count;

            Entry(byte[] lexeme, int hash) {
                this.lexeme = lexeme;
                this.hash = hash;
                for (int i = 0; i < Long.BYTES; i++) {
                    head = head << Byte.SIZE | (i < lexeme.length ? lexeme[i] & 0xFF : 0);
                }
            }

            @Override
            public int compareTo(Entry other) {
                return head != other.head
                        ? Long.compareUnsigned(head, other.head)
                        : Arrays.compareUnsigned(lexeme, other.lexeme);
            }
        }

        public Builder() {
            this(MAX_OCCURRENCES);
        }

        /** Creates a builder that keeps only the first occurrences of each lexeme. */
        public Builder(int maxOccurrences) {
            this.maxOccurrences = maxOccurrences;
        }

        /** Adds a lexeme with any number of occurrences. */
        public Builder addAll(byte[] lexeme, int... occurrences) {
            Entry entry = entry(lexeme);
            for (int occurrence : occurrences) {
                add(entry, occurrence);
            }
            return this;
        }

        public void add(byte[] lexeme, int occurrence) {
            add(entry(lexeme), occurrence);
        }

        private void add(Entry entry, int occurrence) {
            int at = entry.count;
            while (at > 0 && position(entry.occurrences[at - 1]) > position(occurrence)) {
                at--;
            }
            if (at > 0 && position(entry.occurrences[at - 1]) == position(occurrence)) {
                if (position(occurrence) < MAX_POSITION) {
                    entry.occurrences[at - 1] = (char) Math.max(entry.occurrences[at - 1], occurrence);
                }
            } else if (at < maxOccurrences) {
                if (entry.count < maxOccurrences) {
                    grow(Character.BYTES);
                    if (entry.count++ == entry.occurrences.length) {
                        entry.occurrences = Arrays.copyOf(entry.occurrences, Math.max(4, 2 * entry.count));
                    }
                }
                System.arraycopy(entry.occurrences, at, entry.occurrences, at + 1, entry.count - at - 1);
                entry.occurrences[at] = (char) occurrence;
            }
        }

        private Entry entry(byte[] lexeme) {
            int hash = 0;
            for (byte b : lexeme) {
                hash = (hash ^ b) * 0x9E3779B1;
            }
            int slot = slot(lexeme, hash);
            Entry entry = table[slot];
            if (entry == null) {
                checkLength(lexeme);
                grow(lexeme.length);
                entry = new Entry(lexeme, hash);
                table[slot] = entry;
                if (++size > table.length / 2) {
                    Entry[] entries = entries();
                    table = new Entry[table.length * 4];
                    for (Entry moved : entries) {
                        table[slot(moved.lexeme, moved.hash)] = moved;
                    }
                }
            }
            return entry;
        }

        private int slot(byte[] lexeme, int hash) {
            int slot = hash >>> Integer.numberOfLeadingZeros(table.length - 1);
            for (Entry entry = table[slot]; entry != null; entry = table[slot]) {
                if (entry.hash == hash && Arrays.equals(entry.lexeme, lexeme)) {
                    break;
                }
                slot = (slot + 1) & (table.length - 1);
            }
            return slot;
        }

        private Entry[] entries() {
            Entry[] entries = new Entry[size];
            int count = 0;
            for (Entry entry : table) {
                if (entry != null) {
                    entries[count++] = entry;
                }
            }
            return entries;
        }

        private void grow(int bytes) {
            dataBytes += bytes;
            checkSize(dataBytes);
        }

        private static void checkSize(int dataBytes) {
            if (dataBytes > MAX_DATA_BYTES) {
                throw new TarnException(
                        ErrorCode.LIMIT_EXCEEDED, "string is too long for tsvector (max " + MAX_DATA_BYTES + " bytes)");
            }
        }

        static void checkLength(byte[] lexeme) {
            if (lexeme.length > MAX_LEXEME_BYTES) {
                throw new TarnException(
                        ErrorCode.LIMIT_EXCEEDED,
                        "word is too long (" + lexeme.length + " bytes, max " + MAX_LEXEME_BYTES + " bytes)");
            }
        }

        public TsVector build() {
            Entry[] entries = entries();
            Arrays.sort(entries);
            int data = Integer.BYTES * (size + 1);
            byte[] bytes = new byte[data + dataBytes];
            INT.set(bytes, 0, size);
            for (int i = 0, at = data; i < size; i++) {
                Entry entry = entries[i];
                INT.set(bytes, Integer.BYTES * (i + 1), (at - data) << LENGTH_BITS | entry.lexeme.length);
                System.arraycopy(entry.lexeme, 0, bytes, at, entry.lexeme.length);
                at += entry.lexeme.length;
                for (int j = 0; j < entry.count; j++) {
                    bytes[at++] = (byte) (entry.occurrences[j] >> Byte.SIZE);
                    bytes[at++] = (byte) entry.occurrences[j];
                }
            }
            TsVector vector = new TsVector(bytes);
            if (bytes.length > MAX_DATA_BYTES) {
                checkSize(vector.dataBytes());
            }
            return vector;
        }
    }
}

package org.tarndb.planner.function.search;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RegconfigType;

/**
 * A text search dictionary, which converts a token to lower case and, unless it is {@code simple}, to its stem.
 * Thread-safe.
 */
public final class Dictionary {
    static final Dictionary SIMPLE = new Dictionary(3765, "simple", null);

    private static final Map<String, Dictionary> BY_NAME = new LinkedHashMap<>();
    private static final byte[] STOP_WORD = {};
    private static final int MAX_STEMMED_BYTES = 1000;
    private static final int MAX_CACHED_BYTES = 32;

    static {
        for (NamedOid language : RegconfigType.CONFIGURATIONS) {
            NamedOid id = RegconfigType.dictionaryOf(language);
            Dictionary dictionary =
                    id.oid() == SIMPLE.oid ? SIMPLE : new Dictionary(id.oid(), id.name(), language.name());
            BY_NAME.put(dictionary.name, dictionary);
        }
    }

    private record Stemmer(UnaryOperator<String> function, Set<String> stopWords) {}

    /** A recent result. Threads share the table without locks, which is safe because the fields are final. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record Stem(Dictionary dictionary, int hash, byte[] word, byte[] lexeme) {
        /** Two slots for each hash code, in at most 3% of the heap. */
        static final @Nullable Stem[] CACHE = new Stem
                [(int) Math.min(1 << 16, Long.highestOneBit(Runtime.getRuntime().maxMemory() / 3500))];
    }

    private final long oid;
    private final String name;
    private final @Nullable String language;
    private volatile @Nullable Stemmer stemmer;

    private Dictionary(long oid, String name, @Nullable String language) {
        this.oid = oid;
        this.name = name;
        this.language = language;
    }

    public static List<Dictionary> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** Returns the dictionary with a name in SQL syntax. Throws UNDEFINED_OBJECT if there is none. */
    public static Dictionary named(String name) {
        Dictionary dictionary = BY_NAME.get(RegconfigType.builtInName(name));
        if (dictionary == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT, "text search dictionary \"" + name + "\" does not exist");
        }
        return dictionary;
    }

    /** Applies a dictionary to a token. Returns null if the dictionary has no rule for the token. */
    public static @Nullable List<String> lexize(NamedOid dictionary, String token, Runnable poll) {
        if (!dictionary.equals(RegconfigType.UNACCENT)) {
            return named(dictionary.name()).lexize(token);
        }
        String result = Unaccent.apply(token, poll);
        return result.equals(token) ? null : List.of(result);
    }

    public long oid() {
        return oid;
    }

    public String name() {
        return name;
    }

    /** Returns the lexeme for a token, or nothing for a stop word. */
    public List<String> lexize(String token) {
        byte[] bytes = token.getBytes(StandardCharsets.UTF_8);
        byte[] lexeme = lexize(bytes, 0, bytes.length);
        return lexeme.length == 0 ? List.of() : List.of(new String(lexeme, StandardCharsets.UTF_8));
    }

    /** Returns the lexeme for a token in UTF-8, which is empty for a stop word. The caller must not modify it. */
    byte[] lexize(byte[] text, int from, int to) {
        if (language == null || to - from > MAX_STEMMED_BYTES) {
            return lower(text, from, to);
        }
        if (to - from > MAX_CACHED_BYTES) {
            return stem(text, from, to);
        }
        int hash = (int) oid;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + text[i];
        }
        @Nullable Stem[] cache = Stem.CACHE;
        int slot = (hash * 0x9E3779B1 >>> Integer.numberOfLeadingZeros(cache.length - 1)) & ~1;
        for (int i = slot; i <= slot + 1; i++) {
            Stem cached = cache[i];
            if (cached != null
                    && cached.hash == hash
                    && cached.dictionary == this
                    && Arrays.equals(cached.word, 0, cached.word.length, text, from, to)) {
                // New words replace the second slot, so a word that repeats moves to the first.
                if (i > slot) {
                    cache[i] = cache[slot];
                    cache[slot] = cached;
                }
                return cached.lexeme;
            }
        }
        byte[] word = Arrays.copyOfRange(text, from, to);
        byte[] lexeme = stem(text, from, to);
        cache[cache[slot] == null ? slot : slot + 1] =
                new Stem(this, hash, word, Arrays.equals(word, lexeme) ? word : lexeme);
        return lexeme;
    }

    private byte[] stem(byte[] text, int from, int to) {
        Stemmer loaded = load();
        String word = new String(lower(text, from, to), StandardCharsets.UTF_8);
        if (loaded == null || loaded.stopWords.contains(word)) {
            return STOP_WORD;
        }
        String stem = loaded.function.apply(word);
        return (stem.isEmpty() ? word : stem).getBytes(StandardCharsets.UTF_8);
    }

    /** Loads the stemmer, if the dictionary has one. Throws FEATURE_NOT_SUPPORTED if no provider is present. */
    private @Nullable Stemmer load() {
        if (stemmer == null && language != null) {
            StemmerProvider provider = ServiceLoader.load(StemmerProvider.class, StemmerProvider.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(() -> new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "text search for " + language + " needs org.tarndb:tarn-snowball")
                            .withHint("Add the artifact to the class path. Only the configuration \"simple\" works"
                                    + " without it."));
            stemmer = new Stemmer(provider.stemmer(language), provider.stopWords(language));
        }
        return stemmer;
    }

    /** Throws FEATURE_NOT_SUPPORTED if the dictionary cannot be used. */
    void requireAvailable() {
        load();
    }

    private static byte[] lower(byte[] text, int from, int to) {
        byte[] lower = Arrays.copyOfRange(text, from, to);
        for (int i = 0; i < lower.length; i++) {
            if (lower[i] < 0) {
                return Collation.lower(new String(lower, StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8);
            }
            if (lower[i] >= 'A' && lower[i] <= 'Z') {
                lower[i] = (byte) (lower[i] + 'a' - 'A');
            }
        }
        return lower;
    }
}

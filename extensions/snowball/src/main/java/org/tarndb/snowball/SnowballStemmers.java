package org.tarndb.snowball;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import opennlp.tools.stemmer.snowball.SnowballStemmer;
import org.tarndb.planner.function.search.StemmerProvider;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tartarus.snowball.ext.ArmenianStemmer;
import org.tartarus.snowball.ext.BasqueStemmer;
import org.tartarus.snowball.ext.GreekStemmer;
import org.tartarus.snowball.ext.HindiStemmer;
import org.tartarus.snowball.ext.LithuanianStemmer;
import org.tartarus.snowball.ext.SerbianStemmer;
import org.tartarus.snowball.ext.TamilStemmer;

/**
 * The stemmers and stop words that agree with PostgreSQL 18. OpenNLP has the matching revision of most Snowball
 * algorithms. Lucene has further languages and Snowball's stop word lists, of which PostgreSQL uses older editions.
 *
 * <p>The jar contains relocated copies of both, so that an application's dependencies cannot change indexed lexemes.
 */
public final class SnowballStemmers implements StemmerProvider {
    /** Creates the provider. Called by {@link java.util.ServiceLoader}. */
    public SnowballStemmers() {}

    @Override
    public UnaryOperator<String> stemmer(String language) {
        return switch (language) {
            case "armenian" -> fromLucene(ArmenianStemmer::new);
            case "basque" -> fromLucene(BasqueStemmer::new);
            case "greek" -> fromLucene(GreekStemmer::new);
            case "hindi" -> fromLucene(HindiStemmer::new);
            case "lithuanian" -> fromLucene(LithuanianStemmer::new);
            case "serbian" -> fromLucene(SerbianStemmer::new);
            case "tamil" -> fromLucene(TamilStemmer::new);
            case "estonian", "nepali", "turkish", "yiddish" ->
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED, "text search for " + language + " is not supported")
                        .withDetail("The available stemmer or stop words differ from PostgreSQL's.");
            default -> {
                SnowballStemmer.ALGORITHM algorithm =
                        SnowballStemmer.ALGORITHM.valueOf(language.toUpperCase(Locale.ROOT));
                yield word -> new SnowballStemmer(algorithm).stem(word).toString();
            }
        };
    }

    private static UnaryOperator<String> fromLucene(Supplier<org.tartarus.snowball.SnowballStemmer> factory) {
        return word -> {
            org.tartarus.snowball.SnowballStemmer stemmer = factory.get();
            stemmer.setCurrent(word);
            stemmer.stem();
            return stemmer.getCurrent();
        };
    }

    @Override
    public Set<String> stopWords(String language) {
        return switch (language) {
            case "danish", "dutch", "german", "hungarian", "italian", "norwegian", "portuguese", "swedish" ->
                stopWords(language, "", "");
            case "english" -> stopWords(language, "can don just now s t will", "cannot could ought would");
            case "finnish" -> stopWords(language, "tallä tuotä", "tuota tällä");
            case "french" ->
                stopWords(
                        language,
                        "as aura auras avions ayante ayantes ayants est fût sommes son étante étantes étants été étés",
                        "ceci cela celà cet cette ici ils les leurs quel quelle quelles quels sans soi");
            case "russian" -> stopWords(language, "", "говорил жизнь кажется сегодня сказал сказала сказать человек");
            case "spanish" ->
                stopWords(
                        language,
                        "sentid sentida sentidas sentido sentidos siente sintiendo vosostras vosostros",
                        "sido siendo vosotras vosotros");
            default -> Set.of();
        };
    }

    /** Returns Snowball's list with some changes, and without contractions, which the parser splits. */
    private static Set<String> stopWords(String language, String added, String removed) {
        String resource = "/org/apache/lucene/analysis/snowball/" + language + "_stop.txt";
        try (InputStream in = Objects.requireNonNull(SnowballStemmers.class.getResourceAsStream(resource), resource)) {
            String list = new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("\\|.*", "");
            Set<String> words = new HashSet<>(split(list + " " + added));
            split(removed).forEach(words::remove);
            words.removeIf(word -> word.contains("'"));
            return words;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> split(String words) {
        return List.of(words.strip().split("\\s+"));
    }
}

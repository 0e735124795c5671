package org.tarndb.planner.contrib;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.KeyQuery;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;

/** The extension {@code pg_trgm}, which measures and indexes the similarity of texts by their {@link Trigrams}. */
public final class TrigramExtension extends BundledExtension {
    /** A measure of similarity, with its operators. Those of a commutator take the query as their second operand. */
    private enum Measure {
        TEXT("similarity", "0.3", "%", "%", "<->", "<->"),
        WORD("word_similarity", "0.6", "<%", "%>", "<<->", "<->>"),
        STRICT_WORD("strict_word_similarity", "0.5", "<<%", "%>>", "<<<->", "<->>>");

        final String function;
        final String setting;
        final String defaultThreshold;
        final String test;
        final String commutedTest;
        final String distance;
        final String commutedDistance;

        Measure(
                String function,
                String defaultThreshold,
                String test,
                String commutedTest,
                String distance,
                String commutedDistance) {
            this.function = function;
            this.setting = "pg_trgm." + function + "_threshold";
            this.defaultThreshold = defaultThreshold;
            this.test = test;
            this.commutedTest = commutedTest;
            this.distance = distance;
            this.commutedDistance = commutedDistance;
        }

        /** Measures a call whose argument {@code query} is searched for in the other. */
        float of(Arguments a, int query) {
            int[] wanted = Trigrams.of(a.text(query), a::checkCancelled).distinct();
            Trigrams text = Trigrams.of(a.text(1 - query), a::checkCancelled);
            return this == TEXT
                    ? Trigrams.similarity(wanted, text.distinct(), a::checkCancelled)
                    : text.bestExtent(wanted, this == STRICT_WORD, a::checkCancelled);
        }

        double threshold(Arguments a) {
            String value =
                    Objects.requireNonNullElse(a.context().session().services().setting(setting), defaultThreshold);
            return a.cached(value, Double.class, () -> Double.valueOf(value));
        }
    }

    public TrigramExtension() {
        super("pg_trgm", "1.6", "Similarity of texts, and indexes for LIKE");
    }

    @Override
    public List<Setting> settings() {
        return Arrays.stream(Measure.values())
                .map(measure ->
                        new Setting(measure.setting, measure.defaultThreshold, TrigramExtension::parseThreshold))
                .toList();
    }

    private static String parseThreshold(String text) {
        double value = new BigDecimal(text.strip()).doubleValue();
        if (value < 0 || value > 1) {
            throw new IllegalArgumentException("The value must be between 0 and 1.");
        }
        return SqlType.DOUBLE.format(value, ZoneOffset.UTC);
    }

    @Override
    public List<OperatorClass> operatorClasses() {
        return List.of(
                new TrigramClass("gin_trgm_ops", Set.of(IndexMethod.GIN)),
                new TrigramClass("gist_trgm_ops", Set.of(IndexMethod.GIST)));
    }

    @Override
    public void declare(Declarations d) {
        for (Measure measure : Measure.values()) {
            d.scalar(measure.function + "(text, text) -> real", "From 0 to 1.", a -> measure.of(a, 0));
            operators(d, measure, measure.test, measure.distance, 0);
            if (measure != Measure.TEXT) {
                operators(d, measure, measure.commutedTest, measure.commutedDistance, 1);
            }
        }
        d.scalar(
                "show_trgm(text) -> text[]",
                "The distinct trigrams.",
                a -> Arrays.stream(Trigrams.of(a.text(0), a::checkCancelled).distinct())
                        .mapToObj(trigram -> {
                            a.checkCancelled();
                            return Trigrams.show(trigram);
                        })
                        .toList());
        d.scalar("show_limit() -> real", "The threshold of `%`.", Measure.TEXT::threshold)
                .stable();
        d.scalar("set_limit(real) -> real", "Sets the threshold of `%`.", a -> {
                    a.context().session().services().set(Measure.TEXT.setting, a.print(0), false);
                    return a.real(0);
                })
                .volatileResult();
    }

    private static void operators(Declarations d, Measure measure, String test, String distance, int query) {
        d.scalar(
                        test + "(text, text) -> boolean",
                        "Compares the similarity with its threshold.",
                        a -> measure.of(a, query) >= measure.threshold(a))
                .stable();
        d.scalar(distance + "(text, text) -> real", "One minus the similarity.", a -> 1.0 - measure.of(a, query));
    }

    /** An operator class whose keys are the trigrams of a text. */
    private record TrigramClass(String name, Set<IndexMethod> methods) implements OperatorClass {

        @Override
        public boolean accepts(SqlType type) {
            return type.unconstrained().equals(SqlType.TEXT) || ExtensionType.isString(type);
        }

        @Override
        public void keys(SqlType type, Object value, Consumer<byte[]> keys) {
            for (int trigram : Trigrams.of((String) value, () -> {}).distinct()) {
                keys.accept(Trigrams.bytes(trigram));
            }
        }

        private static @Nullable Measure measureOf(Operator operator) {
            return Arrays.stream(Measure.values())
                    .filter(measure -> operator.is(measure.commutedTest, measure.test))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public boolean supports(Operator operator) {
            return operator.is("~~") || operator.is("~~*") || operator.is("=", "=") || measureOf(operator) != null;
        }

        @Override
        public KeyQuery query(Operator operator, List<@Nullable Object> arguments, UnaryOperator<String> settings) {
            String text = (String) Objects.requireNonNull(arguments.get(operator.other()));
            if (operator.name().equals("~~*")) {
                // In ICU, the lower case of these characters depends on their context, so they count as wildcards.
                text = text.replaceAll("\\\\*[Σσς\\u0130\\u0307]", "_");
            }
            Trigrams trigrams =
                    operator.name().startsWith("~~") ? Trigrams.ofPattern(text) : Trigrams.of(text, () -> {});
            List<KeyQuery> keys = Arrays.stream(trigrams.distinct())
                    .mapToObj(trigram -> KeyQuery.key(Trigrams.bytes(trigram)))
                    .toList();
            Measure measure = measureOf(operator);
            if (measure == null) {
                return KeyQuery.and(keys);
            }
            // A text is most similar if it has no trigrams besides the shared ones.
            double threshold = Double.parseDouble(settings.apply(measure.setting));
            int shared = 0;
            while (shared <= keys.size() && Trigrams.similarity(shared, keys.size(), shared) < threshold) {
                shared++;
            }
            return KeyQuery.atLeast(shared, keys);
        }
    }
}

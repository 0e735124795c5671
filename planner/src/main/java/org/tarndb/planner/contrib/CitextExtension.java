package org.tarndb.planner.contrib;

import static org.tarndb.planner.function.builtin.BuiltinFunctions.call;
import static org.tarndb.storage.type.Collation.lower;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.SqlType;

/** The extension {@code citext}, whose strings compare as their lower-case forms do. */
public final class CitextExtension extends BundledExtension {
    private static final DataType TYPE = new Citext();

    private static final class Citext implements DataType {
        @Override
        public String name() {
            return "citext";
        }

        @Override
        public Class<?> javaClass() {
            return String.class;
        }

        @Override
        public Object parse(String text) {
            return text;
        }

        @Override
        public byte[] sortKey(Object value) {
            return encode(lower((String) value));
        }

        @Override
        public int compare(Object a, Object b) {
            return SqlType.TEXT.compare(lower((String) a), lower((String) b));
        }

        @Override
        public boolean isString() {
            return true;
        }
    }

    public CitextExtension() {
        super("citext", "1.8", "Strings that compare without regard to case");
    }

    @Override
    public List<DataType> types() {
        return List.of(TYPE);
    }

    @Override
    public void declare(Declarations d) {
        for (String operator : List.of("~~", "!~~", "~", "!~")) {
            d.scalar(
                    operator + " " + operator + "*(citext, T) -> boolean for citext, text",
                    "Matches without regard to case.",
                    a -> call(a, operator + "*", a.text(0), a.text(1)));
        }
        declareComparisons(d, TYPE, "~");
        d.aggregate("min(citext) -> citext", "The smallest value.", AggregateFunction.MIN);
        d.aggregate("max(citext) -> citext", "The largest value.", AggregateFunction.MAX);
        patterns(d);
        d.scalar(
                "strpos(citext, citext) -> integer",
                "Position without regard to case.",
                a -> call(a, "strpos", lower(a.text(0)), lower(a.text(1))));
        d.scalar(
                "replace(citext, citext, citext) -> text",
                "Replaces without regard to case.",
                a -> call(a, "regexp_replace", a.text(0), quote(a.text(1)), a.text(2), "gi"));
        d.scalar("split_part(citext, citext, integer) -> text", "Splits without regard to case.", a -> {
                    List<?> parts = (List<?>)
                            Objects.requireNonNull(call(a, "regexp_split_to_array", a.text(0), quote(a.text(1)), "i"));
                    return a.integer(2) < 1 || a.integer(2) > parts.size() ? null : parts.get((int) a.integer(2) - 1);
                })
                .mayReturnNull();
        d.scalar("translate(citext, citext, text) -> text", "Translates both cases of each character.", a -> {
            Object once = Objects.requireNonNull(call(a, "translate", a.text(0), lower(a.text(1)), a.text(2)));
            return call(a, "translate", once, Objects.requireNonNull(call(a, "upper", a.text(1))), a.text(2));
        });
    }

    @SuppressWarnings("unchecked") // The built-in functions return rows.
    private static void patterns(Declarations d) {
        String description = "Ignores case unless the flags contain `c`.";
        String parameters = "(string citext, pattern citext, flags text = '') -> ";
        for (String name : List.of("regexp_match", "regexp_split_to_array")) {
            d.scalar(name + parameters + "text[]", description, a -> ignoringCase(a, name))
                    .mayReturnNull();
        }
        Map.of("regexp_matches", "setof text[]", "regexp_split_to_table", "setof text")
                .forEach((name, result) -> d.setReturning(name + parameters + result, description, a ->
                        (Iterator<@Nullable Object[]>) Objects.requireNonNull(ignoringCase(a, name))));
        d.scalar(
                "regexp_replace(string citext, pattern citext, replacement text, flags text = '') -> text",
                description,
                a -> ignoringCase(a, "regexp_replace"));
    }

    /** Calls a built-in function whose last argument is the flags. */
    private static @Nullable Object ignoringCase(Arguments a, String function) {
        List<Object> values = new ArrayList<>();
        for (int i = 0; i < a.count(); i++) {
            values.add(i < a.count() - 1 || a.text(i).contains("c") ? a.text(i) : a.text(i) + "i");
        }
        return call(a, function, values.toArray());
    }

    /** Returns the regular expression that matches a string literally. */
    private static String quote(String text) {
        return text.replaceAll("[\\p{ASCII}&&\\W]", "\\\\$0");
    }
}

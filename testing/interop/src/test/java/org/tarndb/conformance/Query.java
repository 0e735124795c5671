package org.tarndb.conformance;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A generated statement whose constants are slots, written {@code #0#}, {@code #1#} and so on. Each execution draws new
 * values, and passes them either as literals or as parameters.
 *
 * @param ordered whether the statement defines the order of all its rows
 */
record Query(String text, List<Slot> slots, boolean ordered) {
    private static final Pattern SLOT = Pattern.compile("#(\\d+)#");

    /** A constant, as SQL and as the argument of {@code setObject}. */
    record Value(String literal, @Nullable Object object) {}

    /** A source of constants, and the SQL that takes one of them as a parameter. */
    record Slot(String parameter, Supplier<Value> values) {}

    List<Value> draw() {
        return slots.stream().map(slot -> slot.values().get()).toList();
    }

    String withLiterals(List<Value> values) {
        return fill(slot -> values.get(slot).literal());
    }

    String withParameters() {
        return fill(slot -> slots.get(slot).parameter());
    }

    /** Returns the values in the order of the parameters. */
    List<Value> arguments(List<Value> values) {
        return SLOT.matcher(text)
                .results()
                .map(match -> values.get(Integer.parseInt(match.group(1))))
                .toList();
    }

    private String fill(IntFunction<String> replacement) {
        return SLOT.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(replacement.apply(Integer.parseInt(match.group(1)))));
    }
}

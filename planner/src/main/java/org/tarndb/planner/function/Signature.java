package org.tarndb.planner.function;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name, parameters and result of one overload. {@link Declarations} describes the syntax.
 *
 * @param required the minimum number of arguments
 * @param variadic whether the last parameter can be repeated
 * @param results the result, or the columns of a function that returns a table
 */
record Signature(String name, List<Parameter> parameters, int required, boolean variadic, List<Parameter> results) {
    /** An input parameter or a result column. */
    record Parameter(
            int position,
            @Nullable String name,
            DeclaredType type,
            @Nullable String defaultText) {}

    /** Returns the distinct names in a valid declaration. */
    static Set<String> namesIn(String text) {
        Set<String> names = new HashSet<>();
        for (String alternative : split(text, ";")) {
            names.addAll(split(alternative.substring(0, alternative.indexOf('(')), " "));
        }
        return names;
    }

    /**
     * Parses a declaration into one signature for each alternative, alias and value of {@code T}.
     *
     * @param only the name whose signatures to return, or null for all
     */
    static List<Signature> parseAll(String text, @Nullable String only, @Nullable AvailableExtension extension) {
        List<Signature> signatures = new ArrayList<>();
        for (String alternative : split(text, ";")) {
            int open = alternative.indexOf('(');
            int close = alternative.indexOf(") -> ");
            if (open < 1 || close < open) {
                throw new IllegalArgumentException("invalid function signature \"" + alternative + "\"");
            }
            String parameters = alternative.substring(open + 1, close);
            List<String> resultAndTypes = split(alternative.substring(close + ") -> ".length()), " for ");
            for (String type : resultAndTypes.size() > 1 ? split(resultAndTypes.get(1), ",") : List.of("T")) {
                for (String name : split(alternative.substring(0, open), " ")) {
                    if (only == null || only.equals(name)) {
                        signatures.add(parse(name, parameters, resultAndTypes.get(0), type, extension));
                    }
                }
            }
        }
        return signatures;
    }

    private static Signature parse(
            String name,
            String parameterList,
            String result,
            String typeArgument,
            @Nullable AvailableExtension extension) {
        List<Parameter> parameters = new ArrayList<>();
        int required = 0;
        boolean optional = false;
        for (String item : split(parameterList.replace("[,", ",["), ",")) {
            optional |= item.startsWith("[") || item.contains("=");
            required += optional ? 0 : 1;
            parameters.add(parameter(parameters.size(), item, typeArgument, extension));
        }
        String columns = result.startsWith("table(")
                ? result.substring("table(".length(), result.length() - 1)
                : result.replace("setof ", "");
        List<Parameter> results = new ArrayList<>();
        for (String column : split(columns, ",")) {
            results.add(parameter(results.size(), column, typeArgument, extension));
        }
        return new Signature(name, parameters, required, parameterList.contains("..."), results);
    }

    private static Parameter parameter(
            int position, String text, String typeArgument, @Nullable AvailableExtension extension) {
        List<String> sides = split(text, "=");
        List<String> words =
                split(sides.get(0).replace("...", "").replace("[", "").replace("]", ""), " ");
        String type = words.get(words.size() - 1).replace("T", typeArgument);
        return new Parameter(
                position,
                words.size() > 1 ? words.get(0) : null,
                DeclaredType.parse(sides.get(0).contains("[]") ? type.concat("[]") : type, extension),
                sides.size() > 1 ? sides.get(1).replace("'", "") : null);
    }

    /** Splits text into trimmed, nonempty parts. This runs during startup, so it avoids regular expressions. */
    private static List<String> split(String text, String separator) {
        List<String> parts = new ArrayList<>(2);
        for (int start = 0; start < text.length(); ) {
            int found = text.indexOf(separator, start);
            int end = found < 0 ? text.length() : found;
            String part = text.substring(start, end).trim();
            if (!part.isEmpty()) {
                parts.add(part);
            }
            start = end + separator.length();
        }
        return parts;
    }

    /** Returns whether a function only implements some syntax, so that SQL cannot call it by name. */
    static boolean isInternal(String name) {
        return name.startsWith("$");
    }

    static boolean isOperator(String name) {
        return !name.isEmpty() && "+-*/<>=~!@#%^&|`?".indexOf(name.charAt(0)) >= 0;
    }

    /** Moves named parameters into call order. Returns null if a name is unknown or an omitted parameter has no default. */
    @Nullable
    Signature reorder(int positional, List<String> names) {
        int count = positional + names.size();
        if (variadic || count > parameters.size()) {
            return null;
        }
        List<Parameter> ordered = new ArrayList<>(parameters.subList(0, positional));
        List<Parameter> rest = new ArrayList<>(parameters.subList(positional, parameters.size()));
        for (String given : names) {
            int index = rest.stream().map(Parameter::name).toList().indexOf(given);
            if (index < 0) {
                return null;
            }
            ordered.add(rest.remove(index));
        }
        ordered.addAll(rest);
        return rest.stream().allMatch(omitted -> omitted.defaultText != null)
                ? new Signature(name, ordered, count, false, results)
                : null;
    }

    /** Returns a signature for each number of optional parameters, which may exclude those with a default value. */
    Stream<Signature> overloads(boolean keepsDefaults) {
        return IntStream.rangeClosed(required, parameters.size())
                .filter(count ->
                        !keepsDefaults || count == parameters.size() || parameters.get(count).defaultText == null)
                .mapToObj(count -> new Signature(name, parameters.subList(0, count), count, false, results));
    }

    boolean acceptsCount(int count) {
        return count >= required && (variadic || count <= parameters.size());
    }

    DeclaredType typeOf(int argument) {
        return parameters.get(Math.min(argument, parameters.size() - 1)).type();
    }
}

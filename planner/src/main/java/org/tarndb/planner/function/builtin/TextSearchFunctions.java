package org.tarndb.planner.function.builtin;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.planner.function.ScalarFunction;
import org.tarndb.planner.function.search.Analyzer;
import org.tarndb.planner.function.search.Configuration;
import org.tarndb.planner.function.search.Dictionary;
import org.tarndb.planner.function.search.Headline;
import org.tarndb.planner.function.search.HeadlineOptions;
import org.tarndb.planner.function.search.Matcher;
import org.tarndb.planner.function.search.TextParser;
import org.tarndb.planner.function.search.TokenType;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.JsonText;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.TsQuery;
import org.tarndb.storage.type.TsQuery.Kind;
import org.tarndb.storage.type.TsVector;
import org.tarndb.storage.type.TypeKind;

/** The text search functions that parse text. */
final class TextSearchFunctions implements FunctionLibrary {
    private static final Set<String> JSON_FILTERS = Set.of("string", "numeric", "boolean", "key");

    /** A function whose first argument may be a configuration. */
    @FunctionalInterface
    private interface ConfiguredFunction {
        /** @param first the index of the first argument after the configuration */
        Object apply(Analyzer analyzer, Arguments a, int first);
    }

    @Override
    public void declare(Declarations d) {
        configured(
                d,
                "to_tsvector(text) -> tsvector",
                "Converts text to a document of normalized lexemes.",
                (analyzer, a, first) -> toVector(analyzer, a.text(first)));
        configured(
                d,
                AggregateFunctions.both(
                                "to_tsvector(json) -> tsvector; json_to_tsvector(json, filter FILTER) -> tsvector")
                        .replace("FILTER", "jsonb"),
                "Converts the strings of a JSON value, or the parts that the filter lists, to a document.",
                TextSearchFunctions::fromJson);
        configured(
                d,
                "to_tsquery(text) -> tsquery",
                "Parses a query and normalizes its words.",
                (analyzer, a, first) -> analyzer.toQuery(a.text(first)));
        configured(
                d,
                "plainto_tsquery(text) -> tsquery",
                "Returns a query for all words of a text.",
                (analyzer, a, first) -> analyzer.toPlainQuery(a.text(first), Kind.AND));
        configured(
                d,
                "phraseto_tsquery(text) -> tsquery",
                "Returns a query for the words of a text in sequence.",
                (analyzer, a, first) -> analyzer.toPlainQuery(a.text(first), Kind.PHRASE));
        configured(
                d,
                "websearch_to_tsquery(text) -> tsquery",
                "Converts a search box's input, with quoted phrases, `or` and `-`, to a query.",
                (analyzer, a, first) -> analyzer.toWebQuery(a.text(first)));
        configured(
                d,
                "ts_headline(T, tsquery [, options text]) -> T for text, json, jsonb",
                "Returns an excerpt in which the lexemes of a query are highlighted.",
                TextSearchFunctions::headline);
        d.scalar(
                        "@@(text, text) -> boolean; @@(text, tsquery) -> boolean",
                        "Applies `to_tsvector` and `plainto_tsquery` to the operands that are text.",
                        TextSearchFunctions::matchText)
                .stable();
        d.scalar(
                        "get_current_ts_config() -> regconfig",
                        "Returns `default_text_search_config`.",
                        TextSearchFunctions::name)
                .stable();
        declareInspection(d);
    }

    /** Declares a stable function that uses the default configuration, and an immutable one with a parameter for it. */
    private static void configured(Declarations d, String signature, String description, ConfiguredFunction function) {
        String explicit = signature.replace("(", "(config regconfig, ");
        ScalarFunction call = a -> function.apply(analyzer(a), a, isConfigured(a) ? 1 : 0);
        d.scalar(explicit, description, call);
        d.scalar(signature, description, call).stable();
    }

    private static void declareInspection(Declarations d) {
        String columns =
                " -> table(alias text, description text, token text, dictionaries regdictionary[], dictionary regdictionary,"
                        + " lexemes text[])";
        d.setReturning(
                        "ts_debug(config regconfig, document text)" + columns + "; ts_debug(document text)" + columns,
                        "Returns each token with its type, dictionary and lexemes.",
                        TextSearchFunctions::debug)
                .stable();
        d.scalar(
                "ts_lexize(dictionary regdictionary, token text) -> text[]",
                "Returns the lexeme for a token, or an empty array for a stop word.",
                a -> Dictionary.lexize((NamedOid) a.value(0), a.text(1), a::checkCancelled));
        d.setReturning(
                "ts_parse(parser T, document text) -> table(tokid integer, token text) for text, oid",
                "Returns the tokens of a text. The only parser is `default`.",
                a -> {
                    requireDefaultParser(a.value(0));
                    return tokens(a, parser -> new Object[] {parser.type().id(), parser.token()});
                });
        d.setReturning(
                "ts_token_type(parser T) -> table(tokid integer, alias text, description text) for text, oid",
                "Returns the types of tokens.",
                a -> {
                    requireDefaultParser(a.value(0));
                    return Arrays.stream(TokenType.values())
                            .<@Nullable Object[]>map(type -> new Object[] {type.id(), type.alias(), type.description()})
                            .iterator();
                });
    }

    private static boolean isConfigured(Arguments a) {
        return a.count() > 0 && a.type(0).kind() == TypeKind.REGCONFIG;
    }

    private static NamedOid name(Arguments a) {
        if (isConfigured(a)) {
            return (NamedOid) a.value(0);
        }
        String setting = a.context().session().services().setting(Configuration.SETTING);
        if (setting == null) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            Configuration.SETTING + " is not available outside a session")
                    .withHint("Pass the configuration as the first argument.");
        }
        return a.cached(setting, NamedOid.class, () -> RegconfigType.named(setting));
    }

    private static Analyzer analyzer(Arguments a) {
        return new Analyzer(
                Configuration.of(name(a)),
                a::checkCancelled,
                message -> a.context().session().services().notice(message));
    }

    private static TsVector toVector(Analyzer analyzer, String text) {
        return analyzer.newDocument().add(text).build();
    }

    private static boolean matchText(Arguments a) {
        Analyzer analyzer = analyzer(a);
        TsQuery query = a.value(1) instanceof TsQuery given ? given : analyzer.toPlainQuery(a.text(1), Kind.AND);
        return Matcher.matches(toVector(analyzer, a.text(0)), query, a::checkCancelled);
    }

    private static TsVector fromJson(Analyzer analyzer, Arguments a, int first) {
        Set<String> filter = a.count() > first + 1 ? filter((Json) a.value(first + 1)) : Set.of("string");
        Analyzer.Document document = analyzer.newDocument();
        addJson(document, a.value(first), filter, a);
        return document.build();
    }

    private static Set<String> filter(Json filter) {
        Set<String> parts = new HashSet<>();
        for (Json item : filter instanceof Json.JsonArray array ? array.elements() : List.of(filter)) {
            String part =
                    item instanceof Json.JsonString string ? string.value().toLowerCase(Locale.ROOT) : "";
            if (!part.equals("all") && !JSON_FILTERS.contains(part)) {
                throw JsonValues.invalid("invalid item in filter: " + item)
                        .withHint("Possible values are \"string\", \"numeric\", \"boolean\", \"key\" and \"all\".");
            }
            parts.addAll(part.equals("all") ? JSON_FILTERS : Set.of(part));
        }
        return parts;
    }

    private static void addJson(Analyzer.Document document, Object value, Set<String> filter, Arguments a) {
        a.checkCancelled();
        String type = JsonValues.typeName(value);
        if (type.equals("object")) {
            for (Map.Entry<String, ?> member : JsonValues.members(value)) {
                document.addSeparately(filter.contains("key") ? member.getKey() : "");
                addJson(document, member.getValue(), filter, a);
            }
        } else if (type.equals("array")) {
            for (Object element : JsonValues.elements(value)) {
                addJson(document, element, filter, a);
            }
        } else if (filter.contains(type.equals("number") ? "numeric" : type)) {
            document.addSeparately(Objects.requireNonNull(JsonValues.text(value)));
        }
    }

    private static Object headline(Analyzer analyzer, Arguments a, int first) {
        HeadlineOptions options = new HeadlineOptions(a.count() > first + 2 ? a.text(first + 2) : "");
        UnaryOperator<String> headline =
                text -> Headline.of(analyzer, text, (TsQuery) a.value(first + 1), options, a::checkCancelled);
        if (a.type(first).kind().isCharacter()) {
            return headline.apply(a.text(first));
        }
        StringBuilder json = new StringBuilder();
        mapStrings(json, a.value(first), headline);
        return a.value(first) instanceof Json ? Json.parse(json.toString()) : json.toString();
    }

    /** Appends JSON text without white space, in which the string values are replaced. */
    private static void mapStrings(StringBuilder out, Object value, UnaryOperator<String> mapping) {
        String separator = "";
        switch (JsonValues.typeName(value)) {
            case "object" -> {
                out.append('{');
                for (Map.Entry<String, ?> member : JsonValues.members(value)) {
                    out.append(separator).append(JsonText.quote(member.getKey()));
                    mapStrings(out.append(':'), member.getValue(), mapping);
                    separator = ",";
                }
                out.append('}');
            }
            case "array" -> {
                out.append('[');
                for (Object element : JsonValues.elements(value)) {
                    mapStrings(out.append(separator), element, mapping);
                    separator = ",";
                }
                out.append(']');
            }
            case "string" ->
                ResultSize.append(out, JsonText.quote(mapping.apply(Objects.requireNonNull(JsonValues.text(value)))));
            default -> out.append(value.toString().strip());
        }
    }

    private static void requireDefaultParser(Object parser) {
        if (!(parser instanceof String name
                ? RegconfigType.builtInName(name).equals(TextParser.NAME.name())
                : parser.equals(TextParser.NAME.oid()))) {
            throw new TarnException(ErrorCode.UNDEFINED_OBJECT, "text search parser \"" + parser + "\" does not exist");
        }
    }

    /** Returns a row for each token of the last argument. */
    private static Iterator<@Nullable Object[]> tokens(Arguments a, Function<TextParser, @Nullable Object[]> row) {
        TextParser parser = new TextParser(a.text(a.count() - 1), a::checkCancelled);
        return Stream.generate(() -> parser)
                .takeWhile(TextParser::next)
                .map(row)
                .iterator();
    }

    private static Iterator<@Nullable Object[]> debug(Arguments a) {
        Configuration configuration = Configuration.of(name(a));
        return tokens(a, parser -> {
            TokenType type = parser.type();
            Dictionary dictionary = configuration.dictionary(type);
            if (dictionary == null) {
                return new @Nullable Object[] {type.alias(), type.description(), parser.token(), List.of(), null, null};
            }
            NamedOid id = new NamedOid(dictionary.oid(), dictionary.name());
            return new @Nullable Object[] {
                type.alias(), type.description(), parser.token(), List.of(id), id, dictionary.lexize(parser.token())
            };
        });
    }
}

package org.tarndb.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.grammar.Keywords;
import org.tarndb.parser.grammar.Tokenizer;

/** Conversions between names and their SQL text. */
public final class Identifiers {
    private static final Pattern NAME_PART = nameBefore('.');
    private static final Pattern LIST_ITEM = nameBefore(',');

    /** The keywords that PostgreSQL quotes, because it restricts their use as names. */
    private static final Set<String> RESTRICTED = Set.of("""
            all analyse analyze and any array as asc asymmetric authorization between bigint binary bit boolean both
            case cast char character check coalesce collate collation column concurrently constraint create cross
            current_catalog current_date current_role current_schema current_time current_timestamp current_user dec
            decimal default deferrable desc distinct do else end except exists extract false fetch float for foreign
            freeze from full grant greatest group grouping having ilike in initially inner inout int integer intersect
            interval into is isnull join json json_array json_arrayagg json_exists json_object json_objectagg
            json_query json_scalar json_serialize json_table json_value lateral leading least left like limit
            localtime localtimestamp merge_action national natural nchar none normalize not notnull null nullif
            numeric offset on only or order out outer overlaps overlay placing position precision primary real
            references returning right row select session_user setof similar smallint some substring symmetric
            system_user table tablesample then time timestamp to trailing treat trim true union unique user using
            values varchar variadic verbose when where window with xmlattributes xmlconcat xmlelement xmlexists
            xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable""".replace('\n', ' ').split(" "));

    private Identifiers() {}

    private static Pattern nameBefore(char separator) {
        return Pattern.compile(
                "\\G\\s*+(?:\"((?:[^\"]++|\"\")*+)\"|([^\\s\"" + separator + "]++))\\s*+([" + separator + "]|\\z)");
    }

    /** Returns an identifier that is quoted only if necessary. */
    public static Identifier of(String name) {
        boolean plain = !name.isEmpty();
        for (int i = 0; plain && i < name.length(); i++) {
            char c = name.charAt(i);
            plain = (c >= 'a' && c <= 'z') || c == '_' || (i > 0 && c >= '0' && c <= '9');
        }
        return new Identifier(name, !plain || Keywords.isReserved(Keywords.type(name)), Position.NONE);
    }

    /** Returns the reserved or the non-reserved keywords in upper case and alphabetical order. */
    public static Set<String> keywords(boolean reserved) {
        return reserved ? Keywords.reserved() : Keywords.nonReserved();
    }

    /** Returns whether a name is a reserved or non-reserved keyword. */
    public static boolean isKeyword(String name) {
        return Keywords.isKeyword(Tokenizer.lexer(name).nextToken().getType());
    }

    /** Returns whether a routine's parameter can have a name without quoting it. */
    public static boolean canNameParameter(String name) {
        return !of(name).quoted()
                && !Keywords.isColumnWord(Tokenizer.lexer(name).nextToken().getType());
    }

    public static QualifiedName qualified(List<String> parts) {
        return new QualifiedName(parts.stream().map(Identifiers::of).toList(), Position.NONE);
    }

    /** Returns the SQL text of a name, in quotes only if Tarn or PostgreSQL needs them. */
    public static String quote(String name) {
        return quote(name, false);
    }

    /** Behaves like {@link #quote(String)}, but quotes every name if {@code always} is true. */
    public static String quote(String name, boolean always) {
        return always || of(name).quoted() || RESTRICTED.contains(name) ? alwaysQuote(name) : name;
    }

    public static String alwaysQuote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /**
     * Splits a string such as {@code app."Orders"} into names. Unquoted names fold to lower case and may be keywords.
     *
     * @param separator a period or a comma
     * @return null if the text is malformed
     */
    public static @Nullable List<String> split(String text, char separator) {
        Matcher matcher = (separator == '.' ? NAME_PART : LIST_ITEM).matcher(text);
        List<String> names = new ArrayList<>();
        while (matcher.find()) {
            String quoted = matcher.group(1);
            names.add(Identifier.truncate(
                    quoted == null ? Identifier.fold(matcher.group(2)) : quoted.replace("\"\"", "\"")));
            if (matcher.group(3).isEmpty()) {
                return names;
            }
        }
        return text.isBlank() ? names : null;
    }
}

package org.tarndb.parser;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.grammar.TarnLexer;

/**
 * The PostgreSQL syntax that Tarn does not implement. It is recognized by word patterns after the grammar has rejected
 * a statement, so that the error can name the feature.
 */
final class UnsupportedFeatures {
    /** The number of tokens to examine on each side of the error. */
    private static final int CONTEXT_TOKENS = 12;

    private static final String OBJECTS = "(ACCESS METHOD|CAST|CONVERSION|EVENT TRIGGER"
            + "|FOREIGN DATA WRAPPER|FOREIGN TABLE|GROUP|LANGUAGE"
            + "|OPERATOR|RULE|SERVER"
            + "|SUBSCRIPTION|SYSTEM|TABLESPACE|TEXT SEARCH|TRANSFORM|USER MAPPING)";

    /** Patterns for the start of a statement. */
    private static final List<Feature> STATEMENTS = List.of(
            new Feature(
                    "(CREATE|ALTER|DROP|COMMENT ON) (?:OR REPLACE )?(?:TRUSTED |PROCEDURAL |DEFAULT )*" + OBJECTS,
                    "$1 $2"),
            new Feature("(CLUSTER|LOAD)", "$1"),
            new Feature("ALTER STATISTICS .* SET STATISTICS", "ALTER STATISTICS ... SET STATISTICS"),
            new Feature("ALTER EXTENSION \\S+ (ADD|DROP)", "ALTER EXTENSION ... $1"),
            new Feature("DECLARE \\S+ (?:\\w+SENSITIVE )?(SCROLL|BINARY)", "a $1 cursor"),
            new Feature("(FETCH|MOVE) (PRIOR|FIRST|LAST|ABSOLUTE|RELATIVE|BACKWARD|-)", "$1 $2"),
            new Feature("(PREPARE TRANSACTION|SECURITY LABEL)", "$1"),
            new Feature("(IMPORT FOREIGN SCHEMA|COMMIT PREPARED|ROLLBACK PREPARED)", "$1"),
            new Feature("(SET (?:LOCAL |SESSION )?XML OPTION|REINDEX SYSTEM)", "$1"),
            new Feature("ALTER DATABASE \\S+ (SET TABLESPACE|REFRESH)", "ALTER DATABASE ... $1"),
            new Feature("CREATE SCHEMA (\\S+ ){1,3}(CREATE|GRANT)", "a statement within CREATE SCHEMA"),
            new Feature("(GRANT|REVOKE) .* ON (TYPE|DOMAIN|LANGUAGE|TABLESPACE)", "$1 ON $2"),
            new Feature("ALTER (USER|ROLE) \\S+ (SET|RESET|IN DATABASE)", "ALTER $1 ... $2"),
            new Feature("CREATE (OR REPLACE )?AGGREGATE", "this form of CREATE AGGREGATE"),
            new Feature(
                    "(DROP|ALTER|COMMENT ON) AGGREGATE .*(\\( \\* \\)|ORDER BY)",
                    "an ordered-set aggregate or one without parameters"),
            new Feature("CREATE TYPE \\S+ (\\. \\S+ )?(;|<EOF>|\\( \\w+ =)", "a base type or shell type"),
            new Feature("COMMENT ON (ROLE|DATABASE)", "COMMENT ON $1"));

    /** Patterns that must include the rejected token. */
    private static final List<Feature> CLAUSES = List.of(
            new Feature("(\\) )?INHERITS \\(|NO INHERIT|INHERIT \\w+", "table inheritance"),
            new Feature("CONSTRAINT \\S+ INHERIT|ALTER TABLE \\S+ \\*", "table inheritance"),
            new Feature("TABLE (IF (NOT )?EXISTS )?\\S+ (\\. \\S+ )?(NOT )?OF", "a typed table"),
            new Feature("(SET WITHOUT (?:OIDS|CLUSTER))", "$1"),
            new Feature("DETACH PARTITION (\\S+ )+FINALIZE", "FINALIZE"),
            new Feature("WITH \\( (FILLFACTOR|AUTOVACUUM_\\w+)", "storage parameter $1 in this clause"),
            new Feature("(NOT ENFORCED|USING HEAP|USING INDEX|AUTHORIZATION)", "$1"),
            new Feature("(SET (?:LOGGED|UNLOGGED)|RECURSIVE VIEW)", "$1"),
            new Feature("(GEOMETRY|GEOGRAPHY) \\( \\w+", "the PostGIS type $1"),
            new Feature(
                    "((?:ENABLE|DISABLE)(?: REPLICA| ALWAYS)? RULE|OWNER TO|REPLICA IDENTITY USING INDEX|CLUSTER ON|TABLESPACE)",
                    "$1"),
            new Feature("(TABLESAMPLE|SYSTEM_USER|COLLATION FOR|WITHOUT OVERLAPS)", "$1"),
            new Feature("COPY \\( (INSERT|UPDATE|DELETE|MERGE)", "COPY of $1"),
            new Feature("(VALID UNTIL|CONNECTION LIMIT|GRANTED BY)", "$1"),
            new Feature("(RENAME TO|SET SCHEMA) \\S+ ONLINE", "ONLINE for the instant change $1"),
            new Feature("(SUPPORT|TRANSFORM FOR TYPE|DEPENDS ON EXTENSION)", "$1"),
            new Feature("BEGIN ATOMIC (\\S+ )*(CREATE|ALTER|DROP|CALL|SET)", "$2 in BEGIN ATOMIC"),
            new Feature("LANGUAGE \\S+ WINDOW", "a stored window function"),
            new Feature("SET (\\S+ )+FROM CURRENT", "FROM CURRENT outside a routine definition"),
            new Feature("RETURNING WITH", "RETURNING WITH"),
            new Feature("ROWS FROM \\( .*", "this item of ROWS FROM"),
            new Feature("IS (?:NOT )?DOCUMENT( \\S+)?", "IS DOCUMENT"),
            new Feature("USING \\( [^)]*\\) AS", "an alias for JOIN USING"));

    /** A pattern over upper-case tokens that are each enclosed in spaces, and a name that can refer to its groups. */
    private record Feature(Pattern pattern, String name) {
        Feature(String words, String name) {
            this(Pattern.compile(" (?:" + words + ") "), name);
        }

        /** Returns the name if a match includes the character at {@code offset}. */
        @Nullable
        String match(String text, int offset) {
            return pattern.matcher(text)
                    .results()
                    .filter(match -> match.start() <= offset && offset < match.end())
                    .map(match -> pattern.matcher(match.group()).replaceFirst(name))
                    .findFirst()
                    .orElse(null);
        }
    }

    private UnsupportedFeatures() {}

    /** Returns the feature that explains a syntax error at a token, or null. */
    static @Nullable String find(List<Token> tokens, int error) {
        String statement = find(STATEMENTS, " " + words(tokens, 0, CONTEXT_TOKENS), 0);
        String before = " " + words(tokens, Math.max(0, error - CONTEXT_TOKENS), error);
        String feature = statement != null ? statement : enclosingXmlCall(tokens, error);
        return feature != null
                ? feature
                : find(CLAUSES, before + words(tokens, error, error + CONTEXT_TOKENS), before.length());
    }

    /** Returns the XML construct whose parentheses contain a token, or null. */
    private static @Nullable String enclosingXmlCall(List<Token> tokens, int index) {
        int depth = 0;
        for (int i = index - 1; i > 0; i--) {
            String text = tokens.get(i).getText();
            depth += text.equals(")") ? 1 : text.equals("(") ? -1 : 0;
            if (depth < 0) {
                String name = tokens.get(i - 1).getText().toUpperCase(Locale.ROOT);
                if (Set.of(
                                "XMLELEMENT",
                                "XMLEXISTS",
                                "XMLFOREST",
                                "XMLPARSE",
                                "XMLPI",
                                "XMLROOT",
                                "XMLSERIALIZE",
                                "XMLTABLE")
                        .contains(name)) {
                    return name;
                }
                depth = 0;
            }
        }
        return null;
    }

    private static @Nullable String find(List<Feature> features, String text, int offset) {
        return features.stream()
                .map(feature -> feature.match(text, offset))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static String words(List<Token> tokens, int from, int to) {
        StringBuilder words = new StringBuilder();
        for (Token token : tokens.subList(from, Math.min(to, tokens.size()))) {
            String text = token.getText();
            boolean quoted = token.getType() == TarnLexer.STRING || text.endsWith("\"") || text.endsWith("'");
            words.append(quoted ? "quoted" : text.toUpperCase(Locale.ROOT)).append(' ');
        }
        return words.toString();
    }
}

package org.tarndb.parser;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.Highlighter.Span;
import org.tarndb.parser.script.TokenClass;

/** The scans of stored SQL. A mark is a comment that Tarn has added to it. See docs/internals/catalog.md. */
public final class StoredText {
    private static final Pattern COMMENT = Pattern.compile("/\\* tarn:(added|id \\d+|collation [\\w:]+) \\*/");

    /**
     * A mark, including the space after it.
     *
     * @param content a word for the kind of mark, and possibly a space and a value
     */
    private record Mark(String content, int start, int end) {}

    /** The definition in the mark of a collation, and the qualified name that follows it. */
    public record MarkedCollation(String definition, String name) {}

    private StoredText() {}

    /** Returns stored SQL as it is shown to users. Its calls may then denote other overloads. */
    public static String withoutMarks(String sql) {
        StringBuilder shown = new StringBuilder();
        int from = 0;
        for (Mark mark : marks(sql, "")) {
            shown.append(sql, from, mark.start);
            from = mark.end;
        }
        return shown.append(sql, from, sql.length()).toString();
    }

    /** Returns the IDs of the routines that stored SQL calls. */
    public static List<Long> calledIds(String sql) {
        return marks(sql, "id ").stream()
                .map(mark -> Long.valueOf(mark.content))
                .toList();
    }

    /** Returns the collations that stored SQL defines. Each has a schema and a name. */
    public static Set<MarkedCollation> collations(String sql) {
        Set<MarkedCollation> collations = new LinkedHashSet<>();
        for (Mark mark : marks(sql, "collation ")) {
            String name = Highlighter.tokens(sql.substring(mark.end)).limit(3).collect(Collectors.joining());
            collations.add(new MarkedCollation(mark.content, name));
        }
        return collations;
    }

    /** Returns the string literals of SQL, with their quotes. */
    public static List<String> strings(String sql) {
        return Highlighter.scan(sql)
                .filter(span -> span.kind() == TokenClass.STRING)
                .map(span -> sql.substring(span.start(), span.end()))
                .toList();
    }

    /** Returns the marks that start with a prefix, without it. */
    private static List<Mark> marks(String sql, String prefix) {
        if (!sql.contains("/* tarn:" + prefix)) {
            return List.of();
        }
        List<Mark> marks = new ArrayList<>();
        for (Span span : Highlighter.highlight(sql)) {
            Matcher comment = COMMENT.matcher(sql).region(span.start(), span.end());
            if (comment.matches() && comment.group(1).startsWith(prefix) && sql.startsWith(" ", span.end())) {
                marks.add(new Mark(comment.group(1).substring(prefix.length()), span.start(), span.end() + 1));
            }
        }
        return marks;
    }
}

package org.tarndb.parser.script;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A SQL statement or a backslash command.
 *
 * @param text the text, without a semicolon or leading comments
 * @param line the number of the first line in the script, starting at 1
 * @param words a statement's unquoted words outside parentheses, in upper case
 */
public record ScriptEntry(String text, int line, List<String> words) {
    private static final Set<String> DML = Set.of("INSERT", "UPDATE", "DELETE", "MERGE", "COPY");
    private static final Set<String> DDL = Set.of("CREATE", "ALTER", "DROP");
    private static final Set<String> MODIFIERS =
            Set.of("UNIQUE", "OR", "REPLACE", "GLOBAL", "LOCAL", "TEMP", "TEMPORARY", "UNLOGGED", "RECURSIVE");

    public boolean isCommand() {
        return text.startsWith("\\");
    }

    /** Returns the statement's first word, or an empty string. */
    public String verb() {
        return words.isEmpty() ? "" : words.get(0);
    }

    public boolean isCopyFromStdin() {
        return isCopy("FROM", "STDIN");
    }

    public boolean isCopyToStdout() {
        return isCopy("TO", "STDOUT");
    }

    private boolean isCopy(String... direction) {
        return verb().equals("COPY") && Collections.indexOfSubList(words, List.of(direction)) > 0;
    }

    /** Returns the confirmation of a statement without a result, such as {@code UPDATE 3} or {@code DROP TABLE}. */
    public String tag(long updateCount) {
        if (DDL.contains(verb()) || Set.of("START", "REFRESH").contains(verb())) {
            return words.stream()
                    .filter(word -> !MODIFIERS.contains(word))
                    .limit(words.indexOf("MATERIALIZED") == 1 ? 3 : 2)
                    .collect(Collectors.joining(" "));
        }
        String verb = verb().equals("WITH")
                ? words.stream().filter(DML::contains).findFirst().orElse("")
                : verb();
        return DML.contains(verb) ? verb + " " + updateCount : verb;
    }
}

package org.tarndb.planner.undo;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.storage.catalog.SchemaObject;

/** The text of a script. Not thread-safe. */
final class Script {
    private final List<String> lines = new ArrayList<>();
    private int checks;

    void add(String statement) {
        lines.add(statement + ";");
    }

    void add(String comment, String statement) {
        comment(comment);
        add(statement);
    }

    void addOnce(String comment, String statement) {
        if (!lines.contains(statement + ";")) {
            add(comment, statement);
        }
    }

    /** Adds a comment. A line break in a name cannot end it. */
    void comment(String comment) {
        String text = comment.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
        lines.add("\n-- " + text.replaceAll("\\G(?=.{101})(.{1,100}) ", "$1\n-- "));
    }

    void alter(SchemaObject object, String action) {
        add("ALTER " + object.kind() + " " + DdlGenerator.name(object) + " " + action);
    }

    /** Ends the scope of the last comment. */
    void addBreak() {
        lines.add("");
    }

    /** Returns a name for the temporary table of a check. */
    String nextCheckName() {
        return "undo_check_" + ++checks;
    }

    @Override
    public String toString() {
        return String.join("\n", lines).strip() + "\n";
    }
}

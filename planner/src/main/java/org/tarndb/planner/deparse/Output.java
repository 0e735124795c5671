package org.tarndb.planner.deparse;

import java.util.List;
import java.util.function.Consumer;

/** A text buffer with PostgreSQL's indentation of clauses. */
final class Output {
    static final int STEP = 8;
    /** The level beyond which indentation grows more slowly and wraps around. */
    private static final int LIMIT = 40;

    final boolean pretty;

    /**
     * The width at which select and FROM lists wrap. 0 puts each item on its own line, and a negative one never wraps.
     */
    int wrap;

    private boolean lastItemHadLines;

    private final boolean indents;
    int level;
    private StringBuilder text = new StringBuilder();

    Output(boolean pretty, boolean indents) {
        this.indents = indents;
        this.pretty = pretty;
    }

    Output add(String sql) {
        text.append(
                !indents && sql.matches(" (SELECT|WITH|VALUES).*")
                        ? sql.strip() + (sql.endsWith(" ") ? " " : "")
                        : sql);
        return this;
    }

    Output add(Runnable printer) {
        printer.run();
        return this;
    }

    /** Appends a parenthesis that the pretty form omits. */
    Output strict(String parenthesis) {
        return pretty ? this : add(parenthesis);
    }

    <T> Output list(List<T> items, String separator, Consumer<T> printer) {
        for (int i = 0; i < items.size(); i++) {
            add(i == 0 ? "" : separator);
            printer.accept(items.get(i));
        }
        return this;
    }

    /**
     * Starts a line. The level changes by {@code before} and {@code after}; {@code extra} applies to this line only.
     */
    Output line(String keyword, int before, int after, int extra) {
        if (!indents) {
            boolean separate = keyword.matches("WHEN |ELSE |END") || (keyword.isEmpty() && after == 0 && before < 0);
            return add((separate ? " " : "") + keyword);
        }
        level += before;
        int indent = level < LIMIT ? Math.max(level, 0) : (LIMIT + (level - LIMIT) / (STEP / 2)) % LIMIT;
        level = Math.max(0, level + after);
        return trim().add("\n" + " ".repeat(indent + extra) + keyword);
    }

    /** Starts a line one step to the left of the current level. */
    Output clause(String keyword, int extra) {
        lastItemHadLines = false;
        return line(keyword, -STEP, STEP, extra);
    }

    /** Appends an item of a select or FROM list. An item after the first may start a line. */
    void item(boolean first, Runnable printer) {
        boolean afterLines = lastItemHadLines;
        StringBuilder outer = text;
        text = new StringBuilder();
        printer.run();
        String item = text.toString();
        text = outer;
        if (item.startsWith("\n") && wrap >= 0) {
            trim();
        } else if (!first
                && wrap >= 0
                && (afterLines || text.length() - text.lastIndexOf("\n") - 1 + item.length() > wrap)) {
            clause("", STEP / 2);
        }
        lastItemHadLines = item.indexOf('\n', 1) > 0;
        add(item);
    }

    private Output trim() {
        while (!text.isEmpty() && text.charAt(text.length() - 1) == ' ') {
            text.setLength(text.length() - 1);
        }
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

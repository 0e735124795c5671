package org.tarndb.planner.deparse;

import org.tarndb.parser.print.SqlPrinter;

/** A printer with PostgreSQL's line breaks and indentation. */
abstract class Output extends SqlPrinter {
    /** The level beyond which indentation grows more slowly and wraps around. */
    private static final int LIMIT = 40;

    /**
     * The options of a printed definition.
     *
     * @param pretty whether to omit the parentheses that precedence makes unnecessary
     * @param indents whether to print several lines
     * @param wrap the width at which select and FROM lists wrap. 0 puts each item on its own line, and a negative one
     *     never wraps.
     */
    record Layout(boolean pretty, boolean indents, int wrap) {}

    final boolean pretty;
    private final Layout layout;
    private boolean lastItemHadLines;
    int level;

    Output(Layout layout) {
        this.layout = layout;
        this.pretty = layout.pretty;
    }

    /** Appends something in parentheses that the pretty form omits. */
    SqlPrinter strict(Runnable printer) {
        return parenthesizeIf(!pretty, printer);
    }

    @Override
    public SqlPrinter start(String keywords) {
        level += STEP;
        return addIf(layout.indents, " ").add(keywords);
    }

    @Override
    public SqlPrinter line(String keywords, int indent) {
        lastItemHadLines = false;
        return line(keywords, -STEP, STEP, indent);
    }

    @Override
    public SqlPrinter line(String keywords, int before, int after) {
        return line(keywords, before, after, 0);
    }

    private SqlPrinter line(String keywords, int before, int after, int extra) {
        if (!layout.indents) {
            return add(keywords);
        }
        level += before;
        int indent = level < LIMIT ? Math.max(level, 0) : (LIMIT + (level - LIMIT) / (STEP / 2)) % LIMIT;
        level = Math.max(0, level + after);
        return trim().add("\n" + " ".repeat(indent + extra) + keywords);
    }

    /** Appends an item of a select or FROM list. An item after the first may start a line. */
    void item(boolean first, Runnable printer) {
        add(first ? " " : ", ");
        boolean afterLines = lastItemHadLines;
        StringBuilder outer = text;
        text = new StringBuilder();
        printer.run();
        String item = text.toString();
        text = outer;
        if (item.startsWith("\n") && layout.wrap >= 0) {
            trim();
        } else if (!first
                && layout.wrap >= 0
                && (afterLines || text.length() - text.lastIndexOf("\n") - 1 + item.length() > layout.wrap)) {
            line("", STEP / 2);
        }
        lastItemHadLines = item.indexOf('\n', 1) > 0;
        add(item);
    }

    private SqlPrinter trim() {
        while (!text.isEmpty() && text.charAt(text.length() - 1) == ' ') {
            text.setLength(text.length() - 1);
        }
        return this;
    }
}

package org.tarndb.importer;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A column to copy. It gets the first of its mappings that Tarn supports and that all of its values fit. */
final class Column {
    @FunctionalInterface
    interface Reader {
        @Nullable
        Object read(ResultSet rows, int index) throws SQLException;
    }

    final String sourceName;
    final String name;
    final Reader reader;
    boolean notNull;

    /** The clause that generates the values, or an empty string. */
    String generation = "";

    private final List<Mapping> mappings;
    private int position;
    private String cause = "";

    Column(String sourceName, String name, Reader reader, List<Mapping> mappings) {
        this.sourceName = sourceName;
        this.name = name;
        this.reader = reader;
        this.mappings = mappings;
    }

    Mapping mapping() {
        return mappings.get(position);
    }

    /** Moves to the next mapping. Returns false if there is none. */
    boolean fallBack(String reason) {
        if (position + 1 == mappings.size()) {
            return false;
        }
        if (mapping().change() == null) {
            cause = reason;
        }
        position++;
        return true;
    }

    /** Explains a value that does not fit the current mapping. The user knows only the type of the first. */
    String misfit(Object value) {
        Mapping first = mappings.get(0);
        return first.converter().convert(value) == null
                ? "does not fit " + first.type()
                : "differs in type from other values";
    }

    /** Describes how the column differs from its source, or returns null. */
    @Nullable
    String change() {
        return mapping().change() == null ? null : mapping().change() + ": " + cause;
    }

    boolean isGenerated() {
        return !generation.isEmpty();
    }

    String definition() {
        return name + " " + mapping().type() + " " + generation + (notNull ? " NOT NULL" : "");
    }
}

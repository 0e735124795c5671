package org.tarndb.cli.shell;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One pass over the rows of a file that is being imported. */
interface Records {
    /** What the file's syntax says about a value. */
    enum Kind {
        /** Text whose type must be inferred. */
        UNTYPED,
        STRING,
        /** A number in SQL notation. */
        NUMBER,
        BOOLEAN,
        /** A JSON object or array. */
        NESTED,
        /** The SQL text of a value of the column's declared type. */
        DECLARED
    }

    record Cell(String text, Kind kind) {}

    /** Returns the names of the columns that have appeared so far. A name is empty if the file has none. */
    List<String> headings();

    /** Returns the next row, or null at the end. Missing cells at the end of a row are NULL. */
    @Nullable
    List<@Nullable Cell> next() throws IOException;

    /** Returns the line on which the last row starts, or its number if the format has no lines. */
    long line();

    /** Returns the number of rows so far that were empty or repeated the headings. */
    default long omittedRows() {
        return 0;
    }

    /** Returns the SQL type that the file declares for a column, or null. */
    default @Nullable String declaredType(int column) {
        return null;
    }

    /** Requests JSON instead of SQL array syntax for the lists of a column. */
    default void readAsJson(int column) {}

    /** Formats the message of an error in the file. */
    static String message(String problem, long line, String hint) {
        return problem + " (line " + line + ")\n  Hint: " + hint;
    }

    static IllegalArgumentException error(String problem, long line, String hint) {
        return new IllegalArgumentException(message(problem, line, hint));
    }
}

package org.tarndb.cli.shell;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.Records.Cell;

/** A column of an import. It examines all values in the first pass, and converts them in the second. */
interface ImportColumn {
    void examine(Cell cell, long line) throws IOException;

    /** Returns whether the values show that the file uses a decimal mark. */
    boolean proves(DecimalMark mark);

    /**
     * Ends the first pass and returns the SQL type.
     *
     * @param pointIsDecimal whether the rest of the file allows reading a number such as 1.200 as a fraction
     * @throws IllegalArgumentException if the values are ambiguous
     */
    String resolve(boolean pointIsDecimal);

    /** Returns the text that COPY loads, or null for NULL. */
    @Nullable
    String convert(Cell cell, long line) throws IOException;

    /** Returns whether a value is written in the notation of the file's author. */
    static boolean isText(Cell cell) {
        return cell.kind() == Records.Kind.UNTYPED || cell.kind() == Records.Kind.STRING;
    }
}

package org.tarndb.parser.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** A source of text lines. */
@FunctionalInterface
public interface LineSource {
    /** Returns the next line without its line feed, or null at the end. Carriage returns are kept, as they may be data. */
    @Nullable
    String readLine() throws IOException;

    /** Returns the lines of a text. */
    static LineSource of(String text) {
        return of(new ByteArrayInputStream(text.getBytes(UTF_8)));
    }

    /** Returns the lines of a stream. Reading a line that is not valid UTF-8 fails. */
    static LineSource of(InputStream in) {
        return new StreamLines(in);
    }
}

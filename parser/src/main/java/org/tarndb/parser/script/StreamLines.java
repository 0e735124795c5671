package org.tarndb.parser.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import org.jspecify.annotations.Nullable;

/** The lines of a UTF-8 stream. Each is decoded separately, so that an encoding error is reported at its line. */
final class StreamLines implements LineSource {
    private final InputStream in;
    private final CharsetDecoder decoder = UTF_8.newDecoder();
    private final byte[] buffer = new byte[8192];
    private int position;
    private int limit;

    StreamLines(InputStream in) {
        this.in = in;
    }

    @Override
    public @Nullable String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (fill()) {
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            line.write(buffer, start, position - start);
            if (position < limit) {
                position++;
                return decode(line);
            }
        }
        return line.size() == 0 ? null : decode(line);
    }

    private boolean fill() throws IOException {
        if (position == limit) {
            position = 0;
            limit = in.read(buffer);
        }
        return limit > 0;
    }

    private String decode(ByteArrayOutputStream line) throws CharacterCodingException {
        return decoder.decode(ByteBuffer.wrap(line.toByteArray())).toString();
    }
}

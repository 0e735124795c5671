package org.tarndb.planner.api;

import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;

/** The layout of a COPY statement's data. Binary data goes through a {@link BinaryCopyStream}, and Parquet data through byte streams. */
public record CopyFormat(int columnCount, Charset encoding, boolean binary, boolean parquet) {
    /** An unpaired surrogate. It marks invalid input, so that the error is raised for the row that contains it. */
    public static final char MALFORMED = Character.MAX_LOW_SURROGATE;

    /** Decodes the input of COPY FROM. */
    public Reader newReader(InputStream input) {
        return new InputStreamReader(
                input,
                encoding.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(MALFORMED)));
    }
}

package org.tarndb.storage.format;

import java.nio.file.Path;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The errors for files that are not what they should be. */
public final class Damage {
    private Damage() {}

    /**
     * @param offset of the first byte that is known to be in a damaged part
     * @param what what is wrong there, a clause
     */
    public static TarnException at(Path file, long offset, String what) {
        return corrupted("file \"" + file + "\" is corrupted at offset " + offset + ": " + what);
    }

    /** Creates the FILE_CORRUPTED error for a missing file. The detail is a sentence that explains why it is needed. */
    public static TarnException missing(Path file, String detail) {
        return corrupted("file \"" + file + "\" is missing").withDetail(detail);
    }

    /** Creates a FILE_CORRUPTED error with the standard hint. */
    public static TarnException corrupted(String message) {
        return new TarnException(ErrorCode.FILE_CORRUPTED, message)
                .withHint("No data was modified. Keep a copy of the database directory and restore from a backup.");
    }

    /** Creates the FILE_FORMAT_UNKNOWN error for the file or record that {@code source} describes. */
    public static TarnException unknownVersion(String source, int version, int supportedVersion) {
        return new TarnException(ErrorCode.FILE_FORMAT_UNKNOWN, source + " has unsupported format version " + version)
                .withDetail("This release of Tarn supports format version " + supportedVersion + ".")
                .withHint("Open the database with the release of Tarn that created it.");
    }
}

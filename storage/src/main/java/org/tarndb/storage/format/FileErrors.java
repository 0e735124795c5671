package org.tarndb.storage.format;

import java.nio.file.Path;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Factory methods for errors about corrupted, missing or incompatible files. */
public final class FileErrors {
    private FileErrors() {}

    /**
     * Creates the FILE_CORRUPTED error for invalid data.
     *
     * @param offset the start of the corrupted region
     * @param problem a lower-case phrase that describes the problem
     */
    public static TarnException corruptedAt(Path file, long offset, String problem) {
        return corrupted("file \"" + file + "\" is corrupted at offset " + offset + ": " + problem);
    }

    /** Creates the FILE_CORRUPTED error for a missing file. The detail is a sentence that explains why it is needed. */
    public static TarnException missing(Path file, String detail) {
        return missing(file.toString(), detail);
    }

    /** Creates the same error for a glob, which is not a valid path on Windows. */
    public static TarnException missing(String file, String detail) {
        return corrupted("file \"" + file + "\" is missing").withDetail(detail);
    }

    /** Creates a FILE_CORRUPTED error with the standard hint. */
    public static TarnException corrupted(String message) {
        return new TarnException(ErrorCode.FILE_CORRUPTED, message)
                .withHint("No data was modified. Keep a copy of the database directory and restore from a backup.");
    }

    /** Creates the FILE_FORMAT_UNKNOWN error for the file or record that {@code source} describes. */
    public static TarnException unsupportedVersion(String source, int version, int supportedVersion) {
        return new TarnException(ErrorCode.FILE_FORMAT_UNKNOWN, source + " has unsupported format version " + version)
                .withDetail("This release of Tarn supports format version " + supportedVersion + ".")
                .withHint(
                        version < supportedVersion
                                ? "Run \"tarn dump DIRECTORY -o FILE\" with the version of Tarn that created the"
                                        + " database, and then \"tarn shell NEW_DIRECTORY -f FILE\" with this one."
                                : "Open the database with the release of Tarn that created it.");
    }

    /** Rethrows an error unless it shows that a file is corrupted or unreadable. */
    public static void requireDamage(TarnException error) {
        if (error.code() != ErrorCode.FILE_CORRUPTED && error.code() != ErrorCode.IO_ERROR) {
            throw error;
        }
    }
}

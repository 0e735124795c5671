package org.tarndb.storage.journal;

import java.nio.file.Path;

/**
 * An incomplete write that a crash left at the end of the journal.
 *
 * @param offset the offset at which the file is truncated when writing resumes
 * @param bytes the number of bytes discarded
 */
public record TornTail(Path file, long offset, long bytes) {
    /** Returns a description for the log. */
    public String describe() {
        return "The journal ends in an incomplete write: discarding " + bytes + " bytes at offset " + offset + " of \""
                + file + "\"";
    }
}

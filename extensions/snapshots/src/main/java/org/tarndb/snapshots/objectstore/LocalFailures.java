package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Locale;
import org.tarndb.storage.error.TarnException;

/** The file system's errors, as those of an object store. */
final class LocalFailures {
    @FunctionalInterface
    interface Action<T> {
        T run() throws IOException;
    }

    private static final List<String> REJECTION_REASONS =
            List.of("read-only file system", "no space left on device", "quota exceeded");

    private LocalFailures() {}

    /**
     * Returns whether the operating system rejected a call without any effect (EACCES, EROFS, ENOSPC or EDQUOT). The
     * JDK has no exception types for the last three, so their English messages are matched. Returns false if in doubt.
     */
    static boolean isDefiniteFailure(TarnException e) {
        if (!(e.getCause() instanceof FileSystemException failure)) {
            return false;
        }
        String reason = String.valueOf(failure.getReason()).toLowerCase(Locale.ROOT);
        return failure instanceof AccessDeniedException
                || REJECTION_REASONS.stream().anyMatch(reason::contains);
    }

    static <T> T asIoException(Action<T> action) throws IOException {
        try {
            return action.run();
        } catch (TarnException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}

package org.tarndb.storage.env;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Locale;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Translation of {@link IOException} into {@link TarnException}. */
final class IoErrors {
    private IoErrors() {}

    /**
     * Creates a DISK_FULL, TOO_MANY_OPEN_FILES or IO_ERROR error. {@code action} completes the phrase "could not ...".
     */
    static TarnException of(String action, Path path, IOException cause) {
        String prefix = "could not " + action + " \"" + path + "\": ";
        if (isDiskFull(cause)) {
            return new TarnException(ErrorCode.DISK_FULL, prefix + "no space left on device", cause)
                    .withHint("Free some disk space and retry.");
        }
        // FileNotFoundException covers several failures and gives the real reason only in its message.
        String text = lowerCase(cause);
        if (text.contains("too many open files") || text.contains("no file descriptors available")) {
            return new TarnException(ErrorCode.TOO_MANY_OPEN_FILES, prefix + "too many open files", cause)
                    .withHint("Close other files or raise the limit (ulimit -n), and retry.");
        }
        if (text.contains("read-only file system")) {
            return new TarnException(ErrorCode.IO_ERROR, prefix + "read-only file system", cause)
                    .withDetail("Tarn needs write access to the directory even to read or check a database.")
                    .withHint("Mount the file system read-write, or use a copy of the database.");
        }
        if (cause instanceof AccessDeniedException || text.contains("permission denied")) {
            return new TarnException(ErrorCode.IO_ERROR, prefix + "permission denied", cause)
                    .withHint("Grant this process read and write access to the directory and its files.");
        }
        // The message of a java.nio.file exception is often just the path, so include the class name.
        String kind = cause.getClass().getSimpleName().replace("Exception", "");
        String reason = kind.equals("IO") ? cause.getMessage() : kind + " (" + cause.getMessage() + ")";
        return new TarnException(ErrorCode.IO_ERROR, prefix + reason, cause);
    }

    /** Matches the Linux, macOS and Windows messages, because the JDK has no exception class for a full disk. */
    static boolean isDiskFull(IOException cause) {
        String message = lowerCase(cause);
        return message.contains("no space left")
                || message.contains("quota exceeded")
                || message.contains("not enough space");
    }

    /** Matches EINVAL and EBADF, with which file systems reject the sync of a directory. */
    static boolean isUnsupportedSync(IOException cause) {
        String message = lowerCase(cause);
        return message.startsWith("invalid argument") || message.startsWith("bad file descriptor");
    }

    private static String lowerCase(IOException cause) {
        return String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
    }
}

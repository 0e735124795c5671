package org.tarndb.snapshots.objectstore;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Factory methods for errors about stored objects. */
public final class StoreErrors {
    private static final String FILE_SCHEME = "^file:(//)?";

    private StoreErrors() {}

    /**
     * Returns {@code prefix} followed by the quoted location, or an empty string if {@code causeMessage} already mentions the
     * location. This avoids repeating a long URI in one error.
     */
    public static String locationSuffix(@Nullable String causeMessage, String prefix, Object location) {
        String text = location.toString();
        boolean mentioned = causeMessage != null && causeMessage.contains(text.replaceFirst(FILE_SCHEME, ""));
        return mentioned ? "" : prefix + "\"" + text + "\"";
    }

    /** Creates an OBJECT_STORE_FAILED error. {@code operation} is a verb phrase such as "read file". */
    public static TarnException ioFailure(String operation, Object location, Exception cause) {
        return new TarnException(
                        ErrorCode.OBJECT_STORE_FAILED,
                        "could not " + operation + locationSuffix(cause.getMessage(), " at ", location) + ": "
                                + cause.getMessage(),
                        cause)
                .withHint("Check the object store and retry.");
    }

    /** Creates a SNAPSHOT_CORRUPTED error for a file. */
    public static TarnException corrupted(String location, String reason, @Nullable Throwable cause) {
        return corrupted("file \"" + location + "\" is corrupted: " + reason, cause);
    }

    /** Creates a SNAPSHOT_CORRUPTED error with a recovery hint. */
    public static TarnException corrupted(String message, @Nullable Throwable cause) {
        return new TarnException(ErrorCode.SNAPSHOT_CORRUPTED, message, cause)
                .withHint("Restore the object, read another version, or publish the table to another location.");
    }
}

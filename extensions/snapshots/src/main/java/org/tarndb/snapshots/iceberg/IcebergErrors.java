package org.tarndb.snapshots.iceberg;

import java.io.UncheckedIOException;
import java.util.function.Supplier;
import org.apache.avro.AvroRuntimeException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.exceptions.RuntimeIOException;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.snapshots.objectstore.StoreErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Translation of Iceberg exceptions to {@link TarnException}. */
public final class IcebergErrors {
    private IcebergErrors() {}

    /** Returns a message naming the missing object that caused a failure, or null if the failure has another cause. */
    public static @Nullable String missingObject(RuntimeException failure) {
        if (failure instanceof NotFoundException) {
            return failure.getMessage();
        }
        return failure instanceof TarnException && failure.getCause() instanceof ObjectNotFoundException missing
                ? missing.getMessage()
                : null;
    }

    /** Runs an operation and translates its Iceberg exceptions. {@code location} is used in error messages. */
    public static <T> T translate(Object location, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw translate(location, e);
        }
    }

    /** Returns the equivalent Tarn error, or the exception itself if there is none. */
    public static RuntimeException translate(Object location, RuntimeException e) {
        if (e instanceof CommitStateUnknownException && e.getCause() instanceof TarnException unknown) {
            return unknown;
        }
        if (e instanceof CommitFailedException) {
            return new TarnException(
                            ErrorCode.PUBLICATION_CONFLICT,
                            "concurrent commit" + locationSuffix(location, e) + ": " + e.getMessage(),
                            e)
                    .withHint("Retry the statement.");
        }
        String missing = missingObject(e);
        return missing == null
                ? translateIo(location, e)
                : StoreErrors.corrupted(missing, e)
                        .withDetail("The object was lost, or the version that references it expired concurrently.");
    }

    /**
     * Translates I/O exceptions. {@link ObjectStoreFileIO} already reports failed reads and writes, so those that
     * remain come from corrupted data or failed deletions.
     */
    private static RuntimeException translateIo(Object location, RuntimeException e) {
        if (e instanceof RuntimeIOException || e instanceof AvroRuntimeException) {
            return StoreErrors.corrupted(
                    "manifest" + locationSuffix(location, e) + " is corrupted: " + e.getMessage(), e);
        }
        return e instanceof UncheckedIOException ? StoreErrors.ioFailure("access object store", location, e) : e;
    }

    private static String locationSuffix(Object location, RuntimeException e) {
        return StoreErrors.locationSuffix(e.getMessage(), " at ", location);
    }
}

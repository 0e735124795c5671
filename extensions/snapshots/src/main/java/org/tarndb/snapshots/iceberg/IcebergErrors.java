package org.tarndb.snapshots.iceberg;

import org.apache.iceberg.exceptions.NotFoundException;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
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
}

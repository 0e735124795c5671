package org.tarndb.snapshots.provider;

import java.util.function.Supplier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.tarndb.snapshots.iceberg.IcebergErrors;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The retry loop for metadata changes that race with concurrent commits or expiry. A change is retried as long as the
 * table's version keeps advancing.
 */
final class ConflictRetry {
    private static final int MAX_ATTEMPTS = 20;
    private static final long UNKNOWN = -1;

    private ConflictRetry() {}

    /**
     * Runs a change, which must be atomic or able to resume a partial attempt.
     *
     * @throws TarnException PUBLICATION_CONFLICT if every attempt conflicts
     */
    static <T> T run(TableHandle table, Supplier<T> change) {
        long previousVersion = UNKNOWN;
        for (int attempt = 1; ; attempt++) {
            try {
                return change.get();
            } catch (RuntimeException e) {
                long latestVersion = mayBeRace(e) ? latestVersion(table, e) : previousVersion;
                if (latestVersion == previousVersion || attempt == MAX_ATTEMPTS) {
                    throw e instanceof CommitFailedException ? conflict(table, attempt, e) : e;
                }
                previousVersion = latestVersion;
            }
        }
    }

    private static boolean mayBeRace(RuntimeException e) {
        return IcebergErrors.missingObject(e) != null || e instanceof CommitFailedException;
    }

    private static TarnException conflict(TableHandle table, int attempts, RuntimeException last) {
        return new TarnException(
                        ErrorCode.PUBLICATION_CONFLICT,
                        "could not commit to \"" + table.uri() + "\" due to concurrent commits",
                        last)
                .withDetail("The commit was attempted " + attempts + " times.")
                .withHint("Retry the statement.");
    }

    private static long latestVersion(TableHandle table, RuntimeException failure) {
        try {
            return table.latestVersion();
        } catch (TarnException e) {
            e.addSuppressed(failure); // cannot distinguish a race from corruption
            throw e;
        }
    }
}

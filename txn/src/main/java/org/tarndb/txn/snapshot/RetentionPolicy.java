package org.tarndb.txn.snapshot;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The published versions to retain. A version is retained if it meets either criterion.
 *
 * @param versions the number of most recent versions to retain, at least 1
 * @param age the period for which a version is retained after its replacement, or null
 */
public record RetentionPolicy(int versions, @Nullable Duration age) {
    public RetentionPolicy {
        if (versions < 1) {
            throw new IllegalArgumentException("number of retained versions must be positive: " + versions);
        }
    }
}

package org.tarndb.snapshots.manifest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.storage.env.Clock;

/**
 * A test driver for manifest expiry that deletes versions that are neither tagged nor recent. Their data files are left to
 * {@link OrphanCollector}.
 */
final class VersionExpiry {
    private final ManifestLog log;
    private final Clock clock;

    VersionExpiry(ManifestLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /**
     * Deletes expired versions, oldest first. Can be retried after a failure.
     *
     * @param retainLast the number of most recent versions to retain, at least 1
     * @param minimumAge the period for which all versions are retained
     * @param tagged additional versions to retain
     * @return the deleted versions
     */
    List<Long> expire(ManifestTable table, int retainLast, Duration minimumAge, Set<Long> tagged) {
        if (retainLast < 1) {
            throw new IllegalArgumentException("number of retained versions must be positive: " + retainLast);
        }
        Instant cutoff = clock.now().minus(minimumAge);
        List<Long> versions = log.versions(table);
        List<Long> deleted = new ArrayList<>();
        for (long version : versions.subList(0, Math.max(0, versions.size() - retainLast))) {
            if (!tagged.contains(version) && isOlder(table, version, cutoff)) {
                log.deleteVersion(table, version);
                deleted.add(version);
            }
        }
        return deleted;
    }

    /**
     * Returns whether a version predates the cutoff. A missing manifest indicates an interrupted expiry and counts as
     * old.
     */
    private static boolean isOlder(ManifestTable table, long version, Instant cutoff) {
        for (ManifestNaming naming : table.naming().alternatives()) {
            Optional<ObjectInfo> object = ManifestObjects.head(table, naming.finalPath(version));
            if (object.isPresent()) {
                return object.get().modified().isBefore(cutoff);
            }
        }
        return true;
    }
}

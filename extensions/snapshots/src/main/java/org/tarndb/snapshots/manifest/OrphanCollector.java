package org.tarndb.snapshots.manifest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.tarndb.snapshots.manifest.ProtocolListener.Step;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A garbage collector for a table's unreferenced staging manifests and files. Final manifests are never deleted.
 *
 * <p>Only objects older than a minimum age are considered, because newer ones may belong to a commit in progress.
 * References are read after the objects are listed so that concurrent commits are taken into account.
 */
public final class OrphanCollector {
    public static final Duration MIN_AGE = Duration.ofHours(1);

    private final ManifestLog log;
    private final Clock clock;
    private final ProtocolListener listener;

    public OrphanCollector(ManifestLog log, Clock clock, ProtocolListener listener) {
        this.log = log;
        this.clock = clock;
        this.listener = listener;
    }

    /**
     * Deletes abandoned staging manifests and unreferenced files. All paths are relative to the table.
     *
     * @param deletable selects the files that may be deleted; the location may also contain unrelated files
     * @param referenced supplies the files used by any retained version; if it throws, nothing is deleted
     * @param minimumAge at least one hour
     * @return the deleted paths
     */
    public List<String> collectAll(
            ManifestTable table, Predicate<String> deletable, Supplier<Set<String>> referenced, Duration minimumAge) {
        List<String> candidates = new ArrayList<>();
        for (String path : oldPaths(table, minimumAge)) {
            if (isStaging(table, path) || (deletable.test(path) && !isPublished(table, path))) {
                candidates.add(path);
            }
        }
        if (candidates.isEmpty()) {
            return List.of();
        }
        Set<String> needed = new HashSet<>(log.recordedPaths(table));
        needed.addAll(referenced.get());
        return deleteUnreferenced(table, candidates, needed);
    }

    private List<String> oldPaths(ManifestTable table, Duration minimumAge) {
        if (minimumAge.compareTo(MIN_AGE) < 0) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "minimum orphan age must be at least one hour")
                    .withDetail("Newer objects may belong to a publication in progress.");
        }
        Instant cutoff = clock.now().minus(minimumAge);
        List<String> paths = new ArrayList<>();
        for (ObjectInfo object : ManifestObjects.list(table, "")) {
            if (object.modified().isBefore(cutoff)) {
                paths.add(table.path(object.key()));
            }
        }
        return paths;
    }

    private static boolean isStaging(ManifestTable table, String path) {
        return table.naming().alternatives().stream()
                .anyMatch(naming -> naming.stagedVersionOf(path).isPresent());
    }

    private static boolean isPublished(ManifestTable table, String path) {
        return table.naming().schemeOf(path).isPresent()
                || path.equals(table.naming().hintPath().orElse(null));
    }

    private List<String> deleteUnreferenced(ManifestTable table, List<String> paths, Set<String> needed) {
        List<String> removed = new ArrayList<>();
        for (String path : paths) {
            if (needed.contains(path)) {
                continue;
            }
            try {
                ManifestObjects.delete(table, path);
                removed.add(path);
            } catch (TarnException e) {
                listener.warning(table, 0, Step.COLLECT_ORPHAN, e);
            }
        }
        return removed;
    }
}

package org.tarndb.snapshots.manifest;

import java.util.List;
import org.tarndb.storage.error.TarnException;

/** The result of a commit attempt. Definite failures other than conflicts are thrown instead. */
public sealed interface PutResult {
    /** The versions are published. The locations are in draft order. */
    record Committed(List<ManifestLocation> locations) implements PutResult {}

    /** Another writer won the version. This attempt has no effect. */
    record Conflict(ManifestTable table, long version) implements PutResult {}

    /**
     * The attempt may have taken effect or may still do so. Nothing was deleted. Resolve it with
     * {@link OutcomeVerifier}.
     */
    record Undecided(TarnException cause) implements PutResult {}
}

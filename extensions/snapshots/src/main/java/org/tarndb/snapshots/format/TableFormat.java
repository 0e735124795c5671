package org.tarndb.snapshots.format;

import org.tarndb.snapshots.manifest.ManifestNaming;
import org.tarndb.txn.snapshot.PublishedTable;

/** A table format plugin, discovered with {@link java.util.ServiceLoader}. Implementations must be thread-safe. */
public interface TableFormat {
    /** Returns the lower-case value of the {@code format} option that selects this format. */
    String name();

    /** Returns the naming scheme of the format's manifests. */
    ManifestNaming naming();

    /**
     * Publishes all rows of a table as a new version, which is durable on return.
     *
     * @return the new version, or the latest version if it is already up to date
     * @throws org.tarndb.storage.error.TarnException OBJECT_NOT_IN_STATE if the location belongs to another table;
     *     PUBLICATION_OUTDATED; PUBLICATION_CONFLICT; PUBLICATION_OUTCOME_UNKNOWN; a store error; or the cancellation
     *     reason, in which case nothing was published
     */
    PublishedTable publish(TableExport export);
}

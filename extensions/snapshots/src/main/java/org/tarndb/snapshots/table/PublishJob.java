package org.tarndb.snapshots.table;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.layout.LayoutOptions;
import org.tarndb.snapshots.publication.SourceDatabase;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.version.DatabaseVersion;

/**
 * A set of tables to publish from one database version.
 *
 * @param id recorded in each table's snapshot so that readers can match them
 * @param version the confirmed version to publish
 * @param takeoverId the ID under which to take over the locations first, or null
 */
public record PublishJob(
        UUID id,
        SourceDatabase database,
        DatabaseVersion version,
        List<Target> targets,
        @Nullable String takeoverId) {
    /** Creates a job without a takeover for an in-memory database. */
    public PublishJob(UUID id, String databaseId, DatabaseVersion version, List<Target> targets) {
        this(id, new SourceDatabase(databaseId, "", Lineage.NONE, false), version, targets, null);
    }

    /**
     * A table and its destination.
     *
     * @param prefix the destination key prefix, with a trailing slash
     */
    public record Target(long tableId, String prefix, LayoutOptions layout) {
        /** Creates an unpartitioned target in row key order. */
        public Target(long tableId, String prefix) {
            this(tableId, prefix, LayoutOptions.NONE);
        }

        public Target {
            if (!prefix.endsWith("/")) {
                throw new IllegalArgumentException("prefix \"" + prefix + "\" must end with a slash");
            }
        }
    }

    public PublishJob {
        targets = List.copyOf(targets);
        if (targets.isEmpty() || targets.stream().map(Target::prefix).distinct().count() < targets.size()) {
            throw new IllegalArgumentException("targets must be non-empty and have distinct locations");
        }
    }
}

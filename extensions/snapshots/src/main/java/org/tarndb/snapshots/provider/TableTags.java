package org.tarndb.snapshots.provider;

import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.VersionSelector;

/**
 * An editor for a table's tags. Changes are durable on return, and {@link CommitFailedException} means that a
 * concurrent commit won. Iceberg's {@code ManageSnapshots} is not used because it cannot reapply a change to newer
 * metadata.
 */
final class TableTags {
    private final TableHandle table;
    private final TableHistory history;

    TableTags(TableHandle table, TableHistory history) {
        this.table = table;
        this.history = history;
    }

    /**
     * Creates or moves a tag.
     *
     * @throws TarnException SNAPSHOT_NOT_FOUND; INVALID_PARAMETER_VALUE if a branch has that name
     */
    void set(String tag, VersionSelector version) {
        SnapshotRef before = ref(tag);
        if (before != null && before.isBranch()) {
            // Iceberg tags and branches share one namespace.
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "tag name \"" + tag + "\" is already used by a branch");
        }
        long snapshotId = history.choose(version).snapshot().snapshotId();
        SnapshotRef.Builder after =
                before == null ? SnapshotRef.tagBuilder(snapshotId) : SnapshotRef.builderFrom(before, snapshotId);
        history.commit(change().setRef(tag, after.build()).build());
    }

    /** Drops a tag. Throws UNDEFINED_OBJECT if it does not exist, unless {@code ifExists} is set. */
    void drop(String tag, boolean ifExists) {
        SnapshotRef ref = ref(tag);
        if (ref != null && ref.isTag()) {
            history.commit(change().removeRef(tag).build());
        } else if (!ifExists) {
            throw new TarnException(
                            ErrorCode.UNDEFINED_OBJECT,
                            "tag \"" + tag + "\" of table at \"" + table.uri() + "\" does not exist")
                    .withHint("Use SHOW SNAPSHOTS to list the tags.");
        }
    }

    private @Nullable SnapshotRef ref(String name) {
        return history.metadata().refs().get(name);
    }

    private TableMetadata.Builder change() {
        return TableMetadata.buildFrom(history.metadata());
    }
}

package org.tarndb.snapshots.lance;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.tarndb.snapshots.format.TableExport;
import org.tarndb.snapshots.publication.TableOwner;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.table.SnapshotProperties;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The schema metadata that identifies the source database, table and CSN of a dataset version. */
final class DatasetIdentity {
    private final TableExport export;
    private final FileSchema schema;

    private final TableOwner owner;

    DatasetIdentity(TableExport export, FileSchema schema) {
        this.export = export;
        this.schema = schema;
        this.owner = new TableOwner(export.database(), export.version().catalog(), export.table());
    }

    /** Returns the metadata of the version that follows one with the metadata {@code published}. */
    Map<String, String> metadata(Map<String, String> published) {
        Map<String, String> metadata =
                new HashMap<>(owner.properties(export.takeoverId() == null ? published : Map.of()));
        metadata.putAll(owner.newStamp());
        metadata.putAll(export.authority().properties());
        metadata.put(SnapshotProperties.ROW_KEY, rowKey());
        metadata.put(SnapshotProperties.CSN, String.valueOf(export.version().csn()));
        metadata.put(SnapshotProperties.PUBLICATION, export.publicationId().toString());
        metadata.put(SnapshotProperties.TABLES, String.valueOf(export.publicationTables()));
        String takeoverId = export.takeoverId() != null ? export.takeoverId() : published.get(TableOwner.TAKEOVER);
        if (takeoverId != null) {
            metadata.put(TableOwner.TAKEOVER, takeoverId);
        }
        return metadata;
    }

    /** Lists the key columns by name, because Lance assigns its own field IDs. */
    private String rowKey() {
        return schema.keyColumns().stream().map(column -> column.name()).collect(Collectors.joining(","));
    }

    /**
     * Checks that the dataset holds the same table, at the same or an earlier CSN, unless it is being taken over.
     *
     * @param published the metadata of the dataset's latest version
     * @throws TarnException OBJECT_NOT_IN_STATE for a different table or a missing manifest store, or
     *     PUBLICATION_OUTDATED for a later CSN
     */
    void checkCanReplace(Map<String, String> published) {
        export.authority().checkCanCommit(export.target().base(), published);
        if (export.takeoverId() != null) {
            owner.requireTarnTable(export.target().base(), published);
            return;
        }
        owner.requireOwns(export.target().base(), published);
        owner.requireContinues(export.target().base(), published);
        if (csnOf(published) > export.version().csn()) {
            throw new TarnException(
                            ErrorCode.PUBLICATION_OUTDATED,
                            "a newer version of table \"" + export.table().name() + "\" is already published at "
                                    + export.target())
                    .withDetail("The published CSN is " + csnOf(published) + ", and this version has CSN "
                            + export.version().csn() + ".")
                    .withHint("If this database is an older copy, run PUBLISH TABLE once with takeover = true.");
        }
    }

    private static long csnOf(Map<String, String> published) {
        try {
            return Long.parseLong(published.getOrDefault(SnapshotProperties.CSN, "-1"));
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}

package org.tarndb.snapshots.lance;

import java.util.Map;
import java.util.stream.Collectors;
import org.tarndb.snapshots.format.TableExport;
import org.tarndb.snapshots.schema.FileSchema;
import org.tarndb.snapshots.table.SnapshotProperties;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The schema metadata that identifies the source database, table and CSN of a dataset version. */
final class DatasetIdentity {
    private final TableExport export;
    private final FileSchema schema;

    DatasetIdentity(TableExport export, FileSchema schema) {
        this.export = export;
        this.schema = schema;
    }

    Map<String, String> metadata() {
        return Map.of(
                SnapshotProperties.DATABASE,
                export.databaseId(),
                SnapshotProperties.TABLE,
                String.valueOf(export.table().id()),
                SnapshotProperties.NAME,
                export.table().name().toString(),
                SnapshotProperties.ROW_KEY,
                rowKey(),
                SnapshotProperties.CSN,
                String.valueOf(export.version().csn()),
                SnapshotProperties.PUBLICATION,
                export.publicationId().toString(),
                SnapshotProperties.TABLES,
                String.valueOf(export.publicationTables()));
    }

    /** Lists the key columns by name, because Lance assigns its own field IDs. */
    private String rowKey() {
        return schema.keyColumns().stream().map(column -> column.name()).collect(Collectors.joining(","));
    }

    /**
     * Checks that the dataset holds the same table, at the same or an earlier CSN.
     *
     * @param published the metadata of the dataset's latest version
     * @throws TarnException OBJECT_NOT_IN_STATE for a different table, or PUBLICATION_OUTDATED for a later CSN
     */
    void checkCanReplace(Map<String, String> published) {
        requireSame(published, SnapshotProperties.DATABASE, export.databaseId());
        requireSame(
                published,
                SnapshotProperties.TABLE,
                String.valueOf(export.table().id()));
        if (csnOf(published) > export.version().csn()) {
            throw new TarnException(
                            ErrorCode.PUBLICATION_OUTDATED,
                            "a newer version of table \"" + export.table().name() + "\" is already published at "
                                    + export.target())
                    .withDetail("The published CSN is " + csnOf(published) + ", and this version has CSN "
                            + export.version().csn() + ".")
                    .withHint("If this database is an older copy, publish to another location.");
        }
    }

    private void requireSame(Map<String, String> published, String name, String expected) {
        String found = published.getOrDefault(name, "none");
        if (!found.equals(expected)) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "location " + export.target() + " contains a table other than \""
                                    + export.table().name() + "\"")
                    .withDetail("Property " + name + " is " + found + ", not " + expected + ".")
                    .withHint("Publish to another location.");
        }
    }

    /** Returns whether the version being exported is already published. */
    boolean isPublished(Map<String, String> published) {
        return csnOf(published) == export.version().csn();
    }

    private static long csnOf(Map<String, String> published) {
        try {
            return Long.parseLong(published.getOrDefault(SnapshotProperties.CSN, "-1"));
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}

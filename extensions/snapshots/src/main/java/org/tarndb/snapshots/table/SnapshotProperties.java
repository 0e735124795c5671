package org.tarndb.snapshots.table;

import org.tarndb.snapshots.publication.TableOwner;

/** The Iceberg properties that record the origin of a published table. {@link TableOwner} defines the rest. */
public final class SnapshotProperties {
    /** Snapshot property: the CSN of the source database version. */
    public static final String CSN = "tarn.csn";
    /** Snapshot property: an ID shared by the tables that were published together. */
    public static final String PUBLICATION = "tarn.publication-id";
    /** Snapshot property: the number of tables that were published together. */
    public static final String TABLES = "tarn.publication-tables";
    /** Snapshot property: a digest of the locations that were published together, if there are several. */
    public static final String GROUP = "tarn.publication-group";

    /** Snapshot property: the metadata version that added the snapshot. */
    public static final String VERSION = "tarn.version";
    /** Table property: the metadata version that the latest takeover committed. */
    public static final String TAKEOVER_VERSION = "tarn.takeover-version";

    /** Table property: the mapping from column IDs to field IDs since the latest takeover. */
    static final String FIELD_IDS = "tarn.field-ids";

    /** Table property: the field IDs of the row key, in key order. */
    public static final String ROW_KEY = "tarn.row-key";

    /** Table property: the enum labels and other type details that determine values published as text. */
    static final String TEXT_FORMS = "tarn.text-forms";

    /** Table property: present if no Parquet file has statistics for a UUID column, which mislead some readers. */
    static final String UUID_BOUNDS = "tarn.uuid-bounds";

    private SnapshotProperties() {}
}

package org.tarndb.snapshots.table;

/** The Iceberg properties that record the origin of a published table. */
public final class SnapshotProperties {
    /** Snapshot property: the CSN of the source database version. */
    public static final String CSN = "tarn.csn";
    /** Snapshot property: an ID shared by the tables that were published together. */
    public static final String PUBLICATION = "tarn.publication-id";
    /** Snapshot property: the number of tables that were published together. */
    public static final String TABLES = "tarn.publication-tables";
    /** Snapshot property: the metadata version that added the snapshot. */
    public static final String VERSION = "tarn.version";
    /** Table property: the ID of the source database. */
    public static final String DATABASE = "tarn.database-id";
    /** Table property: the ID of the source table, which is never reused. */
    public static final String TABLE = "tarn.table-id";
    /** Table property: the name of the source table when it was last published. */
    public static final String NAME = "tarn.table-name";
    /** Table property: the field IDs of the row key, in key order. */
    public static final String ROW_KEY = "tarn.row-key";

    /** Table property: the enum labels and other type details that determine values published as text. */
    static final String TEXT_FORMS = "tarn.text-forms";

    private SnapshotProperties() {}
}

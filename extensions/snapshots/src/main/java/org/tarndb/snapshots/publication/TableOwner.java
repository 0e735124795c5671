package org.tarndb.snapshots.publication;

import java.util.Map;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A source table in its role as the only publisher of a location.
 *
 * <p>The table owns a location whose properties contain its database ID and table ID. After a takeover, the catalog
 * must also contain the takeover's ID, because copies of a database directory have the same database ID. A publication
 * starts in any copy that is opened, so it also requires the recorded directory.
 *
 * @param catalog the catalog of the database version being published
 */
public record TableOwner(SourceDatabase database, Catalog catalog, TableDef table) {
    /** Table property: the ID of the source database. */
    public static final String DATABASE = "tarn.database-id";

    /** Table property: the ID of the source table, which is never reused. */
    public static final String TABLE = "tarn.table-id";

    /** Table property: the name of the source table when it was last published. */
    public static final String NAME = "tarn.table-name";

    /** Table property, also copied to each snapshot: the ID of the latest takeover, if any. */
    public static final String TAKEOVER = "tarn.takeover-id";

    /** Table property: the directory of the database that created or took over the location. */
    public static final String DIRECTORY = "tarn.database-directory";

    private static final String TAKEOVER_HINT =
            "Publish the table to another location. To replace the owner, as after a"
                    + " restore, run PUBLISH TABLE once with takeover = true.";

    /** Snapshot property: the stamp that the database's lineage has issued for the snapshot, if any. */
    private static final String STAMP = "tarn.stamp";

    /** Returns the properties that a new snapshot needs for {@link #requireContinues}. */
    public Map<String, String> newStamp() {
        String stamp = database.lineage().issue();
        return stamp.isEmpty() ? Map.of() : Map.of(STAMP, stamp);
    }

    /** Throws OBJECT_NOT_IN_STATE if another copy of the database has published the snapshot with these properties. */
    public void requireContinues(String location, Map<String, String> snapshot) {
        if (!database.lineage().hasIssued(snapshot.getOrDefault(STAMP, ""))) {
            throw notOwned(location)
                    .withDetail("Another copy of this database has published the latest version. This error also occurs"
                            + " after a recovery that lost commits, and if that version is more than "
                            + Lineage.MAX_ISSUERS + " restarts or elections old.")
                    .withHint(TAKEOVER_HINT);
        }
    }

    /** Returns the properties that identify the table. {@code published} is empty for a new owner. */
    public Map<String, String> properties(Map<String, String> published) {
        return Map.of(
                DIRECTORY,
                database.directory().isEmpty() ? "" : published.getOrDefault(DIRECTORY, database.directory()),
                DATABASE,
                database.id(),
                TABLE,
                String.valueOf(table.id()),
                NAME,
                table.name().toString());
    }

    /** Throws OBJECT_NOT_IN_STATE unless the table owns the location that has these properties. */
    public void requireOwns(String location, Map<String, String> published) {
        requireTarnTable(location, published);
        String takeoverId = published.get(TAKEOVER);
        String detail;
        if (!database.id().equals(published.get(DATABASE))) {
            detail = "It belongs to database " + published.get(DATABASE) + ", and this is database " + database.id()
                    + ".";
        } else if (takeoverId != null && !catalog.properties().containsKey(Catalog.takeoverKey(takeoverId))) {
            detail = "It was taken over by another copy of this database, or after this run started.";
        } else if (!String.valueOf(table.id()).equals(published.get(TABLE))) {
            detail = "It belongs to table \"" + published.get(NAME) + "\" with ID " + published.get(TABLE)
                    + ", and this table has ID " + table.id() + ".";
        } else if (database.scheduled()
                && !database.directory().equals(properties(published).get(DIRECTORY))) {
            detail = "The database was copied or moved to \"" + database.directory()
                    + "\" after it had published there.";
        } else {
            return;
        }
        throw notOwned(location).withDetail(detail).withHint(TAKEOVER_HINT);
    }

    /** Throws OBJECT_NOT_IN_STATE if another program created the table, which rules out a takeover. */
    public void requireTarnTable(String location, Map<String, String> published) {
        if (!published.containsKey(DATABASE)) {
            throw notOwned(location)
                    .withDetail("It contains a table that was created by another program.")
                    .withHint("Publish the table to another location.");
        }
    }

    private TarnException notOwned(String location) {
        return new TarnException(
                ErrorCode.OBJECT_NOT_IN_STATE,
                "location \"" + location + "\" does not belong to table \"" + table.name() + "\"");
    }
}

package org.tarndb.txn.publication;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RetentionPolicy;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;
import org.tarndb.txn.snapshot.SnapshotProvider;

/** One run of a publication: publishing its tables and applying its retention policy. */
final class PublicationRun {
    private final SnapshotProvider provider;
    private final Publisher publisher;

    PublicationRun(SnapshotProvider provider, Publisher publisher) {
        this.provider = provider;
        this.publisher = publisher;
    }

    /** The database version that was published and the statistics of the run. */
    record Result(DatabaseVersion version, PublicationStatus.LastRun last) {}

    /**
     * Publishes the latest confirmed version and expires versions outside the retention policy.
     *
     * @param orphansOlderThan the minimum age of orphan files to delete, or null to keep them
     * @throws TarnException if publishing fails, or if expiry fails after the version was published
     */
    Result run(PublicationDef publication, SnapshotCall call, @Nullable Duration orphansOlderThan) {
        SnapshotLocation location = SnapshotLocation.of(publication);
        Instant time = call.env().clock().now();
        Publisher.Published published =
                publisher.publishLatest(publication.name(), catalog -> tables(publication, catalog), location, call);
        long files = 0;
        long rows = 0;
        long bytes = 0;
        for (PublishedTable table : published.tables()) {
            files += table.files();
            rows += table.rows();
            bytes += table.bytes();
            expire(publication, table, call, orphansOlderThan);
        }
        DatabaseVersion version = published.version();
        return new Result(version, new PublicationStatus.LastRun(time, version.csn(), files, rows, bytes));
    }

    private void expire(
            PublicationDef publication, PublishedTable table, SnapshotCall call, @Nullable Duration orphansOlderThan) {
        if (publication.keepVersions() == 0 && publication.keepMillis() == 0) {
            return;
        }
        RetentionPolicy policy = new RetentionPolicy(
                Math.max(1, publication.keepVersions()),
                publication.keepMillis() == 0 ? null : Duration.ofMillis(publication.keepMillis()));
        provider.expire(call, new SnapshotLocation(table.uri(), publication.options()), policy, orphansOlderThan);
    }

    /** Deletes the manifest store rows of a dropped publication. */
    void unregister(PublicationDef publication, List<TableDef> tables, SnapshotCall call) {
        provider.unregister(call, SnapshotLocation.of(publication), tables);
    }

    private static List<TableDef> tables(PublicationDef publication, Catalog catalog) {
        List<TableDef> tables = new ArrayList<>();
        for (long tableId : publication.tableIds()) {
            TableDef table = catalog.table(tableId);
            if (table == null) {
                throw TarnException.internal("publication \"" + publication.name() + "\" refers to a missing table");
            }
            tables.add(table);
        }
        return tables;
    }

    /**
     * Returns whether the published tables are identical in both versions. Comparing references is sufficient because
     * versions share unmodified state.
     */
    static boolean isUnchanged(
            PublicationDef publication, @Nullable DatabaseVersion previous, DatabaseVersion current) {
        if (previous == null) {
            return false;
        }
        for (long tableId : publication.tableIds()) {
            TableVersion before = previous.table(tableId);
            TableVersion after = current.table(tableId);
            if (previous.catalog().table(tableId) != current.catalog().table(tableId)
                    || before == null
                    || after == null
                    || before.rows() != after.rows()) {
                return false;
            }
        }
        return true;
    }
}

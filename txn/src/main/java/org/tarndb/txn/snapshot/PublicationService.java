package org.tarndb.txn.snapshot;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.checkpoint.Lineage;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.lsm.StoreManager;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.access.ExternalAccess;
import org.tarndb.txn.memory.MemoryAccount;

/** The publisher of one open database, which runs its publications and PUBLISH statements. Thread-safe. */
public interface PublicationService extends AutoCloseable {
    /**
     * The database that a service publishes from. The suppliers must not be called while the database is being opened,
     * that is, before the first call to {@link #onConfirmed}.
     *
     * @param access the policy for publications that run in the background
     * @param stateFile a file in the database directory for the service's own use, or null for an in-memory database
     *     or a cluster node
     * @param recoveredCsn the highest recovered CSN; saved state that refers to a later CSN is invalid
     * @param confirmed supplies the latest confirmed version
     * @param tipCsn supplies the CSN of the latest prepared version
     * @param memory the account with which the service registers its evictable cache
     */
    record Source(
            String name,
            Supplier<UUID> id,
            Env env,
            ExternalAccess access,
            @Nullable Path stateFile,
            Lineage lineage,
            Path temporaryDirectory,
            long recoveredCsn,
            Supplier<DatabaseVersion> confirmed,
            LongSupplier tipCsn,
            MemoryAccount memory,
            StoreManager stores) {
        /** The name of the state file. */
        public static final String STATE_FILE_NAME = "tarn.published";
    }

    /**
     * Starts, updates and stops publications to match a version's catalog. Called when the database opens and then for
     * each confirmed version. The commit latch is held, so this method must not block.
     */
    default void onConfirmed(DatabaseVersion version) {}

    /**
     * Publishes tables from the latest confirmed version. The snapshots are durable and visible on return.
     *
     * @param tables resolves the tables in the catalog of the version being published
     * @param takeoverId the ID of a takeover that is confirmed in the catalog, to become the owner of the locations
     *     first; otherwise null
     * @throws org.tarndb.storage.error.TarnException PUBLICATION_CONFLICT if concurrent commits exhaust the retries;
     *     PUBLICATION_OUTDATED if the location is ahead of this database; PUBLICATION_OUTCOME_UNKNOWN; a store error; or
     *     the cancellation reason
     */
    List<PublishedTable> publish(
            Function<Catalog, List<TableDef>> tables,
            SnapshotLocation location,
            @Nullable String takeoverId,
            SnapshotCall call);

    /** Returns the status of each publication, in creation order. */
    default List<PublicationStatus> statuses() {
        return List.of();
    }

    /** Returns one status per table for the active and recently finished runs, ordered by start time. */
    default List<RunStatus> runs() {
        return List.of();
    }

    /** Cancels all publications without waiting for store requests that are in flight. */
    @Override
    default void close() {}

    /** Waits for the threads to end after {@link #close}. Gives up after a few seconds if a store does not respond. */
    default void awaitTermination() {}
}

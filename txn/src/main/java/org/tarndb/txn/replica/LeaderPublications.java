package org.tarndb.txn.replica;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.snapshot.PublicationService;
import org.tarndb.txn.snapshot.PublicationStatus;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.RunStatus;
import org.tarndb.txn.snapshot.SnapshotCall;
import org.tarndb.txn.snapshot.SnapshotLocation;

/** A publication service that runs only while its node leads the cluster. */
public final class LeaderPublications implements PublicationService {
    private final Function<UUID, PublicationService> factory;
    private volatile @Nullable PublicationService running;
    private volatile @Nullable PublicationService stopped;

    /** @param factory creates a service that publishes under a database ID */
    public LeaderPublications(Function<UUID, PublicationService> factory) {
        this.factory = factory;
    }

    /** Starts or stops publishing. Called under the commit latch. */
    public void onRoleChange(CommitPipeline pipeline) {
        close();
        if (pipeline.isLeader()) {
            running = factory.apply(Objects.requireNonNull(pipeline.position()).databaseId());
            onConfirmed(pipeline.confirmed());
        }
    }

    @Override
    public void onConfirmed(DatabaseVersion version) {
        PublicationService service = running;
        if (service != null) {
            service.onConfirmed(version);
        }
    }

    @Override
    public List<PublishedTable> publish(
            Function<Catalog, List<TableDef>> tables,
            SnapshotLocation location,
            @Nullable String takeoverId,
            SnapshotCall call) {
        PublicationService service = running;
        if (service == null) {
            throw new TarnException(ErrorCode.READ_ONLY_TRANSACTION, "cannot publish on a follower");
        }
        return service.publish(tables, location, takeoverId, call);
    }

    @Override
    public List<PublicationStatus> statuses() {
        PublicationService service = running;
        return service == null ? List.of() : service.statuses();
    }

    @Override
    public List<RunStatus> runs() {
        PublicationService service = running;
        return service == null ? List.of() : service.runs();
    }

    @Override
    public void close() {
        PublicationService service = running;
        running = null;
        if (service != null) {
            service.close();
            stopped = service;
        }
    }

    @Override
    public void awaitTermination() {
        PublicationService service = stopped;
        if (service != null) {
            service.awaitTermination();
        }
    }
}

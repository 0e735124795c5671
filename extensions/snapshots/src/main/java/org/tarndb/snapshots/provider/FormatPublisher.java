package org.tarndb.snapshots.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.tarndb.snapshots.format.TableExport;
import org.tarndb.snapshots.format.TableFormat;
import org.tarndb.snapshots.publication.PublishRequest;
import org.tarndb.txn.snapshot.PublishedTable;
import org.tarndb.txn.snapshot.SnapshotCall;

/**
 * A publisher for plugin table formats. Tables are published one at a time from the same database version. After a
 * failure, earlier tables stay published and a retry completes the rest.
 */
final class FormatPublisher {
    private final TableFormat format;
    private final StoreCache stores;
    private final PublishRequest request;

    FormatPublisher(TableFormat format, StoreCache stores, PublishRequest request) {
        this.format = format;
        this.stores = stores;
        this.request = request;
    }

    /** Publishes each table of the request to the corresponding location. */
    List<PublishedTable> publish(List<TableLocation> locations) {
        SnapshotCall call = request.call();
        // The format may use its own threads, but warnings must be delivered in the calling thread.
        Queue<String> warnings = new ConcurrentLinkedQueue<>();
        SnapshotCall collecting = new SnapshotCall(call.env(), warnings::add, call.cancellation());
        try (TableHandle handle = TableHandle.openForWrite(collecting, locations.get(0), stores)) {
            return publish(locations, collecting, handle);
        } finally {
            warnings.forEach(call.warnings());
        }
    }

    private List<PublishedTable> publish(List<TableLocation> locations, SnapshotCall call, TableHandle handle) {
        UUID id = call.env().entropy().nextUuid();
        List<PublishedTable> published = new ArrayList<>();
        for (int i = 0; i < locations.size(); i++) {
            published.add(format.publish(new TableExport(
                    call,
                    request.databaseId(),
                    id,
                    locations.size(),
                    request.version(),
                    request.tables().get(i),
                    handle.table(locations.get(i).prefix(), format.naming()),
                    handle.manifests(),
                    request.listener())));
        }
        return published;
    }
}

package org.tarndb.snapshots.table;

import org.tarndb.snapshots.objectstore.ObjectStore;
import org.tarndb.snapshots.publication.PublishListener;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.TimeSlice;
import org.tarndb.storage.error.Cancellation;

/**
 * The state shared by all tables of one run. Not thread-safe.
 *
 * @param slice periodically yields the CPU to the database's other threads
 */
record PublishContext(
        Env env,
        ObjectStore store,
        PublishOptions options,
        PublishJob job,
        PublishListener listener,
        Cancellation cancellation,
        TimeSlice slice) {}

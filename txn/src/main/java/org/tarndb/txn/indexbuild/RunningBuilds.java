package org.tarndb.txn.indexbuild;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.version.DatabaseVersion;

/**
 * A registry that cancels running builds when their index is dropped. A build that is scanning or waiting would not
 * otherwise notice the drop. Thread-safe.
 */
public final class RunningBuilds {
    private final List<IndexBuild> builds = new CopyOnWriteArrayList<>();
    /** The catalog of the last confirmed version. Guarded by the commit latch. */
    private @Nullable Catalog catalog;

    void add(IndexBuild build) {
        builds.add(build);
    }

    void remove(IndexBuild build) {
        builds.remove(build);
    }

    /** Cancels the builds whose index is missing from a newly confirmed version. Requires the commit latch. */
    public void onConfirmed(DatabaseVersion version) {
        if (version.catalog() != catalog) {
            catalog = version.catalog();
            builds.forEach(build -> build.cancelIfDropped(version));
        }
    }
}

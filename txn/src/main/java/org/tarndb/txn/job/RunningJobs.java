package org.tarndb.txn.job;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.version.DatabaseVersion;

/**
 * A registry that cancels running jobs when their object is dropped. A job that is scanning or waiting would not
 * otherwise notice the drop. Thread-safe.
 */
public final class RunningJobs {
    private final Set<Job> jobs = new CopyOnWriteArraySet<>();
    /** The last confirmed version. Guarded by the commit latch. */
    private DatabaseVersion previous;

    private volatile Signal changed = new Signal();

    public RunningJobs(DatabaseVersion initial) {
        this.previous = initial;
    }

    /** Returns the signal that the next change sets. Call before examining the state. */
    Signal nextChange() {
        Signal next = new Signal();
        changed = next;
        return next;
    }

    /** Reports that the set of jobs that this node must run may have changed. */
    void signalChange() {
        changed.set();
    }

    void add(Job job) {
        jobs.add(job);
    }

    boolean contains(Job job) {
        return jobs.contains(job);
    }

    void remove(Job job) {
        jobs.remove(job);
        signalChange();
    }

    /** Announces a copy of the database, which skips versions. Requires the commit latch. */
    public void beforeInstall(DatabaseVersion copy) {
        jobs.forEach(job -> job.beforeInstall(copy));
    }

    /** Cancels the jobs whose index is missing from a newly confirmed version. Requires the commit latch. */
    public void onConfirmed(DatabaseVersion version) {
        DatabaseVersion before = previous;
        if (version.usableCatalog() != before.usableCatalog()) {
            for (Job job : jobs) {
                job.onCatalogChanged(before, version);
            }
            signalChange();
        }
        previous = version;
    }
}

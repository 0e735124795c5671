package org.tarndb.snapshots.publication;

/**
 * A receiver of progress updates. It is called by one thread at a time, possibly a library thread, and must return
 * quickly. An exception aborts the run.
 */
@FunctionalInterface
public interface PublishListener {
    PublishListener NONE = progress -> {};

    /** Reports progress at the start of each phase and about every thousand rows. */
    void onProgress(PublishProgress progress);
}

package org.tarndb.txn.job;

/** Pauses a job on one node without a commit, so that a test's schedule of journal records stays the same. */
public final class JobPauses {
    private JobPauses() {}

    public static void pause(Job job) {
        job.apply(job.pacer().settings().withPaused(true));
    }

    public static void resume(Job job) {
        job.apply(job.pacer().settings().withPaused(false));
    }
}

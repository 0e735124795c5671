package org.tarndb.cli.workload;

/** A source of journal failures that the workload enables for the duration of each measured operation. */
public interface Faults {
    /** The number of injected failures, and how many of them rolled back a step of an index build. */
    record Counts(int total, int onBuildSteps) {
        public static final Counts NONE = new Counts(0, 0);
    }

    void enable();

    /** Stops injecting failures and returns the counts since {@link #enable}. */
    Counts disable();
}

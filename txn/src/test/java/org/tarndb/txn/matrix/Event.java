package org.tarndb.txn.matrix;

import java.util.function.Consumer;

/** One event of a schedule. An event that no longer applies, such as confirming a rejected commit, does nothing. */
record Event(String name, Consumer<Simulation> action) {
    static final Event REGISTER =
            new Event("build registers", scene -> scene.build().register());
    static final Event STEP_STARTED =
            new Event("build starts a step", scene -> scene.build().step());
    /** A marker for the end of a step. Events between {@link #STEP_STARTED} and this marker run inside the step. */
    static final Event STEP_PREPARED = new Event("build prepares the step", scene -> {});

    static final Event ACTIVATE =
            new Event("build activates the index", scene -> scene.build().activate());
    static final Event BUILD_LOGGED =
            new Event("build record is written", scene -> scene.journal().logBuild());
    static final Event CANCEL =
            new Event("build is canceled", scene -> scene.build().cancel());
    static final Event RUN =
            new Event("build thread runs", scene -> scene.build().run());
    static final Event PAUSE =
            new Event("build is paused", scene -> scene.build().pause());
    static final Event RESUME =
            new Event("build is resumed", scene -> scene.build().resume());
    static final Event TIMEOUT =
            new Event("quorum times out", scene -> scene.journal().timeOut());
    static final Event DROP_TABLE =
            new Event("the table is dropped", scene -> scene.drop().dropTable());
    static final Event DROP_INDEX =
            new Event("the index is dropped", scene -> scene.drop().dropIndex());
    static final Event DROP_LOGGED =
            new Event("the drop's record is written", scene -> scene.drop().logWritten());
    static final Event DROP_REJECTED =
            new Event("the drop's record is rejected", scene -> scene.drop().logFailed());
    static final Event ALL_LOGGED =
            new Event("all records are written", scene -> scene.journal().logAll());

    @Override
    public String toString() {
        return name;
    }
}

package org.tarndb.txn.matrix;

import java.util.function.Consumer;
import org.tarndb.storage.error.Cancellation;

/** One event of a schedule. An event that no longer applies, such as confirming a rejected commit, does nothing. */
record Event(String name, Consumer<Simulation> action) {
    static final Event REGISTER =
            new Event("build registers", simulation -> simulation.build().register());
    static final Event HINTS =
            new Event("build collects hints", simulation -> simulation.build().collectHints());
    static final Event STEP_STARTED =
            new Event("build starts a step", simulation -> simulation.build().step());
    /** A marker for the end of a step. Events between {@link #STEP_STARTED} and this marker run inside the step. */
    static final Event STEP_PREPARED = new Event("build prepares the step", simulation -> {});

    static final Event DUMP = new Event(
            "memtables are dumped", simulation -> simulation.db().database.dump());
    static final Event COMPACT = new Event(
            "runs are compacted", simulation -> simulation.db().database.compact(unused -> true, Cancellation.never()));
    static final Event ACTIVATE = new Event(
            "build activates the index", simulation -> simulation.build().activate());
    static final Event BUILD_LOGGED = new Event(
            "build record is written", simulation -> simulation.journal().logBuild());
    static final Event CANCEL =
            new Event("build is canceled", simulation -> simulation.build().cancel());
    static final Event RUN =
            new Event("build thread runs", simulation -> simulation.build().run());
    static final Event PAUSE =
            new Event("build is paused", simulation -> simulation.build().pause());
    static final Event RESUME =
            new Event("build is resumed", simulation -> simulation.build().resume());

    static final Event DROP_TABLE =
            new Event("the table is dropped", simulation -> simulation.drop().dropTable());
    static final Event DROP_INDEX =
            new Event("the index is dropped", simulation -> simulation.drop().dropIndex());
    static final Event DROP_LOGGED = new Event(
            "the drop's record is written", simulation -> simulation.drop().logWritten());
    static final Event DROP_REJECTED = new Event(
            "the drop's record is rejected", simulation -> simulation.drop().failJournal());
    static final Event ALL_LOGGED = new Event(
            "all records are written", simulation -> simulation.journal().logAll());

    @Override
    public String toString() {
        return name;
    }
}

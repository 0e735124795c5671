package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.List;

/** Event sequences for the build. */
final class BuildScripts {
    /** A successful build that covers the table in two steps of two rows. */
    static final Script FINISH = new Script(
            "B",
            List.of(
                    Event.REGISTER,
                    Event.BUILD_LOGGED,
                    Event.STEP_STARTED,
                    Event.STEP_PREPARED,
                    Event.STEP_STARTED,
                    Event.STEP_PREPARED,
                    Event.ACTIVATE,
                    Event.BUILD_LOGGED));

    private BuildScripts() {}

    /** Returns {@link #FINISH} with hints that are collected before the first step. */
    static Script finishWithHints() {
        List<Event> all = new ArrayList<>(FINISH.events());
        all.add(all.indexOf(Event.STEP_STARTED), Event.HINTS);
        return new Script("B", all);
    }

    /**
     * Returns the first {@code after} events of {@link #FINISH}, followed by {@code events}, the end of any step that
     * is still running, and a journal write.
     */
    static Script interrupted(int after, Event... events) {
        List<Event> all = new ArrayList<>(FINISH.events().subList(0, after));
        all.addAll(List.of(events));
        if (all.contains(Event.STEP_STARTED) && after % 2 == 1 && after < 7) {
            all.add(Event.STEP_PREPARED);
        }
        all.add(Event.BUILD_LOGGED);
        return new Script("B", all);
    }
}

package org.tarndb.txn.matrix;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The intended ending of a writer. Other events in the schedule can make it fail earlier. */
enum Fate {
    CONFIRMED(false, draft -> draft.prepare().logWritten()),
    LOG_ERROR(false, draft -> draft.prepare().logFailed()),
    ROLLBACK(false, Script.Draft::rollback),
    /** The writer rolls back to a savepoint and commits without the change. */
    SAVEPOINT_ROLLBACK(false, draft -> draft.rollbackToSavepoint().prepare().logWritten()),
    QUORUM_CONFIRMED(true, draft -> draft.prepare().logWritten().acknowledged().decisionWritten()),
    QUORUM_FASTER_THAN_THE_LOG(
            true, draft -> draft.prepare().acknowledged().logWritten().decisionWritten()),
    LIMBO_TIMEOUT(true, draft -> draft.prepare().logWritten().timeOut()),
    LIMBO_TIMEOUT_BEFORE_THE_LOG(true, draft -> draft.prepare().timeOut()),
    /** The writer takes a {@code REPEATABLE READ} snapshot first and fails if its row changes afterward. */
    CONFLICT(false, draft -> draft.prepare().logWritten()),
    /** The writer's statement is canceled if it is blocked. */
    STATEMENT_CANCELED(false, draft -> draft.cancelStatement().prepare().logWritten());

    final boolean synchronous;
    private final UnaryOperator<Script.Draft> events;

    Fate(boolean synchronous, UnaryOperator<Script.Draft> events) {
        this.synchronous = synchronous;
        this.events = events;
    }

    /** Returns the script of a writer that makes {@code change} and ends with this outcome. */
    Script of(String writer, Change change, long row, @Nullable Long key) {
        Script.Draft draft = Script.of(writer);
        if (this == CONFLICT) {
            draft.snapshot();
        } else if (this == SAVEPOINT_ROLLBACK) {
            draft.savepoint();
        }
        return after(change.by(draft, row, key));
    }

    /** Completes a script with the events that lead to this outcome. */
    Script after(Script.Draft builder) {
        return events.apply(builder).end();
    }

    void begin(Scene scene, String writer) {
        scene.begin(writer, this == CONFLICT, synchronous);
    }
}

package org.tarndb.txn.matrix;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The intended ending of a writer. Other events in the schedule can make it fail earlier. */
enum WriterOutcome {
    CONFIRMED(false, draft -> draft.prepare().logWritten()),
    LOG_ERROR(false, draft -> draft.prepare().logFailed()),
    ROLLBACK(false, Script.Builder::rollback),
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
    private final UnaryOperator<Script.Builder> events;

    WriterOutcome(boolean synchronous, UnaryOperator<Script.Builder> events) {
        this.synchronous = synchronous;
        this.events = events;
    }

    /** Returns the script of a writer that makes {@code change} and ends with this outcome. */
    Script script(String writer, Change change, long row, @Nullable Long key) {
        Script.Builder draft = Script.builder(writer);
        if (this == CONFLICT) {
            draft.snapshot();
        } else if (this == SAVEPOINT_ROLLBACK) {
            draft.savepoint();
        }
        return complete(change.appendTo(draft, row, key));
    }

    /** Completes a script with the events that lead to this outcome. */
    Script complete(Script.Builder builder) {
        return events.apply(builder).build();
    }

    void begin(Simulation scene, String writer) {
        scene.begin(writer, this == CONFLICT, synchronous);
    }
}

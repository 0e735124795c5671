package org.tarndb.txn.matrix;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The intended ending of a writer. Other events in the schedule can make it fail earlier. */
enum WriterOutcome {
    CONFIRMED(false, builder -> builder.prepare().logWritten()),
    JOURNAL_ERROR(false, builder -> builder.prepare().failJournal()),
    ROLLBACK(false, Script.Builder::rollback),
    /** The writer rolls back to a savepoint and commits without the change. */
    SAVEPOINT_ROLLBACK(false, builder -> builder.rollbackToSavepoint().prepare().logWritten()),
    QUORUM_CONFIRMED(
            true, builder -> builder.prepare().logWritten().acknowledged().decisionWritten()),
    QUORUM_FASTER_THAN_JOURNAL(
            true, builder -> builder.prepare().acknowledged().logWritten().decisionWritten()),
    LIMBO_TIMEOUT(true, builder -> builder.prepare().logWritten().timeOut()),
    LIMBO_TIMEOUT_BEFORE_JOURNAL(true, builder -> builder.prepare().timeOut()),
    /** The writer takes a {@code REPEATABLE READ} snapshot first and fails if its row changes afterward. */
    CONFLICT(false, builder -> builder.prepare().logWritten()),
    /** The writer's statement is canceled if it is blocked. */
    STATEMENT_CANCELED(false, builder -> builder.cancelStatement().prepare().logWritten());

    final boolean synchronous;
    private final UnaryOperator<Script.Builder> events;

    WriterOutcome(boolean synchronous, UnaryOperator<Script.Builder> events) {
        this.synchronous = synchronous;
        this.events = events;
    }

    /** Returns the script of a writer that makes {@code change} and ends with this outcome. */
    Script script(String writer, Change change, long row, @Nullable Long key) {
        Script.Builder builder = Script.builder(writer);
        if (this == CONFLICT) {
            builder.snapshot();
        } else if (this == SAVEPOINT_ROLLBACK) {
            builder.savepoint();
        }
        return complete(change.appendTo(builder, row, key));
    }

    /** Completes a script with the events that lead to this outcome. */
    Script complete(Script.Builder builder) {
        return events.apply(builder).build();
    }

    void begin(Simulation simulation, String writer) {
        simulation.begin(writer, this == CONFLICT, synchronous);
    }
}

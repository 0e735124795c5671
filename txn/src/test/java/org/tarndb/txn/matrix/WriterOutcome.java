package org.tarndb.txn.matrix;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The intended ending of a writer. Other events in the schedule can make it fail earlier. */
enum WriterOutcome {
    CONFIRMED(builder -> builder.prepare().logWritten()),
    JOURNAL_ERROR(builder -> builder.prepare().failJournal()),
    ROLLBACK(Script.Builder::rollback),
    /** The writer rolls back to a savepoint and commits without the change. */
    SAVEPOINT_ROLLBACK(builder -> builder.rollbackToSavepoint().prepare().logWritten()),

    /** The writer takes a {@code REPEATABLE READ} snapshot first and fails if its row changes afterward. */
    CONFLICT(builder -> builder.prepare().logWritten()),
    /** The writer's statement is canceled if it is blocked. */
    STATEMENT_CANCELED(builder -> builder.cancelStatement().prepare().logWritten());

    private final UnaryOperator<Script.Builder> events;

    WriterOutcome(UnaryOperator<Script.Builder> events) {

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
        simulation.begin(writer, this == CONFLICT);
    }
}

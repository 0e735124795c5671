package org.tarndb.planner.migration;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.error.Cancellation;

/** A statement of the client with its parameters. */
public interface ClientCall {
    /**
     * Runs the plan, also after a replay of the earlier statements.
     *
     * @param hooks the migration, or null if the statement cannot start one and none has started
     */
    Result attempt(StatementContext context, @Nullable SessionMigration hooks);

    /** Runs the whole statement again in a later replay. */
    Result repeat(Cancellation cancellation);
}

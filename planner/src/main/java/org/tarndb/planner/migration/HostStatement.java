package org.tarndb.planner.migration;

import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.error.Cancellation;

/** A prepared statement of the session that runs a migration. */
public interface HostStatement {
    String sql();

    ParsedStatement parsed();

    PlannedStatement planned();

    /** Returns the traits of the current plan. */
    StatementTraits traits();

    /** Resolves the statement's names again if the session's search path has changed. */
    void followSearchPath(Cancellation cancellation);
}

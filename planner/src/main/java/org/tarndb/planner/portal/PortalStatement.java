package org.tarndb.planner.portal;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.NamedStatement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.RetainedMemory.Footprint;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.statement.RowTracker;

/** The statement of a portal. */
public interface PortalStatement extends NamedStatement {
    /** Returns null if the text is empty. */
    @Nullable
    Statement syntax();

    /** Returns the current plan of a SELECT, or null for another statement. */
    @Nullable
    PlannedStatement query();

    /** Returns the tracker of the rows for WHERE CURRENT OF, or null. */
    @Nullable
    RowTracker tracker();

    /** Returns whether this is a command, such as BACKUP, which a late cancel request cannot undo. */
    boolean isCommand();

    boolean mayWriteAndReturnRows();

    Footprint footprint();

    /** Executes the statement. The caller applies the statement timeout. */
    Result execute(Parameters arguments, Cancellation cancellation, boolean onDemand);

    /** Returns an error of a fetch as the user may see it. */
    TarnException redact(TarnException error);

    void requireFetchable();

    /** Throws FEATURE_NOT_SUPPORTED if PostgreSQL would print the stored rows with other fields or labels. */
    void requireCurrentTypes();
}

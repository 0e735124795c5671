package org.tarndb.jdbc;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.IndexBuildListener;

/**
 * A statement extension for following the progress of {@code CREATE INDEX ... ONLINE}. Obtain it with {@code unwrap},
 * which also works through a connection pool:
 *
 * <pre>{@code
 * statement.unwrap(IndexBuildWatcher.class).setIndexBuildListener(progress -> bar.set(progress.percent()));
 * statement.execute("CREATE INDEX i ON t (a) ONLINE");
 * }</pre>
 *
 * <p>Progress is also reported as statement warnings with SQLSTATE 01000, one per phase and per 10% of the rows. Any
 * thread may read them while the statement runs.
 */
public interface IndexBuildWatcher {
    /**
     * Sets the listener for online index builds that this statement waits for.
     *
     * @param listener the listener, or null to remove it
     * @throws SQLException if the statement is closed
     */
    void setIndexBuildListener(@Nullable IndexBuildListener listener) throws SQLException;
}

package org.tarndb.jdbc;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.JobListener;

/**
 * A statement extension for following the progress of an online schema change. Obtain it with {@code unwrap},
 * which also works through a connection pool:
 *
 * <pre>{@code
 * statement.unwrap(JobWatcher.class).setJobListener(progress -> bar.set(progress.percent()));
 * statement.execute("CREATE INDEX i ON t (a) ONLINE");
 * }</pre>
 */
public interface JobWatcher {
    /**
     * Sets the listener for the jobs that this statement waits for.
     *
     * @param listener the listener, or null to remove it
     * @throws SQLException if the statement is closed
     */
    void setJobListener(@Nullable JobListener listener) throws SQLException;
}

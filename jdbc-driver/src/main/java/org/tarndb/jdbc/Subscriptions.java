package org.tarndb.jdbc;

import java.sql.SQLException;
import java.util.List;
import org.tarndb.planner.api.ChangeListener;
import org.tarndb.planner.api.CommittedTransaction;
import org.tarndb.planner.api.Subscription;

/**
 * A connection extension for receiving the committed changes of tables. Obtain it with {@code unwrap}:
 *
 * <pre>{@code
 * connection.unwrap(Subscriptions.class).subscribe(List.of("product"), transaction -> {
 *     transaction.forEach(change -> System.out.println(change.kind() + " " + change.after()));
 * });
 * }</pre>
 *
 * <p>A new subscription first delivers the current rows, and then each later transaction in commit order. It follows the
 * names of its tables, and ends when the connection closes. The user needs the REPLICATION attribute.
 */
public interface Subscriptions {
    /**
     * Starts a subscription that leaves nothing behind when it ends.
     *
     * @param tables the names as in SQL, optionally with a schema
     */
    Subscription subscribe(List<String> tables, ChangeListener listener) throws SQLException;

    /**
     * Starts a named subscription, or resumes it after the last acknowledged transaction. Its replication slot retains
     * the changes until {@code pg_drop_replication_slot} drops it.
     *
     * @throws SQLException 55006 if the subscription is running, or 55000 if changes have been lost or the tables differ
     */
    default Subscription subscribe(String name, List<String> tables, ChangeListener listener) throws SQLException {
        return subscribe(name, tables, 0, listener);
    }

    /**
     * Resumes a named subscription after a position that the caller has stored together with its copy of the data.
     *
     * @param position the {@linkplain CommittedTransaction#position position} of the last processed transaction, or 0
     * @throws SQLException also 55000 if the database has lost that transaction, or 42704 if it has lost the slot
     */
    Subscription subscribe(String name, List<String> tables, long position, ChangeListener listener)
            throws SQLException;
}

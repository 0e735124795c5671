package org.tarndb.cli.shell;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;
import java.util.ServiceLoader;
import org.tarndb.cli.shell.output.Progress;
import org.tarndb.planner.api.Notification;

/** The operations of the shell that standard JDBC lacks, for one embedded or remote database. */
public interface ShellDriver {
    /** The service that handles {@code postgresql://} addresses. It is an extension, because it needs pgjdbc. */
    interface Provider {
        ShellDriver forAddress(String address);
    }

    /** An operation on a JDBC statement. */
    @FunctionalInterface
    interface Work {
        void run(Statement statement) throws SQLException, IOException;
    }

    /** Returns the driver for a {@code postgresql://} address. */
    static ShellDriver remote(String address) {
        return ServiceLoader.load(Provider.class)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "connecting to a server requires org.tarndb:tarn-remote-shell on the class path"))
                .forAddress(address);
    }

    Connection connect() throws SQLException;

    /** Connects to another database of the same server. */
    Connection connectTo(String database) throws SQLException;

    /** Describes the database in the greeting. */
    String describe(Connection connection) throws SQLException;

    /** Returns whether a connection is usable, without waiting for its statement. */
    boolean isOpen(Connection connection) throws SQLException;

    boolean inTransaction(Connection connection) throws SQLException;

    /** Removes and returns the notifications that have arrived. */
    List<Notification> notifications(Connection connection) throws SQLException;

    /** Runs a query and reads its rows, if possible without holding all of them in memory. */
    default void stream(Statement statement, Work query) throws SQLException, IOException {
        query.run(statement);
    }

    /** Runs COPY FROM STDIN and returns the number of rows. */
    long copyIn(Statement statement, String sql, Reader data) throws SQLException, IOException;

    /** Runs COPY TO STDOUT. */
    void copyOut(Statement statement, String sql, Writer data) throws SQLException, IOException;

    /** Returns the progress of any index build that the statement's next execution waits for. */
    Progress.Source watchJob(Statement statement) throws SQLException;

    /** Returns whether a notice only repeats the progress of a job. */
    default boolean isProgress(SQLWarning notice) {
        return false;
    }

    /** Cancels a running statement from another thread. */
    default void cancel(Statement statement) throws SQLException {
        statement.cancel();
    }

    /** Returns an error with its detail, hint and position in the form that the embedded driver uses. */
    default SQLException translate(SQLException error, String sql) {
        return error;
    }
}

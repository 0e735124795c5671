package org.tarndb.cli.shell;

import java.io.Reader;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.output.Progress;
import org.tarndb.cli.support.DatabaseUrl;
import org.tarndb.jdbc.CopyStreams;
import org.tarndb.jdbc.JobWatcher;
import org.tarndb.jdbc.Notifications;
import org.tarndb.jdbc.TransactionProbe;
import org.tarndb.planner.api.Notification;

/** The shell's access to a database in its own process. */
record EmbeddedDriver(DatabaseUrl url) implements ShellDriver {
    @Override
    public Connection connect() throws SQLException {
        return url.connect();
    }

    @Override
    public Connection connectTo(String database) throws SQLException {
        return url.connectTo(database);
    }

    @Override
    public String describe(Connection connection) throws SQLException {
        return "Tarn " + connection.getMetaData().getDriverVersion()
                + (url.isInMemory() ? ", in memory (nothing is saved)" : "");
    }

    @Override
    public boolean isOpen(Connection connection) throws SQLException {
        return connection.isValid(0);
    }

    @Override
    public boolean inTransaction(Connection connection) throws SQLException {
        return connection.unwrap(TransactionProbe.class).inTransaction();
    }

    @Override
    public List<Notification> notifications(Connection connection) throws SQLException {
        return connection.unwrap(Notifications.class).pollNotifications();
    }

    @Override
    public long copyIn(Statement statement, String sql, Reader data) throws SQLException {
        statement.unwrap(CopyStreams.class).setCopyInput(data);
        return statement.executeLargeUpdate(sql);
    }

    @Override
    public void copyOut(Statement statement, String sql, Writer data) throws SQLException {
        statement.unwrap(CopyStreams.class).setCopyOutput(data);
        statement.execute(sql);
    }

    @Override
    public Progress.Source watchJob(Statement statement) throws SQLException {
        AtomicReference<Progress.@Nullable Status> latest = new AtomicReference<>();
        statement
                .unwrap(JobWatcher.class)
                .setJobListener(build -> latest.set(new Progress.Status(
                        build.activity(), build.rowsDone(), build.rowsTotal(), build.rowsPerSecond(), "rows")));
        return latest::get;
    }
}

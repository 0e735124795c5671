package org.tarndb.console;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.console.MigrationScript.Kind;
import org.tarndb.console.MigrationScript.Step;
import org.tarndb.jdbc.TransactionProbe;
import org.tarndb.jdbc.error.SqlErrors;
import org.tarndb.storage.error.ErrorCode;

/**
 * One execution of a migration. It needs no request after the first, so a reload or a lost connection neither stops it
 * nor leaves its locks held. It records only what the database has reported for each statement. Thread-safe.
 */
final class MigrationRun {
    private static final int MAX_NOTICES = 1_000;
    private static final int MAX_NOTICE_CHARS = 1_000;

    private enum Status {
        WAITING,
        RUNNING,
        /** The statement has succeeded, and its transaction is open. */
        UNCOMMITTED,
        COMMITTED,
        ROLLED_BACK,
        FAILED,
        /** The statement has left the outcome to its job. */
        STARTED,
        /** The statement may have been committed, in whole or in part. */
        UNKNOWN,
        SKIPPED
    }

    /** The state of a statement. Guarded by the run. */
    private static final class Progress {
        Status status = Status.WAITING;
        boolean undone;
        long startNanos;
        long endNanos;
        long count = -1;
        final List<String> notices = new ArrayList<>();

        @Nullable
        SQLException error;

        Progress copy() {
            Progress copy = new Progress();
            copy.status = status;
            copy.startNanos = startNanos;
            copy.endNanos = status == Status.RUNNING ? System.nanoTime() : endNanos;
            copy.count = count;
            copy.notices.addAll(notices);
            copy.error = error;
            return copy;
        }
    }

    private final MigrationScript script;
    private final String name;
    private final List<Progress> steps = new ArrayList<>();

    /** The statements of the open transaction that have succeeded. */
    private final List<Progress> uncommitted = new ArrayList<>();

    private int noticeCount;
    private boolean ended;
    private volatile boolean canceled;

    /** @param name the part of {@code application_name} that distinguishes this run from others of the same script */
    MigrationRun(MigrationScript script, String name) {
        this.script = script;
        this.name = name;
        script.steps().forEach(step -> steps.add(new Progress()));
    }

    /** Returns the {@code application_name} by which the page finds a statement's transaction in the history. */
    private String historyName(Step step) {
        return "console " + step.fingerprint() + " " + name + "-" + step.transaction();
    }

    /** Runs the statements until the first error. The caller must then close the connection, and call {@link #end}. */
    void execute(Statement statement) {
        for (int i = 0; i < steps.size(); i++) {
            Step step = script.steps().get(i);
            try {
                if (canceled) {
                    throw SqlErrors.of(ErrorCode.QUERY_CANCELED, "migration was canceled");
                }
                if (i == 0 || step.transaction() != script.steps().get(i - 1).transaction()) {
                    statement.execute("SET application_name = '" + historyName(step) + "'");
                }
                if (script.implicit() && !inTransaction(statement)) {
                    statement.execute("BEGIN");
                }
                execute(step, steps.get(i), statement);
            } catch (SQLException e) {
                synchronized (this) {
                    steps.get(i).error = e;
                }
                return;
            }
        }
    }

    private void execute(Step step, Progress progress, Statement statement) throws SQLException {
        boolean mayCommit = step.kind() == Kind.COMMIT || !inTransaction(statement);
        synchronized (this) {
            progress.status = Status.RUNNING;
            progress.startNanos = System.nanoTime();
        }
        // Only an answer of the database replaces this status, so it also covers an unchecked exception.
        Status status = mayCommit ? Status.UNKNOWN : Status.FAILED;
        try {
            runToEnd(step, progress, statement);
            if (step.kind() == Kind.NOWAIT) {
                status = Status.STARTED;
            } else if (step.kind() == Kind.ROLLBACK) {
                status = Status.ROLLED_BACK;
            } else {
                boolean open = step.kind() != Kind.COMMIT && inTransaction(statement);
                status = open ? Status.UNCOMMITTED : Status.COMMITTED;
            }
        } catch (SQLException e) {
            if (!step.commitsItself() && !String.valueOf(e.getSQLState()).matches("08...|57P01")) {
                status = Status.FAILED;
            }
            throw e;
        } finally {
            finish(step, progress, status);
        }
    }

    private synchronized void finish(Step step, Progress progress, Status status) {
        progress.endNanos = System.nanoTime();
        progress.status = status;
        if (status == Status.UNCOMMITTED) {
            progress.undone = step.undone();
            uncommitted.add(progress);
        } else if (status != Status.FAILED) {
            endTransaction(status);
        }
    }

    private void endTransaction(Status outcome) {
        uncommitted.forEach(step -> step.status = step.undone ? Status.ROLLED_BACK : outcome);
        uncommitted.clear();
    }

    /** Also reads all rows, because a query can still fail in its last one. */
    private void runToEnd(Step step, Progress progress, Statement statement) throws SQLException {
        try {
            long count = 0;
            if (statement.execute(step.text())) {
                try (ResultSet rows = statement.getResultSet()) {
                    while (rows.next()) {
                        count++;
                    }
                }
            } else {
                count = statement.getLargeUpdateCount();
            }
            synchronized (this) {
                progress.count = count;
            }
        } finally {
            if (!statement.isClosed()) {
                addNotices(progress, statement.getWarnings());
            }
        }
    }

    private synchronized void addNotices(Progress progress, @Nullable SQLWarning first) {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            String text = String.valueOf(warning.getMessage());
            if (++noticeCount > MAX_NOTICES) {
                progress.notices.add("Further notices are omitted.");
                return;
            }
            progress.notices.add(text.substring(0, Math.min(text.length(), MAX_NOTICE_CHARS)));
        }
    }

    private static boolean inTransaction(Statement statement) throws SQLException {
        return statement.getConnection().unwrap(TransactionProbe.class).inTransaction();
    }

    /** Returns the history names of the transactions that are committed (true), or that may be or become so (false). */
    synchronized Map<String, Boolean> applied() {
        Map<String, Boolean> applied = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = script.steps().get(i);
            Status status = steps.get(i).status;
            if (step.kind().isWork()
                    && status != Status.ROLLED_BACK
                    && status != Status.FAILED
                    && status != Status.SKIPPED) {
                applied.merge(historyName(step), status == Status.COMMITTED, Boolean::logicalOr);
            }
        }
        return applied;
    }

    /** Records that the connection is closed, which has rolled back its open transaction. */
    synchronized void end() {
        ended = true;
        steps.stream().filter(step -> step.status == Status.WAITING).forEach(step -> step.status = Status.SKIPPED);
        endTransaction(Status.ROLLED_BACK);
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    /** Keeps further statements from starting. */
    void cancel() {
        canceled = true;
    }

    void write(JsonGenerator json) throws IOException {
        List<Progress> copies;
        boolean hadEnded;
        synchronized (this) { // A slow client must not delay the migration.
            copies = steps.stream().map(Progress::copy).toList();
            hadEnded = ended;
        }
        json.writeBooleanField("ended", hadEnded);
        json.writeArrayFieldStart("steps");
        for (Progress step : copies) {
            json.writeStartObject();
            json.writeStringField(
                    "status", step.status.name().toLowerCase(Locale.ROOT).replace('_', ' '));
            json.writeNumberField("millis", (step.endNanos - step.startNanos) / 1e6);
            json.writeNumberField("count", step.count);
            json.writeFieldName("notices");
            json.writeArray(step.notices.toArray(String[]::new), 0, step.notices.size());
            if (step.error != null) {
                RequestHandler.writeError(step.error, json);
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}

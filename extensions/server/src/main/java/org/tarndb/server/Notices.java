package org.tarndb.server;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.tarndb.planner.api.JobProgress;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.api.Notice.Severity;
import org.tarndb.planner.api.RemoteSession;
import org.tarndb.planner.api.Session;
import org.tarndb.server.protocol.MessageWriter;

/** The messages that a session sends unasked: warnings, index build progress and changed settings. */
final class Notices {
    private static final List<String> REPORTED_SETTINGS = List.of(
            "application_name",
            "client_encoding",
            "DateStyle",
            "default_transaction_read_only",
            "in_hot_standby",
            "integer_datetimes",
            "IntervalStyle",
            "is_superuser",
            "search_path",
            "server_encoding",
            "server_version",
            "session_authorization",
            "standard_conforming_strings",
            "TimeZone");
    private static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Session session;
    private final MessageWriter out;
    private final LongSupplier clock;
    private final Map<String, String> reported = new HashMap<>();
    private int reportedVersion = -1;
    private boolean building;
    private long lastProgressNanos;

    Notices(RemoteSession remote, Transport transport, LongSupplier clock) {
        this.session = remote.session();
        this.out = transport.out();
        this.clock = clock;
        session.setNoticeListener(this::send);
        session.setJobListener(this::reportProgress);
    }

    /** Ends a query by sending ParameterStatus for each setting that has changed. */
    void endQuery(int settingsVersion) throws IOException {
        building = false;
        if (settingsVersion == reportedVersion) {
            return;
        }
        reportedVersion = settingsVersion;
        for (String name : REPORTED_SETTINGS) {
            String value = session.setting(name.toLowerCase(Locale.ROOT));
            if (value != null && !value.equals(reported.put(name, value))) {
                out.begin('S').string(name).string(value).end();
            }
        }
    }

    /** Sends an occasional NOTICE for a person to read, and the other updates as DEBUG for a progress bar. */
    private void reportProgress(JobProgress progress) {
        long nowNanos = clock.getAsLong();
        boolean due = building && nowNanos - lastProgressNanos >= PROGRESS_INTERVAL_NANOS;
        if (due || !building) {
            lastProgressNanos = nowNanos;
        }
        building = true;
        Severity severity = due ? Severity.NOTICE : Severity.DEBUG;
        if (severity.isSent(Objects.requireNonNull(session.setting("client_min_messages")))) {
            send(new Notice(
                    severity,
                    progress.activity() + ": " + progress.rowsDone() + " of " + progress.rowsTotal() + " rows, "
                            + progress.rowsPerSecond() + " rows/s"));
        }
    }

    private void send(Notice notice) {
        try {
            out.notice(notice);
            out.flush();
        } catch (IOException e) {
            session.stop();
        }
    }
}

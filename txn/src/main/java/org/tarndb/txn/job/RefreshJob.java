package org.tarndb.txn.job;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The job of a concurrent refresh of a materialized view. Its work is one SQL statement, which runs on a job thread or,
 * if it belongs to a transaction, on the caller's. The job has no catalog entry, because an unfinished refresh leaves
 * nothing to resume or remove. Only the thread that runs the statement may register the job and count rows.
 */
public final class RefreshJob {
    private final Jobs jobs;
    private final Waits waits;
    private final JobSettings settings;
    private final Cancellation cancellation;
    private final Consumer<JobStatus> listener;
    private final List<Cancellation.Registration> links = new ArrayList<>();

    /** Set when the job is listed, or has failed before that. */
    private final Signal registered = new Signal();

    private volatile @Nullable Job job;
    private volatile @Nullable TarnException failure;

    /** The previous number of rows, or the number written so far if that is greater. */
    private long rowsTotal;

    private long rowsDone;
    private long rowsAdmitted;
    private long reportedPercent = -1;

    RefreshJob(Jobs jobs, Waits waits, JobSettings settings, Cancellation cancellation, Consumer<JobStatus> listener) {
        this.jobs = jobs;
        this.waits = waits;
        this.settings = settings.requireSupportedBy(JobKind.REFRESH);
        this.cancellation = cancellation;
        this.listener = listener;
    }

    /** Returns the signal that is set when the job or its statement is canceled, or the database closes. */
    public Cancellation cancellation() {
        return cancellation;
    }

    /** Runs the statement on the calling thread, and ends the job with its outcome. */
    public void run(Runnable statement) {
        try {
            statement.run();
        } catch (RuntimeException | Error e) {
            failure = e instanceof TarnException error
                    ? error
                    : new TarnException(ErrorCode.INTERNAL_ERROR, "refresh failed: " + e, e);
            throw e;
        } finally {
            end();
        }
    }

    /**
     * Runs the statement on a job thread, and waits until it has registered the job.
     *
     * @param caller cancels the refresh until this method returns
     * @throws TarnException the error of a statement that has failed before the registration
     */
    public Job launch(String name, Cancellation caller, Runnable statement) {
        try (Cancellation.Registration link = cancellation.follow(caller)) {
            Threads.Handle thread = jobs.startThread(name, () -> {
                try {
                    run(statement);
                } catch (RuntimeException | Error e) {
                    // The job reports it.
                }
            });
            try {
                waits.await(registered, Waits.NO_DEADLINE);
            } catch (InterruptedException e) {
                cancellation.cancel(
                        new TarnException(ErrorCode.INTERRUPTED, "interrupted while starting a refresh", e));
                waits.awaitUninterruptibly(thread.ended());
                Thread.currentThread().interrupt();
            }
        }
        Job started = job;
        if (started == null) {
            TarnException error = requireNonNull(failure);
            throw error.wrap(error.code(), error.primaryMessage());
        }
        return started;
    }

    /** Lists the job, once its statement has locked and checked the view. Ignores the call after a restart. */
    public void register(TableDef view, Cancellation statement) {
        if (job == null) {
            Job listed = jobs.listRefresh(view, settings);
            links.add(cancellation.follow(statement));
            links.add(cancellation.follow(listed.cancellation()));
            links.add(listed.pacer().cancellation().follow(cancellation));
            rowsTotal = listed.tableRowCount();
            job = listed;
            registered.set();
        }
    }

    /** Starts counting rows, also after a restart of the statement. */
    public void start() {
        rowsDone = 0;
        pacer().startScan(0, rowsTotal);
        admit();
    }

    /** Counts a row, and waits while the job is paused or ahead of its rate limit. Throws if it is canceled. */
    public void afterRow() {
        if (++rowsDone >= rowsAdmitted || pacer().isPaused()) {
            admit();
        }
    }

    private JobPacer pacer() {
        return requireNonNull(job).pacer();
    }

    private void admit() {
        JobPacer pacer = pacer();
        rowsTotal = Math.max(rowsTotal, rowsDone);
        pacer.setRowsTotal(rowsTotal);
        long rows;
        while ((rows = pacer.admit(rowsDone)) == 0) {
            pacer.awaitResume();
            pacer.startScan(0, rowsTotal);
        }
        rowsAdmitted = rowsDone + rows;
        long percent = rowsDone * 100 / Math.max(1, rowsTotal);
        if (percent != reportedPercent) {
            reportedPercent = percent;
            listener.accept(requireNonNull(job).status());
        }
    }

    private void end() {
        links.forEach(Cancellation.Registration::close);
        Job listed = job;
        TarnException error = failure;
        if (listed != null) {
            pacer().setRowsTotal(error == null ? rowsDone : Math.max(rowsTotal, rowsDone));
            pacer().endScan(rowsDone);
            TarnException reason = cancellation.reason();
            boolean canceled = error != null && reason != null && error.code() == reason.code();
            listed.end(error == null ? JobPhase.DONE : canceled ? JobPhase.CANCELED : JobPhase.FAILED, error);
        }
        registered.set();
    }
}

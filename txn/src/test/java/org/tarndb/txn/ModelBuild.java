package org.tarndb.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;

/** The index build of a {@link ModelRun}. It performs random build events and checks that any failure is justified. */
final class ModelBuild {
    private final TestDatabase db;
    private final ModelVersions model;
    private final ManualBuild manualBuild;
    private @Nullable Call<Job> start;
    private @Nullable Job build;
    private boolean canceled;
    private boolean unique;
    /** Whether the index was ever public. A transaction may then have dropped it before the build thread ended. */
    private boolean publicSeen;
    /** Whether a drop of the index was confirmed, which cancels the build. */
    private boolean dropConfirmed;
    /** Whether the confirmed rows have contained a duplicate since the build started. */
    private boolean duplicateSeen;

    private boolean diskMayBeFull;
    private int starts;

    ModelBuild(TestDatabase db, ModelVersions model, JobOptions options) {
        this.db = db;
        this.model = model;
        this.manualBuild = new ManualBuild(db, BuildFixture.INDEX, options);
    }

    /** Attaches to the build that recovery resumed, if any. */
    void attachResumedBuild() {
        build = db.database.jobs().find(BuildFixture.INDEX);
        unique = true;
    }

    boolean isFinished() {
        Job running = build;
        return start == null && (running == null || running.isEnded());
    }

    String event(Random random, boolean journalFailed) {
        if (isFinished()) {
            return begin(random.nextBoolean(), journalFailed);
        }
        Job running = build;
        int choice = random.nextInt(20);
        if (choice < 9) {
            return "step " + attempt(manualBuild::step, journalFailed);
        } else if (choice < 11) {
            return "activate " + attempt(manualBuild::activate, journalFailed);
        } else if (choice < 16) {
            runThread();
            return "thread runs: " + (running == null ? "" : running.status().phase());
        } else if (choice < 17 && running != null) {
            JobPauses.pause(running);
            return "pause";
        } else if (choice < 19 && running != null) {
            JobPauses.resume(running);
            return "resume";
        } else if (running != null) {
            running.cancel("scheduled event");
            canceled = true;
            return "cancel";
        }
        return "";
    }

    private String attempt(Supplier<ManualBuild.Outcome> attempt, boolean journalFailed) {
        try {
            return attempt.get().toString();
        } catch (TarnException e) {
            if ((journalFailed && e.code() == ErrorCode.DATABASE_READ_ONLY) || isInjected(e)) {
                return "rejected";
            }
            throw e;
        }
    }

    private String begin(boolean uniqueIndex, boolean journalFailed) {
        if (journalFailed) {
            return "cannot start";
        }
        unique = uniqueIndex;
        canceled = false;
        publicSeen = false;
        dropConfirmed = false;
        duplicateSeen = ModelVersions.hasDuplicate(model.confirmed());
        build = null;
        start = db.scheduler
                .actor("CREATE INDEX " + ++starts)
                .call(() -> db.database
                        .jobs()
                        .start(db.table(), TestDatabase.indexOnB(BuildFixture.INDEX.name(), uniqueIndex)));
        return "start " + (uniqueIndex ? "unique" : "");
    }

    private void runThread() {
        if (build != null) {
            Actor thread = db.scheduler.background("tarn-job");
            thread.proceed();
        }
    }

    void releaseThread() {
        if (build != null) {
            db.scheduler.background("tarn-job").release();
        }
    }

    void resume() {
        Job running = build;
        if (running != null) {
            JobPauses.resume(running);
        }
        db.scheduler.holdFutureActors(name -> false);
    }

    void check() {
        duplicateSeen |= ModelVersions.hasDuplicate(model.confirmed());
        IndexDef index = db.database.pipeline().tip().catalog().index(BuildFixture.INDEX);
        publicSeen |= index != null && index.isActive();
        Call<Job> starting = start;
        if (starting != null && starting.isDone()) {
            start = null;
            if (starting.failure() instanceof TarnException e) {
                checkStartError(e);
            } else {
                build = starting.result();
            }
        }
        Job running = build;
        if (running != null && running.isEnded()) {
            checkEnd(running);
        }
    }

    /** Allows the build to fail when it writes runs or waits for a checkpoint. */
    void onDiskFault() {
        diskMayBeFull = true;
    }

    private boolean isInjected(TarnException e) {
        return diskMayBeFull && e.code() == ErrorCode.DISK_FULL;
    }

    void dropConfirmed() {
        dropConfirmed = true;
    }

    /** Checks the error of a failed registration before the database restarts. */
    void end() {
        Call<Job> starting = start;
        if (starting != null && starting.isDone() && starting.failure() instanceof TarnException e) {
            checkStartError(e);
        }
    }

    private static void checkStartError(TarnException e) {
        switch (e.code()) {
            case DUPLICATE_TABLE, OBJECT_IN_USE, DATABASE_READ_ONLY, DATABASE_CLOSED, OUTCOME_UNKNOWN -> {}
            // The journal rejected the registration record.
            case COMMIT_ROLLED_BACK -> {}
            default -> throw new AssertionError("the build could not be registered", e);
        }
    }

    private void checkEnd(Job ended) {
        JobPhase phase = ended.status().phase();
        if (phase == JobPhase.DONE) {
            return;
        }
        TarnException failure = error(ended);
        if (phase == JobPhase.CANCELED) {
            assertTrue(canceled || publicSeen || dropConfirmed, () -> "unexpected build cancellation: " + failure);
        } else if (failure.code() == ErrorCode.UNIQUE_VIOLATION) {
            assertTrue(unique && duplicateSeen, () -> "the build failed without a confirmed duplicate: " + failure);
        } else if (!isInjected(failure)) {
            assertTrue(
                    failure.code() == ErrorCode.DATABASE_READ_ONLY || failure.code() == ErrorCode.DATABASE_CLOSED,
                    () -> "the build failed: " + failure);
        }
    }

    private static TarnException error(Job ended) {
        try {
            ended.await(Cancellation.never());
            throw new AssertionError("an unsuccessful build must report an error");
        } catch (TarnException e) {
            return e;
        }
    }
}

package org.tarndb.txn.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.testkit.Actor;
import org.tarndb.storage.testkit.Call;
import org.tarndb.txn.TestDatabase;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobOptions;
import org.tarndb.txn.job.JobPauses;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild;
import org.tarndb.txn.job.ManualBuild.Outcome;

/**
 * A driver that applies build events to the database and the model. The test runs the steps itself, then hands over to
 * the build's own thread for activation, failure or cancellation.
 */
final class BuildDriver {
    private final Simulation simulation;
    private final TableSetup setup;
    private final TestDatabase db;
    private final ManualBuild manualBuild;
    private final ModelBuild model;
    private @Nullable Actor registrar;
    private @Nullable Call<Job> registering;

    BuildDriver(Simulation simulation, TableSetup setup, JobOptions options) {
        this.simulation = simulation;
        this.setup = setup;
        this.db = simulation.db();
        db.scheduler.holdFutureActors(name -> name.startsWith("tarn-job"));
        manualBuild = new ManualBuild(db, Simulation.INDEX, options);
        model = new ModelBuild(simulation.pipeline(), setup.kind(), setup.unique(), setup.stepRows());
    }

    private Actor thread() {
        return db.scheduler.background("tarn-job");
    }

    void register() {
        registrar = db.scheduler.actor("CREATE INDEX");
        registrar.hold();
        registering = registrar.call(() ->
                db.database.jobs().start(db.table(), setup.kind().spec(Simulation.INDEX.name(), setup.unique())));
        model.register();
    }

    void collectHints() {
        if (!model.isRunning() && model.isRegistered()) {
            manualBuild.collectHints();
            simulation.pipeline().collectHints(setup.kind());
        }
    }

    /** Leaves the hints to the build's own thread, which collects them again. */
    private void releaseHints() {
        if (!model.isRunning()) {
            manualBuild.releaseHints();
            simulation.pipeline().releaseHints();
        }
    }

    /** Runs a step. The schedule's events up to {@link Event#STEP_PREPARED} run during its scan. */
    void step() {
        if (model.isRunning() || !model.isStarted()) {
            return;
        }
        ModelBuild.Step step = model.beginStep();
        boolean[] isDone = {false};
        Outcome outcome = manualBuild.step(() -> {
            if (!isDone[0]) {
                isDone[0] = true;
                simulation.playUntil(Event.STEP_PREPARED);
            }
        });
        Set<Outcome> expected = model.outcomesOf(step);
        simulation.log(outcome.toString());
        assertTrue(expected.contains(outcome), () -> "expected step outcome " + expected + " but was " + outcome);
        if (outcome == Outcome.PREPARED && step != null) {
            model.install(step);
        } else if (outcome == Outcome.DUPLICATE) {
            run();
        }
    }

    /** Lets the build thread activate a complete index, or checks the result of a premature activation attempt. */
    void activate() {
        if (model.isRunning() || !model.isStarted()) {
            return;
        }
        if (model.isRegistered() && simulation.pipeline().tip().cursor.isEnd()) {
            run();
        } else {
            Outcome expected = model.activate();
            assertEquals(expected, manualBuild.activate());
        }
    }

    void run() {
        if (model.isRegistered() && !model.isRunning()) {
            releaseHints();
            thread().proceed();
            model.run();
        }
    }

    void pause() {
        ifActive(build -> {
            JobPauses.pause(build);
            model.pause();
        });
    }

    void resume() {
        ifActive(build -> {
            JobPauses.resume(build);
            model.resume();
        });
    }

    void cancel() {
        ifActive(build -> {
            releaseHints();
            build.cancel("scheduled event");
            model.cancel();
            simulation.settle();
        });
    }

    private void ifActive(Consumer<Job> action) {
        Call<Job> started = registering;
        if (started != null && started.isDone() && model.finalPhase() == null) {
            action.accept(started.result());
        }
    }

    /** Runs the build until it blocks, in both the database and the model. */
    void proceed() {
        if (registrar != null) {
            registrar.proceed();
        }
        if (model.isRunning()) {
            thread().proceed();
        }
        model.proceed();
    }

    void check() {
        Call<Job> started = registering;
        if (started == null) {
            return;
        }
        assertEquals(model.isRegistered(), started.isDone(), () -> "registration state must match the model: " + model);
        if (started.isDone()) {
            Job real = started.result();
            assertEquals(model.finalPhase() != null, real.isEnded(), () -> model + ", but: " + real.status());
            if (model.finalPhase() != null) {
                assertEquals(model.finalPhase(), real.status().phase(), () -> String.valueOf(real.status()));
            }
            boolean failed = real.status().phase() == JobPhase.FAILED;
            assertTrue(
                    !failed || simulation.checker().duplicateSeen(),
                    () -> "build failed without a confirmed duplicate: " + real.status());
        }
    }

    /** Returns whether the build never started or has ended. */
    boolean isQuiescent() {
        return !model.isStarted() || model.finalPhase() != null;
    }

    @Nullable
    JobPhase finalPhase() {
        return model.finalPhase();
    }

    @Override
    public String toString() {
        return model.toString();
    }
}

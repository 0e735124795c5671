package org.tarndb.txn.matrix;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.txn.job.JobPhase;
import org.tarndb.txn.job.ManualBuild.Outcome;
import org.tarndb.txn.matrix.ModelVersion.Cursor;
import org.tarndb.txn.matrix.ModelVersion.IndexState;
import org.tarndb.txn.matrix.ModelVersion.Kind;

/**
 * The reference model of an index build. It predicts the outcome of each step and of the whole build from the rules in
 * {@code docs/internals/online-jobs.md}.
 */
final class ModelBuild {
    /** A step that is scanning version {@code from} up to the cursor {@code end}. */
    record Step(ModelVersion from, Cursor end) {}

    private final ModelPipeline pipeline;
    private final KeyKind kind;
    private final boolean unique;
    private final long stepRows;
    private @Nullable ModelVersion registration;
    private boolean registered;
    /** Whether the background thread, rather than the test, now drives the build. */
    private boolean running;

    private boolean attempted;
    private boolean canceled;
    private boolean paused;
    private @Nullable ModelVersion awaited;
    private @Nullable ModelVersion activation;
    private @Nullable JobPhase pendingPhase;
    private @Nullable JobPhase finalPhase;

    ModelBuild(ModelPipeline pipeline, KeyKind kind, boolean unique, long stepRows) {
        this.pipeline = pipeline;
        this.kind = kind;
        this.unique = unique;
        this.stepRows = stepRows;
    }

    boolean isStarted() {
        return registration != null || registered;
    }

    boolean isRegistered() {
        return registered;
    }

    boolean isRunning() {
        return running;
    }

    /** Returns the final phase, or null if the build has not ended. */
    @Nullable
    JobPhase finalPhase() {
        return finalPhase;
    }

    void register() {
        registration = pipeline.addIndex(Kind.REGISTRATION, IndexState.BUILDING, Cursor.NOTHING);
        proceed();
    }

    void cancel() {
        canceled = true;
        running = true;
        proceed();
    }

    void run() {
        running = true;
        proceed();
    }

    /** Prevents further steps. Commits that are already prepared can still be confirmed. */
    void pause() {
        paused = finalPhase == null;
    }

    void resume() {
        paused = false;
        proceed();
    }

    // Single attempts, mirroring IndexBuilder

    /** Starts a step. Returns null if the index is complete or dropped. */
    @Nullable
    Step beginStep() {
        ModelVersion tip = pipeline.tip();
        if (!tip.hasIndex() || tip.cursor.isEnd()) {
            return null;
        }
        List<Long> keys = List.copyOf(tip.rows.keySet());
        long last = tip.rowsCovered() + Math.min(stepRows, keys.size()) - 1;
        return new Step(tip, last >= keys.size() - 1 ? Cursor.END : new Cursor(keys.get((int) last)));
    }

    /** Returns the allowed outcomes of a step. There can be several if the rows contain more than one duplicate. */
    Set<Outcome> outcomesOf(@Nullable Step step) {
        ModelVersion tip = pipeline.tip();
        if (step == null) {
            return EnumSet.of(tip.hasIndex() ? Outcome.COMPLETE : Outcome.DROPPED);
        }
        List<Row[]> before = unique ? step.from.duplicates(kind, step.end) : List.of();
        if (!before.isEmpty()) {
            return classifyDuplicates(before);
        }
        if (!tip.hasIndex() || tip.cursor != step.from.cursor) {
            return EnumSet.of(Outcome.RETRY);
        }
        List<Row[]> now = unique ? tip.duplicates(kind, step.end) : List.of();
        return now.isEmpty() ? EnumSet.of(Outcome.PREPARED) : classifyDuplicates(now);
    }

    /** Returns the outcome for each duplicate pair. Only a confirmed conflict that persists fails the build. */
    private Set<Outcome> classifyDuplicates(List<Row[]> pairs) {
        Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
        ModelVersion tip = pipeline.tip();
        for (Row[] pair : pairs) {
            if (!tip.hasIndex()) {
                outcomes.add(Outcome.DROPPED);
            } else if (!conflictsIn(tip, pair)) {
                outcomes.add(Outcome.RETRY);
            } else {
                outcomes.add(conflictsIn(pipeline.confirmed(), pair) ? Outcome.DUPLICATE : Outcome.WAIT);
            }
        }
        return outcomes;
    }

    private boolean conflictsIn(ModelVersion version, Row[] pair) {
        return version.hasIndex()
                ? version.duplicates(kind, Cursor.END).stream()
                        .anyMatch(other -> other[0].a == pair[0].a && other[1].a == pair[1].a)
                : version.rows.get(pair[0].a) == pair[0] && version.rows.get(pair[1].a) == pair[1];
    }

    void install(Step step) {
        pipeline.addIndex(Kind.STEP, pipeline.tip().index, step.end);
    }

    Outcome activate() {
        ModelVersion tip = pipeline.tip();
        if (!tip.hasIndex()) {
            return Outcome.DROPPED;
        }
        if (!tip.cursor.isEnd()) {
            return Outcome.RETRY;
        }
        activation = pipeline.addIndex(Kind.ACTIVATION, IndexState.ACTIVE, Cursor.END);
        return Outcome.PREPARED;
    }

    // The background thread, mirroring JobWorker

    /** Runs the build until it blocks or ends. */
    void proceed() {
        ModelVersion registering = registration;
        if (registering != null) {
            if (registering.rolledBack) {
                register();
                return;
            }
            if (registering.confirmed) {
                registration = null;
                registered = true;
            }
        }
        while (registered && running && finalPhase == null && transition()) {
            // The loop condition does the work.
        }
    }

    /** Performs one state transition. Returns false if the build is blocked or has ended. */
    private boolean transition() {
        if (pendingPhase == null && canceled) {
            if (!attempted && !paused) {
                activateIfComplete();
            }
            pendingPhase = JobPhase.CANCELED;
            awaited = null;
        }
        ModelVersion waitingFor = awaited;
        if (waitingFor != null) {
            if (waitingFor.isPending()) {
                return false;
            }
            awaited = null;
            return afterWait(waitingFor);
        }
        if (pendingPhase != null) {
            pipeline.releaseHints();
            return remove();
        }
        return !paused && advance();
    }

    /**
     * Activates a complete index despite a cancellation, which the real thread notices only in a scan or after an
     * attempt.
     */
    private void activateIfComplete() {
        if (beginStep() == null && pipeline.tip().hasIndex()) {
            activate();
        }
    }

    private boolean afterWait(ModelVersion decided) {
        if (pendingPhase != null && decided.kind == Kind.REMOVAL && decided.confirmed) {
            finalPhase = pendingPhase;
        } else if (pendingPhase == null && decided == activation && decided.confirmed) {
            finalPhase = JobPhase.DONE;
        }
        return true;
    }

    private boolean advance() {
        attempted = true;
        pipeline.collectHints(kind);
        Step step = beginStep();
        switch (outcomeOf(step)) {
            case PREPARED -> install(Objects.requireNonNull(step));
            case COMPLETE -> {
                activate();
                awaited = activation;
            }
            case DUPLICATE -> pendingPhase = JobPhase.FAILED;
            case WAIT -> awaited = firstVersionWith(firstDuplicate(Objects.requireNonNull(step)));
            case DROPPED -> {
                if (pipeline.limbo().isEmpty()) {
                    pendingPhase = JobPhase.CANCELED;
                } else {
                    awaited = pipeline.tip();
                }
            }
            default -> awaited = pipeline.tip();
        }
        return true;
    }

    /** Returns the outcome of a step during which the tip does not change. */
    private Outcome outcomeOf(@Nullable Step step) {
        Set<Outcome> outcomes = outcomesOf(step);
        if (step != null && outcomes.size() > 1) {
            outcomes = classifyDuplicates(List.<Row[]>of(firstDuplicate(step)));
        }
        return outcomes.iterator().next();
    }

    /** Returns the duplicate that a step finds first, because it checks its entries in index order. */
    private Row[] firstDuplicate(Step step) {
        return Collections.min(
                step.from.duplicates(kind, step.end), Comparator.comparing(pair -> pair[1], kind.order()));
    }

    /** Returns the commit that created a duplicate. The build does not wait for any later one. */
    private ModelVersion firstVersionWith(Row[] pair) {
        return pipeline.limbo().stream()
                .filter(version -> conflictsIn(version, pair))
                .findFirst()
                .orElseThrow();
    }

    private boolean remove() {
        if (pipeline.tip().hasIndex()) {
            awaited = pipeline.addIndex(Kind.REMOVAL, IndexState.ABSENT, Cursor.NOTHING);
        } else if (pipeline.limbo().isEmpty()) {
            finalPhase = pendingPhase;
            return false;
        } else {
            awaited = pipeline.tip();
        }
        return true;
    }

    @Override
    public String toString() {
        return "build" + (registered ? ", registered" : "") + (running ? ", running" : "")
                + (paused ? ", paused" : "") + (canceled ? ", canceled" : "")
                + (pendingPhase == null ? "" : ", ending " + pendingPhase)
                + (finalPhase == null ? "" : ", " + finalPhase);
    }
}

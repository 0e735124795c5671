package org.tarndb.txn.recovery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.CatalogCodec;
import org.tarndb.storage.checkpoint.Checkpoint;
import org.tarndb.storage.checkpoint.CheckpointStore;
import org.tarndb.storage.checkpoint.CheckpointWriter;
import org.tarndb.storage.checkpoint.TreeRef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Journal;
import org.tarndb.storage.metrics.Metrics;
import org.tarndb.storage.tree.Tree;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.ConfirmedState;

/**
 * The background thread that writes checkpoints. It reads an immutable confirmed version, so it never blocks writers
 * and never stores unconfirmed changes. Thread-safe.
 */
public final class Checkpointer implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(Checkpointer.class.getName());

    private static final class Request {
        private final Signal done = new Signal();
        private volatile @Nullable TarnException error;
    }

    private final Env env;
    private final CommitPipeline pipeline;
    private final CheckpointStore store;
    private final Journal journal;
    private final CheckpointTrigger trigger;
    private final Threads.Handle thread;
    private final LongAdder completed = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /**
     * The trees in the newest checkpoint, whose files can be reused. Weakly referenced so that old versions can be
     * collected. Confined to the checkpoint thread.
     */
    private final Map<TreeRef, WeakReference<Tree<byte[]>>> written = new HashMap<>();

    @GuardedBy("this")
    private List<Request> requests = new ArrayList<>();

    @GuardedBy("this")
    private Signal wake = new Signal();

    @GuardedBy("this")
    private boolean closed;

    private volatile @Nullable TarnException lastError;

    /** Starts the thread. A checkpoint is always due once the journal exceeds {@code journalBytes}. */
    public Checkpointer(Env env, CommitPipeline pipeline, CheckpointStore store, Journal journal, long journalBytes) {
        this.env = env;
        this.pipeline = pipeline;
        this.store = store;
        this.journal = journal;
        this.trigger = new CheckpointTrigger(
                journalBytes, store.latest().map(Checkpoint::sizeBytes).orElse(0L));
        journal.expectCheckpointAt(trigger.dueAtBytes());
        this.thread = env.threads().start("tarn-checkpoint", this::run);
    }

    /** Wakes the thread if a checkpoint is due. Cheap enough to call after every commit. */
    public void afterCommit() {
        if (isDue()) {
            synchronized (this) {
                wake.set();
            }
        }
    }

    /** Returns the error of the most recent checkpoint, or null if it succeeded. */
    public @Nullable TarnException lastError() {
        return lastError;
    }

    public void registerMetrics(Metrics metrics) {
        metrics.counter("checkpoints.completed", "checkpoints", "Completed checkpoints", completed::sum);
        metrics.counter("checkpoints.failed", "checkpoints", "Failed checkpoints", failed::sum);
    }

    private boolean isDue() {
        return trigger.isDue(journal.sizeBytes());
    }

    /**
     * Checkpoints the current confirmed version or a later one, and waits until it is durable.
     *
     * @throws TarnException IO_ERROR, DISK_FULL, INTERRUPTED or DATABASE_CLOSED; the previous checkpoint remains valid
     */
    public void checkpoint() {
        Request request = request();
        try {
            env.waits().await(request.done, Waits.NO_DEADLINE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting for a checkpoint", e);
        }
        TarnException error = request.error;
        if (error != null) {
            throw error.wrap(error.code(), error.primaryMessage());
        }
    }

    /**
     * Writes a final checkpoint if there are new commits, waiting uninterruptibly. This speeds up the next open and
     * makes a closed database independent of the journal's tail. A failure is only logged, because the journal still
     * has the commits.
     */
    public void checkpointBeforeClose() {
        long csn = store.latest().map(Checkpoint::csn).orElse(0L);
        if (pipeline.confirmedState().version().csn() <= csn) {
            return;
        }
        Request request = request();
        env.waits().awaitUninterruptibly(request.done);
        TarnException error = request.error;
        if (error != null) {
            LOGGER.log(System.Logger.Level.DEBUG, "Shutdown checkpoint failed; keeping the journal", error);
        }
    }

    private Request request() {
        Request request = new Request();
        synchronized (this) {
            if (closed) {
                throw new TarnException(ErrorCode.DATABASE_CLOSED, "database is closed");
            }
            requests.add(request);
            wake.set();
        }
        return request;
    }

    private void run() {
        while (true) {
            Signal next;
            synchronized (this) {
                next = wake;
            }
            env.waits().awaitUninterruptibly(next);
            List<Request> batch;
            boolean stopping;
            synchronized (this) {
                stopping = closed;
                wake = new Signal();
                batch = requests;
                requests = new ArrayList<>();
            }
            if (!batch.isEmpty() || (isDue() && !stopping)) {
                serve(batch);
            }
            if (stopping) {
                return;
            }
        }
    }

    private void serve(List<Request> batch) {
        TarnException error = null;
        try {
            trigger.onSuccess(write(pipeline.confirmedState()).sizeBytes());
            journal.expectCheckpointAt(trigger.dueAtBytes());
        } catch (TarnException e) {
            error = e;
            trigger.onFailure(journal.sizeBytes());
        } catch (RuntimeException | Error e) {
            error = new TarnException(ErrorCode.INTERNAL_ERROR, "checkpoint failed: " + e, e);
            trigger.onFailure(journal.sizeBytes());
        } finally {
            lastError = error;
            (error == null ? completed : failed).increment();
            if (error != null && batch.isEmpty()) {
                LOGGER.log(System.Logger.Level.DEBUG, "Background checkpoint failed; keeping the journal", error);
            }
            for (Request request : batch) {
                request.error = error;
                request.done.set();
            }
        }
    }

    private Checkpoint write(ConfirmedState state) {
        DatabaseVersion version = state.version();
        byte[] properties = CheckpointProperties.of(state).encode();
        Checkpoint committed;
        Map<TreeRef, Tree<byte[]>> trees = new HashMap<>();
        try (CheckpointWriter writer = store.begin(version.csn(), CatalogCodec.encode(version.catalog()), properties)) {
            VersionTrees.forEach(version, (ref, tree) -> write(writer, ref, tree, trees));
            committed = writer.commit();
        }
        written.clear();
        trees.forEach((ref, tree) -> written.put(ref, new WeakReference<>(tree)));
        journal.releaseUpTo(version.csn());
        return committed;
    }

    private void write(CheckpointWriter writer, TreeRef ref, Tree<byte[]> tree, Map<TreeRef, Tree<byte[]>> trees) {
        WeakReference<Tree<byte[]>> before = written.get(ref);
        if (before != null && before.refersTo(tree)) {
            writer.reuseTree(ref);
        } else {
            writer.writeTree(ref, VersionTrees.entries(tree, Cancellation.never()));
        }
        trees.put(ref, tree);
    }

    /** Stops the thread after it has completed the pending requests. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            wake.set();
        }
        env.waits().awaitUninterruptibly(thread.ended());
    }
}

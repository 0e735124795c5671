package org.tarndb.replication;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutExecutor;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.txn.cluster.Cluster;
import org.tarndb.txn.cluster.NodeStatus;
import org.tarndb.txn.commit.LogPosition;
import org.tarndb.txn.replica.Proposal;
import org.tarndb.txn.replica.Replica;
import org.tarndb.txn.replica.ReplicatedLog;

/**
 * The replicated log of one database. A supervisor thread joins the cluster and keeps a {@link RaftNode} running. A
 * sender thread appends one entry at a time, so the commits that arrive meanwhile form the next batch.
 */
final class RatisLog implements ReplicatedLog {
    private static final System.Logger LOGGER = System.getLogger(RatisLog.class.getName());
    static final long TICK_MILLIS = 150;
    private static final long RETRY_MILLIS = 20;

    private final NodeConfig config;
    private final PeerClient client;
    private final ExecutorService executor;
    private final Cancellation closing = new Cancellation();
    private final Semaphore queued = new Semaphore(0);
    private final List<CompletableFuture<Void>> loops = new CopyOnWriteArrayList<>();

    private volatile Supplier<byte[]> progress = () -> new byte[0];
    private volatile @Nullable NodeContext context;
    private volatile @Nullable LogPosition checkpointed;
    private volatile @Nullable RaftNode node;

    /** The server that answers peers until this node has a cluster, or has verified that its files are current. */
    private volatile @Nullable RaftServer placeholder;

    /** The log that the placeholder announces while the files are a copy, or null. */
    private volatile @Nullable CopiedLog copied;

    /** Why the log may lack something that this node has acknowledged, or null. */
    private volatile @Nullable TarnException logDamage;

    /** Why no Raft server is running. */
    private volatile String problem = "";

    RatisLog(NodeConfig config) {
        this.config = config;
        this.client = new PeerClient(config);
        this.executor = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "tarn-replication-" + config.self.name());
            thread.setDaemon(true);
            return thread;
        });
    }

    private NodeContext context() {
        return Objects.requireNonNull(context);
    }

    private Replica replica() {
        return context().replica();
    }

    @Override
    public int storedMemberCount() {
        // A node that is being recovered, or that has another node's directory, must not give up its database.
        return LogDirectory.used(config).stream()
                .mapToInt(directory -> {
                    LogDirectory.Membership stored = LogDirectory.ifIntact(directory::readMembership)
                            .orElse(new LogDirectory.Membership(config.self, config.peers));
                    boolean lost = directory.path().endsWith(config.options.lostCluster());
                    return stored.self().equals(config.self) && !lost
                            ? stored.members().size()
                            : 1;
                })
                .min()
                .orElse(0);
    }

    @Override
    public void start(Replica replica) {
        context = new NodeContext(config, replica, client, executor, () -> progress.get(), closing);
        checkpointed = replica.position();
        Bootstrap bootstrap = new Bootstrap(context());
        bootstrap.validate();
        bootstrap.recoverIfRequested();
        if (replica.position() != null) {
            replica.probeRuns();
            if (directory().hasDamageMarker()) {
                replica.verifyRuns();
            }
            startNode(bootstrap);
        } else if (LogDirectory.used(config).isEmpty()) {
            startPlaceholder();
        }
        loop(() -> supervise(bootstrap));
        loop(this::send);
    }

    private void startPlaceholder() {
        placeholder = config.startServer(config.directory.resolve("none"), null, new BaseStateMachine(), copied);
    }

    private void loop(Runnable step) {
        loops.add(CompletableFuture.runAsync(
                () -> {
                    while (!closing.isCancelled()) {
                        try {
                            step.run();
                        } catch (RuntimeException | Error e) {
                            if (!closing.isCancelled()) {
                                replica().fail(e);
                            }
                        }
                    }
                },
                executor));
    }

    private void supervise(Bootstrap bootstrap) {
        Calls.pause(TICK_MILLIS, closing);
        TarnException failure = replica().failure();
        RaftNode running = node;
        try {
            if (failure != null) {
                stopNode(failure.primaryMessage());
            } else if (running != null) {
                watch(running, bootstrap);
            } else {
                if (id() == null || (damage() != null && !bootstrap.isAlone())) {
                    CopiedLog own = copied;
                    if (own != null && bootstrap.mustKeep(own)) {
                        replica().markCopied(own.term());
                        directory().recordOrigin();
                    } else {
                        bootstrap.acquire(id() != null && logDamage == null);
                    }
                    copied = null;
                    logDamage = null;
                    setProblem("");
                }
                startNode(bootstrap);
            }
        } catch (IOException | RuntimeException e) {
            if (e instanceof TarnException error
                    && (error.code() == ErrorCode.CLUSTER_MISMATCH || error.code() == ErrorCode.FILE_FORMAT_UNKNOWN)) {
                throw error;
            }
            setProblem(Calls.describe(e));
            if (running != null) {
                stopNode(problem);
            }
            if (id() != null) {
                Calls.pause(config.options.electionTimeout().toMillis(), closing);
            }
        }
    }

    private void watch(RaftNode running, Bootstrap bootstrap) throws IOException {
        String failure = running.failure();
        if (failure != null) {
            throw new IOException(failure);
        }
        Member leader = running.leader();
        if ((running.isBehind() || running.isRepairable()) && leader != null) {
            stopNode("");
            bootstrap.catchUp(leader, Objects.requireNonNull(id()));
        } else if (running.isBlockedByAddition()) {
            stopNode("");
            directory().abandonAddition(Objects.requireNonNull(checkpointed));
        } else {
            running.tick(Objects.requireNonNull(checkpointed));
        }
    }

    /** Starts the Raft server, unless the node must first copy the database because it is damaged. */
    private void startNode(Bootstrap bootstrap) {
        bootstrap.save();
        LogDirectory directory = directory();
        LogPosition checkpoint = Objects.requireNonNull(checkpointed);
        try {
            directory.recover(checkpoint);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED) {
                throw e;
            }
            if (bootstrap.isAlone()) {
                throw e.withHint("Restore a backup, or set recover_cluster=" + id() + " to keep the readable commits.");
            }
            logDamage = e;
        }
        if (directory.isCopy() && !bootstrap.isAlone()) {
            announceCopy(directory.readLog(checkpoint), checkpoint);
        } else if (damage() == null || bootstrap.isAlone()) {
            List<Member> members = directory.readMembership().members();
            members.forEach(member -> config.requireSecure(member.address()));
            replica().deleteDamagedFiles();
            directory.retireOthers(config);
            if (directory.isCopy()) {
                replica().markCopied(directory.readWatermark().term());
            }
            directory.recordOrigin();
            directory.setDamageMarker(members.size() > 1 && replica().damage() != null);
            stopNode(problem);
            node = new RaftNode(context(), checkpoint, directory, members);
        }
    }

    private void announceCopy(LogSegments log, LogPosition checkpoint) {
        long term = damage() == null ? log.lastTerm() : -1;
        stopNode(problem);
        copied = new CopiedLog(checkpoint.clusterId(), term, log.lastIndex());
        if (logDamage == null) {
            logDamage =
                    FileErrors.corrupted("the node's files were restored or copied, and may lack acknowledged commits");
        }
        startPlaceholder();
    }

    private LogDirectory directory() {
        return new LogDirectory(config, Objects.requireNonNull(id()));
    }

    /** Returns the damage that keeps the Raft server from running, or null. */
    private @Nullable TarnException damage() {
        return logDamage == null && replica().isBlockedByDamage() ? replica().damage() : logDamage;
    }

    /** Returns why no Raft server is running, starting with any damage. */
    private String describeProblem() {
        TarnException damage = logDamage != null ? logDamage : replica().damage();
        return Stream.of(damage == null ? "" : damage.primaryMessage(), problem)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private void stopNode(String reason) {
        setProblem(reason);
        RaftNode running = node;
        node = null;
        if (running != null) {
            running.close();
        }
        IOUtils.cleanup(null, placeholder);
        placeholder = null;
    }

    private void setProblem(String reason) {
        if (!reason.isEmpty() && !reason.equals(problem)) {
            LOGGER.log(System.Logger.Level.DEBUG, "Node {0}: {1}", localNode(), reason);
        }
        problem = reason;
    }

    private void send() {
        queued.drainPermits();
        closing.throwIfCancelled();
        Proposal proposal = replica().nextEntry();
        if (proposal == null) {
            queued.acquireUninterruptibly();
            return;
        }
        while (!proposal.isObsolete()) {
            try {
                running().append(proposal);
                return;
            } catch (IOException | RuntimeException e) {
                Calls.pause(RETRY_MILLIS, closing);
            }
        }
    }

    RaftNode running() throws IOException {
        RaftNode running = node;
        if (running == null) {
            String reason = describeProblem();
            throw new IOException(reason.isEmpty() ? "the node is joining the cluster" : reason);
        }
        return running;
    }

    @Override
    public void onQueued() {
        queued.release();
    }

    @Override
    public void onCheckpoint(LogPosition position) {
        checkpointed = position;
    }

    @Override
    public void awaitCurrent(long timeoutNanos, Cancellation cancellation) {
        long deadline = System.nanoTime() + timeoutNanos;
        while (true) {
            closing.throwIfCancelled();
            replica().throwIfFailed();
            try {
                Calls.await(running().whenCurrent(), deadline - System.nanoTime(), cancellation);
                return;
            } catch (IOException | RejectedExecutionException e) {
                if (System.nanoTime() - deadline >= 0) {
                    throw new TarnException(
                                    ErrorCode.NO_QUORUM,
                                    "could not confirm with a quorum that this node is current: " + Calls.describe(e),
                                    e)
                            .withHint("Retry, use another node, or SET read_consistency = stale.");
                }
                Calls.pause(RETRY_MILLIS, cancellation);
            }
        }
    }

    @Override
    public Cluster cluster() {
        return new RatisCluster(this, context());
    }

    @Nullable
    UUID id() {
        LogPosition position = replica().position();
        return position == null ? null : position.clusterId();
    }

    List<NodeStatus> nodes() {
        RaftNode running = node;
        boolean joining = replica().failure() == null && (id() == null || problem.isEmpty() || damage() != null);
        return running != null
                ? running.statuses()
                : List.of(context()
                        .status(
                                joining ? NodeStatus.Role.JOINING : NodeStatus.Role.STOPPED,
                                -1,
                                -1,
                                -1,
                                describeProblem()));
    }

    @Override
    public String localNode() {
        return config.self.name();
    }

    @Override
    public int majority() {
        RaftNode running = node;
        return (running == null ? config.peers : running.members()).size() / 2 + 1;
    }

    @Override
    public void share(Supplier<byte[]> report) {
        progress = report;
    }

    @Override
    public Map<String, byte[]> reports() {
        RaftNode running = node;
        return running == null ? Map.of() : running.progress();
    }

    /**
     * Makes Ratis forget the timers that it shares within a class loader, for which it has no API. Each timer's thread
     * then runs its remaining tasks, and ends after a garbage collection. Other nodes get new timers on demand.
     */
    private static void releaseTimers() {
        try {
            Field value = MemoizedSupplier.class.getSuperclass().getDeclaredField("value");
            value.setAccessible(true);
            for (Object timer : (List<?>) LogCache.field(TimeoutExecutor.getInstance(), "timers")) {
                synchronized (timer) {
                    value.set(timer, null);
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not release the timers of Ratis", e);
        }
    }

    @Override
    public void close() {
        closing.cancel(new TarnException(ErrorCode.DATABASE_CLOSED, "database is closed"));
        queued.release();
        loops.forEach(CompletableFuture::join);
        // An interrupt would abandon the handover.
        boolean interrupted = Thread.interrupted();
        try {
            running().handOver(Cancellation.never());
        } catch (IOException e) {
            LOGGER.log(System.Logger.Level.TRACE, "No leadership was handed over", e);
        } finally {
            stopNode("");
            executor.shutdownNow();
            client.close();
            releaseTimers();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

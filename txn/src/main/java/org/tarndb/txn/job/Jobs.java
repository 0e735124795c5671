package org.tarndb.txn.job;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.HeapReserve;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.env.ThreadScope;
import org.tarndb.storage.env.Threads;
import org.tarndb.storage.env.Waits;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.commit.CommitPipeline;
import org.tarndb.txn.commit.PendingCommit;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.lock.LockKey;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockOwner;
import org.tarndb.txn.lock.LockTable;

/** The manager of a database's online jobs. It registers jobs and starts their threads. Thread-safe. */
public final class Jobs implements AutoCloseable {
    /** The number of finished jobs kept for monitoring. */
    private static final int HISTORY_SIZE = 100;

    /** The number of threads from which the provisional jobs that this node has not registered queue for a shared one. */
    private static final int BUSY_THREADS = 8;

    private final ReentrantLock lock = new ReentrantLock();
    private final CommitPipeline pipeline;
    private final LockTable locks;
    private final Env env;
    private final JobContext context;
    private final LongSupplier objectIds;
    private final RunningJobs running;

    private final Cancellation shutdown = new Cancellation();
    private volatile @Nullable Consumer<StatementJob> statementRunner;

    /** Running and recently finished jobs by ID, in start order. */
    @GuardedBy("lock")
    private final Map<Long, Job> jobs = new LinkedHashMap<>();

    private final ThreadScope threads;

    @GuardedBy("lock")
    private boolean closed;

    /** The provisional jobs without a thread of their own. The thread in {@link #serveParked} runs them in turn. */
    @GuardedBy("lock")
    private final Set<JobWorker> parked = new LinkedHashSet<>();

    private volatile Signal parkedChange = new Signal();

    /** The number of registrations in progress, which launch their own jobs. */
    @GuardedBy("lock")
    private int registrations;

    /**
     * Creates a manager. Call {@link #resumeAll} to continue unfinished jobs.
     *
     * @param running the registry that the commit pipeline notifies of each confirmed version
     */
    public Jobs(JobContext context, RunningJobs running) {
        this.context = context;
        this.pipeline = context.pipeline();
        this.locks = context.transactions().locks;
        this.env = context.env();
        this.threads = new ThreadScope(env);
        this.objectIds = context.transactions()::nextObjectId;
        this.running = running;
    }

    /** Resumes the unfinished jobs. A replicated database also runs, from now on, those that other nodes register. */
    public void resumeAll() {
        lock.lock();
        try {
            resumeUnfinished(false);
            if (pipeline.isReplicated()) {
                context.peers().share(() -> NodeProgress.encode(localProgress()));
                pipeline.addRoleListener(running::signalChange);
                threads.start("tarn-job-coordinator", this::followLog);
            }
        } finally {
            lock.unlock();
        }
    }

    private void followLog() {
        for (Signal changed = running.nextChange(); reconcile(); changed = running.nextChange()) {
            env.waits().awaitUninterruptibly(changed);
        }
    }

    /** Brings the local jobs in line with the confirmed catalog. Returns false if the database is closed. */
    private boolean reconcile() {
        lock.lock();
        try {
            if (!closed && registrations == 0) {
                resumeUnfinished(false);
            }
            for (Job job : jobs.values()) {
                // The confirmed catalog lacks the settings of a job that is still registering.
                if (!job.isEnded() && job.progress().phase() != JobPhase.REGISTERING) {
                    job.follow(pipeline.confirmed());
                }
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Starts building the active indexes that commits have left incomplete. In a cluster, the coordinator does. */
    public void completeIndexes() {
        if (pipeline.isReplicated() || !pipeline.confirmed().hasIncompleteIndexes()) {
            return;
        }
        lock.lock();
        try {
            if (!closed) {
                resumeUnfinished(true);
            }
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void resumeUnfinished(boolean onlyActive) {
        // Read before the catalog, so that a job that is just ending is not started again.
        Set<Long> started = new HashSet<>();
        for (Job job : jobs.values()) {
            if (!job.isEnded()) {
                started.add(job.id());
            }
        }
        DatabaseVersion confirmed = pipeline.confirmed();
        List<Job> found = new ArrayList<>();
        for (TableDef table : confirmed.usableCatalog().tables()) {
            TableDef declared = Objects.requireNonNull(confirmed.catalog().table(table.id()));
            for (JobTarget target : unfinished(table)) {
                if ((!onlyActive || target.isDoneIn(declared)) && started.add(target.id())) {
                    Job job = new Job(
                            pipeline,
                            env,
                            shutdown,
                            table,
                            target,
                            Objects.requireNonNullElse(target.optionsIn(table), Map.of()));
                    job.setResumed(jobs.get(job.id()));
                    found.add(job);
                }
            }
        }
        found.sort((a, b) -> Long.compare(a.id(), b.id())); // A parent has a lower ID than its jobs, and starts first.
        found.forEach(this::launch);
    }

    private static List<JobTarget> unfinished(TableDef table) {
        List<JobTarget> targets = new ArrayList<>();
        table.jobs().forEach(change -> targets.add(new JobTarget.Alteration(change)));
        Stream.ofNullable(table.jobs().statement())
                .map(JobTarget.Statement::new)
                .forEach(targets::add);
        for (ForeignKeyDef key : table.foreignKeys()) {
            if (!key.isActive()
                    && targets.stream()
                            .noneMatch(target -> target.foreignKeyIds().contains(key.id()))) {
                targets.add(new JobTarget.ForeignKey(key.id(), key.name()));
            }
        }
        for (IndexDef index : table.indexes()) {
            if (!index.isActive()
                    && targets.stream()
                            .noneMatch(target -> target.indexesIn(table).contains(index))) {
                targets.add(new JobTarget.Index(index));
            }
        }
        return targets;
    }

    /**
     * Registers an index and starts building it in the background. On return the registration is confirmed and all
     * later commits maintain the index. Waits for earlier prepared commits but not for in-progress transactions.
     *
     * @throws TarnException {@code DUPLICATE_TABLE} if the name is taken; {@code OBJECT_IN_USE} if another transaction
     *     has locked the name or has conflicting DDL; {@code SCHEMA_CHANGED} if {@code table} is stale, in which case
     *     the caller should resolve it again and retry; {@code UNDEFINED_TABLE}, {@code DATABASE_READ_ONLY},
     *     {@code DATABASE_CLOSED} or {@code COMMIT_ROLLED_BACK}
     */
    public Job start(TableDef table, IndexSpec spec) {
        return start(table, spec, Cancellation.never());
    }

    /**
     * Starts a job like {@link #start(TableDef, IndexSpec)}, with a cancelable wait for the registration.
     *
     * @throws TarnException the cancellation's reason or {@code INTERRUPTED}; both also cancel the job. The code is
     *     {@code OUTCOME_UNKNOWN} if its removal cannot be confirmed.
     */
    public Job start(TableDef table, IndexSpec spec, Cancellation cancellation) {
        return start(table, spec, null, cancellation);
    }

    /** Starts an index build that has an entry in the history of migrations, unless its origin is null. */
    public Job start(
            TableDef table, IndexSpec spec, MigrationEntry.@Nullable Origin origin, Cancellation cancellation) {
        long id = objectIds.getAsLong();
        IndexDef index = new IndexDef(
                id,
                spec.name(),
                table.id(),
                spec.shape().withFill(id, true),
                spec.constraint(),
                IndexState.BUILDING,
                spec.options(),
                IndexDef.NO_INDEX);
        return start(Registration.ofIndex(table, index), origin, cancellation);
    }

    /**
     * Registers a foreign key and starts validating it in the background. If no index covers the referencing columns,
     * one is built first. Commits enforce the key as soon as that index is complete.
     *
     * @param options the job settings as index options
     * @throws TarnException {@code INVALID_FOREIGN_KEY}, {@code UNDEFINED_COLUMN}, or an error of
     *     {@link #start(TableDef, IndexSpec, Cancellation)}
     */
    public Job startForeignKey(
            TableDef table, ForeignKeySpec spec, SortedMap<String, String> options, Cancellation cancellation) {
        return startForeignKey(table, spec, options, null, cancellation);
    }

    /** Starts a validation that has an entry in the history of migrations, unless its origin is null. */
    public Job startForeignKey(
            TableDef table,
            ForeignKeySpec spec,
            SortedMap<String, String> options,
            MigrationEntry.@Nullable Origin origin,
            Cancellation cancellation) {
        return start(
                new Registration.OfForeignKey(table, spec, objectIds.getAsLong(), objectIds.getAsLong(), options),
                origin,
                cancellation);
    }

    /**
     * Starts rebuilding an active index in the background. Queries use the old entries until a single commit replaces
     * them.
     *
     * @param centroids the new centroids of a vector index, or an empty string
     * @param options the job settings as index options
     * @throws TarnException {@code OBJECT_IN_USE} if the index is already being rebuilt; {@code OBJECT_NOT_IN_STATE} if
     *     it is not public yet; {@code UNDEFINED_OBJECT}, or an error of {@link #start(TableDef, IndexSpec,
     *     Cancellation)}
     */
    public Job startReindex(
            TableDef table,
            IndexDef index,
            String centroids,
            SortedMap<String, String> options,
            MigrationEntry.@Nullable Origin origin,
            Cancellation cancellation) {
        return start(
                new Registration.OfReindex(table, index, centroids, objectIds.getAsLong(), options),
                origin,
                cancellation);
    }

    /**
     * Registers and starts a change of a table. The calling transaction holds the locks that exclude other DDL.
     *
     * @param foreignKeys the changes that add the job's temporary foreign keys
     * @throws TarnException an error of {@link #start(TableDef, IndexSpec, Cancellation)}
     */
    public Job startAlteration(
            TableDef table,
            JobDef job,
            List<CatalogChange> foreignKeys,
            MigrationEntry.@Nullable Origin origin,
            Cancellation cancellation) {
        return start(new Registration.OfAlteration(table, job, foreignKeys), origin, cancellation);
    }

    /**
     * Registers and starts an UPDATE or DELETE.
     *
     * @throws TarnException OBJECT_IN_USE if the table has a job, or an error of {@link #start(TableDef, IndexSpec,
     *     Cancellation)}
     */
    public Job startStatement(
            TableDef table,
            StatementJobDef.Request request,
            JobSettings settings,
            MigrationEntry.@Nullable Origin origin,
            Cancellation cancellation) {
        Registration registration = Registration.ofStatement(
                table, new StatementJobDef(objectIds.getAsLong(), request, settings.toOptions()));
        settings.requireSupportedBy(registration.target().kind());
        return start(registration, origin, cancellation);
    }

    /** Sets the SQL layer that executes and commits the statements of jobs. They wait until there is one. */
    public void setStatementRunner(Consumer<StatementJob> runner) {
        statementRunner = runner;
    }

    /**
     * Creates the job of a refresh, which the caller then runs or launches.
     *
     * @param listener receives the progress on the thread that runs the refresh
     */
    public RefreshJob newRefresh(JobSettings settings, Consumer<JobStatus> listener) {
        return new RefreshJob(this, env.waits(), settings, shutdown.newChild(), listener);
    }

    Job listRefresh(TableDef view, JobSettings settings) {
        Job job = new Job(
                pipeline, env, shutdown, view, new JobTarget.Refresh(objectIds.getAsLong()), settings.toOptions());
        job.progress().setPhase(JobPhase.SCANNING);
        track(job);
        return job;
    }

    /** Starts a thread that {@link #close} waits for. Throws DATABASE_CLOSED or OUT_OF_MEMORY. */
    Threads.Handle startThread(String jobName, Runnable work) {
        lock.lock();
        try {
            shutdown.throwIfCancelled();
            try {
                return threads.start("tarn-job-" + jobName, work);
            } catch (RuntimeException | Error e) {
                throw new TarnException(ErrorCode.OUT_OF_MEMORY, "could not start job \"" + jobName + "\": " + e, e);
            }
        } finally {
            lock.unlock();
        }
    }

    private Job start(Registration registration, MigrationEntry.@Nullable Origin origin, Cancellation cancellation) {
        LockOwner owner =
                new RegistrationOwner(objectIds.getAsLong(), env.clock().nanoTime(), registration);
        addRegistrations(1);
        try {
            for (LockKey name : registration.nameLocks()) {
                if (!locks.tryAcquire(owner, name, LockMode.EXCLUSIVE)) {
                    throw new TarnException(
                                    ErrorCode.OBJECT_IN_USE,
                                    "name \"" + registration.name() + "\" is in use by another transaction")
                            .withDetail("The transaction is creating, renaming or dropping an object with this name.")
                            .withHint("Retry after that transaction ends.");
                }
            }
            registration.expressionObjects(pipeline.tip().catalog()).forEach(used -> lockUsed(owner, used));
            if (origin != null) {
                registration.history = context.transactions()
                        .migrations
                        .startJob(origin, registration.target().id());
            }
            Job job = awaitRegistered(registration, cancellation);
            launch(job);
            return job;
        } finally {
            addRegistrations(-1);
            locks.releaseAll(owner);
        }
    }

    private void addRegistrations(int count) {
        lock.lock();
        try {
            registrations += count;
            running.signalChange();
        } finally {
            lock.unlock();
        }
    }

    /** Excludes uncommitted DDL on a type or function, which has seen only the expressions that existed when it ran. */
    private void lockUsed(LockOwner owner, SchemaObject used) {
        if (!locks.tryAcquire(owner, LockKey.table(used.id()), LockMode.ACCESS_SHARE)) {
            throw new TarnException(
                            ErrorCode.OBJECT_IN_USE, used.describe() + " is being altered by another transaction")
                    .withHint("Retry after that transaction ends.");
        }
    }

    /** Commits the registration, retrying after a cascading rollback. */
    private Job awaitRegistered(Registration registration, Cancellation cancellation) {
        PendingCommit commit;
        Job job = null;
        do {
            commit = prepareAttempt(registration, job, cancellation);
            while (true) {
                try {
                    if (job == null) { // A retry keeps the handle, which other sessions may already have used.
                        job = new Job(
                                pipeline,
                                env,
                                shutdown,
                                registration.plannedTable(),
                                registration.target(),
                                registration.options());
                    }
                    track(job);
                    awaitDecided(job, commit, cancellation);
                    break;
                } catch (OutOfMemoryError e) {
                    if (job != null && (running.contains(job) || job.isEnded())) {
                        throw e; // The job has already started, and must not start again.
                    }
                    HeapReserve.release(); // The catalog entry would otherwise have no job.
                }
            }
        } while (commit.isCascadingRollback() && pipeline.writeError() == null);
        try {
            commit.awaitConfirmed(env.waits());
        } catch (TarnException e) {
            job.end(JobPhase.FAILED, e);
            throw e;
        }
        job.progress().setPhase(JobPhase.SCANNING);
        return job;
    }

    /** Prepares the registration. On failure, also fails {@code previous}, the job of a rolled-back attempt. */
    private PendingCommit prepareAttempt(Registration registration, @Nullable Job previous, Cancellation cancellation) {
        try {
            return prepare(registration, cancellation);
        } catch (RuntimeException | Error e) {
            if (previous != null) {
                TarnException error = e instanceof TarnException failure
                        ? failure
                        : new TarnException(
                                ErrorCode.INTERNAL_ERROR,
                                "registration of " + previous.describe() + " failed: " + e,
                                e);
                previous.end(JobPhase.FAILED, error);
            }
            throw e;
        }
    }

    /**
     * Prepares the registration. Before reporting {@code SCHEMA_CHANGED}, waits for the prepared commits so that the
     * caller's retry sees the outcome of the conflicting {@code ALTER TABLE}.
     */
    private PendingCommit prepare(Registration registration, Cancellation cancellation) {
        try (Pin pin = context.transactions().stores.pin()) {
            return pipeline.prepare(
                    new CatalogCommit(tip -> Stream.concat(
                                    registration.changesFor(tip, pipeline.activeTransactions()).stream(),
                                    registration.history.stream())
                            .toList()),
                    null);
        } catch (TarnException e) {
            PendingCommit pending = e.code() == ErrorCode.SCHEMA_CHANGED
                    ? pipeline.lastPendingUpTo(pipeline.tip().csn())
                    : null;
            if (pending != null) {
                pending.awaitDecided(env.waits(), Waits.NO_DEADLINE, cancellation);
            }
            throw e;
        }
    }

    private void awaitDecided(Job job, PendingCommit registration, Cancellation cancellation) {
        Cancellation stop = cancellation.newChild();
        job.progress().startWait(JobWait.Reason.REGISTRATION, registration.csn());
        try (Cancellation.Registration canceling = stop.follow(job.cancellation())) {
            registration.awaitDecided(env.waits(), Waits.NO_DEADLINE, stop);
        } catch (TarnException e) {
            job.cancel(e.primaryMessage());
            launch(job); // The job thread removes the index if the registration is confirmed later.
            job.awaitRemoval();
            throw job.statementError(e);
        } finally {
            job.progress().endWait();
        }
    }

    private void track(Job job) {
        lock.lock();
        try {
            jobs.put(job.id(), job);
            trimHistory();
        } finally {
            lock.unlock();
        }
    }

    private void launch(Job job) {
        while (true) {
            try {
                tryLaunch(job);
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.release();
            }
        }
    }

    private void tryLaunch(Job job) {
        lock.lock();
        try {
            if (closed) { // Unless it was canceled, the job resumes at the next open.
                worker(job).end(databaseClosed());
                return;
            }
            track(job);
            Job parent = jobs.get(job.parentId());
            if (parent != null && !(job.isForeign() && pipeline.isLeader())) { // An orphan is only removed.
                parent.control(job);
            }
            running.add(job);
            job.setEndAction(() -> running.remove(job));
            job.cancelIfDropped(pipeline.confirmed()); // Covers a drop confirmed before running.add().
            JobWorker worker = worker(job);
            try {
                if (!job.isForeign() || threads.size() < BUSY_THREADS) {
                    startThread(job.name().name(), () -> {
                        worker.run();
                        afterRun(worker, false);
                    });
                } else if (park(worker)) {
                    startThread(job.name().name(), () -> afterRun(worker, true));
                }
            } catch (TarnException e) {
                parked.remove(worker);
                worker.end(e);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Parks a job that has not ended, and serves the parked jobs if that is or becomes this thread's duty. */
    private void afterRun(JobWorker worker, boolean isServer) {
        boolean serves = isServer;
        while (true) {
            try {
                if (!serves) {
                    completeIndexes();
                    serves = !worker.job().isEnded() && park(worker);
                }
                if (serves) {
                    serveParked();
                }
                return;
            } catch (OutOfMemoryError e) {
                HeapReserve.release();
            }
        }
    }

    /** Adds a job to {@link #parked}. Returns true if it is the only one, so that the caller must serve it. */
    private boolean park(JobWorker worker) {
        lock.lock();
        try {
            worker.job().cancellation().onCancel(() -> parkedChange.set());
            parked.add(worker);
            parkedChange.set();
            return parked.size() == 1;
        } finally {
            lock.unlock();
        }
    }

    /** Runs the parked jobs that have work, until all have ended. A table can have one for each of its partitions. */
    private void serveParked() {
        try (Cancellation.Registration closing = shutdown.onCancel(() -> parkedChange.set())) {
            while (true) {
                Signal changed = new Signal();
                parkedChange = changed;
                List<JobWorker> workers = remainingParked();
                if (workers.isEmpty()) {
                    return;
                }
                for (JobWorker worker : workers) {
                    if (worker.hasWork()) {
                        worker.run();
                        completeIndexes();
                        changed.set();
                    }
                }
                env.waits().awaitUninterruptibly(changed, env.clock().deadlineAfter(JobWorker.RETRY_NANOS));
            }
        }
    }

    private List<JobWorker> remainingParked() {
        lock.lock();
        try {
            parked.removeIf(worker -> worker.job().isEnded());
            return List.copyOf(parked);
        } finally {
            lock.unlock();
        }
    }

    private JobWorker worker(Job job) {
        return new JobWorker(context, job, shutdown, () -> statementRunner);
    }

    @GuardedBy("lock")
    private void trimHistory() {
        List<Long> ended =
                jobs.values().stream().filter(Job::isEnded).map(job -> job.id()).toList();
        for (int i = 0; i < ended.size() - HISTORY_SIZE; i++) {
            jobs.remove(ended.get(i));
        }
    }

    /**
     * Returns the running job with the given name, or null. An index takes precedence over another job with the
     * same name. Jobs whose index was dropped are skipped, because the name may have been reused.
     */
    public @Nullable Job find(ObjectName name) {
        lock.lock();
        try {
            Job other = null;
            for (Job job : jobs.values()) {
                if (!job.isEnded() && job.name().equals(name) && job.mayExistIn(pipeline.confirmed())) {
                    if (job.kind() != JobKind.FOREIGN_KEY
                            && job.kind() != JobKind.ALTER_TABLE
                            && !job.kind().runsStatement()) {
                        return job;
                    }
                    // Prefer the newest job, because a refresh is still listed just after it has released its lock.
                    other = job;
                }
            }
            return other;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the running job with the given name, or else the last one that has ended, or null. */
    public @Nullable Job findLatest(ObjectName name) {
        lock.lock();
        try {
            Job current = find(name);
            return current != null
                    ? current
                    : jobs.values().stream()
                            .filter(job -> job.name().equals(name))
                            .reduce((earlier, later) -> later)
                            .orElse(null);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the status of running and recently finished jobs, in start order. */
    public List<JobStatus> statuses() {
        lock.lock();
        try {
            return jobs.values().stream().map(Job::status).toList();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the progress of running and recently finished jobs on this node and on the reachable nodes. */
    public List<NodeProgress> nodeProgress() {
        return Stream.concat(localProgress().stream(), NodeProgress.of(context.peers()).stream())
                .toList();
    }

    private List<NodeProgress> localProgress() {
        lock.lock();
        try {
            return jobs.values().stream()
                    .map(job -> job.nodeProgress(context.peers().localNode()))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Stops all jobs and waits for their threads. Canceled jobs prepare the removal of their index; the others
     * resume when the database is reopened.
     */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            shutdown.cancel(databaseClosed());
            running.signalChange();
        } finally {
            lock.unlock();
        }
        threads.join(Waits.NO_DEADLINE);
    }

    private static TarnException databaseClosed() {
        return new TarnException(ErrorCode.DATABASE_CLOSED, "database is closed");
    }

    /** The owner of the name locks held during a registration. */
    private static final class RegistrationOwner extends LockOwner {
        private final Registration registration;

        RegistrationOwner(long id, long startNanos, Registration registration) {
            super(id, startNanos);
            this.registration = registration;
        }

        @Override
        public String describe() {
            return "the registration of " + registration.qualify(registration.name());
        }
    }
}

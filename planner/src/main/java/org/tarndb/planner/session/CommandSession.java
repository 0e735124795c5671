package org.tarndb.planner.session;

import static org.tarndb.planner.session.StatementExecutor.NO_TIMEOUT;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Passwords;
import org.tarndb.parser.ast.statement.OnCommit;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.JobListener;
import org.tarndb.planner.api.JobProgress;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.migration.SessionMigration;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.session.PlanRunner.TransactionCall;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.StatementJobDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.txn.Database;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.ddl.MigrationEntry;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.job.JobStatus;
import org.tarndb.txn.job.RefreshJob;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.OnlineDdl;
import org.tarndb.txn.view.ReadView;

/** The adapter through which a running DDL or utility statement accesses its session. */
final class CommandSession implements SessionControl {

    private final DefaultSession session;
    private final DefaultPreparedSql prepared;
    private final ParsedStatement parsed;
    private final StatementContext context;
    private Set<Long> assumedReadLocks = Set.of();

    CommandSession(DefaultSession session, DefaultPreparedSql prepared, StatementContext context) {
        this.session = session;
        this.prepared = prepared;
        this.parsed = prepared.parsed();
        this.context = context;
    }

    StatementJobs jobs() {
        return new StatementJobs(session, prepared, context);
    }

    /** Returns the session in which a shared plan is running. */
    static DefaultSession sessionOf(SessionControl control) {
        return ((CommandSession) control).session;
    }

    @Override
    public Database database() {
        return session.engine().database();
    }

    @Override
    public Cancellation cancellation() {
        return context.cancellation();
    }

    @Override
    public void await(Job job) {
        if (session.jobListener() == JobListener.NONE) {
            job.await(cancellation());
        } else {
            job.await(cancellation(), this::reportProgress);
        }
    }

    @Override
    public void reportProgress(JobStatus status) {
        JobStatus.Metrics metrics = status.metrics();
        JobProgress report = new JobProgress(
                status.table().schema(),
                status.table().name(),
                status.name(),
                status.phase().name().replace('_', ' '),
                metrics.rowsDone(),
                metrics.rowsTotal(),
                metrics.rowsPerSecond(),
                metrics.estimatedEnd(),
                status.waitReason() == null ? null : status.waitReason().name().replace('_', ' '),
                status.blockers());
        try {
            session.jobListener().onProgress(report);
        } catch (RuntimeException e) {
            throw new TarnException(
                            ErrorCode.LISTENER_FAILED,
                            "progress listener for job \"" + report.name() + "\" failed: " + e,
                            e)
                    .withDetail("The job continues unless it belongs to a transaction.");
        }
    }

    @Override
    public ReadView view() {
        ReadView view = authorized(session.view());
        context.setView(view);
        return view;
    }

    /** Authorizes the command again, because its names may denote other objects in each catalog that it reads. */
    private ReadView authorized(ReadView view) {
        session.checks().authorize(parsed.statement(), view);
        return view;
    }

    @Override
    public StatementContext context() {
        return context;
    }

    @Override
    public void write(Consumer<StatementScope> body) {
        int notices = session.sentNotices().position();
        write(false, body, (transaction, sql, cancellation, attempt) -> {
            if (session.settings().onlineDdl() != OnlineDdl.OFF) {
                transaction
                        .migrations()
                        .migration(); // It reports the first change to the history, even a blocking one.
            }
            // An auto-commit statement reads one version, and no later statement depends on its reads.
            transaction
                    .migrations()
                    .setOnlineDdl(onlineDdl() != OnlineDdl.OFF
                            && !session.transaction().commitsEachStatement());
            if (prepared.planned().plan()
                    instanceof DdlCommand) { // Blocking DDL reads rows without opening their tables.
                transaction.migrations().cutOver(cancellation);
            }
            return transaction.execute(sql, cancellation, scope -> {
                session.stack().beforeAttempt(notices);
                return attempt.run(scope);
            });
        });
    }

    @Override
    public void adoptStages() {
        Transaction transaction = session.transaction().transactionWithDdl();
        if (transaction != null && transaction.migrations().hasStages()) {
            transaction.migrations().cutOver(cancellation());
        }
    }

    private <R> R write(boolean alone, Consumer<StatementScope> body, TransactionCall<Boolean, R> call) {
        confirmLeader();
        return session.runner().inTransaction(prepared, alone, description(), cancellation(), authorized(body), call);
    }

    /** Runs a statement that PostgreSQL excludes from transaction blocks, and commits it durably. */
    void writeAlone(String statement, Consumer<StatementScope> body) {
        requireWritable(statement);
        if (!runsAlone()) {
            throw new TarnException(ErrorCode.ACTIVE_TRANSACTION, statement + " cannot run inside a transaction block");
        }
        write(true, body, (transaction, sql, cancellation, attempt) -> {
            transaction.setDurability(Durability.SYNC);
            return transaction.execute(sql, cancellation, attempt);
        });
    }

    @Override
    public void writeProvisionally(JobSettings settings, Consumer<StatementScope> ddl) {
        write(false, ddl, (transaction, sql, cancellation, attempt) -> {
            Consumer<JobStatus> listener = status -> {
                session.migration().rules().requireNoWaitingWriter(transaction);
                reportProgress(status);
            };
            transaction.migrations().executeProvisional(sql, cancellation, limit(settings), listener, attempt);
            return true;
        });
    }

    @Override
    public @Nullable Job startJob(JobSettings settings, Consumer<StatementScope> ddl) {
        TransactionCall<Boolean, Optional<Job>> start = (transaction, sql, cancellation, attempt) -> {
            Job job = transaction.migrations().startJob(sql, cancellation, limit(settings), origin(), attempt);
            if (job == null && transaction.migrations().hasChangedSharedSchema()) {
                session.transaction()
                        .recorder()
                        .start(transaction, session.settings(), Durability.DEFAULT, cancellation);
            }
            return Optional.ofNullable(job);
        };
        SessionMigration migration = session.migrationInUse();
        return (migration == null ? write(true, ddl, start) : migration.startingJob(() -> write(true, ddl, start)))
                .orElse(null);
    }

    @Override
    public void recordMigration() {
        session.transaction()
                .recorder()
                .start(session.transaction().writing(), session.settings(), Durability.DEFAULT, cancellation());
    }

    @Override
    public MigrationEntry.@Nullable Origin origin(TableDef table) {
        return table.name().isTemporary() ? null : origin();
    }

    private MigrationEntry.Origin origin() {
        return MigrationRecorder.originOf(session.settings(), List.of(parsed.sql()));
    }

    @Override
    public Job startDdl(TableDef table, String indexName, JobSettings settings) {
        if (session.nested().isNested() || table.name().isTemporary()) {
            throw new BlockingRequiredException("The job of a partitioned table needs a session of its own.");
        }
        return database()
                .jobs()
                .startStatement(table, jobs().request(false, indexName), settings, origin(), cancellation());
    }

    @Override
    public Job startStatement(OnlineDml statement, TableDef table, JobSettings settings) {
        StatementJobDef.Request request = jobs().request(statement);
        return database().jobs().startStatement(table, request, settings, origin(), cancellation());
    }

    @Override
    public JobSettings limit(JobSettings settings) {
        return settings.withMaxWorkers(session.modes().maxWorkers());
    }

    @Override
    public boolean runsAlone() {
        return !session.inTransaction()
                && !session.nested().isNested()
                && session.transaction().isAlone();
    }

    @Override
    public Job launch(String name, RefreshJob job) {
        Supplier<DefaultSession> copy = session.copyFor(job);
        String sql = parsed.sql();
        return job.launch(name, cancellation(), () -> {
            try (DefaultSession worker = copy.get()) {
                Cancellation stop = worker.newCancellation();
                try (Cancellation.Registration link = stop.follow(job.cancellation())) {
                    worker.execute(worker.prepare(sql, NO_TIMEOUT, stop), new Parameters(0), NO_TIMEOUT, stop)
                            .discard();
                }
            }
        });
    }

    @Override
    public @Nullable RefreshJob backgroundJob() {
        return session.nested().isNested() ? null : session.job();
    }

    @Override
    public DdlPlan explain(boolean plansJobs, boolean alone, Consumer<StatementScope> ddl) {
        TransactionCall<Boolean, DdlPlan> explain = (transaction, sql, cancellation, attempt) ->
                transaction.migrations().explain(sql, cancellation, plansJobs, plansJobs && !alone, attempt);
        return session.runner().inTransaction(null, alone, description(), cancellation(), authorized(ddl), explain);
    }

    @Override
    public @Nullable String blockingReason(Statement write) {
        return write instanceof OnlineDml online
                ? jobs().blockingReason(online)
                : session.migration().choice().blockingReason(write, prepared, context);
    }

    @Override
    public OnlineDdl onlineDdl() {
        return session.settings().onlineDdl() == OnlineDdl.OFF
                ? OnlineDdl.OFF
                : session.migration().mode();
    }

    @Override
    public boolean enforcesOnlineDdl() {
        return session.settings().enforcesOnlineDdl();
    }

    @Override
    public Set<Long> blockedTableIds() {
        return session.transaction().relationLocks().blockedTableIds();
    }

    /** Makes {@link #readLockedTableIds} include the tables that an explained statement would lock. */
    void assumeReadLocks(Set<Long> objectIds) {
        assumedReadLocks = objectIds;
    }

    @Override
    public List<Long> readLockedTableIds() {
        Transaction current = session.transaction().writing();
        return current == null
                ? List.of()
                : database().confirmedVersion().catalog().tables().stream()
                        .filter(table -> table.query() == null)
                        .map(TableDef::id)
                        .filter(id -> (current.migrations().isMigration()
                                        && current.migrations()
                                                .migration()
                                                .guard()
                                                .hasLocked(id))
                                || assumedReadLocks.contains(id))
                        .toList();
    }

    private String description() {
        return Passwords.redact(parsed.sql());
    }

    private StatementBody<Boolean> authorized(Consumer<StatementScope> body) {
        return scope -> {
            context.setView(scope.view());
            scope.setTablesInUse(
                    id -> context.isUsedByCaller(id) || session.portals().usesTable(id));
            if (session.identity().isAdministrator()) {
                body.accept(scope);
            } else {
                writeAuthorized(scope, body);
            }
            return true;
        };
    }

    private void writeAuthorized(StatementScope scope, Consumer<StatementScope> body) {
        scope.awaitReadsConfirmed(); // The privileges must be at least as new as the names.
        authorized(scope.view());
        try {
            body.accept(scope);
        } catch (TarnException e) {
            if (ErrorCategory.of(e).isOneOf(ErrorCategory.DATA, ErrorCategory.CONSTRAINT)) {
                authorizeUnderLocks(scope); // Data and constraint errors reveal rows.
            }
            throw e;
        }
        authorizeUnderLocks(scope);
    }

    /** Fails the statement if an object changed its owner, or a name its meaning, before the statement locked it. */
    private void authorizeUnderLocks(StatementScope scope) {
        Catalog newest = scope.schema().concurrentCatalog();
        if (newest != null) {
            session.checks().authorize(parsed.statement(), scope.view(), newest);
        }
    }

    @Override
    public boolean inTransaction() {
        return session.inTransaction();
    }

    @Override
    public boolean autoCommits() {
        return session.autoCommit() && !session.inTransaction();
    }

    @Override
    public boolean readOnly() {
        return session.readOnly() && !session.modes().ignoresAccessMode(parsed.statement());
    }

    @Override
    public boolean hasChanges() {
        return session.transaction().hasChanges();
    }

    @Override
    public void lock(long tableId, LockMode mode, boolean nowait) {
        session.transaction().relationLocks().lockTable(tableId, mode, nowait, cancellation());
    }

    @Override
    public StatementPlan lockedPlan(StatementScope scope) {
        return session.validator().lockedPlan(prepared, scope, context);
    }

    @Override
    public void runAs(
            long userId, Map<String, String> settings, Cancellation cancellation, Consumer<StatementContext> part) {
        UserDef user =
                Objects.requireNonNull(session.views().latestCatalog().access().user(userId));
        Function<StatementContext, Boolean> action = own -> {
            part.accept(own);
            return true;
        };
        session.checks()
                .runRestricted(() -> session.routines()
                        .runAs(user, settings, () -> session.stack().inNewContext(context, cancellation, action)));
    }

    @Override
    public SearchPath searchPath() {
        return session.searchPath();
    }

    @Override
    public void onFallback(String reason) {
        session.migration().onFallback(parsed.sql(), reason);
    }

    @Override
    public @Nullable SchemaObject findRoutine() {
        return session.migration().choice().findRoutine(prepared);
    }

    @Override
    public String temporarySchema() {
        session.checks().requireUnrestricted("create a temporary object");
        return session.settings().temporarySchema();
    }

    @Override
    public void setOnCommit(long tableId, OnCommit action) {
        session.transaction().setOnCommit(tableId, action);
    }
}

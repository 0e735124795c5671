package org.tarndb.planner.command.ddl;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.DdlPlan;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.schema.OnlineDdl;

/**
 * The plan for a statement that changes the catalog. Every form of the statement runs the same {@link #apply}: the
 * blocking form, {@code ONLINE}, {@code online_ddl} and EXPLAIN. In all but the first, the transaction only records the
 * passes over rows, and decides whether a job can make them.
 */
public abstract class DdlCommand implements CommandPlan {
    /** The ways in which a statement can run. */
    enum Form {
        /** Takes its locks, and then reads any rows itself. */
        DIRECT,
        /** Leaves the rows to provisional jobs, and its locks to the transaction's cut-over. */
        PROVISIONAL,
        /** Starts a job that performs its own cutover. */
        JOB,
        /** Starts index or foreign key builds, which need no lock at all. */
        BUILD
    }

    private final @Nullable OnlineClause online;
    final JobSettings settings;

    DdlCommand(@Nullable OnlineClause online, JobSettings settings) {
        this.online = online;
        this.settings = settings;
    }

    DdlCommand(@Nullable OnlineClause online) {
        this(online, online == null ? JobSettings.DEFAULT : IndexOptions.ofNewIndex(online.options(), true));
    }

    /** Creates the plan for a statement that has no ONLINE form. */
    public static DdlCommand of(Consumer<DdlContext> body) {
        return new DdlCommand(null) {
            @Override
            void apply(DdlContext ddl) {
                body.accept(ddl);
            }
        };
    }

    /** Changes the catalog. May run again after a restart. */
    abstract void apply(DdlContext ddl);

    /** Returns the statement's name for messages about its ONLINE form. */
    String name() {
        return "DDL";
    }

    /** Returns whether the blocking form may read rows. If not, {@code online_ddl = require} allows that form. */
    boolean mayReadRows() {
        return true;
    }

    Form form(SessionControl session) {
        return online != null ? Form.JOB : session.onlineDdl() == OnlineDdl.OFF ? Form.DIRECT : Form.PROVISIONAL;
    }

    /**
     * Returns the statement's table if the ONLINE form must read the rows of partitions, and otherwise null. Its job
     * then runs the statement as a migration.
     */
    @Nullable
    TableDef tableWithPartitions(SessionControl session) {
        return null;
    }

    /** Returns the name of the index that the statement creates on a table, or an empty string. */
    String newIndexName(TableDef table, SessionControl session) {
        return "";
    }

    /** Starts the jobs of the ONLINE form, if it needs any. */
    List<Job> start(SessionControl session) {
        TableDef table = tableWithPartitions(session);
        try {
            if (table == null) {
                return Stream.ofNullable(session.startJob(settings, body(session)))
                        .toList();
            }
            String reason = dryRun(session).blockingReason();
            if (reason != null) {
                throw new BlockingRequiredException(reason);
            }
            return List.of(session.startDdl(table, newIndexName(table, session), settings));
        } catch (BlockingRequiredException e) {
            throw cannotRunOnline(e);
        }
    }

    /** Does the work of a job that {@link SessionControl#startDdl} has started, except for the cut-over. */
    public void runInJob(SessionControl session, long tableId) {
        TableDef table = tableWithPartitions(session);
        if (table == null || table.id() != tableId) {
            throw new TarnException(ErrorCode.UNDEFINED_TABLE, "the name of the job's table now denotes another table");
        }
        try {
            session.writeProvisionally(JobSettings.DEFAULT, body(session));
        } catch (BlockingRequiredException e) {
            throw cannotRunOnline(e);
        }
    }

    private static TarnException cannotRunOnline(BlockingRequiredException cause) {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "this change cannot run ONLINE")
                .withDetail(cause.reason())
                .withHint("Omit ONLINE, which blocks the table's writers until the change is complete.");
    }

    private Consumer<StatementScope> body(SessionControl session) {
        return scope -> DdlContext.run(session, scope, this::apply);
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        if (online != null) {
            OnlineJobs.requireNoTransaction(session, name() + " ... ONLINE");
            List<Job> jobs = start(session);
            if (!online.nowait()) {
                OnlineJobs.await(jobs, name(), session);
            }
        } else if (form(session) == Form.DIRECT || !runProvisionally(session)) {
            session.write(body(session));
        }
        return null;
    }

    /** Returns false if the caller must use the blocking form. Throws under {@code require}. */
    private boolean runProvisionally(SessionControl session) {
        boolean required = session.onlineDdl() == OnlineDdl.REQUIRE;
        String reason =
                required && !session.blockedTableIds().isEmpty() ? blockingReason(session, dryRun(session)) : null;
        if (reason == null) {
            try {
                session.writeProvisionally(settings, body(session));
                return true;
            } catch (BlockingRequiredException e) {
                reason = e.reason();
            }
        }
        if (!mayReadRows()) {
            return false;
        }
        if (required) {
            throw BlockingRequiredException.wouldBlock(reason);
        }
        session.onFallback(reason);
        return false;
    }

    /** Returns false if the statement concerns a temporary object. Throws the errors that need no rows. */
    public boolean startsMigration(SessionControl session) {
        return online == null && !dryRun(session).isTemporary();
    }

    /** Returns the IDs of the objects that the statement would lock. */
    public Set<Long> lockedIds(SessionControl session) {
        return dryRun(session).locks().keySet();
    }

    private DdlPlan dryRun(SessionControl session) {
        Form form = form(session);
        return session.explain(
                form == Form.PROVISIONAL || form == Form.JOB,
                online != null && tableWithPartitions(session) == null,
                body(session));
    }

    /** Returns why writers would wait while the statement reads rows, or null if they would not. */
    private @Nullable String blockingReason(SessionControl session, DdlPlan plan) {
        Form form = form(session);
        if (form == Form.BUILD) {
            return null;
        }
        if (form != Form.DIRECT && plan.blockingReason() != null) {
            return plan.blockingReason();
        }
        if (plan.work().isEmpty()) {
            return null;
        }
        String held = WriterWaits.heldLockReason(session, session.blockedTableIds());
        if (held != null) {
            return held;
        }
        return form == Form.DIRECT && plan.locks().values().stream().anyMatch(LockMode::excludesWriters)
                ? "The setting online_ddl is off."
                : null;
    }

    /** Returns the lines of EXPLAIN output that follow the command's name. */
    public List<String> explain(SessionControl session, boolean estimates) {
        if (online != null) {
            OnlineJobs.requireNoBlock(session, name() + " ... ONLINE");
        }
        DdlPlan plan = dryRun(session);
        return new DdlExplainer(session, plan, form(session), blockingReason(session, plan), estimates).lines();
    }
}

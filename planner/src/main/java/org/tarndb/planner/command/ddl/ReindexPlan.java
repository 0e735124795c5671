package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobSettings;

/**
 * The plan for REINDEX, which rebuilds one index or all secondary indexes of a table.
 *
 * <p>Without ONLINE, the rebuild runs inside the session's transaction and blocks writes to the table. With ONLINE, the
 * replacements are built concurrently in the background while the old indexes remain in use.
 */
public final class ReindexPlan implements CommandPlan {
    /** The indexes to rebuild and their table. */
    private record Target(TableDef table, List<IndexDef> indexes) {}

    private final Reindex node;
    private final @Nullable OnlineClause online;
    private final JobSettings settings;

    private ReindexPlan(Reindex node, JobSettings settings) {
        this.node = node;
        this.online = node.online();
        this.settings = settings;
    }

    /** Creates the plan and validates the build options. */
    public static ReindexPlan of(Reindex node) {
        OnlineClause online = node.online();
        JobSettings settings = online == null ? JobSettings.DEFAULT : IndexOptions.ofNewIndex(online.options(), true);
        return new ReindexPlan(node, settings);
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        if (online == null) {
            DdlContext.run(session, ddl -> {
                Target target = target(ddl.names());
                target.indexes.forEach(index -> ddl.schema().indexes().reindex(target.table, index.name()));
            });
            return null;
        }
        OnlineBuilds.requireNoTransaction(session, "REINDEX ... ONLINE");
        List<Job> builds = start(session);
        if (!online.nowait()) {
            await(builds, session);
        }
        return null;
    }

    /** Resolves the indexes to rebuild. REINDEX TABLE skips indexes that are still being built. */
    private Target target(NameResolver names) {
        if (node.target() == Reindex.Target.TABLE) {
            TableDef table = names.requireTable(node.name());
            return new Target(
                    table, table.indexes().stream().filter(IndexDef::isActive).toList());
        }
        IndexDef index = names.requireIndex(node.name());
        return new Target(Objects.requireNonNull(names.catalog().table(index.tableId())), List.of(index));
    }

    private List<Job> start(SessionControl session) {
        List<Job> builds = new ArrayList<>();
        try {
            for (IndexDef index : target(DdlContext.names(session)).indexes) {
                builds.add(OnlineBuilds.startWithRetry(session, () -> start(session, index)));
            }
        } catch (RuntimeException | Error e) {
            builds.forEach(build -> build.cancel("could not start rebuilding another index of the table"));
            throw e;
        }
        return builds;
    }

    private Job start(SessionControl session, IndexDef index) {
        TableDef table = session.view().catalog().table(index.tableId());
        if (table == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_TABLE, "table of index \"" + index.name() + "\" was dropped concurrently");
        }
        return session.database().jobs().startReindex(table, index, settings.toOptions(), session.cancellation());
    }

    /**
     * Waits for every build, even if some fail. Canceling the statement or reaching its timeout cancels all of them.
     */
    private void await(List<Job> builds, SessionControl session) {
        List<TarnException> failures = new ArrayList<>();
        for (Job build : builds) {
            try {
                OnlineBuilds.await(build, "REINDEX " + node.target() + " " + node.name(), session);
            } catch (TarnException e) {
                if (!build.isEnded() || OnlineBuilds.isStatementCanceled(e)) {
                    if (OnlineBuilds.isStatementCanceled(e)) {
                        builds.forEach(other -> other.cancel("REINDEX was aborted: " + e.primaryMessage()));
                    }
                    throw e;
                }
                failures.add(e);
            }
        }
        if (failures.size() == 1) {
            throw failures.get(0);
        }
        if (!failures.isEmpty()) {
            throw combine(failures);
        }
    }

    private static TarnException combine(List<TarnException> failures) {
        TarnException first = failures.get(0);
        TarnException combined = new TarnException(
                        first.code(), "could not rebuild " + failures.size() + " indexes", first)
                .withDetail(String.join(
                        "\n", failures.stream().map(TarnException::getMessage).toList()));
        failures.subList(1, failures.size()).forEach(combined::addSuppressed);
        return combined;
    }
}

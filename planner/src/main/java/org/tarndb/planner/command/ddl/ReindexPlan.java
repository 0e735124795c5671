package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReindexAll;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.lock.LockMode;

/**
 * The plan for REINDEX, which rebuilds one index or all secondary indexes of a table.
 *
 * <p>Without ONLINE, the rebuild runs inside the session's transaction and blocks writes to the table. With ONLINE, the
 * replacements are built concurrently in the background while the old indexes remain in use. Either form
 * computes new centroids for a vector index.
 */
public final class ReindexPlan extends DdlCommand {
    /** The indexes to rebuild in one table. */
    private record Target(TableDef table, List<IndexDef> indexes) {
        static Target of(TableDef table) {
            return new Target(
                    table, table.indexes().stream().filter(IndexDef::isActive).toList());
        }

        void rebuild(DdlContext ddl) {
            if (indexes.isEmpty()) {
                ddl.schema().lock(table, LockMode.SHARE_ROW_EXCLUSIVE); // Invariant M1
            }
            for (IndexDef index : indexes) {
                ddl.schema()
                        .indexes()
                        .reindex(
                                table,
                                index.name(),
                                (locked, shape) -> IndexTraining.centroids(
                                        locked,
                                        shape,
                                        ddl.scope()::view,
                                        ddl.session().cancellation()));
            }
        }
    }

    private final Reindex node;

    public ReindexPlan(Reindex node) {
        super(node.online());
        this.node = node;
    }

    /** Plans REINDEX SCHEMA or DATABASE, which rebuilds the indexes of all its tables in one transaction. */
    public static CommandPlan ofAll(ReindexAll node) {
        if (node.concurrently()) {
            throw StatementErrors.unsupported("reindexing a schema or database concurrently", node);
        }
        return new DdlCommand(null) {
            @Override
            public @Nullable Rows run(SessionControl session) {
                if (session.inTransaction()) {
                    throw new TarnException(
                            ErrorCode.ACTIVE_TRANSACTION,
                            "REINDEX SCHEMA or DATABASE cannot run inside a transaction block");
                }
                return super.run(session);
            }

            @Override
            void apply(DdlContext ddl) {
                applyToAll(ddl, node);
            }
        };
    }

    private static void applyToAll(DdlContext ddl, ReindexAll node) {
        NameResolver names = ddl.names();
        if (node.database() != null
                && !node.database()
                        .text()
                        .equals(names.catalog().access().database().name())) {
            throw StatementErrors.unsupported("reindexing another database", node);
        }
        String only = node.schema() == null ? null : node.schema().text();
        if (only != null && !Catalog.isSystemSchema(only)) {
            names.requireSchema(only);
        }
        for (TableDef table : names.catalog().objects(TableDef.class)) {
            String schema = table.name().schema();
            if ((only == null || only.equals(schema)) && names.path().canAccess(schema)) {
                Target.of(table).rebuild(ddl);
            }
        }
    }

    @Override
    String name() {
        return "REINDEX";
    }

    @Override
    Form form(SessionControl session) {
        return node.online() != null ? Form.BUILD : super.form(session);
    }

    @Override
    void apply(DdlContext ddl) {
        targets(ddl.names()).forEach(target -> target.rebuild(ddl));
    }

    /** Resolves the indexes to rebuild. REINDEX TABLE skips indexes that are still being built. */
    private List<Target> targets(NameResolver names) {
        Catalog catalog = names.catalog();
        if (node.target() == Reindex.Target.TABLE) {
            return Lists.map(catalog.leavesOf(names.requireStored(node.name())), Target::of);
        }
        return catalog.withCopies(ObjectAddress.index(ObjectCommands.index(names, node.name()))).stream()
                .map(copy -> new Target(
                        catalog.requireTable(copy.id()),
                        Stream.ofNullable(catalog.requireTable(copy.id()).index(copy.part()))
                                .toList()))
                .filter(target -> !target.table.isPartitioned())
                .toList();
    }

    @Override
    List<Job> start(SessionControl session) {
        List<Job> builds = new ArrayList<>();
        try {
            for (IndexDef index : targets(DdlContext.names(session)).stream()
                    .flatMap(target -> target.indexes.stream())
                    .toList()) {
                builds.add(OnlineJobs.startWithRetry(session, () -> start(session, index)));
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
        IndexDef current = table.index(index.id());
        String centroids;
        try (Pin pin = session.database().stores().pin()) {
            centroids = current == null
                    ? ""
                    : IndexTraining.centroids(table, current.shape(), session::view, session.cancellation());
        }
        return session.database()
                .jobs()
                .startReindex(
                        table,
                        index,
                        centroids,
                        session.limit(settings).toOptions(),
                        session.origin(table),
                        session.cancellation());
    }
}

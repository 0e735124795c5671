package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.AlterTable;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.constraint.TableChecks;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.job.Job;
import org.tarndb.txn.job.JobKind;
import org.tarndb.txn.lock.LockMode;

/** The plan for CREATE INDEX. */
public final class CreateIndexPlan extends DdlCommand {
    private final CreateIndex node;

    public CreateIndexPlan(CreateIndex node) {
        super(
                node.online()
                        ? new OnlineClause(node.nowait(), IndexOptions.buildOptions(node.options()), node.position())
                        : null,
                IndexOptions.ofNewIndex(IndexOptions.buildOptions(node.options()), node.online()));
        this.node = node;
    }

    @Override
    String name() {
        return "CREATE INDEX";
    }

    @Override
    Form form(SessionControl session) {
        return node.online() && tableWithPartitions(session) == null ? Form.BUILD : super.form(session);
    }

    @Override
    @Nullable
    TableDef tableWithPartitions(SessionControl session) {
        return DdlContext.names(session).find(node.table()) instanceof TableDef table && table.isPartitioned()
                ? table
                : null;
    }

    @Override
    String newIndexName(TableDef table, SessionControl session) {
        return indexName(table, session.view().catalog()).name();
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        if (node.online() || !skipIfExists(session)) {
            return super.run(session);
        }
        return session.runsAlone() ? null : DdlCommand.of(this::lockTable).run(session);
    }

    /** Takes the lock that PostgreSQL keeps even if the index exists (invariant M1). */
    private void lockTable(DdlContext ddl) {
        ddl.schema().lock(ddl.names().requireStored(node.table()), LockMode.SHARE_ROW_EXCLUSIVE);
    }

    @Override
    List<Job> start(SessionControl session) {
        if (skipIfExists(session)) {
            return List.of();
        }
        if (tableWithPartitions(session) != null) {
            return super.start(session);
        }
        try {
            return List.of(OnlineJobs.startWithRetry(session, () -> {
                TableDef table = DdlContext.names(session).requireStored(node.table());
                return start(
                        session,
                        table,
                        spec(table, indexName(table, session.view().catalog()), session));
            }));
        } catch (TarnException e) {
            if (e.code() == ErrorCode.DUPLICATE_TABLE && skipIfExists(session)) {
                return List.of(); // Another session created the index first.
            }
            throw e;
        }
    }

    /**
     * Returns whether IF NOT EXISTS applies. If the existing index is still being built, waits for it unless NOWAIT is
     * specified.
     */
    private boolean skipIfExists(SessionControl session) {
        TableDef table = DdlContext.names(session).requireStored(node.table());
        Catalog catalog = session.view().catalog();
        ObjectName name = indexName(table, catalog);
        IndexDef index = catalog.index(name);
        if (!node.ifNotExists() || !catalog.isNameInUse(name)) {
            return false;
        }
        Job build = index == null || index.isActive()
                ? null
                : session.database().jobs().find(name);
        if (build != null && build.kind() != JobKind.ALTER_TABLE && !node.nowait()) {
            OnlineJobs.requireNoTransaction(session, "CREATE INDEX IF NOT EXISTS on an index that is being built");
            session.await(build);
        }
        DdlContext.skipExisting(session, ErrorCode.DUPLICATE_TABLE, "relation \"" + name.name() + "\"");
        return true;
    }

    @Override
    void apply(DdlContext ddl) {
        TableDef table = ddl.names().requireStored(node.table());
        ObjectName name = indexName(table, ddl.catalog());
        IndexSpec spec = spec(table, name, ddl.session());
        ddl.schema().requireNoPendingEvents(table);
        if (ddl.reserve(name, node.ifNotExists())) {
            Set<Long> oldIndexIds = PartitionParts.indexIds(table);
            build(ddl, table, spec);
            PartitionParts.propagate(
                    ddl, table, node.only() ? PartitionParts.indexIds(ddl.current(table)) : oldIndexIds);
        } else {
            lockTable(ddl);
        }
    }

    /** Locks the routines and extensions that an index uses, and builds it within the transaction. */
    private static IndexDef create(DdlContext ddl, TableDef table, IndexSpec spec) {
        spec.shape().routines(ddl.catalog()).forEach(routine -> ddl.lockUsed(routine, table.name()));
        ddl.lockKeyObjects(spec.shape().uses(), table.name());
        return spec.constraint() ? ddl.schema().constraints().addUnique(table, spec) : trainAndCreate(ddl, table, spec);
    }

    static IndexDef trainAndCreate(DdlContext ddl, TableDef table, IndexSpec spec) {
        IndexSpec trained = ddl.schema().explains()
                ? spec
                : IndexTraining.train(
                        table, spec, ddl.scope()::view, ddl.session().cancellation());
        return ddl.schema().indexes().createIndex(table, trained);
    }

    /** Drops an index on expressions, and returns the step that binds and builds it again after a change. */
    static Runnable suspend(DdlContext ddl, TableDef table, IndexDef index) {
        if (!index.isActive()) {
            throw new TarnException(
                    ErrorCode.OBJECT_IN_USE, "cannot convert index \"" + index.name() + "\" while it is being built");
        }
        Statement node = new SqlParser().parse(new DdlGenerator(ddl.catalog()).createIndex(table, index));
        Consumer<IndexShape> rebuild = drop(ddl, table, index);
        return () -> {
            IndexShapeBuilder builder = new IndexShapeBuilder(
                    ddl.current(table), ddl.catalog(), ddl.session().context());
            IndexShape shape = node instanceof AlterTable alter
                    ? builder.shape((TableConstraint.Exclusion)
                            ((AlterTableAction.AddConstraint) alter.actions().get(0)).constraint())
                    : builder.shape((CreateIndex) node);
            for (int part = 0; part < shape.columns().size(); part++) {
                shape = shape.withTuning(part, index.columns().get(part).tuning());
            }
            rebuild.accept(shape);
        };
    }

    /** Replaces an index on expressions with an equal one. Unlike REINDEX, this can run as a migration's job. */
    static void recreate(DdlContext ddl, TableDef table, IndexDef index) {
        if (table.parentPart(index.id()) == null) { // Otherwise the parent's index replaces it.
            Set<Long> oldIndexIds = PartitionParts.indexIds(table);
            drop(ddl, table, index).accept(index.shape());
            PartitionParts.propagate(ddl, table, oldIndexIds);
        }
    }

    /** Drops an index and its exclusion constraint, if any. Returns the step that creates them with their comments. */
    private static Consumer<IndexShape> drop(DdlContext ddl, TableDef table, IndexDef index) {
        List<ObjectKind> kinds =
                index.constraint() ? List.of(ObjectKind.CONSTRAINT, ObjectKind.INDEX) : List.of(ObjectKind.INDEX);
        Catalog before = ddl.catalog();
        ddl.drop(List.of(ObjectAddress.of(kinds.get(0), table.id(), index.id())), false);
        return shape -> {
            IndexDef created = create(
                    ddl,
                    ddl.current(table),
                    new IndexSpec(index.name(), shape, index.constraint(), Collections.emptySortedMap()));
            for (ObjectKind kind : kinds) {
                ddl.schema()
                        .setComment(
                                ObjectAddress.of(kind, table.id(), created.id()),
                                before.comment(ObjectAddress.of(kind, table.id(), index.id())));
            }
        };
    }

    /** Returns the qualified index name. An index always belongs to the schema of its table. */
    private ObjectName indexName(TableDef table, Catalog catalog) {
        QualifiedName name = node.name();
        String schema = table.name().schema();
        if (name == null) {
            return new ObjectName(
                    schema,
                    new ConstraintNames(table.name(), catalog)
                            .generate(columnNames(node.keys(), node.include()), "idx"));
        }
        if (!name.isSimple() && !name.texts().equals(List.of(schema, name.last().text()))) {
            throw errorAt(
                            name,
                            ErrorCode.INVALID_NAME,
                            "index \"" + name + "\" must be in the same schema as table \"" + table.name() + "\"")
                    .withHint("Omit the schema from the index name.");
        }
        return new ObjectName(schema, name.last().text());
    }

    /** Returns the distinct names of the key parts and included columns, from which an index name is generated. */
    static List<String> columnNames(List<CreateIndex.Key> keys, List<Identifier> included) {
        return ConstraintNames.distinct(Stream.concat(
                keys.stream().map(key -> ColumnLabels.ofIndexKey(key.item().expression())),
                included.stream().map(Identifier::text)));
    }

    private IndexSpec spec(TableDef table, ObjectName name, SessionControl session) {
        return new IndexSpec(
                name.name(),
                shapeBuilder(table, session).shape(node),
                false,
                session.limit(settings).toOptions());
    }

    static IndexShapeBuilder shapeBuilder(TableDef table, SessionControl session) {
        return new IndexShapeBuilder(table, session.services().catalog().catalog(), session.context());
    }

    /** Checks the existing rows against the session's time zone, and builds an index within the transaction. */
    static void build(DdlContext ddl, TableDef table, IndexSpec spec) {
        TableChecks.checkZonedKeys(
                table,
                spec.name(),
                spec.shape(),
                ddl.scope()::view,
                ddl.session().context());
        create(ddl, table, spec);
    }

    /** Acts like {@link #build}, but starts a job. */
    static Job start(SessionControl session, TableDef table, IndexSpec spec) {
        IndexSpec trained;
        try (Pin pin = session.database().stores().pin()) {
            TableChecks.checkZonedKeys(table, spec.name(), spec.shape(), session::view, session.context());
            trained = IndexTraining.train(table, spec, session::view, session.cancellation());
        }
        return session.database().jobs().start(table, trained, session.origin(table), session.cancellation());
    }
}

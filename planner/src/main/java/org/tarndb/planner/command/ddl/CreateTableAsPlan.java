package org.tarndb.planner.command.ddl;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.modify.TableWriter;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.TableSpec;

/**
 * The plan for CREATE TABLE AS. It creates a table with the query's columns and, unless WITH NO DATA is specified,
 * inserts the query's rows.
 */
public final class CreateTableAsPlan implements CommandPlan {
    /** The row count of a statement that does not run its query. */
    static final long NOT_FILLED = -1;

    private final CreateTableAs node;

    private final StatementPlan source;
    private final SourcePlanner planner;

    /** A callback that plans the source query against the current catalog and locks its tables. */
    @FunctionalInterface
    public interface SourcePlanner {
        QueryPlan plan(Query query, StatementScope scope, StatementContext context);
    }

    /**
     * Creates the plan.
     *
     * @param source the plan of the source query when the statement was prepared
     */
    public CreateTableAsPlan(CreateTableAs node, StatementPlan source, SourcePlanner planner) {
        this.node = node;

        this.source = source;
        this.planner = planner;
    }

    @Override
    public List<SqlType> parameterTypes() {
        return source.parameterTypes();
    }

    @Override
    public @Nullable Plan operators() {
        return node.withData() ? source.operators() : null;
    }

    @Override
    public List<String> explain(Explainer explainer) {
        Plan query = operators();
        return query == null ? List.of("CREATE TABLE") : explainer.format("CREATE TABLE", query);
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        return execute(session).rows();
    }

    @Override
    public Result execute(SessionControl session) {
        AtomicLong count = new AtomicLong();
        DdlContext.run(session, ddl -> {
            ObjectName name = ddl.nameForCreate(node.name(), node.temporary());
            count.set(ddl.reserve(name, node.ifNotExists()) ? create(name, ddl) : NOT_FILLED);
        });
        return count.get() == NOT_FILLED ? Result.ofTag("CREATE TABLE AS") : Result.ofCount(count.get());
    }

    public boolean hasData() {
        return node.withData();
    }

    public boolean isTemporary() {
        return node.temporary();
    }

    /**
     * Creates the table without rows, and returns the statement that fills it, or null if IF NOT EXISTS applies.
     *
     * @throws BlockingRequiredException if the new table would hide one that the query reads
     */
    public @Nullable Insert createEmpty(SessionControl session, StatementScope scope, List<Long> sourceIds) {
        AtomicReference<ObjectName> created = new AtomicReference<>();
        DdlContext.run(session, scope, ddl -> {
            ObjectName name = ddl.nameForCreate(node.name(), node.temporary());
            created.set(ddl.reserve(name, node.ifNotExists()) ? name : null);
            if (created.get() != null) {
                if (!scope.view().catalog().objectsWithName(name.name()).isEmpty()) {
                    throw new BlockingRequiredException("Another object has the name of the new table.");
                }
                scope.schema().reserveInputs(sourceIds);
                define(name, planner.plan(node.query(), scope, session.context()), ddl);
            }
        });
        ObjectName name = created.get();
        Position at = node.position();
        return name == null
                ? null
                : new Insert(
                        new QualifiedName(
                                List.of(
                                        new Identifier(
                                                name.isTemporary() ? SearchPath.TEMPORARY_ALIAS : name.schema(),
                                                true,
                                                at),
                                        new Identifier(name.name(), true, at)),
                                at),
                        null,
                        List.of(),
                        Insert.Overriding.UNSPECIFIED,
                        node.query(),
                        null,
                        List.of(),
                        at);
    }

    private long create(ObjectName name, DdlContext ddl) {
        StatementContext context = ddl.session().context();
        QueryPlan query = planner.plan(node.query(), ddl.scope(), context);
        TableDef table = define(name, query, ddl);
        if (!node.withData()) {
            return NOT_FILLED;
        }
        try (Rows rows = query.open(ddl.scope().view(), context)) {
            return insertRows(table, rows, ddl.scope(), context);
        }
    }

    private TableDef define(ObjectName name, QueryPlan query, DdlContext ddl) {
        StatementScope scope = ddl.scope();
        String primaryKeyName = new ConstraintNames(name, scope.view().catalog()).generate(List.of(), "pkey");
        TableDef table = scope.schema()
                .createTable(new TableSpec(
                                name,
                                TableCommands.columnsOf(query.columns(), node.columns(), node).stream()
                                        .map(column -> ddl.lockType(column, name))
                                        .toList(),
                                List.of(),
                                primaryKeyName,
                                List.of())
                        .withOptions(TableCommands.validateOptions(node.options())));
        ddl.own(table);
        TableCommands.setOnCommit(ddl, table, node.onCommit());
        return table;
    }

    private static long insertRows(TableDef table, Rows rows, StatementScope scope, StatementContext context) {
        TableWriter writer =
                new TableWriter(TableModify.insertInto(new RowAssembler(table, List.of())), scope, context);

        while (rows.next()) {
            writer.insert(rows.toArray());
        }
        return writer.result().updateCount();
    }
}

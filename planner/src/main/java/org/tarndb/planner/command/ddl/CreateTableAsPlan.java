package org.tarndb.planner.command.ddl;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.dml.DmlPlanner;
import org.tarndb.planner.analyzer.simple.PointQuery;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.BlockingRequiredException;
import org.tarndb.txn.ddl.TableSpec;

/**
 * The plan for CREATE TABLE AS. It creates a table with the query's columns and, unless WITH NO DATA is specified,
 * inserts the query's rows.
 */
public class CreateTableAsPlan implements CommandPlan {
    /** The row count of a statement that does not run its query. */
    public static final long NOT_FILLED = -1;

    final CreateTableAs node;

    private final StatementPlan source;
    private final SourcePlanner planner;

    /** A callback that plans the source query against the current catalog and locks its tables. */
    @FunctionalInterface
    public interface SourcePlanner {
        QueryPlan plan(Query query, StatementScope scope, StatementContext context);
    }

    /** The statement that fills a new table or materialized view in a stage. */
    public record Fill(TableDef table, Query query) {
        public TableModify plan(QueryPlanner planner) {
            Supplier<TableModify> analysis = () -> DmlPlanner.planFill(table, query, planner);
            StoredSql stored = table.query();
            return stored == null ? analysis.get() : planner.context().inStoredSql(stored, analysis);
        }

        /** Runs an action under the settings that the query needs. */
        public long run(SessionControl session, LongSupplier action) {
            return table.query() == null ? action.getAsLong() : MaterializedViews.runRestricted(session, table, action);
        }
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
    public Explainer.Node explain() {
        Plan query = operators();
        return query == null
                ? Explainer.Node.heading(name())
                : Explainer.Node.heading(name(), Explainer.Node.of(query));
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
        return resultOf(count.get());
    }

    /** Returns the result for a number of rows or {@link #NOT_FILLED}. */
    public Result resultOf(long count) {
        return count == NOT_FILLED ? Result.ofTag(tag()) : Result.ofCount(count);
    }

    String tag() {
        return "CREATE TABLE AS";
    }

    String name() {
        return "CREATE TABLE";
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
    public @Nullable Fill createEmpty(SessionControl session, StatementScope scope, List<Long> sourceIds) {
        AtomicReference<@Nullable Fill> fill = new AtomicReference<>();
        DdlContext.run(session, scope, ddl -> {
            ObjectName name = ddl.nameForCreate(node.name(), node.temporary());
            if (ddl.reserve(name, node.ifNotExists())) {
                if (scope.view().catalog().objectsWithName(name.name()).stream()
                        .anyMatch(other ->
                                session.searchPath().includes(other.name().schema()))) {
                    throw new BlockingRequiredException("Another object on the search path has the new table's name.");
                }
                scope.schema().reserveInputs(sourceIds);
                fill.set(define(name, ddl));
            }
        });
        return fill.get();
    }

    /** Creates the table without rows. */
    Fill define(ObjectName name, DdlContext ddl) {
        QueryPlan query = planner.plan(node.query(), ddl.scope(), ddl.session().context());
        return new Fill(define(name, query, ddl), node.query());
    }

    /** Creates and fills the table, and returns the number of rows or {@link #NOT_FILLED}. */
    long create(ObjectName name, DdlContext ddl) {
        StatementContext context = ddl.session().context();
        QueryPlan query = planner.plan(node.query(), ddl.scope(), context);
        TableDef table = define(name, query, ddl);
        if (!node.withData()) {
            return NOT_FILLED;
        }
        Plan rows = Objects.requireNonNull((query instanceof PointQuery point ? point.fallback() : query).operators());
        return TableModify.insertFrom(new RowAssembler(table, List.of()), rows)
                .run(ddl.scope(), context)
                .updateCount();
    }

    private TableDef define(ObjectName name, QueryPlan query, DdlContext ddl) {
        StatementScope scope = ddl.scope();
        for (ResultColumn column : query.columns()) {
            SqlType type = column.type().baseType();
            if (type.compositeDef() != null
                    && !type.equals(TypeDef.refresh(type, scope.view().catalog()))) {
                throw StatementErrors.unsupported("storing a value of an earlier version of a row type", node);
            }
        }
        String primaryKeyName = new ConstraintNames(name, scope.view().catalog()).generate(List.of(), "pkey");
        TableDef table = scope.schema()
                .createTable(new TableSpec(
                                name,
                                TableCommands.columnsOf(ddl, query.columns(), node.columns(), node).stream()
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
}

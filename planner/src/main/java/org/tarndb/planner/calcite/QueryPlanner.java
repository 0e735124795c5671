package org.tarndb.planner.calcite;

import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.planner.analyzer.locking.LockClauses;
import org.tarndb.planner.analyzer.locking.LockedTable;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.window.Window;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.Database;

/**
 * The Calcite-based planner for queries and for the row sources of INSERT, UPDATE and DELETE. Thread-safe.
 *
 * <p>The planning methods throw {@link TarnException} for unknown names, type mismatches and unsupported features.
 */
public final class QueryPlanner {
    private final InformationSchema informationSchema;
    private final IndexExpressionCache indexes;

    /** The schema for the most recently used catalog. Races are harmless because readers check the catalog. */
    private volatile @Nullable CatalogSchema lastSchema;

    /** Creates a planner. {@code database} supplies live data for the system views and may be null. */
    public QueryPlanner(@Nullable Database database) {
        this.informationSchema = new InformationSchema(database);
        this.indexes = new IndexExpressionCache(informationSchema);
    }

    public PlannedQuery planQuery(Query query, PlanContext context) {
        return newCompilation(context).plan(compilation -> new QueryToSql(compilation).query(query));
    }

    /** Plans the source of an INSERT. It outputs one value per target column, not yet cast to the column type. */
    public PlannedQuery planInsert(Insert insert, PlanContext context) {
        return newCompilation(context).plan(compilation -> DmlToSql.insert(insert, compilation));
    }

    /**
     * Plans the source of an UPDATE. It outputs the encoded key, the encoded row, and the assigned values in statement
     * order, not yet cast to the column types. With a FROM clause, a row appears once per join match.
     */
    public PlannedQuery planUpdate(Update update, PlanContext context) {
        return newCompilation(context).plan(compilation -> DmlToSql.update(update, compilation));
    }

    /** Plans the source of a DELETE. It outputs the encoded key and the encoded row, once for each row to delete. */
    public PlannedQuery planDelete(Delete delete, PlanContext context) {
        return newCompilation(context).plan(compilation -> DmlToSql.delete(delete, compilation));
    }

    /**
     * Plans a FOR UPDATE or FOR SHARE query. The result columns are followed by the encoded key and the encoded row of
     * each table in {@code tables}.
     */
    public PlannedQuery planLocking(QueryExpression query, List<LockedTable> tables, PlanContext context) {
        PlannedQuery planned;
        try {
            planned = newCompilation(context)
                    .plan(compilation -> new QueryToSql(compilation)
                            .query(new LockingQueryRewriter(query, tables, compilation::columnNames).rewrite()));
        } catch (TarnException e) {
            if (e.code() == ErrorCode.GROUPING_ERROR) {
                throw LockClauses.unsupportedWith(query, "aggregate functions");
            }
            throw e;
        }
        if (hasWindow(planned.plan())) {
            throw LockClauses.unsupportedWith(query, "window functions");
        }
        return planned;
    }

    /** Returns whether the plan has a window node above its joins and set operations. */
    private static boolean hasWindow(Plan plan) {
        return plan instanceof Window
                || (plan.inputs().size() == 1 && hasWindow(plan.inputs().get(0)));
    }

    private QueryCompilation newCompilation(PlanContext context) {
        return new QueryCompilation(schema(context), context, indexes::of);
    }

    private CatalogSchema schema(PlanContext context) {
        Catalog catalog = context.view().catalog();
        CatalogSchema schema = lastSchema;
        if (schema == null || schema.catalog() != catalog) {
            schema = new CatalogSchema(catalog, informationSchema);
            lastSchema = schema;
        }
        return schema;
    }

    /** A function that produces the Calcite syntax tree of a statement. */
    interface Translation {
        SqlNode translate(QueryCompilation compilation);
    }
}

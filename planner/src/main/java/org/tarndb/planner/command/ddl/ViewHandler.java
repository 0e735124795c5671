package org.tarndb.planner.command.ddl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The handler of views. */
final class ViewHandler extends ObjectHandler<ViewDef> {
    ViewHandler() {
        super(ObjectKind.VIEW, ViewDef.class);
    }

    /** Runs an action of ALTER VIEW on a locked view. Returns false if the action does not apply to views. */
    static boolean alter(DdlContext ddl, ViewDef view, AlterTableAction action) {
        if (action instanceof AlterTableAction.SetOptions set && !set.setsPersistence()) {
            ddl.schema().replaceObject(withOptions(view, set.options()));
            return true;
        }
        if (!(action instanceof AlterTableAction.SetDefault || action instanceof AlterTableAction.DropDefault)) {
            return false;
        }
        int ordinal = NameResolver.requireColumn(view, ((AlterTableAction.AlterColumn) action).column());
        ColumnDef column = view.columns().get(ordinal);
        ddl.schema()
                .replaceObject(view.withColumn(
                        ordinal,
                        action instanceof AlterTableAction.SetDefault set
                                ? new ColumnDefinitions(ddl, view.name()).withDefault(column, set.value())
                                : column.withDefault(null)));
        return true;
    }

    /** Returns a view with some options set or reset. */
    static ViewDef withOptions(ViewDef view, List<Option> nodes) {
        Map<String, String> options = new LinkedHashMap<>(view.options());
        nodes.forEach(node -> options.remove(node.name().text()));
        options.putAll(IndexOptions.validate(
                "view", nodes.stream().filter(node -> !node.isReset()).toList()));
        if (options.containsKey(ViewDef.CHECK_OPTION) && view.showsNoColumn()) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "WITH CHECK OPTION is supported only on automatically updatable views");
        }
        return view.withOptions(options);
    }

    @Override
    void rewrite(DdlContext ddl, ViewDef view, SqlRewriter rewriter) {
        ViewDef changed = view.withSql(SqlPrinter.rewrite(new SqlParser().parse(view.sql()), rewriter));
        ddl.schema().replaceObject(rewriteDefaults(changed, (column, value) -> rewriter));
        TriggerCommands.rewrite(
                ddl.schema(),
                ddl.current(view),
                sql -> SqlPrinter.rewrite(new SqlParser().parseExpression(sql), rewriter));
    }

    @Override
    void rewriteBound(DdlContext ddl, ViewDef view, QueryPlanner planner, Function<Coercer, SqlRewriter> rewriters) {
        BindContext context = planner.context();
        ViewDef changed = view.withSql(rewriteBound(view.sql(), planner, rewriters));
        ddl.schema().replaceObject(rewriteDefaults(changed, (column, value) -> {
            context.inStoredSql(
                    () -> planner.binder(new RowScope(), "DEFAULT expressions").bindAssigned(value, column));
            return rewriters.apply(context.coercer());
        }));
    }

    static String rewriteBound(String sql, QueryPlanner planner, Function<Coercer, SqlRewriter> rewriters) {
        Query query = (Query) new SqlParser().parse(sql);
        planner.context().inStoredSql(() -> planner.plan(query));
        return SqlPrinter.rewrite(query, rewriters.apply(planner.context().coercer()));
    }

    /** Rewrites the query of a locked view or materialized view. Does nothing for a table. */
    static void rewriteQuery(DdlContext ddl, SchemaObject relation, SqlRewriter rewriter) {
        StoredSql query = relation.query();
        if (query != null) {
            StoredSql changed = query.rewrite(sql -> SqlPrinter.rewrite(new SqlParser().parse(sql), rewriter));
            if (relation instanceof ViewDef view) {
                ddl.schema().replaceObject(view.withSql(changed.text()));
            } else {
                ddl.schema().setQuery((TableDef) relation, changed);
            }
        }
    }

    private static ViewDef rewriteDefaults(ViewDef view, BiFunction<ColumnDef, Expression, SqlRewriter> rewriters) {
        return view.withColumns(view.columns().stream()
                .map(column -> column.expression() == null
                        ? column
                        : column.withDefault(column.expression().rewrite(sql -> {
                            Expression value = new SqlParser().parseExpression(sql);
                            return SqlPrinter.rewrite(value, rewriters.apply(column, value));
                        })))
                .toList());
    }

    @Override
    void dump(ViewDef view, DdlScript script) {
        String name = DdlGenerator.name(view);
        script.create(
                view,
                "CREATE VIEW " + name + DdlGenerator.optionalColumnNames(view.columns())
                        + DdlGenerator.options(" WITH ", view.options()) + " AS\n    " + view.sql());
        for (ColumnDef column : view.columns()) {
            if (column.expression() != null) {
                script.defer(
                        ObjectAddress.column(view, column.name()).as(ObjectKind.DEFAULT),
                        "ALTER VIEW " + name + " ALTER " + Identifiers.quote(column.name()) + " SET"
                                + DdlGenerator.defaultClause(column.expression().text()));
            }
        }
    }
}

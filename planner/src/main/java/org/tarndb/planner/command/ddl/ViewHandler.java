package org.tarndb.planner.command.ddl;

import java.util.function.Function;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ViewDef;

/** The handler of views. */
final class ViewHandler extends ObjectHandler<ViewDef> {
    ViewHandler() {
        super(ObjectKind.VIEW, ViewDef.class);
    }

    @Override
    void rewrite(DdlContext ddl, ViewDef view, SqlRewriter rewriter) {
        ddl.schema().replaceObject(view.withSql(SqlPrinter.rewrite(new SqlParser().parse(view.sql()), rewriter)));
    }

    @Override
    void rewriteBound(DdlContext ddl, ViewDef view, QueryPlanner planner, Function<Coercer, SqlRewriter> rewriters) {
        Query query = (Query) new SqlParser().parse(view.sql());
        planner.context().inStoredSql(() -> planner.plan(query));
        ddl.schema()
                .replaceObject(view.withSql(SqlPrinter.rewrite(
                        query, rewriters.apply(planner.context().coercer()))));
    }

    @Override
    void dump(ViewDef view, DdlScript script) {
        script.create(
                view,
                "CREATE VIEW " + DdlGenerator.name(view) + " " + DdlGenerator.columnNames(view.columns().stream())
                        + " AS\n    " + view.sql());
    }
}

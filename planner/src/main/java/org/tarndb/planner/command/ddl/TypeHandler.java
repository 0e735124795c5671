package org.tarndb.planner.command.ddl;

import java.util.function.Function;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TypeDef;

/** The handler of user-defined types. */
final class TypeHandler implements ObjectHandler<TypeDef> {
    @Override
    public void rename(DdlContext ddl, TypeDef type, ObjectName name) {
        ddl.schema().replaceObject(type.withName(name));
    }

    @Override
    public void rewrite(DdlContext ddl, TypeDef type, SqlRewriter rewriter) {}

    @Override
    public void rewriteBound(DdlContext ddl, TypeDef type, QueryPlanner planner, Function<Coercer, SqlRewriter> rewriters) {}

    @Override
    public void dump(TypeDef type, DdlScript script) {
        script.create(type, "CREATE TYPE " + DdlGenerator.name(type) + " AS ENUM " + DdlGenerator.list(type.definition().labels().stream().map(SqlPrinter::quoteLiteral)));
    }
}

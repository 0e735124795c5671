package org.tarndb.planner.analyzer;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.planner.expr.Expr;

/** A scope that creates the full query scope only for a subquery or a non-scalar call, which avoids loading Calcite. */
public record DeferredScope(RowScope row, Supplier<Scope> full) implements Scope {
    @Override
    public @Nullable OutputColumn column(QualifiedName name) {
        return row.column(name);
    }

    @Override
    public @Nullable List<OutputColumn> columns(@Nullable QualifiedName relation) {
        return row.columns(relation);
    }

    @Override
    public @Nullable OutputColumn wholeRow(QualifiedName relation) {
        return row.wholeRow(relation);
    }

    @Override
    public @Nullable BoundSubquery subquery(Query query) {
        return full.get().subquery(query);
    }

    @Override
    public @Nullable Expr call(FunctionCall call, CallKind kind) {
        return full.get().call(call, kind);
    }
}

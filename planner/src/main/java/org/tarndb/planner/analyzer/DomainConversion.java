package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.modify.RowExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The domain checks of conversions to one declared type, bound once for each source type. Not thread-safe. */
public final class DomainConversion {
    private static final int MAX_SOURCES = 16;

    private record Bound(
            SqlType type,
            SqlType.@Nullable Domain domain,
            @Nullable RowExpr check) {}

    private final ColumnDef target;
    private final boolean hasFields;
    private final Supplier<BindContext> context;
    private final List<Bound> cache = new ArrayList<>(0);

    public DomainConversion(ColumnDef target, Supplier<BindContext> context) {
        this.target = target;
        this.hasFields = target.type().baseType().kind() == TypeKind.ROW;
        this.context = context;
    }

    /** Returns the check of a converted value, which is column 0, or null if the source type needs none. */
    public @Nullable RowExpr from(SqlType type, SqlType.@Nullable Domain domain) {
        if (target.domain() == null && !hasFields) {
            return null;
        }
        for (Bound bound : cache) {
            if ((!hasFields || bound.type.equals(type)) && Objects.equals(bound.domain, domain)) {
                return bound.check;
            }
        }
        Expr checked = DomainBinder.check(new ColumnRef(0, target.type(), true), type, domain, target, context.get());
        RowExpr check = checked instanceof ColumnRef ? null : new RowExpr(checked);
        if (cache.size() == MAX_SOURCES) {
            cache.clear();
        }
        cache.add(new Bound(type, domain, check));
        return check;
    }

    /** Checks a value that was converted from a source type, and returns it. */
    public @Nullable Object check(
            @Nullable Object value, SqlType type, SqlType.@Nullable Domain domain, EvaluationContext evaluation) {
        RowExpr check = from(type, domain);
        if (check != null) {
            check.evaluate(column -> value, evaluation);
        }
        return value;
    }
}

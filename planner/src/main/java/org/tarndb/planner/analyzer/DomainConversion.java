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
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The domain checks of conversions to one declared type, bound once for each source type. Not thread-safe. */
public final class DomainConversion {
    private static final int MAX_SOURCES = 16;

    private record Bound(
            SqlType type,
            SqlType.@Nullable Domain domain,
            @Nullable RowExpr check) {}

    private final SqlType declared;
    private final boolean hasFields;
    private final List<Bound> cache = new ArrayList<>(0);
    private ColumnDef target;
    /** The catalog of the last call of {@link #check}. */
    private @Nullable Catalog catalog;

    public DomainConversion(ColumnDef target) {
        this.target = target;
        this.declared = target.type();
        this.hasFields = target.type().baseType().kind() == TypeKind.ROW;
    }

    /** Returns the check of a converted value, which is column 0, or null if the source type needs none. */
    public @Nullable RowExpr from(SqlType type, SqlType.@Nullable Domain domain, Supplier<BindContext> context) {
        if (target.domain() == null && !hasFields) {
            return null;
        }
        for (Bound bound : cache) {
            if ((!hasFields || bound.type.equals(type)) && Objects.equals(bound.domain, domain)) {
                return bound.check;
            }
        }
        SqlType source = catalog == null ? type : TypeDef.refresh(type, catalog);
        Expr checked = DomainBinder.check(new ColumnRef(0, target.type(), true), source, domain, target, context.get());
        RowExpr check = checked instanceof ColumnRef ? null : new RowExpr(checked);
        if (cache.size() == MAX_SOURCES) {
            cache.clear();
        }
        cache.add(new Bound(type, domain, check));
        return check;
    }

    /** Checks a converted value in a routine and returns it. Follows the constraints that change while the routine runs. */
    @SuppressWarnings("ReferenceEquality") // Catalogs and the versions of a type are compared by identity.
    public @Nullable Object check(
            @Nullable Object value, SqlType type, SqlType.@Nullable Domain domain, EvaluationContext evaluation) {
        if (target.domain() == null && !hasFields) {
            return value;
        }
        Catalog current = evaluation.statements().catalog();
        if (current != catalog) {
            target = target.refresh(current);
            catalog = current;
            cache.clear();
        }
        RowExpr check = from(
                type, domain, () -> BindContext.of(current, evaluation.session().searchPath()));
        if (check != null) {
            // A variable keeps the fields that its type had when the routine started.
            Object input = declared == target.type() ? value : Casts.cast(value, declared, target.type());
            check.evaluate(column -> input, evaluation);
        }
        return value;
    }
}

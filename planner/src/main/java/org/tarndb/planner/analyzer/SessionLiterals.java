package org.tarndb.planner.analyzer;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.type.SqlType;

/**
 * The literals of a statement whose values depend on the clock, the time zone or the input style. A shared statement
 * reads them in each execution, and only notes that it has any. A statement of one session keeps their first values.
 */
public final class SessionLiterals implements KeptLiterals {
    private record Key(Object text, SqlType type) {}

    private final @Nullable Map<Key, Expr> values;
    private volatile boolean found;
    // The objects, search path and schemas with which the kept values were analyzed.
    private final Map<Long, SchemaObject> used = new HashMap<>();
    private @Nullable SearchPath path;
    private Set<String> schemas = Set.of();

    /** Creates an instance, which is thread-safe unless it keeps the values. */
    public SessionLiterals(boolean keepsValues) {
        values = keepsValues ? new HashMap<>() : null;
    }

    /** Returns whether planning has found such a literal. */
    public boolean found() {
        return found;
    }

    public boolean keepsValues() {
        return values != null;
    }

    /** Records the result of an analysis for {@link #forgetIfChanged}. */
    public void dependOn(RequiredPrivileges objects, Catalog catalog, SearchPath searchPath) {
        if (values != null && !values.isEmpty()) {
            objects.requirements().stream()
                    .map(required -> catalog.object(required.object().id()))
                    .filter(Objects::nonNull)
                    .forEach(object -> used.put(object.id(), object));
            path = searchPath;
            schemas = catalog.schemas();
        }
    }

    /**
     * Drops the values if PostgreSQL would analyze the statement again: after a change to the search path, the set of
     * schemas, or a relation or routine that it uses. Returns whether it has dropped any.
     */
    public boolean forgetIfChanged(Catalog catalog, SearchPath searchPath) {
        if (values == null || values.isEmpty()) {
            return false;
        }
        boolean unchanged = searchPath.equals(path) && schemas.equals(catalog.schemas());
        for (SchemaObject object : used.values()) {
            unchanged &= object.equals(catalog.object(object.id()));
        }
        if (!unchanged) {
            values.clear();
            used.clear();
        }
        return !unchanged;
    }

    /** Returns the expression to use for a literal, given one that reads it. */
    Expr resolve(Object text, Expr reader, EvaluationContext statement) {
        found = true;
        boolean readsClock = !(reader instanceof CastExpr cast && cast.operand() instanceof Literal);
        // The time of a migration advances, so that no row is newer.
        return values == null || (readsClock && statement.session().services().isMigrating())
                ? reader
                : values.computeIfAbsent(
                        new Key(text, reader.type()),
                        key -> new Literal(
                                key.type, ExprCompiler.compile(reader).value(statement)));
    }
}

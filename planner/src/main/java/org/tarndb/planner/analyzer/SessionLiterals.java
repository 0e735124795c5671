package org.tarndb.planner.analyzer;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.type.SqlType;

/**
 * The literals of a statement whose values depend on the clock, the time zone or the input style. A shared statement
 * reads them in each execution, and only notes that it has any. A statement of one session keeps their first values.
 */
public final class SessionLiterals {
    private record Key(Object text, SqlType type) {}

    private final @Nullable Map<Key, Expr> values;
    private volatile boolean found;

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

    /** Makes the next plan read the literals again. */
    public void forgetValues() {
        if (values != null) {
            values.clear();
        }
    }

    /** Returns the expression to use for a literal, given one that reads it. */
    Expr resolve(Object text, Expr reader, EvaluationContext statement) {
        found = true;
        return values == null
                ? reader
                : values.computeIfAbsent(
                        new Key(text, reader.type()),
                        key -> new Literal(
                                key.type, ExprCompiler.compile(reader).value(statement)));
    }
}

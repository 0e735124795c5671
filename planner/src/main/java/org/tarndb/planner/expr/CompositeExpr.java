package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.storage.catalog.Volatility;

/** An expression that supplies its own traversal and evaluator. */
public sealed interface CompositeExpr extends Expr
        permits AnyElement,
                DomainCheck,
                FieldChecks,
                Fold,
                JsonQuery,
                KeyLimit,
                Let,
                Let.Variable,
                NamedValue,
                PartAssignment,
                PartitionValue,
                RowAddress,
                RowAddress.Bound,
                RowField,
                RowValue,
                Subquery,
                Unsupported {
    List<Expr> children();

    /** Returns a copy with other children of the same types. */
    Expr withChildren(List<Expr> children);

    CompiledExpr compile();

    /** Returns the volatility of this node, ignoring its children. */
    default Volatility volatility() {
        return Volatility.IMMUTABLE;
    }

    @Override
    default boolean nullable() {
        return true;
    }
}

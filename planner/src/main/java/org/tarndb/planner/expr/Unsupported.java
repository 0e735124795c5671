package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** A condition on some values that throws FEATURE_NOT_SUPPORTED if a row needs its result. */
public record Unsupported(String feature, List<Expr> children) implements CompositeExpr {
    @Override
    public SqlType type() {
        return SqlType.BOOLEAN;
    }

    @Override
    public Expr withChildren(List<Expr> values) {
        return new Unsupported(feature, values);
    }

    @Override
    public CompiledExpr compile() {
        return new RowWiseEvaluator(this, (values, context) -> {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, feature + " is not supported");
        });
    }
}

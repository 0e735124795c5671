package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.Function;
import org.tarndb.storage.type.SqlType;

final class InSetCompiler {
    private InSetCompiler() {}

    /** Compiles to a hash lookup if all items are literals or parameters of one comparison type, otherwise to OR. */
    static CompiledExpr compile(InSet in) {
        SqlType type = in.operand().type();
        ComparisonType commonType = ComparisonType.of(type, in.items().get(0).type());
        for (Expr item : in.items()) {
            boolean constant = item instanceof Literal || item instanceof ParameterRef;
            boolean sameType = item.type().equals(SqlType.NULL)
                    || ComparisonType.of(type, item.type()).equals(commonType);
            if (!constant || !sameType || commonType.kind() == ComparisonType.Kind.NULL) {
                return ExprCompiler.compile(toDisjunction(in));
            }
        }
        return new InSetEvaluator(in, commonType);
    }

    private static Expr toDisjunction(InSet in) {
        List<Expr> comparisons = in.items().stream()
                .map(item -> (Expr) Call.of(Function.EQUAL, SqlType.BOOLEAN, in.operand(), item))
                .toList();
        return Logical.or(comparisons);
    }
}

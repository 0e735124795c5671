package org.tarndb.planner.expr;

import java.util.Collections;
import java.util.List;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.type.Representation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * An expression that returns a row, or an array of rows, if the fields satisfy their domains, and fails otherwise.
 *
 * @param checks the checks of the fields of one row, which is column 0
 */
public record FieldChecks(Expr operand, List<Expr> checks) implements CompositeExpr {
    @Override
    public SqlType type() {
        return operand.type();
    }

    @Override
    public List<Expr> children() {
        return List.of(operand);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new FieldChecks(children.get(0), checks);
    }

    @Override
    public Volatility volatility() {
        return checks.stream().anyMatch(Exprs::dependsOnSession) ? Volatility.STABLE : Volatility.IMMUTABLE;
    }

    @Override
    public CompiledExpr compile() {
        List<CompiledExpr> compiled = ExprCompiler.compileAll(checks);
        boolean array = type().kind() == TypeKind.ARRAY;
        return new RowWiseEvaluator(this, (values, context) -> {
            Object value = values[0];
            ColumnDef checked = DomainCheck.checkedAs(operand, context);
            if (checked != null
                    && checked.type()
                            .baseType()
                            .version()
                            .equals(type().baseType().version())) {
                return value;
            }
            for (Object row : array && value != null ? SqlType.elements(value) : Collections.singletonList(value)) {
                if (row != null) {
                    check(row, compiled, context);
                }
            }
            return value;
        });
    }

    private static void check(Object row, List<CompiledExpr> checks, EvaluationContext context) {
        Batch input = Batch.of(new ColumnVector[] {ColumnVector.constant(Representation.OBJECT, row, 1)}, 1);
        checks.forEach(check -> check.evaluate(input, context));
    }

    @Override
    public String toString() {
        return operand.toString();
    }
}

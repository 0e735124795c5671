package org.tarndb.planner.expr;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Volatility;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * An expression that returns its operand if that satisfies the constraints of a domain, and fails otherwise.
 *
 * @param constraints the constraints in the order of evaluation. They apply to each element if the use is an array.
 */
public record DomainCheck(Expr operand, DomainDef.Use domain, List<Constraint> constraints) implements CompositeExpr {
    /**
     * A condition over column 0.
     *
     * @param check the constraint, or null if the condition is itself a {@link DomainCheck}
     */
    public record Constraint(@Nullable CheckDef check, Expr condition) {}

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
        return new DomainCheck(children.get(0), domain, constraints);
    }

    @Override
    public Volatility volatility() {
        return constraints.stream().anyMatch(constraint -> Exprs.dependsOnSession(constraint.condition))
                ? Volatility.STABLE
                : Volatility.IMMUTABLE;
    }

    @Override
    public CompiledExpr compile() {
        CompiledExpr compiled = ExprCompiler.compile(operand);
        List<CompiledExpr> conditions = constraints.stream()
                .map(constraint -> ExprCompiler.compile(constraint.condition))
                .toList();
        return new CompiledExpr(this) {
            @Override
            public ColumnVector evaluate(Batch input, EvaluationContext context) {
                ColumnVector values = compiled.evaluate(input, context);
                ColumnDef checked = checkedAs(operand, context);
                if (conditions.isEmpty() || (checked != null && domain.equals(checked.domain()))) {
                    return values;
                }
                for (int row = 0; row < input.size(); row++) {
                    Object value = values.get(input.position(row));
                    if (!domain.array()) {
                        check(value, conditions, context);
                    } else if (value != null) {
                        SqlType.elements(value).forEach(element -> check(element, conditions, context));
                    }
                }
                return values;
            }
        };
    }

    /** Returns the declaration against which the session has checked an argument, or null for any other value. */
    static @Nullable ColumnDef checkedAs(Expr value, EvaluationContext context) {
        return (value instanceof FieldChecks row ? row.operand() : value) instanceof ParameterRef parameter
                ? context.parameters().checkedAs(parameter.index())
                : null;
    }

    private void check(@Nullable Object value, List<CompiledExpr> conditions, EvaluationContext context) {
        if (!(operand instanceof Literal)) { // Planning checks a literal without a statement.
            context.cancellation().throwIfCancelled();
        }
        ColumnVector vector = ColumnVector.of(domain.definition().value().type().representation(), 1);
        vector.set(0, value);
        Batch row = Batch.of(new ColumnVector[] {vector}, 1);
        for (int i = 0; i < conditions.size(); i++) {
            CheckDef check = constraints.get(i).check;
            if (Boolean.FALSE.equals(conditions.get(i).evaluate(row, context).get(0)) && check != null) {
                throw violation(check);
            }
        }
    }

    private TarnException violation(CheckDef check) {
        ObjectName name = domain.definition().name();
        return check.condition().equals(DomainDef.NOT_NULL)
                ? new TarnException(ErrorCode.NOT_NULL_VIOLATION, "domain " + name + " does not allow null values")
                : new TarnException(
                                ErrorCode.CHECK_VIOLATION,
                                "value for domain " + name + " violates check constraint \"" + check.name() + "\"")
                        .withSubject(new TarnException.Subject(name.schema(), null, null, check.name(), name.name()));
    }

    @Override
    public String toString() {
        return "CAST(" + operand + " AS " + domain + ")";
    }
}

package org.tarndb.planner.expr;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;

/**
 * Normalization of expressions, so that equivalent ones can be matched with {@code equals}.
 *
 * <p>For example, {@code x > 5} becomes {@code 5 < x}, and {@code NOT (x = 5)} becomes {@code x <> 5}. Operands of AND
 * and OR are sorted, casts of literals are folded, and nullability flags are erased. Expressions with the same normal
 * form have the same value for every row.
 */
public final class NormalForm {
    private static final Comparator<Expr> ORDER = Comparator.comparing(Expr::toString);

    private NormalForm() {}

    public static Expr of(Expr expr) {
        Expr inner = Exprs.mapChildren(expr, NormalForm::of);
        if (inner instanceof ColumnRef column) {
            return new ColumnRef(column.index(), column.type(), true);
        }
        if (inner instanceof Call call) {
            return ofCall(call);
        }
        if (inner instanceof Logical logical) {
            return ofLogical(logical);
        }
        return inner instanceof CastExpr cast ? foldCast(cast) : inner;
    }

    private static Expr ofCall(Call call) {
        List<Expr> arguments = call.arguments();
        if (!(call.function() instanceof Intrinsic function)) {
            List<Expr> uncast = arguments.stream()
                    .map(argument -> argument instanceof CastExpr cast
                                    && cast.type()
                                            .equals(Collation.of(cast.operand().type())
                                                    .applyTo(SqlType.TEXT))
                                    && cast.operand().type().kind() == TypeKind.VARCHAR
                            ? cast.operand()
                            : argument)
                    .toList();
            return new Call(call.function(), uncast, call.type(), true);
        }
        if (function == Intrinsic.NOT
                && arguments.get(0) instanceof Call inner
                && inner.function() instanceof Intrinsic test) {
            Intrinsic negated = negated(test);
            if (negated != null) {
                return ofCall(new Call(negated, inner.arguments(), inner.type(), true));
            }
        }
        return switch (function) {
            case GREATER -> swapOperands(call, Intrinsic.LESS);
            case GREATER_OR_EQUAL -> swapOperands(call, Intrinsic.LESS_OR_EQUAL);
            case EQUAL, NOT_EQUAL, IS_DISTINCT_FROM, IS_NOT_DISTINCT_FROM ->
                ORDER.compare(arguments.get(0), arguments.get(1)) > 0
                        ? swapOperands(call, function)
                        : new Call(call.function(), arguments, call.type(), true);
            default -> new Call(call.function(), arguments, call.type(), true);
        };
    }

    private static Call swapOperands(Call call, Intrinsic function) {
        return new Call(
                function, List.of(call.arguments().get(1), call.arguments().get(0)), call.type(), true);
    }

    static @Nullable Intrinsic negated(Intrinsic function) {
        return switch (function) {
            case EQUAL -> Intrinsic.NOT_EQUAL;
            case NOT_EQUAL -> Intrinsic.EQUAL;
            case LESS -> Intrinsic.GREATER_OR_EQUAL;
            case LESS_OR_EQUAL -> Intrinsic.GREATER;
            case GREATER -> Intrinsic.LESS_OR_EQUAL;
            case GREATER_OR_EQUAL -> Intrinsic.LESS;
            case IS_DISTINCT_FROM -> Intrinsic.IS_NOT_DISTINCT_FROM;
            case IS_NOT_DISTINCT_FROM -> Intrinsic.IS_DISTINCT_FROM;
            case IS_NULL -> Intrinsic.IS_NOT_NULL;
            case IS_NOT_NULL -> Intrinsic.IS_NULL;
            case IS_TRUE -> Intrinsic.IS_NOT_TRUE;
            case IS_NOT_TRUE -> Intrinsic.IS_TRUE;
            case IS_FALSE -> Intrinsic.IS_NOT_FALSE;
            case IS_NOT_FALSE -> Intrinsic.IS_FALSE;
            default -> null;
        };
    }

    private static Expr ofLogical(Logical logical) {
        List<Expr> sorted = logical.operands().stream().distinct().sorted(ORDER).toList();
        return sorted.size() == 1 ? sorted.get(0) : new Logical(logical.kind(), sorted);
    }

    /** Removes a redundant cast, and folds the cast of a literal unless it fails or depends on the session. */
    public static Expr foldCast(CastExpr cast) {
        if (cast.operand().type().equals(cast.type())) {
            return cast.operand();
        }
        if (cast.operand() instanceof Literal literal
                && literal.value() instanceof String text
                && literal.type().kind().isCharacter()
                && TextStyle.appliesToInput(cast.type())
                && !Exprs.dependsOnSession(cast)
                && !TextStyle.isAmbiguous(text, cast.type())) {
            try {
                return new Literal(cast.type(), Casts.cast(text, literal.type(), cast.type()));
            } catch (TarnException e) {
                return cast;
            }
        }
        if (!(cast.operand() instanceof Literal literal) || Exprs.dependsOnSession(cast)) {
            return cast;
        }
        if (Casts.isIdentity(literal.type(), cast.type())) {
            return new Literal(cast.type(), literal.value());
        }
        try {
            return new Literal(cast.type(), ExprCompiler.compile(cast).value(ConstantContext.INSTANCE));
        } catch (TarnException e) {
            return cast; // Defer the error until the cast is executed.
        }
    }
}

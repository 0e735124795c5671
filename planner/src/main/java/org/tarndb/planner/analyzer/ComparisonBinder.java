package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.Literal.NullLiteral;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.parser.ast.expression.QuantifiedComparison.Quantifier;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.planner.analyzer.Scope.BoundSubquery;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.InSet;
import org.tarndb.planner.expr.Let;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The binding of comparisons. Row constructors are compared field by field, and a scalar is a row of one field. */
final class ComparisonBinder {
    /** The size above which an operand is not copied. Nested copies would otherwise grow exponentially. */
    private static final int MAX_COPIED_NODES = 200;

    private static final int MAX_SHORT_LIST = 100;

    private final ExpressionBinder binder;
    private final BindContext context;

    ComparisonBinder(ExpressionBinder binder, BindContext context) {
        this.binder = binder;
        this.context = context;
    }

    /** Builds an expression that uses an operand several times, evaluating it once if it is volatile or large. */
    static Expr reuse(Expr operand, UnaryOperator<Expr> body) {
        return Exprs.isVolatile(operand) || Exprs.size(operand) > MAX_COPIED_NODES
                ? new Let(operand, body.apply(new Let.Variable(operand.type())))
                : body.apply(operand);
    }

    /** Binds the values of a row constructor, or any other expression as a single value. */
    private List<OutputColumn> fields(Expression node) {
        return node instanceof RowConstructor row ? binder.values(row) : List.of(comparand(node));
    }

    private OutputColumn comparand(Expression node) {
        return OutputColumn.of("", binder.bindOperand(node))
                .withDomain(context.tree().domainOf(node));
    }

    private static List<OutputColumn> withoutDomains(List<Expr> values) {
        return values.stream().map(value -> OutputColumn.of("", value)).toList();
    }

    /** Converts the untyped values beside an array of a domain. The result is mutable. */
    List<Expr> withDomain(List<Expression> nodes, List<Expr> bound) {
        List<Expr> values = new ArrayList<>(bound);
        unify("=", values, binder.domainsOf(nodes));
        return values;
    }

    private void unify(String operator, List<Expr> operands, List<DomainDef.@Nullable Use> domains) {
        DomainBinder.requireSameArrays(operator, operands, domains, context);
        DomainBinder.unify(operands, domains, context);
    }

    Expr compare(String operator, Expression left, Expression right) {
        if (left instanceof RowConstructor && right instanceof ScalarSubquery query) {
            BoundSubquery subquery = binder.subquery(query.query());
            List<Expr> operands = operands(operator, left, subquery);
            return reuse(
                    subquery.row(),
                    row -> compareRows(operator, withoutDomains(operands), withoutDomains(RowField.all(row))));
        }
        recordRowValues(operator, left, right);
        if (areRows(left, right)) {
            return compareRows(operator, fields(left), fields(right));
        }
        OutputColumn first = comparand(left);
        OutputColumn second = comparand(right);
        return apply(operator, typeLiteral(left, first, second), typeLiteral(right, second, first));
    }

    /** Gives a literal with a COLLATE clause, which leaves it untyped, the type of the other operand. */
    private OutputColumn typeLiteral(Expression node, OutputColumn bound, OutputColumn other) {
        SqlType type = other.expr().type();
        if (!(node instanceof Collate && Collate.strip(node) instanceof StringLiteral literal)
                || Casts.isIdentity(type, SqlType.TEXT)
                || Coercer.isUnknown(other.expr())) {
            return bound;
        }
        TypeNames.requireCollationSupport(type);
        Expr value = context.coercer()
                .coerce(
                        binder.bindOperand(literal),
                        Collation.of(bound.expr().type()).passTo(type.unconstrained()));
        context.tree().record(node).value = new Literal(SqlType.UNKNOWN, literal.value());
        return bound.withExpr(value);
    }

    private static boolean areRows(Expression left, Expression right) {
        return left instanceof RowConstructor && right instanceof RowConstructor;
    }

    /** Records a comparison of row values whose printed form would compare fields, which treats nulls differently. */
    private void recordRowValues(String operator, Expression left, Expression right) {
        boolean found = left instanceof RowConstructor a && right instanceof RowConstructor b
                ? (operator.equals("=") || operator.equals("<>"))
                        && IntStream.range(
                                        0,
                                        Math.min(a.values().size(), b.values().size()))
                                .anyMatch(i -> printAsRows(
                                        a.values().get(i), b.values().get(i)))
                : printAsRows(left, right);
        if (found) {
            context.tree().setUnprintable(Unprintable.ROW_AS_VALUE);
        }
    }

    private static boolean printAsRows(Expression left, Expression right) {
        return printsAsRow(left) && (printsAsRow(right) || right instanceof ScalarSubquery);
    }

    private static boolean printsAsRow(Expression node) {
        return node instanceof Cast cast
                ? cast.type().builtinName().equals("record") && printsAsRow(cast.operand())
                : node instanceof RowConstructor;
    }

    private Call apply(String operator, OutputColumn left, OutputColumn right) {
        ParameterTypes parameters = context.parameters();
        List<Expr> operands = Arrays.asList(parameters.refresh(left.expr()), parameters.refresh(right.expr()));
        // BETWEEN and IN compare one parameter several times, and a generic plan must know if the types differ.
        if (left.expr() instanceof ParameterRef reused
                && !reused.type().equals(operands.get(0).type())) {
            parameters.setTarget(reused.index(), right.expr().type());
        }
        if (operands.get(0).type().kind() == TypeKind.ROW
                && operands.get(1).type().kind() == TypeKind.ROW) {
            // Printed definitions contain NULL::record, which has no fields.
            Collections.replaceAll(
                    operands, Literal.ofNull(ResolvedCall.UNDEFINED_RECORD), Literal.ofNull(SqlType.UNKNOWN));
        }
        unify(operator, operands, Arrays.asList(domainOf(left), domainOf(right)));
        Call result = context.call(operator, operands);
        requireSimilar(left.expr().type(), right.expr().type());
        if (result.type().kind() != TypeKind.BOOLEAN) {
            throw new TarnException(
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "operator " + operator + " must return type boolean, not type " + result.type());
        }
        return result;
    }

    /** Returns the domain of an operand. An untyped parameter may have received one since it was bound. */
    private DomainDef.@Nullable Use domainOf(OutputColumn operand) {
        return operand.expr() instanceof ParameterRef parameter && Coercer.isUnknown(parameter)
                ? context.parameters().declarationOf(parameter).domain()
                : operand.domain();
    }

    /** Rejects row values whose fields differ in type. Only the fields of two row constructors are converted. */
    private static void requireSimilar(SqlType left, SqlType right) {
        if (left.kind() != TypeKind.ROW || right.kind() != TypeKind.ROW) {
            return;
        }
        for (int i = 0; i < Math.min(left.fields().size(), right.fields().size()); i++) {
            SqlType a = left.fields().get(i).type();
            SqlType b = right.fields().get(i).type();
            if (a.baseType().kind() != b.baseType().kind()) {
                throw new TarnException(
                        ErrorCode.DATATYPE_MISMATCH,
                        "cannot compare dissimilar column types " + a.unconstrained() + " and " + b.unconstrained()
                                + " at record column " + (i + 1));
            }
            requireSimilar(a, b);
        }
    }

    private List<Call> pairwise(String operator, List<OutputColumn> left, List<OutputColumn> right) {
        if (left.size() != right.size()) {
            throw new TarnException(ErrorCode.SYNTAX_ERROR, "unequal number of entries in row expressions");
        }
        if (left.isEmpty()) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot compare rows of zero length");
        }
        return IntStream.range(0, left.size())
                .mapToObj(i -> apply(operator, left.get(i), right.get(i)))
                .toList();
    }

    private Expr compareRows(String operator, List<OutputColumn> left, List<OutputColumn> right) {
        List<Call> pairs = pairwise(operator, left, right);
        if (pairs.size() == 1) {
            return pairs.get(0);
        }
        return switch (operator) {
            case "=" -> Logical.and(pairs);
            case "<>" -> Logical.or(pairs);
            case "<", "<=" -> lexicographic(pairs, Intrinsic.LESS_OR_EQUAL, Intrinsic.LESS);
            case ">", ">=" -> lexicographic(pairs, Intrinsic.GREATER_OR_EQUAL, Intrinsic.GREATER);
            default ->
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "row comparison with operator " + operator + " is not supported");
        };
    }

    /** Expands {@code (a, b) > (x, y)} to {@code a >= x AND (a > x OR b > y)}, from which scans derive key bounds. */
    private static Expr lexicographic(List<Call> pairs, Intrinsic inclusive, Intrinsic strict) {
        BindContext.checkLimit(pairs.size(), BindContext.MAX_DEPTH / 2, "fields in a row comparison");
        Expr result = pairs.get(pairs.size() - 1);
        for (int i = pairs.size() - 2; i >= 0; i--) {
            List<Expr> operands = pairs.get(i).arguments();
            Expr rest = result;
            Function<List<Expr>, Expr> test = pair -> Logical.and(List.of(
                    Call.of(inclusive, SqlType.BOOLEAN, pair),
                    Logical.or(List.of(Call.of(strict, SqlType.BOOLEAN, pair), rest))));
            result = Lists.anyMatch(operands, Exprs::isVolatile)
                    ? reuse(
                            RowScope.rowOf(Lists.map(operands, operand -> OutputColumn.of("", operand))),
                            pair -> test.apply(RowField.all(pair)))
                    : test.apply(operands);
        }
        BindContext.checkLimit(Exprs.size(result), BindContext.MAX_EXPANSION, "terms in a row comparison");
        return result;
    }

    Expr notDistinct(Expression left, Expression right) {
        if (left instanceof NullLiteral || right instanceof NullLiteral) {
            return Call.of(Intrinsic.IS_NULL, SqlType.BOOLEAN, binder.bind(left instanceof NullLiteral ? right : left));
        }
        List<Call> pairs = areRows(left, right)
                ? pairwise("=", fields(left), fields(right))
                : List.of(apply("=", binder.bindItem(left, null), binder.bindItem(right, null)));
        return Logical.and(pairs.stream()
                .map(pair -> Call.of(Intrinsic.IS_NOT_DISTINCT_FROM, SqlType.BOOLEAN, pair.arguments()))
                .toList());
    }

    Expr between(Between node) {
        boolean byField = areRows(node.operand(), node.low()) && areRows(node.operand(), node.high());
        if (!byField && (areRows(node.operand(), node.low()) || areRows(node.operand(), node.high()))) {
            throw StatementErrors.unsupported("BETWEEN with a row constructor as only one of its bounds", node);
        }
        recordRowValues(">=", node.operand(), node.low());
        recordRowValues("<=", node.operand(), node.high());
        Function<Expression, List<OutputColumn>> bind = byField ? this::fields : row -> List.of(comparand(row));
        List<OutputColumn> operand = bind.apply(node.operand());
        List<OutputColumn> low = bind.apply(node.low());
        List<OutputColumn> high = bind.apply(node.high());
        Expr result = node.symmetric()
                ? Logical.or(List.of(within(operand, low, high), within(operand, high, low)))
                : within(operand, low, high);
        BindContext.checkLimit(Exprs.size(result), BindContext.MAX_EXPANSION, "terms in BETWEEN");
        return result;
    }

    private Expr within(List<OutputColumn> operand, List<OutputColumn> low, List<OutputColumn> high) {
        return Logical.and(List.of(compareRows(">=", operand, low), compareRows("<=", operand, high)));
    }

    Expr in(InList node) {
        if (node.values().size() == 1) {
            return compare("=", node.operand(), node.values().get(0));
        }
        int rows = 0;
        for (Expression value : node.values()) {
            recordRowValues("=", node.operand(), value);
            rows += areRows(node.operand(), value) ? 1 : 0;
        }
        if (rows == node.values().size()) {
            return rowIn(node);
        }
        if (rows > 0) {
            // Only the row constructors in the list are compared by field.
            Expr any = Logical.or(node.values().stream()
                    .map(value -> compare("=", node.operand(), value))
                    .toList());
            BindContext.checkLimit(Exprs.size(any), BindContext.MAX_EXPANSION, "terms in IN");
            return any;
        }
        List<Expression> nodes = Lists.concat(List.of(node.operand()), node.values());
        List<Expr> all = withDomain(nodes, binder.bindOperands(nodes));
        if (Lists.anyMatch(all, Coercer::isUnknown)) {
            resolveList(all);
        }
        Coercer.rejectCollatedLiterals(all);
        Collation collation = Collation.of(Exprs.types(all));
        convertToCommonType(all, node);
        Set<SqlType> types = new LinkedHashSet<>(Exprs.types(all));
        // A literal gets a type in each comparison, and a time becomes an interval only as the operand of an operator.
        if (Coercer.isUnknown(all.get(0)) || (hasKind(types, TypeKind.TIME) && hasKind(types, TypeKind.INTERVAL))) {
            return Logical.or(all.stream()
                    .skip(1)
                    .map(value -> context.call("=", List.of(all.get(0), value)))
                    .toList());
        }
        for (SqlType type : types) {
            context.overload("=", List.of(all.get(0).type(), type));
            requireSimilar(all.get(0).type(), type);
        }
        if (all.get(0).type().isVector()
                && all.stream()
                                .skip(1)
                                .filter(value -> !Exprs.usesColumns(value))
                                .count()
                        > 1) {
            context.tree().setUnprintable(Unprintable.VECTOR_LIST);
        }
        List<Expr> values = Lists.map(
                context.coercer().matchOids(all), value -> context.coercer().collate(value, collation, false));
        return reuse(values.get(0), operand -> new InSet(operand, values.subList(1, values.size())));
    }

    private static boolean hasKind(Set<SqlType> types, TypeKind kind) {
        for (SqlType type : types) {
            if (type.kind() == kind) {
                return true;
            }
        }
        return false;
    }

    /** Returns the operand of IN and the values that use no columns. */
    private static List<Expr> withConstants(List<Expr> all) {
        return Lists.concat(
                List.of(all.get(0)), Lists.filter(all.subList(1, all.size()), value -> !Exprs.usesColumns(value)));
    }

    /**
     * Converts the values without columns in an IN list, if there are several, to their common type with the operand,
     * which comes first. Unlike a separate comparison, this can round a number or remove trailing spaces.
     */
    private void convertToCommonType(List<Expr> all, InList node) {
        List<Expr> values = all.subList(1, all.size());
        List<SqlType> types = Exprs.types(withConstants(all));
        SqlType common = types.size() > 2 ? Coercions.findCommonType(types) : null;
        for (int i = 0; common != null && i < values.size(); i++) {
            Expr value = values.get(i);
            if (!Exprs.usesColumns(value)) {
                if (context.tree().isComplete() && common.kind() != TypeKind.ARRAY) {
                    context.tree().of(node.values().get(i)).target = ParameterTypes.declaration(common.unconstrained());
                }
                values.set(
                        i,
                        comparesAlike(value.type(), common)
                                ? value
                                : context.coercer()
                                        .coerce(
                                                value,
                                                Collation.of(value.type()).passTo(common.unconstrained())));
            }
        }
    }

    /** Returns whether a value needs no conversion, which would keep a list of parameters from being hashed. */
    private static boolean comparesAlike(SqlType type, SqlType common) {
        return switch (common.kind()) {
            case REAL, DOUBLE_PRECISION, TIMESTAMP_WITH_TIME_ZONE -> type.kind() == common.kind();
            case CHAR -> type.kind() != TypeKind.TEXT;
            case VARCHAR, TEXT -> Coercions.isGeneralString(common) && type.kind() != TypeKind.CHAR;
            case EXTENSION -> type.unconstrained().equals(common.unconstrained());
            default -> true;
        };
    }

    /**
     * Infers the types in an IN list, whose operand comes first. As in PostgreSQL, two or more values without columns
     * get their common type with the operand, and any other value is compared separately.
     */
    private void resolveList(List<Expr> all) {
        Coercer coercer = context.coercer();
        Expr operand = all.get(0);
        // A parameter of the embedded driver must be able to hold a value of any type in the list.
        boolean adapts = operand instanceof ParameterRef
                && Coercer.isUnknown(operand)
                && !context.parameters().awaitsType(operand);
        for (int i = 1; adapts && i < all.size(); i++) {
            if (!Coercer.isUnknown(all.get(i))) {
                context.parameters()
                        .setTarget(((ParameterRef) operand).index(), all.get(i).type());
            }
        }
        List<Expr> shared = adapts ? all : withConstants(all);
        SqlType common = shared.size() > 2 ? Coercions.findCommonType(Exprs.types(shared)) : null;
        if (common != null) {
            int start = operand instanceof Literal && shared.size() < all.size() ? 1 : 0;
            all.subList(start, all.size()).replaceAll(value -> coercer.resolveLike(value, common));
        } else if (context.parameters().awaitsType(operand)) {
            for (Expr value : all.subList(1, all.size())) {
                SqlType type = Coercer.operandType(coercer.resolve(value).type());
                all.set(0, context.parameters().inferExactly((ParameterRef) operand, type));
            }
        }
        SqlType type = all.get(0).type();
        if (type.kind() != TypeKind.UNKNOWN) {
            all.replaceAll(value -> coercer.resolveComparand(value, type));
        }
    }

    /**
     * Binds {@code (a, b) IN ((1, 2), (3, 4))}, adding the implied {@code a IN (1, 3)} to a long list, which is faster
     * to test.
     */
    private Expr rowIn(InList node) {
        List<OutputColumn> fields = fields(node.operand());
        List<Expr> operand = OutputColumn.exprs(fields);
        BindContext.checkLimit(
                operand.stream().mapToInt(Exprs::size).sum(), MAX_COPIED_NODES, "terms in a row before IN");
        List<Expr> alternatives = new ArrayList<>();
        List<Expr> leading = new ArrayList<>();
        for (Expression value : node.values()) {
            List<Call> pairs = pairwise("=", fields, fields(value));
            alternatives.add(Logical.and(pairs));
            leading.add(pairs.get(0).arguments().get(1));
        }
        boolean searchable = leading.size() > MAX_SHORT_LIST
                && operand.get(0) instanceof ColumnRef
                && leading.stream().allMatch(value -> value instanceof Literal || value instanceof ParameterRef);
        return searchable
                ? Logical.and(List.of(new InSet(operand.get(0), leading), Logical.or(alternatives)))
                : Logical.or(alternatives);
    }

    Expr quantified(String operator, Expression left, Quantifier quantifier, Query query) {
        BoundSubquery subquery = binder.subquery(query);
        List<Expr> operands = operands(operator, left, subquery);
        return quantify(quantifier, test(operator, operands, types(subquery)), test -> subquery.any(operands, test));
    }

    Expr quantified(ArrayComparison node) {
        Expr left = binder.bindOperand(node.left());
        Expr right = binder.bindOperand(node.array());
        if (!Coercer.isUnknown(right) && right.type().kind() != TypeKind.ARRAY) {
            throw errorAt(node, ErrorCode.WRONG_OBJECT_TYPE, "op ANY/ALL (array) requires array on right side");
        }
        SqlType element =
                Coercer.isUnknown(right) ? SqlType.UNKNOWN : right.type().element();
        ResolvedCall overload = context.overload(node.operator(), List.of(left.type(), element));
        context.tree().addOperator(node, overload, List.of(node.left(), node.array()), List.of(left.type(), element));
        List<SqlType> types = overload.argumentTypes();
        Expr operand = context.coercer().resolveComparand(left, types.get(0));
        right = context.parameters().inferFrom(right, SqlType.array(Coercer.operandType(types.get(1))));
        Expr array = context.coercer().resolveLike(right, SqlType.array(types.get(1)));
        return quantify(
                node.quantifier(),
                test(node.operator(), List.of(operand), List.of(array.type().element())),
                test -> new AnyElement(operand, array, test));
    }

    /** Expresses ALL as "not ANY of the opposite test". */
    private static Expr quantify(Quantifier quantifier, Expr test, UnaryOperator<Expr> any) {
        return quantifier == Quantifier.ANY ? any.apply(test) : Exprs.not(any.apply(Exprs.not(test)));
    }

    private static List<SqlType> types(BoundSubquery subquery) {
        return subquery.columns().stream().map(ResultColumn::type).toList();
    }

    /** Binds the left side of a comparison with a subquery. */
    private List<Expr> operands(String operator, Expression left, BoundSubquery subquery) {
        List<OutputColumn> declared = fields(left);
        List<Expr> fields = new ArrayList<>(OutputColumn.exprs(declared));
        List<SqlType> columns = types(subquery);
        if (fields.size() != columns.size()) {
            throw errorAt(
                    left,
                    ErrorCode.SYNTAX_ERROR,
                    "subquery has too " + (fields.size() < columns.size() ? "many" : "few") + " columns");
        }
        if (fields.size() == 1 && fields.get(0).type().kind() == TypeKind.ROW) {
            // PostgreSQL prints a single field without ROW.
            Expression field = left instanceof RowConstructor row ? row.values().get(0) : left;
            if (printsAsRow(field instanceof Cast cast ? cast.operand() : field)) {
                context.tree().setUnprintable(Unprintable.ROW_AS_VALUE);
            }
        }
        for (int i = 0; i < fields.size(); i++) {
            ResolvedCall overload =
                    context.overload(operator, List.of(fields.get(i).type(), columns.get(i)));
            List<Expr> pair = Arrays.asList(fields.get(i), Literal.ofNull(columns.get(i)));
            List<DomainDef.@Nullable Use> domains = Arrays.asList(
                    declared.get(i).domain(), subquery.columns().get(i).domain());
            if (context.tree().isComplete()) {
                List<Expression> nodes =
                        left instanceof RowConstructor row ? context.tree().expand(row.values()) : List.of(left);
                context.tree()
                        .addArguments(overload, nodes.subList(i, i + 1), DomainBinder.declarations(pair, domains));
            }
            unify(operator, pair, domains);
            fields.set(
                    i,
                    context.coercer()
                            .resolveComparand(
                                    pair.get(0), overload.argumentTypes().get(0)));
        }
        return fields;
    }

    /**
     * Builds the comparison for ANY or ALL. Its input row holds the left operands, followed by one subquery row or
     * array element.
     */
    private Expr test(String operator, List<Expr> operands, List<SqlType> candidate) {
        return compareRows(
                operator,
                withoutDomains(Exprs.columns(Exprs.types(operands), 0)),
                withoutDomains(Exprs.columns(candidate, operands.size())));
    }
}

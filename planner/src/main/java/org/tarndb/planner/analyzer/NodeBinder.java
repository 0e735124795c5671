package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ArrayComparison;
import org.tarndb.parser.ast.expression.ArrayConstructor;
import org.tarndb.parser.ast.expression.ArraySubquery;
import org.tarndb.parser.ast.expression.Between;
import org.tarndb.parser.ast.expression.BinaryExpression;
import org.tarndb.parser.ast.expression.CaseExpression;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Comparison;
import org.tarndb.parser.ast.expression.CurrentOf;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Exists;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.ExpressionVisitor;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.InList;
import org.tarndb.parser.ast.expression.InQuery;
import org.tarndb.parser.ast.expression.IsDistinctFrom;
import org.tarndb.parser.ast.expression.IsNull;
import org.tarndb.parser.ast.expression.IsTruth;
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.expression.Like;
import org.tarndb.parser.ast.expression.Literal.BooleanLiteral;
import org.tarndb.parser.ast.expression.Literal.ExactNumber;
import org.tarndb.parser.ast.expression.Literal.StringLiteral;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.LogicalExpression.LogicalOperator;
import org.tarndb.parser.ast.expression.NamedArgument;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.QuantifiedComparison.Quantifier;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Coalesce;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Let;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.expr.RowValue;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.planner.function.builtin.PgSignatures;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The binding rule for each kind of expression. Comparisons are delegated to {@link ComparisonBinder}. */
final class NodeBinder implements ExpressionVisitor<Expr> {
    /** The functions through which PostgreSQL applies the length or precision of a type. */
    private static final Set<String> TYPE_MODIFIER_FUNCTIONS = Set.of(
            "bit", "bpchar", "interval", "numeric", "time", "timestamp", "timestamptz", "timetz", "varbit", "varchar");

    /** Functions whose first argument is a unit that may be written without quotes. */
    private static final Set<String> UNIT_FIRST = Set.of("timestampadd", "timestampdiff");

    private final ExpressionBinder binder;
    private final BindContext context;
    private final Coercer coercer;
    final ResolvedTree tree;
    private final ComparisonBinder comparisons;

    NodeBinder(ExpressionBinder binder, BindContext context) {
        this.binder = binder;
        this.context = context;
        this.coercer = context.coercer();
        this.tree = context.tree();
        this.comparisons = new ComparisonBinder(binder, context);
    }

    private Expr call(Expression node, String name, Expression... operands) {
        List<Expr> bound = binder.bindOperands(List.of(operands));
        ResolvedCall overload = context.resolve(name, bound);
        tree.record(node).call = overload;
        return call(overload, List.of(operands), bound);
    }

    private Expr call(ResolvedCall overload, List<Expression> nodes, List<Expr> bound) {
        binder.resolveArguments(overload, nodes, bound);
        return context.call(overload, bound);
    }

    private Expr condition(Expression node, String construct) {
        return coercer.require(binder.bindOperand(node), SqlType.BOOLEAN, construct, node);
    }

    private static Expr negateIf(boolean negated, Expr condition) {
        return negated ? Exprs.not(condition) : condition;
    }

    @Override
    public Expr visitLiteral(org.tarndb.parser.ast.expression.Literal node) {
        if (node instanceof BooleanLiteral literal) {
            return literal.value() ? Literal.TRUE : Literal.FALSE;
        }
        if (node instanceof ExactNumber literal) {
            return number(literal);
        }
        return new Literal(SqlType.UNKNOWN, node instanceof StringLiteral literal ? literal.value() : null);
    }

    private static Expr number(ExactNumber literal) {
        int bits = literal.integer() ? literal.value().toBigInteger().bitLength() : Long.SIZE;
        return bits < Long.SIZE
                ? new Literal(
                        bits < Integer.SIZE ? SqlType.INTEGER : SqlType.BIGINT,
                        literal.value().longValue())
                : new Literal(SqlType.NUMERIC, Numbers.round(literal.value(), SqlType.NUMERIC));
    }

    @Override
    public Expr visitParameter(Parameter node) {
        return context.parameter(node);
    }

    @Override
    public Expr visitColumnReference(ColumnReference node) {
        return reference(node, binder.column(node));
    }

    private Expr reference(Expression node, OutputColumn column) {
        return tree.setDomain(node, column.domain(), column.expr());
    }

    private Expr withDomain(Expression node, String function, List<Expression> arguments, Expr call) {
        if (node instanceof FunctionCall named && tree.routineOf(named.name()) != null) {
            return call; // RoutineBinder has recorded the domain.
        }
        return tree.setDomain(
                node,
                ExpressionDomains.ofCall(function, arguments, call.type().kind(), tree),
                DomainBinder.checkResult(function, arguments, call, context));
    }

    @Override
    public Expr visitWholeRow(WholeRow node) {
        return reference(node, binder.wholeRow(node.table()));
    }

    @Override
    public Expr visitCurrentOf(CurrentOf node) {
        throw errorAt(node, ErrorCode.SYNTAX_ERROR, "CURRENT OF is not allowed in this context");
    }

    @Override
    public Expr visitDefaultValue(DefaultValue node) {
        throw errorAt(node, ErrorCode.SYNTAX_ERROR, "DEFAULT is not allowed in this context");
    }

    @Override
    public Expr visitSpecialValue(SpecialValue node) {
        Expr value = call(node, node.kind().name().toLowerCase(Locale.ROOT));
        Integer precision = node.precision();
        return precision == null
                ? value
                : coercer.coerce(
                        value,
                        Objects.requireNonNull(BuiltinTypes.find(value.type().shortName(), List.of(precision))));
    }

    @Override
    public Expr visitUnaryExpression(UnaryExpression node) {
        return call(node, node.operator(), node.operand());
    }

    @Override
    public Expr visitBinaryExpression(BinaryExpression node) {
        List<Expression> operands = List.of(node.left(), node.right());
        List<Expr> bound = binder.bindOperands(operands);
        Expr stored = node.systemSchema() == null
                ? RoutineBinder.operator(context, node, node.operator(), operands, bound)
                : null;
        if (stored != null) {
            return stored;
        }
        ResolvedCall overload = context.resolve(node.operator(), bound);
        tree.record(node).call = overload;
        return withDomain(node, node.operator(), operands, call(overload, operands, bound));
    }

    @Override
    public Expr visitCast(Cast node) {
        if (node.type().builtinName().equals("record") && !node.type().array()) {
            return castToRecord(binder.bindOperand(node.operand()));
        }
        if (node.type().builtinName().equals("unknown")
                && !node.type().array()
                && (node.operand() instanceof org.tarndb.parser.ast.expression.Literal.NullLiteral
                        || node.operand() instanceof StringLiteral)) {
            return binder.bindOperand(node.operand()); // Printed definitions contain NULL::unknown.
        }
        ColumnDef declared = context.declare(node.type());
        DomainDef.Use domain = declared.domain();
        inferDomain(node.operand(), declared);
        Expr value;
        DomainDef.Use known;
        if (node.operand() instanceof ArrayConstructor array && declared.type().kind() == TypeKind.ARRAY) {
            known = context.isPartial() ? null : DomainBinder.elementsOf(domain);
            value = cast(array, declared.type(), known);
        } else {
            value = domain == null ? cast(node, declared.type()) : castToDomain(node, declared.type(), domain);
            known = tree.domainOf(node.operand());
        }
        if (domain != null && !domain.equals(known) && context.isPartial() && !(value instanceof Literal)) {
            throw StatementErrors.unsupported("a cast to a domain in a table's check constraint or index", node);
        }
        return tree.setDomain(node, domain, domain == null ? value : DomainBinder.check(value, known, domain, context));
    }

    /** Gives the domain of a cast to an untyped parameter that is its operand, or an element of its operand. */
    private void inferDomain(Expression operand, ColumnDef type) {
        DomainDef.Use domain = type.domain();
        if (domain != null && operand instanceof Parameter) {
            context.parameters().inferFrom(binder.bindOperand(operand), type);
        } else if (domain != null
                && operand instanceof ArrayConstructor array
                && type.type().kind() == TypeKind.ARRAY) {
            ColumnDef element =
                    type.withType(type.type().element()).withDomain(ExpressionDomains.element(domain, false));
            array.values().forEach(value -> inferDomain(value, value instanceof ArrayConstructor ? type : element));
        }
    }

    /** As in PostgreSQL, an untyped parameter or literal array of a domain is input, which is never truncated. */
    private Expr castToDomain(Cast node, SqlType type, DomainDef.Use domain) {
        TypeKind kind = type.baseType().kind();
        if (type.equals(type.unconstrained())
                || !(kind.isCharacter() || kind == TypeKind.BIT || kind == TypeKind.VARBIT)) {
            return cast(node, type);
        }
        Expr operand = binder.bindOperand(node.operand());
        return Coercer.isUnknown(operand)
                        && (operand instanceof ParameterRef || DomainBinder.elementsOf(domain) != null)
                ? NormalForm.foldCast(new CastExpr(coercer.coerce(operand, type.unconstrained()), type, true))
                : cast(operand, type);
    }

    private Expr castToRecord(Expr operand) {
        return operand.type().kind() == TypeKind.ROW ? operand : cast(operand, ResolvedCall.UNDEFINED_RECORD);
    }

    private Expr cast(Cast node, SqlType type) {
        Expr operand = binder.bindFor(node.operand(), type);
        if (node.operand() instanceof Collate
                && Collate.strip(node.operand()) instanceof StringLiteral literal
                && !type.kind().isCharacter()) {
            // COLLATE leaves a literal untyped.
            return cast(
                    binder.bindOperand(literal), Collation.of(operand.type()).passTo(type));
        }
        return cast(operand, type);
    }

    /**
     * Binds an array constructor by casting each element, which thus need not have a common type.
     *
     * @param domain the array of a domain against which the elements are checked, or null
     */
    private Expr cast(ArrayConstructor array, SqlType type, DomainDef.@Nullable Use domain) {
        List<Expr> items = new ArrayList<>();
        for (Expression value : array.values()) {
            items.add(
                    value instanceof ArrayConstructor inner
                            ? cast(inner, type, domain)
                            : binder.bindFor(value, type.element()));
        }
        boolean nested = items.stream().anyMatch(item -> item.type().kind() == TypeKind.ARRAY);
        DomainDef.Use required = ExpressionDomains.element(domain, nested);
        for (int i = 0; i < items.size(); i++) {
            Expression node = array.values().get(i);
            Expr item = cast(items.get(i), nested ? type : type.element());
            items.set(
                    i,
                    required == null || node instanceof ArrayConstructor
                            ? item
                            : DomainBinder.check(item, tree.domainOf(node), required, context));
        }
        return items.isEmpty() ? new Literal(type, List.of()) : cast(context.call("array", items), type);
    }

    private Expr cast(Expr value, SqlType type) {
        Expr operand = coercer.requireConstructor(value, type, Coercions.Context.EXPLICIT);
        if (operand instanceof RowValue row && row.type().isPseudoType() && type.compositeDef() != null) {
            tree.addConversion(row, type);
            List<Expr> fields = new ArrayList<>();
            type.fields().forEach(field -> fields.add(cast(row.children().get(fields.size()), field.type())));
            return DomainBinder.checkFields(new RowValue(fields, type), row.type(), context);
        }
        if (!Coercions.isAllowed(operand.type(), type, Coercions.Context.EXPLICIT)) {
            throw Casts.cannotCast(operand.type(), type);
        }
        return coercer.coerce(operand, Collation.of(operand.type()).passTo(type));
    }

    @Override
    public Expr visitCollate(Collate node) {
        Expr operand = binder.bind(node.operand());
        SqlType type = TypeNames.collate(
                operand.type(), context.collation(node.collation()).withExplicit(true));
        return tree.setDomain(node, tree.domainOf(node.operand()), coercer.coerce(operand, type));
    }

    @Override
    public Expr visitFunctionCall(FunctionCall node) {
        FunctionCall reduced = context.parameters().withoutVoid(node);
        if (reduced != node) {
            Expr call = visitFunctionCall(reduced);
            return tree.setDomain(node, tree.domainOf(reduced), call);
        }
        CallKind kind = binder.kindOf(node);
        if (kind != null) {
            tree.nonScalarCalls++;
            List<Expression> arguments = new ArrayList<>(node.arguments());
            for (var key : node.withinGroup()) {
                arguments.add(key.expression());
            }
            return withDomain(node, context.functionName(node), arguments, binder.nonScalarCall(node, kind));
        }
        String name = context.functionName(node);
        if (name.equals("merge_action") && node.arguments().isEmpty()) {
            return binder.mergeAction(node);
        }
        return namesType(node)
                ? binder.bindingOnce(() -> castOrCall(name, node, asCast(node)))
                : castOrCall(name, node, null);
    }

    private Expr castOrCall(String name, FunctionCall node, @Nullable Cast cast) {
        if (cast != null) {
            CallKind.rejectAggregateClauses(node);
            tree.of(node).expansion = List.of(cast);
            Expr value = binder.bindOperand(cast);
            return tree.setDomain(node, tree.domainOf(cast), value);
        }
        boolean isCoalesce = name.equals("coalesce") && !node.arguments().isEmpty();
        Expr result = isCoalesce ? coalesce(node) : scalarCall(name, node);
        CallKind.rejectAggregateClauses(node);
        return isCoalesce ? result : withDomain(node, name, node.arguments(), result);
    }

    /** Returns whether a call of one argument has the name of a domain or an enum. */
    private boolean namesType(FunctionCall node) {
        if (node.arguments().size() != 1
                || node.arguments().get(0) instanceof NamedArgument
                || context.isStoredSql()
                || node.name().signature() != null
                || BuiltinFunctions.REGISTRY.contains(node.name().last().text())) {
            return false;
        }
        SchemaObject named = context.names().find(node.name());
        return named instanceof DomainDef || named instanceof TypeDef;
    }

    /**
     * Returns the cast for a call that names a type, or null. As in PostgreSQL, the conversion must need no function,
     * and only a routine with the exact parameter type takes precedence.
     */
    private @Nullable Cast asCast(FunctionCall node) {
        Expression argument = node.arguments().get(0);
        TypeName type = new TypeName(node.name(), List.of(), null, false, node.position());
        SqlType to = context.declare(type).type().unconstrained();
        SqlType from = binder.bindOperand(argument).type().unconstrained();
        long given = ParameterTypes.declaration(from)
                .withDomain(tree.domainOf(argument))
                .typeOid();
        boolean isExact = Routines.visible(context.names(), node.name()).stream()
                .map(RoutineDef::inputs)
                .anyMatch(inputs -> !inputs.isEmpty()
                        && inputs.get(0).typeOid() == given
                        && (inputs.size() == 1 || inputs.get(1).value().expression() != null));
        boolean converts =
                from.equals(to) || from.kind() == TypeKind.UNKNOWN || !Coercions.isConvertedByFunction(from, to);
        boolean printsRow = from.kind() == TypeKind.ROW && to.kind().isCharacter();
        return converts && !printsRow && !isExact ? new Cast(argument, type, node.position()) : null;
    }

    private Expr scalarCall(String function, FunctionCall node) {
        RoutineBinder stored = RoutineBinder.of(context, node);
        List<Expression> arguments = new ArrayList<>(RoutineBinder.values(node));
        if (stored == null
                && UNIT_FIRST.contains(function)
                && !arguments.isEmpty()
                && arguments.get(0) instanceof ColumnReference unit) {
            arguments.set(0, new StringLiteral(unit.name().toString(), unit.position()));
        }
        List<Expr> bound = binder.bindOperands(arguments);
        RoutineBinder.Bound routine = stored == null ? null : stored.bind(bound, false);
        if (stored != null && routine != null) {
            return stored.toExpr(routine);
        }
        List<String> names = new ArrayList<>();
        for (Expression argument : node.arguments()) {
            if (argument instanceof NamedArgument named) {
                if (named.name() == null || named.variadic()) {
                    return spreadCall(node.name(), bound, named);
                }
                names.add(named.name().text());
            }
        }
        DomainDef.Use domain =
                function.equals("pg_typeof") && bound.size() == 1 ? tree.domainOf(arguments.get(0)) : null;
        if (domain != null) {
            return new Let(bound.get(0), Call.of("regtype", new Literal(SqlType.BIGINT, domain.oid())));
        }
        if (bound.size() == 1 && bound.get(0).type().kind() == TypeKind.ROW && names.isEmpty()) {
            QualifiedName relation = binder.relationOf(arguments.get(0), bound.get(0));

            // f(row) is another notation for (row).f, unless a function matches.
            OutputColumn field = RowScope.find(
                    relation == null ? OutputColumn.fieldsOf(bound.get(0)) : binder.columnsOf(relation, node),
                    node.name().last());
            if (field != null && node.name().isSimple() && !exists(node.name(), bound)) {
                if (relation != null) {
                    tree.addColumns(node, relation, List.of(field));
                    return field.expr();
                }
                tree.addField(bound.get(0).type(), node.name().last());
                tree.of(node).expansion =
                        List.of(new FieldSelection(arguments.get(0), node.name().last(), node.position()));
                return field.expr();
            }
            if (relation != null && node.name().isSimple() && !exists(node.name(), bound)) {
                RowScope.rejectSystemColumn(node.name());
            }
        }
        if ((bound.size() == 2 || bound.size() == 3)
                && TYPE_MODIFIER_FUNCTIONS.contains(function)
                && !exists(node.name(), bound)) {
            throw StatementErrors.unsupported(
                    "function " + function + " with a type modifier or another extra argument", node);
        }
        SqlType target = bound.size() == 1 && names.isEmpty() ? castTarget(function) : null;
        if (target != null && context.parameters().awaitsType(bound.get(0))) {
            return cast(coercer.coerce(bound.get(0), castSource(target)), target);
        }
        if (target != null
                && bound.get(0).type().kind() != TypeKind.ROW
                && Casts.exists(bound.get(0).type(), target)) {
            if (target.kind() == TypeKind.OID_ALIAS
                    && bound.get(0).type().kind().isCharacter()) {
                tree.record(arguments.get(0)).target = ParameterTypes.declaration(SqlType.TEXT);
            }
            return cast(bound.get(0), target);
        }
        if (target != null && !exists(node.name(), bound)) {
            // A cast function also accepts the types that convert to its parameter implicitly.
            SqlType source = PgSignatures.castParameter(function, bound.get(0).type());
            tree.record(arguments.get(0)).target = ParameterTypes.declaration(source);
            return cast(coercer.coerce(bound.get(0), source), target);
        }
        if (function.equals("nullif") && mixesSystemStrings(Exprs.types(bound))) {
            List<Expr> texts = coercer.coerce(bound, List.of(SqlType.TEXT, SqlType.TEXT));
            Expr result = context.call(function, texts);
            return bound.get(0).type().equals(SqlType.NAME) ? coercer.coerce(result, SqlType.NAME) : result;
        }
        ResolvedCall overload = context.resolve(node.name(), bound, names);
        if (!bound.isEmpty()
                && context.parameters().awaitsType(bound.get(0))
                && OidAlias.REGCLASS.type().equals(overload.nameType(0))) {
            // A repetition of the call must be an equal expression, although its parameter then has a type.
            bound.set(0, coercer.coerce(bound.get(0), OidAlias.REGCLASS.type()));
            overload = context.resolve(node.name(), bound, names);
        }
        Expr call = call(overload, arguments, bound);
        return function.equals("nullif") ? adjustNullIf(call, bound) : call;
    }

    private boolean exists(QualifiedName function, List<Expr> arguments) {
        try {
            context.resolve(function, arguments, List.of());
            return true;
        } catch (TarnException e) {
            if (e.code() == ErrorCode.AMBIGUOUS_FUNCTION) {
                throw e;
            }
            return false;
        }
    }

    /** Binds the call of a built-in function whose last argument is marked VARIADIC. */
    private Expr spreadCall(QualifiedName function, List<Expr> bound, NamedArgument last) {
        SqlType array = bound.get(bound.size() - 1).type();
        if (array.kind() != TypeKind.ARRAY) {
            throw errorAt(last, ErrorCode.DATATYPE_MISMATCH, "VARIADIC argument must be an array");
        }
        List<Expr> elements = new ArrayList<>(bound);
        elements.set(bound.size() - 1, Literal.ofNull(array.element()));
        ResolvedCall call = last.name() != null
                        || Set.of("greatest", "least").contains(function.last().text())
                ? null
                : context.resolve(function, elements, List.of()).withSpreadArray();
        if (call == null) {
            throw StatementErrors.unsupported("VARIADIC in a call of this function", last);
        }
        return context.call(call, bound);
    }

    /** Returns whether a {@code name} or {@code "char"} meets another string type, with which it compares as text. */
    private static boolean mixesSystemStrings(List<SqlType> types) {
        return types.size() == 2
                && !types.get(0).equals(types.get(1))
                && types.stream().allMatch(type -> type.kind().isCharacter() || ExtensionType.isString(type))
                && types.stream().anyMatch(type -> type.kind().isCharacter() && !Coercions.isGeneralString(type));
    }

    /** Gives NULLIF the type that its first argument has as an operand of PostgreSQL's equality operator. */
    private Expr adjustNullIf(Expr call, List<Expr> arguments) {
        SqlType first = arguments.get(0).type();
        if (call.type().kind() == TypeKind.REAL
                && arguments.stream()
                        .map(argument -> argument.type().kind())
                        .anyMatch(kind -> kind.isInteger() || kind == TypeKind.DECIMAL)) {
            // An exact number is compared with a real in double precision.
            List<Expr> widened = arguments.stream()
                    .<Expr>map(argument -> new CastExpr(argument, SqlType.DOUBLE))
                    .toList();
            call = context.call(context.resolve("nullif", widened), widened);
        }
        TypeKind common = call.type().kind();
        if (common == TypeKind.VARCHAR) {
            return coercer.coerce(call, Collation.of(call.type()).passTo(SqlType.TEXT));
        }
        boolean comparable =
                common.isInteger() || common.isDateTime() || first.kind().isApproximate();
        return comparable && first.kind() != common && first.kind() != TypeKind.UNKNOWN
                ? new CastExpr(call, first)
                : call;
    }

    /** Returns the type of a cast that is written as a call, such as {@code date(x)}, or null for any other name. */
    private static @Nullable SqlType castTarget(String function) {
        SqlType type = BuiltinTypes.names().contains(function) || function.equals("regclass")
                ? BuiltinTypes.find(function, List.of())
                : null;
        return type != null && type.shortName().equals(function) ? type : null;
    }

    /** Returns the type of an untyped parameter in a call such as {@code date($1)}, which must match a cast function. */
    private static SqlType castSource(SqlType target) {
        if (target instanceof RangeType range && range.equals(range.multirangeType())) {
            return range.rangeType();
        }
        return target.kind().isCharacter() ? target : PgSignatures.castParameter(target.shortName(), SqlType.UNKNOWN);
    }

    private Expr coalesce(FunctionCall node) {
        List<Expr> operands = new ArrayList<>();
        for (Expression argument : node.arguments()) {
            operands.add(binder.bindConditional(argument, "COALESCE"));
        }
        tree.setDomain(node, DomainBinder.unify(operands, binder.domainsOf(node.arguments()), context));
        List<Expr> unified = coercer.unify("COALESCE", operands);
        return new Coalesce(unified, unified.get(0).type());
    }

    @Override
    public Expr visitCaseExpression(CaseExpression node) {
        if (node.operand() == null) {
            return bindCase(node, null);
        }
        Expr operand = coercer.resolve(binder.bindConditional(node.operand(), "CASE"));
        return ComparisonBinder.reuse(operand, value -> bindCase(node, value));
    }

    private Expr bindCase(CaseExpression node, @Nullable Expr operand) {
        List<Expr> conditions = new ArrayList<>();
        List<Expr> results = new ArrayList<>();
        for (CaseExpression.WhenClause branch : node.branches()) {
            Expr when = binder.bindConditional(branch.when(), "CASE");
            conditions.add(
                    operand == null
                            ? coercer.require(when, SqlType.BOOLEAN, "CASE/WHEN", branch.when())
                            : context.call(
                                    "=",
                                    comparisons.withDomain(
                                            List.of(Objects.requireNonNull(node.operand()), branch.when()),
                                            List.of(operand, when))));
            results.add(binder.bindConditional(branch.then(), "CASE"));
        }
        // PostgreSQL considers the type of ELSE first.
        results.add(
                0,
                node.otherwise() == null
                        ? Literal.ofNull(SqlType.UNKNOWN)
                        : binder.bindConditional(node.otherwise(), "CASE"));
        List<DomainDef.@Nullable Use> alternatives = new ArrayList<>();
        alternatives.add(node.otherwise() == null ? null : tree.domainOf(node.otherwise()));
        node.branches().forEach(branch -> alternatives.add(tree.domainOf(branch.then())));
        DomainDef.Use domain = DomainBinder.unify(results, alternatives, context);
        List<Expr> unified = coercer.unify("CASE", results);
        List<Case.When> branches = IntStream.range(0, conditions.size())
                .mapToObj(i -> new Case.When(conditions.get(i), unified.get(i + 1)))
                .toList();
        return tree.setDomain(
                node, domain, new Case(branches, unified.get(0), unified.get(0).type()));
    }

    @Override
    public Expr visitLogicalExpression(LogicalExpression node) {
        List<Expr> operands = new ArrayList<>();
        addOperands(node, operands);
        return node.operator() == LogicalOperator.AND ? Logical.and(operands) : Logical.or(operands);
    }

    private void addOperands(LogicalExpression node, List<Expr> operands) {
        for (Expression operand : node.operands()) {
            if (operand instanceof LogicalExpression nested && nested.operator() == node.operator()) {
                addOperands(nested, operands);
            } else {
                operands.add(condition(operand, node.operator().name()));
            }
        }
    }

    @Override
    public Expr visitNot(Not node) {
        return Exprs.not(condition(node.operand(), "NOT"));
    }

    @Override
    public Expr visitIsTruth(IsTruth node) {
        Intrinsic test = switch (node.value()) {
            case TRUE -> Intrinsic.IS_TRUE;
            case FALSE -> Intrinsic.IS_FALSE;
            case UNKNOWN -> Intrinsic.IS_NULL;
        };
        return negateIf(
                node.negated(), Call.of(test, SqlType.BOOLEAN, condition(node.operand(), "IS " + node.value())));
    }

    @Override
    public Expr visitIsNull(IsNull node) {
        Expr operand = binder.bindOperand(node.operand());
        context.parameters().requireType(operand);
        operand = context.coercer().resolve(operand);
        Intrinsic test = node.negated() ? Intrinsic.IS_NOT_NULL : Intrinsic.IS_NULL;
        if (operand.type().kind() != TypeKind.ROW) {
            return Call.of(test, SqlType.BOOLEAN, operand);
        }
        // A row is tested field by field, so its two tests are not opposites.
        return ComparisonBinder.reuse(
                operand,
                row -> row.type().fields().isEmpty() && node.negated()
                        ? Call.of(test, SqlType.BOOLEAN, row)
                        : Logical.and(RowField.all(row).stream()
                                .map(field -> Call.of(test, SqlType.BOOLEAN, field))
                                .toList()));
    }

    @Override
    public Expr visitJsonExpression(JsonExpression node) {
        return new JsonBinder(binder, context).bind(node);
    }

    @Override
    public Expr visitLike(Like node) {
        Expr operand = binder.bindOperand(node.operand());
        Expr pattern = node.escape() == null
                ? binder.bindOperand(node.pattern())
                : call(node, "like_escape", node.pattern(), node.escape());
        List<Expr> operands = List.of(operand, pattern);
        String symbol = node.ignoreCase() ? "~~*" : "~~";
        Expr stored = RoutineBinder.operator(
                context,
                node,
                node.negated() ? "!" + symbol : symbol,
                List.of(node.operand(), node.pattern()),
                operands);
        if (stored != null) {
            return stored;
        }
        ResolvedCall overload = context.resolve(symbol, operands);
        tree.addOperator(
                node,
                overload,
                node.escape() == null ? List.of(node.operand(), node.pattern()) : List.of(node.operand()),
                Exprs.types(operands));
        return negateIf(node.negated(), context.call(overload, operands));
    }

    @Override
    public Expr visitComparison(Comparison node) {
        return comparisons.compare(node.operator().symbol(), node.left(), node.right());
    }

    @Override
    public Expr visitIsDistinctFrom(IsDistinctFrom node) {
        return negateIf(!node.negated(), comparisons.notDistinct(node.left(), node.right()));
    }

    @Override
    public Expr visitBetween(Between node) {
        return negateIf(node.negated(), comparisons.between(node));
    }

    @Override
    public Expr visitInList(InList node) {
        return negateIf(node.negated(), comparisons.in(node));
    }

    @Override
    public Expr visitInQuery(InQuery node) {
        return negateIf(node.negated(), comparisons.quantified("=", node.operand(), Quantifier.ANY, node.query()));
    }

    @Override
    public Expr visitQuantifiedComparison(QuantifiedComparison node) {
        return comparisons.quantified(node.operator(), node.left(), node.quantifier(), node.query());
    }

    @Override
    public Expr visitArrayComparison(ArrayComparison node) {
        return comparisons.quantified(node);
    }

    @Override
    public Expr visitExists(Exists node) {
        return binder.subquery(node.query()).exists();
    }

    @Override
    public Expr visitScalarSubquery(ScalarSubquery node) {
        Scope.BoundSubquery subquery = binder.singleColumnSubquery(node.query(), node);
        return tree.setDomain(node, subquery.columns().get(0).domain(), subquery.scalar());
    }

    @Override
    public Expr visitArraySubquery(ArraySubquery node) {
        Scope.BoundSubquery subquery = binder.singleColumnSubquery(node.query(), node);
        rejectArrayDomain(subquery.columns().get(0).domain(), node);
        return tree.setDomain(
                node, ExpressionDomains.element(subquery.columns().get(0).domain(), true), subquery.array());
    }

    @Override
    public Expr visitArrayConstructor(ArrayConstructor node) {
        if (node.values().isEmpty()) {
            throw errorAt(node, ErrorCode.INDETERMINATE_DATATYPE, "cannot determine type of empty array")
                    .withHint("Cast it to the desired type, as in ARRAY[]::integer[].");
        }
        List<Expr> items = binder.bindOperands(node.values());
        DomainDef.Use domain = DomainBinder.unify(items, binder.domainsOf(node.values()), context);
        Expr array = context.call("array", coercer.unify("ARRAY", items));
        rejectArrayDomain(domain, node);
        return tree.setDomain(node, ExpressionDomains.element(domain, true), array);
    }

    /** Rejects items that PostgreSQL would keep as elements of their own, instead of adding a dimension. */
    private static void rejectArrayDomain(DomainDef.@Nullable Use domain, Expression node) {
        if (domain != null && domain.definition().value().type().kind() == TypeKind.ARRAY) {
            throw StatementErrors.unsupported("an array of a domain over an array type", node);
        }
    }

    @Override
    public Expr visitSubscript(Subscript node) {
        return subscripts(node);
    }

    @Override
    public Expr visitSlice(Slice node) {
        return subscripts(node);
    }

    /** Binds adjacent subscripts and slices, which select one dimension each. */
    private Expr subscripts(Expression last) {
        List<Expression> steps = Subscript.chain(last);
        Expression base = Subscript.operandOf(steps.get(0));
        Expr operand = subscripted(base);
        boolean sliced = steps.stream().anyMatch(Slice.class::isInstance);
        if (operand.type().kind() != TypeKind.ARRAY) {
            if (sliced) {
                throw errorAt(last, ErrorCode.DATATYPE_MISMATCH, "cannot slice type " + operand.type());
            }
            for (Expression step : steps) {
                operand = context.call("[]", List.of(operand, binder.bindOperand(((Subscript) step).index())));
            }
            return operand;
        }
        ArrayShape.checkDimensions(steps.size());
        List<Expr> operands = new ArrayList<>(List.of(operand));
        for (Expression step : steps) {
            if (step instanceof Slice slice) {
                operands.add(index(slice.lower(), Integer.MIN_VALUE));
                operands.add(index(slice.upper(), Integer.MAX_VALUE));
            } else {
                if (sliced) {
                    operands.add(index(null, 1)); // Beside a slice, [n] means [1:n].
                }
                operands.add(index(((Subscript) step).index(), 0));
            }
        }
        String function = sliced ? "[:]" : "[]";
        ResolvedCall call = context.resolve(function, operands);
        if (TypeOids.modifier(operand.type()) >= 0) {
            call = call.withResultType(sliced ? operand.type() : operand.type().element());
        }
        return withDomain(last, function, List.of(base), context.call(call, operands));
    }

    private Expr subscripted(Expression node) {
        Expr operand = binder.bind(node);
        if (operand.type().equals(SqlType.NAME)) {
            return Call.of("_pg_name_bytes", operand);
        }
        if ((operand.type().kind() != TypeKind.ARRAY || operand.type().equals(SystemType.ANYARRAY))
                && operand.type().kind() != TypeKind.JSONB
                && !ColumnPart.hasSubscripts(operand.type(), "[]")) {
            throw errorAt(node, ErrorCode.DATATYPE_MISMATCH, "cannot subscript type " + operand.type());
        }
        return operand;
    }

    private Expr index(@Nullable Expression node, long defaultValue) {
        return node == null
                ? new Literal(SqlType.INTEGER, defaultValue)
                : coercer.require(binder.bindOperand(node), SqlType.INTEGER, "array subscript", node);
    }

    @Override
    public Expr visitRowConstructor(RowConstructor node) {
        List<OutputColumn> fields = new ArrayList<>();
        for (OutputColumn value : binder.values(node)) {
            coercer.addField(value.expr());
            fields.add(value.map(coercer::resolveField).withLabel("f" + (fields.size() + 1)));
        }
        return tree.share(node, RowScope.rowOf(fields));
    }

    @Override
    public Expr visitFieldSelection(FieldSelection node) {
        if (node.field() == null) {
            throw StatementErrors.unsupported("expanding a row outside a select list", node);
        }
        return reference(node, binder.fields(node).get(0));
    }

    @Override
    public Expr visitNamedArgument(NamedArgument node) {
        throw StatementErrors.unsupported("a named argument of this function", node);
    }
}

package org.tarndb.planner.deparse;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.QualifiedName.RoutineId;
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
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.LogicalExpression;
import org.tarndb.parser.ast.expression.NamedArgument;
import org.tarndb.parser.ast.expression.Not;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.QuantifiedComparison;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.expression.ScalarSubquery;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.SpecialValue;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.expression.UnaryExpression;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.expression.WindowFrame;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.print.JsonPrinter;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionDomains;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.ResolvedTree;
import org.tarndb.planner.analyzer.RoutineBinder;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.ComparisonType;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.planner.function.builtin.OidCasts;
import org.tarndb.planner.function.builtin.PgSignatures;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The printer of expressions. It converts each node to the operation that PostgreSQL would store: IN becomes a
 * comparison with an array, BETWEEN becomes two comparisons, and operands get the casts that the binder has
 * recorded.
 */
final class ExpressionDeparser implements ExpressionVisitor<ExpressionDeparser.Term> {
    private static final ColumnDef BOOLEAN = of(SqlType.BOOLEAN);
    private static final ColumnDef TEXT = of(SqlType.TEXT);
    private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

    /** The classes of operations that decide where parentheses go. */
    enum Form {
        CONSTANT,
        CALL,
        SIMPLE,

        ADDITIVE,
        MULTIPLICATIVE,
        /** Another operator, a test or a subquery. */
        PREDICATE,
        AND,
        OR,
        NOT,
        OTHER
    }

    /**
     * An operation. It is printed later than it is built, because indentation depends on the place.
     *
     * @param literal the text of a constant, or null
     * @param inner the operand of COLLATE, or of an implicit cast that another cast hides; otherwise null
     * @param collation the name in COLLATE, or null
     */
    record Term(
            Form form,
            ColumnDef type,
            @Nullable String literal,
            Runnable printer,
            @Nullable Term inner,
            @Nullable String collation) {
        Term(Form form, ColumnDef type, Runnable printer) {
            this(form, type, null, printer, null, null);
        }

        /** Returns the term for a place that does not show implicit casts. */
        Term withHiddenCast() {
            return inner == null || collation != null ? this : new Term(form, type, inner.printer);
        }

        SqlType base() {
            return type.type();
        }

        boolean isUnknown() {
            return base().kind() == TypeKind.UNKNOWN;
        }
    }

    private final Deparser deparser;
    private final PgNames names;
    private final BindContext context;
    private final ResolvedTree tree;
    private final QueryDeparser out;

    ExpressionDeparser(Deparser deparser, BindContext context, QueryDeparser out) {
        this.deparser = deparser;
        this.names = deparser.names();
        this.context = context;
        this.tree = context.tree();
        this.out = out;
    }

    static ColumnDef of(SqlType type) {
        return new ColumnDef("", type, true, null);
    }

    /** Returns the printer of a value that the binder has assigned to a column or used as a subscript. */
    Runnable assigned(Expression node) {
        ColumnDef target = tree.of(node).target;
        return assigned(node, target == null ? null : of(target.type()));
    }

    /** Returns the printer of a value whose conversion to the target is not shown, except for an untyped literal. */
    Runnable assigned(Expression node, @Nullable ColumnDef target) {
        if (node instanceof RowConstructor row
                && target != null
                && target.type().compositeDef() != null) {
            return () -> list("ROW(", fields(row, target.type()), ")");
        }
        Term term = term(node);
        if (term.isUnknown() && term.form == Form.CONSTANT) {
            ColumnDef array = target == null ? null : ExpressionDomains.commonArray(List.of(target));
            return convert(term, array != null ? array : target == null ? TEXT : of(target.type())).printer;
        }
        if (target == null
                || target.type().isPseudoType()
                || term.type.typeOid() == target.typeOid() && modifier(target) < 0) {
            return term.printer;
        }
        Term converted = hiddenCast(term, of(target.type().unconstrained()));
        return (TypeOids.modifier(target.type()) < 0 ? converted : hiddenCast(converted, of(target.type()))).printer;
    }

    /** Adds a cast that appears only as the parentheses around its operand in the pretty form. */
    private Term hiddenCast(Term operand, ColumnDef type) {
        boolean needed = operand.type.typeOid() != type.typeOid()
                || (modifier(type) >= 0 && modifier(type) != modifier(operand.type));
        return needed && operand.collation == null
                ? new Term(cast(operand, type).form, type, () -> operand(operand, Form.OTHER, false))
                : operand;
    }

    /** Returns the printer of a value that is converted only if it is an untyped literal. */
    Runnable typed(Expression node, @Nullable ColumnDef target) {
        return assigned(node, term(node).isUnknown() || node instanceof RowConstructor ? target : null);
    }

    /** Returns the printer of an item of a list, in which a whole row needs a cast to remain one value. */
    Runnable selected(Expression node, Runnable printer) {
        return isWholeRow(node) ? single(node).printer : printer;
    }

    /** Returns whether the count of a LIMIT is a null constant that needs no conversion. */
    boolean isUnlimited(Expression count) {
        Term term = term(count);
        return term.form == Form.CONSTANT
                && term.literal == null
                && (term.isUnknown() || term.base().equals(SqlType.BIGINT));
    }

    private boolean isWholeRow(Expression node) {
        return node instanceof Cast cast
                ? isWholeRow(cast.operand()) && typeOf(cast).equals(typeOf(cast.operand()))
                : out.isWholeRow(node);
    }

    /** Returns a term for a list in which a whole row would be expanded unless it has a cast. */
    private Term single(Expression node) {
        return isWholeRow(node) ? labeled(term(node)) : term(node);
    }

    private List<Term> fields(RowConstructor row, SqlType type) {
        return IntStream.range(0, row.values().size())
                .mapToObj(i -> {
                    Expression value = row.values().get(i);
                    ColumnDef field = ColumnDef.of(type.fields().get(i));
                    return value instanceof Literal.NullLiteral newer && newer.added()
                            ? make(Form.SIMPLE, value, () -> out.add("NULL"))
                            : explicit(implicitRow(value, single(value), field.type()), field);
                })
                .toList();
    }

    /** Converts a row constructor to a composite type by converting its fields. Returns any other term unchanged. */
    private Term implicitRow(Expression node, Term term, SqlType type) {
        return type.compositeDef() != null && out.asConstructor(node) instanceof RowConstructor row
                ? new Term(Form.SIMPLE, of(type), () -> list("ROW(", fields(row, type), ")"))
                : term;
    }

    /** Prints the call of a FROM item. An expression that is not written like a call needs CAST. */
    void tableFunction(TableFunction item) {
        Term term = resolve(term(item.value()));
        if (item.expression() instanceof Cast) {
            out.add("CAST(").add(term.printer).add(" AS " + typeName(term.type) + ")");
        } else {
            out.add(term.printer);
        }
    }

    /** Prints a key of ON CONFLICT. */
    void indexKey(Expression node) {
        if (node instanceof Collate collate) {
            indexKey(collate.operand());
            out.add(" COLLATE " + names.print(context.names().requireCollation(collate.collation())));
            return;
        }
        boolean bare = node instanceof ColumnReference || (node instanceof FunctionCall call && call.syntax() == null);
        out.parenthesizeIf(!bare, term(node).printer);
    }

    /** Prints a key of ORDER BY, DISTINCT ON or PARTITION BY, where an output could hide a column. */
    void sortKey(Expression written) {
        Expression node = out.joins.shown(written);
        if (out.isColumn(node)) {
            out.add(out.sortColumn(node));
        } else {
            key(node);
        }
    }

    /** Prints a key of GROUP BY. */
    void key(Expression node) {
        key(node, term(node));
    }

    private void key(Expression node, Term term) {
        if (term.form == Form.CONSTANT && !term.isUnknown()) {
            out.add(constantText(term.literal, term.base()) + "::" + typeName(term.type));
        } else if ((out.isColumn(node) && term.type.equals(typeOf(node)))
                || term.form == Form.CONSTANT
                || !(out.pretty || term.form == Form.CALL)) {
            out.add(resolve(term).printer);
        } else {
            out.add("(").add(term.printer).add(")");
        }
    }

    /** Prints an item of ORDER BY, whose key is {@code converted} unless that is null. */
    void sortItem(SortItem item, @Nullable Term converted) {
        if (converted == null) {
            sortKey(item.expression());
        } else {
            key(item.expression(), converted);
        }
        direction(item);
    }

    void direction(SortItem item) {
        SortItem.NullOrder unusual = item.descending() ? SortItem.NullOrder.LAST : SortItem.NullOrder.FIRST;
        out.addIf(item.descending(), " DESC").addIf(item.nullOrder() == unusual, " NULLS " + unusual);
    }

    Runnable frameOffset(WindowFrame.Unit unit, Expression offset, List<SortItem> order) {
        if (unit != WindowFrame.Unit.RANGE) {
            return assigned(offset, of(SqlType.BIGINT));
        }
        SqlType key = order.isEmpty()
                ? SqlType.UNKNOWN
                : term(order.get(0).expression()).base();
        return key.kind().isInteger() ? typed(offset, of(key)) : resolve(term(offset)).printer;
    }

    // Types and casts

    Term term(Expression node) {
        return out.joins.shown(node).accept(this);
    }

    private List<Term> terms(List<Expression> nodes) {
        return nodes.stream().map(this::term).toList();
    }

    private ColumnDef typeOf(Expression node) {
        Expr bound = tree.of(node).value;
        return of(bound == null ? SqlType.UNKNOWN : bound.type()).withDomain(tree.domainOf(node));
    }

    private Term make(Form form, Expression node, Runnable printer) {
        return new Term(form, typeOf(node), printer);
    }

    private static Term test(Form form, Runnable printer) {
        return new Term(form, BOOLEAN, printer);
    }

    private static long modifier(ColumnDef type) {
        return type.domain() == null ? TypeOids.modifier(type.type()) : -1;
    }

    static boolean isSameType(ColumnDef a, ColumnDef b) {
        return a.typeOid() == b.typeOid() && modifier(a) == modifier(b);
    }

    String typeName(ColumnDef type) {
        return names.printType(Objects.requireNonNull(names.objects().type(type.typeOid())), modifier(type));
    }

    /** Returns the type of a literal that is converted to a type. Only an interval is read with its modifiers. */
    private static SqlType literalType(SqlType type) {
        return type.kind() == TypeKind.INTERVAL ? type : ParameterTypes.withoutModifiers(type);
    }

    private Term constant(@Nullable String text, SqlType type) {
        Runnable printer = () -> {
            String sql = constantText(text, type);
            boolean implied = text != null && (type.kind() == TypeKind.UNKNOWN || !sql.startsWith("'"));
            out.add(sql + (implied ? "" : "::" + typeName(of(type))));
        };
        return new Term(Form.CONSTANT, of(type), text, printer, null, null);
    }

    /** Returns a constant that is read as one type, and shown with a cast to another. */
    private Term castConstant(Form form, @Nullable String text, SqlType base, ColumnDef type) {
        return new Term(form, type, () -> out.add(constantText(text, base) + "::" + typeName(type)));
    }

    String constantText(@Nullable String text, SqlType type) {
        if (text == null) {
            return "NULL";
        }
        if (type.baseType().kind() == TypeKind.OID_ALIAS) {
            OidCasts casts = new OidCasts(
                    OidAlias.of(type.baseType()),
                    new PgNames(names.objects(), context.names().path()));
            UnaryOperator<String> print = name -> casts.tryFind(name).isEmpty() ? name : casts.translate(name, names);
            return SqlPrinter.quoteLiteral(
                    type.kind() == TypeKind.ARRAY ? OidCasts.mapElements(text, print) : print.apply(text));
        }
        if (type.isPseudoType() && !(type instanceof SystemType)) {
            return SqlPrinter.quoteLiteral(text);
        }
        // Normalizing drops the letters of a POSIX zone, because UTC and GMT have their usual meaning in stored SQL.
        Object value = type.parse(text, deparser.zone().normalized());
        String printed =
                value instanceof Boolean ? value.toString() : type.format(value, deparser.zone(), deparser.style());
        if (RegconfigType.UNACCENT.equals(value)) {
            // PostgreSQL finds this dictionary only in the schema of the extension with the same name.
            ExtensionDef extension = names.objects().catalog().extension(RegconfigType.UNACCENT.name());
            printed = (extension == null ? "" : names.prefix(extension.name().schema())) + printed;
        }
        boolean bare = switch (type.kind()) {
            case BOOLEAN -> true;
            case INTEGER -> !printed.startsWith("-");
            case DECIMAL -> printed.matches("\\d+\\.\\d+");
            default -> false;
        };
        return bare ? printed : SqlPrinter.quoteLiteral(printed);
    }

    /** Gives an untyped literal the type that the analyzer chose for it. */
    private Term resolve(Term term) {
        SqlType type = term.literal == null ? null : tree.literal(term.literal).literalType;
        return term.isUnknown() ? convert(term, type == null ? SqlType.TEXT : type) : term;
    }

    /** Adds an implicit cast, which ignores modifiers. */
    Term convert(Term term, SqlType type) {
        return convert(term, of(ParameterTypes.withoutModifiers(type)));
    }

    /** Adds an implicit cast to a type that may be a domain. */
    Term toParameter(Term term, ColumnDef type) {
        return type.domain() == null ? convert(term, type.type()) : convert(term, type);
    }

    private Term convert(Term term, ColumnDef type) {
        if (term.isUnknown()) {
            if (term.form != Form.CONSTANT) {
                return term;
            }
            ColumnDef array = type.scalarDomain() == null ? null : ExpressionDomains.commonArray(List.of(type));
            Term typed = array != null ? convert(term, array) : constant(term.literal, literalType(type.type()));
            return type.domain() == null
                    ? typed
                    : type.domain().array()
                            ? castConstant(Form.SIMPLE, term.literal, type.type(), type)
                            : cast(typed, type);
        }
        return term.type.typeOid() == type.typeOid()
                        || type.type().kind() == TypeKind.UNKNOWN
                        || (type.type().kind() == TypeKind.ROW && type.type().isPseudoType())
                ? term
                : cast(term, type);
    }

    private Term cast(Term operand, ColumnDef type) {
        // The cast moves below COLLATE, unless the result would be a collation on a type that Tarn cannot collate.
        if (operand.collation != null && !ExtensionType.isString(type.type().baseType())) {
            Term value = operand;
            while (value.collation != null) {
                value = Objects.requireNonNull(value.inner);
            }
            Term converted =
                    explicit(value.literal == null || type.type().kind().isCharacter() ? value : resolve(value), type);
            return collate(converted, operand.collation);
        }
        if (operand.form == Form.CONSTANT && operand.type.typeOid() == type.typeOid() && modifier(operand.type) < 0) {
            return castConstant(Form.CALL, operand.literal, operand.base(), type);
        }
        // A cast that calls no function is as simple as its operand.
        boolean relabels = type.domain() != null
                || (modifier(type) < 0
                        && operand.type.domain() != null
                        && operand.base().kind() == type.type().kind())
                || type.type().kind() == TypeKind.ARRAY
                || (modifier(type) < 0 && !Coercions.isConvertedByFunction(operand.base(), type.type()));
        Form form = !relabels ? Form.CALL : isSimple(operand, Form.OTHER, false) ? Form.SIMPLE : Form.OTHER;
        return new Term(
                form,
                type,
                () -> out.strict(() -> operand(operand.withHiddenCast(), Form.OTHER, false))
                        .add("::" + typeName(type)));
    }

    /** Returns an argument or operand with the conversion that the binder has recorded. */
    private Term converted(Expression node, Term term) {
        ColumnDef target = tree.of(node instanceof NamedArgument named ? named.value() : node).target;
        return target == null ? resolve(term) : toParameter(term, target);
    }

    private Term converted(Expression node) {
        return converted(node, term(node));
    }

    /** Converts the alternatives of a construct, such as CASE, to its type. */
    private List<Term> unify(List<Term> terms, ColumnDef type) {
        // An array of vectors has no type of its own in Tarn.
        List<ColumnDef> typed = terms.stream()
                .filter(term -> !term.isUnknown())
                .map(Term::type)
                .distinct()
                .toList();
        ColumnDef common = typed.size() == 1
                        && typed.get(0).type().isVector()
                        && typed.get(0).domain() == null
                ? typed.get(0)
                : type;
        return terms.stream().map(term -> toParameter(term, common)).toList();
    }

    /** Returns an operator, with the schema of its extension unless that is in the search path. */
    private String operatorName(String symbol, Term left, @Nullable ResolvedCall call) {
        if (symbol.contains(".")) {
            return qualifiedOperator(symbol);
        }
        String extension = call != null && !COMPARISONS.contains(symbol)
                ? call.definition().extension()
                : left.base() instanceof ExtensionType type ? type.name().extension() : null;
        ExtensionDef installed =
                extension == null ? null : names.objects().catalog().extension(extension);
        return installed == null ? symbol : qualifiedOperator(installed.name().schema() + "." + symbol);
    }

    /** Returns the SQL for an operator of the form {@code [schema.]symbol}. */
    private String qualifiedOperator(String operator) {
        int dot = operator.lastIndexOf('.');
        String symbol = operator.substring(dot + 1);
        String prefix = dot < 0 ? "" : names.prefix(operator.substring(0, dot));
        return prefix.isEmpty() ? symbol : "OPERATOR(" + prefix + symbol + ")";
    }

    /** Converts the operands of a comparison. The tree lacks their types, because one node can occur in several. */
    private List<Term> comparands(Term left, Term right) {
        ColumnDef array = ExpressionDomains.commonArray(List.of(left.type, right.type));
        if (array != null) {
            return unify(List.of(left, right), array);
        }
        List<SqlType> types = ComparisonType.operandTypes(left.base(), right.base());
        return List.of(convert(left, types.get(0)), convert(right, types.get(1)));
    }

    // Parentheses

    /** Returns whether the pretty form needs no parentheses around an operand. */
    private static boolean isSimple(Term operand, Form parent, boolean first) {
        boolean inLogical = parent == Form.AND || parent == Form.OR || parent == Form.NOT;
        return switch (operand.form) {
            case CONSTANT, CALL, SIMPLE -> true;
            case ADDITIVE -> inLogical || (parent == Form.ADDITIVE && first);
            case MULTIPLICATIVE -> inLogical || parent == Form.ADDITIVE || (parent == Form.MULTIPLICATIVE && first);
            case PREDICATE -> inLogical;
            case AND, NOT -> parent == Form.AND || parent == Form.OR;
            case OR -> parent == Form.OR;
            case OTHER -> false;
        };
    }

    private void operand(Term operand, Form parent, boolean first) {
        out.parenthesizeIf(out.pretty && !isSimple(operand, parent, first), operand.printer);
    }

    private Term operation(Form form, ColumnDef type, String prefix, List<Term> operands, String infix, String suffix) {
        return new Term(
                form,
                type,
                () -> out.strict(() -> {
                    out.add(prefix);
                    for (int i = 0; i < operands.size(); i++) {
                        out.addIf(i > 0, infix);
                        operand(operands.get(i), form, i == 0);
                    }
                    out.add(suffix);
                }));
    }

    private Term binary(Expression node, String operator, Term left, Term right) {
        Form form = switch (operator) {
            case "+", "-" -> Form.ADDITIVE;
            case "*", "/", "%" -> Form.MULTIPLICATIVE;
            default -> Form.PREDICATE;
        };
        String infix = " " + operatorName(operator, left, tree.of(node).call) + " ";
        return operation(form, typeOf(node), "", List.of(left, right), infix, "");
    }

    private Term comparison(String operator, Term left, Term right) {
        List<Term> operands = comparands(left, right);
        return operation(
                Form.PREDICATE, BOOLEAN, "", operands, " " + operatorName(operator, operands.get(0), null) + " ", "");
    }

    /** Returns a term with a cast to its own type. */
    private Term labeled(Term term) {
        return new Term(Form.SIMPLE, term.type, () -> {
            operand(term, Form.OTHER, false);
            out.add("::" + typeName(term.type));
        });
    }

    private Term logical(Form form, List<Term> operands) {
        List<Term> conditions = operands.stream()
                .map(term -> term.isUnknown() ? convert(term, BOOLEAN) : term)
                .toList();
        return form == Form.NOT
                ? operation(form, BOOLEAN, "NOT ", conditions, "", "")
                : operands.size() == 1
                        ? operands.get(0)
                        : operation(form, BOOLEAN, "", conditions, " " + form + " ", "");
    }

    private Term negate(boolean negated, Term term) {
        return negated ? logical(Form.NOT, List.of(term)) : term;
    }

    private SqlPrinter list(String prefix, List<Term> terms, String suffix) {
        return out.add(prefix).list(terms, ", ", term -> term.printer.run()).add(suffix);
    }

    // Nodes

    @Override
    public Term visitLiteral(Literal node) {
        if (node instanceof Literal.BooleanLiteral bool) {
            return constant(Boolean.toString(bool.value()), SqlType.BOOLEAN);
        }
        if (node instanceof Literal.ExactNumber number) {
            int bits = number.integer() ? number.value().toBigInteger().bitLength() : Long.SIZE;
            return constant(
                    number.value().toPlainString(),
                    bits < Integer.SIZE ? SqlType.INTEGER : bits < Long.SIZE ? SqlType.BIGINT : SqlType.NUMERIC);
        }
        return constant(node instanceof Literal.StringLiteral string ? string.value() : null, SqlType.UNKNOWN);
    }

    @Override
    public Term visitParameter(Parameter node) {
        return make(Form.SIMPLE, node, () -> out.add(out.parameter(node.index())));
    }

    @Override
    public Term visitCurrentOf(CurrentOf node) {
        return make(Form.SIMPLE, node, () -> out.add(SqlPrinter.print(node)));
    }

    @Override
    public Term visitDefaultValue(DefaultValue node) {
        return make(Form.SIMPLE, node, () -> out.add("DEFAULT"));
    }

    @Override
    public Term visitSpecialValue(SpecialValue node) {
        return make(
                Form.SIMPLE,
                node,
                () -> out.add(node.kind() + (node.precision() == null ? "" : "(" + modifier(typeOf(node)) + ")")));
    }

    @Override
    public Term visitColumnReference(ColumnReference node) {
        return out.joins.isExpanded(node)
                ? joinColumn(
                        Objects.requireNonNull(out.joins.origin(node.name())),
                        node.name().last().text())
                : make(Form.SIMPLE, node, () -> out.add(out.column(node.name(), false)));
    }

    /** Returns a column of a FROM item in terms of the joined tables. */
    private Term joinColumn(TableReference item, String label) {
        ColumnDef type = out.joins.typeOf(item, label);
        if (!(item instanceof Join join)) {
            return new Term(Form.SIMPLE, type, () -> out.add(out.column(item, label)));
        }
        List<Term> inputs = new ArrayList<>();
        for (TableReference side : out.joins.inputs(join, label)) {
            Term value = joinColumn(side, label);
            Term converted = explicit(value, type);
            inputs.add(
                    converted == value
                            ? value
                            : new Term(converted.form, type, null, converted.printer, value.withHiddenCast(), null));
        }
        return inputs.size() == 1 ? inputs.get(0) : new Term(Form.SIMPLE, type, () -> list("COALESCE(", inputs, ")"));
    }

    @Override
    public Term visitWholeRow(WholeRow node) {
        return make(Form.SIMPLE, node, () -> out.add(out.wholeRow(node.table(), false)));
    }

    @Override
    public Term visitUnaryExpression(UnaryExpression node) {
        Term operand = converted(node.operand());
        return operation(
                Form.PREDICATE,
                typeOf(node),
                operatorName(node.operator(), operand, tree.of(node).call) + " ",
                List.of(operand),
                "",
                "");
    }

    @Override
    public Term visitBinaryExpression(BinaryExpression node) {
        return binary(node, node.operator(), converted(node.left()), converted(node.right()));
    }

    @Override
    public Term visitComparison(Comparison node) {
        return compare(node.operator().symbol(), node.left(), node.right());
    }

    private Term compare(String operator, Expression left, Expression right) {
        if (left instanceof RowConstructor row && right instanceof ScalarSubquery query) {
            return withSubquery(row, " " + operator + " ", query.query());
        }
        if (!(left instanceof RowConstructor a && right instanceof RowConstructor b)) {
            return comparison(operator, term(left), term(right));
        }
        List<List<Term>> pairs = IntStream.range(0, a.values().size())
                .mapToObj(
                        i -> comparands(term(a.values().get(i)), term(b.values().get(i))))
                .toList();
        if (operator.equals("=") || operator.equals("<>")) {
            return logical(
                    operator.equals("=") ? Form.AND : Form.OR,
                    pairs.stream()
                            .map(pair -> comparison(operator, pair.get(0), pair.get(1)))
                            .toList());
        }
        return test(Form.OTHER, () -> {
            list("(ROW(", pairs.stream().map(pair -> pair.get(0)).toList(), ") " + operator);
            list(" ROW(", pairs.stream().map(pair -> pair.get(1)).toList(), "))");
        });
    }

    @Override
    public Term visitLogicalExpression(LogicalExpression node) {
        return logical(Form.valueOf(node.operator().name()), terms(node.operands()));
    }

    @Override
    public Term visitNot(Not node) {
        return negate(true, term(node.operand()));
    }

    private Term is(Term operand, boolean negated, String value) {
        return operation(Form.PREDICATE, BOOLEAN, "", List.of(operand), "", (negated ? " IS NOT " : " IS ") + value);
    }

    @Override
    public Term visitIsNull(IsNull node) {
        return is(term(node.operand()), node.negated(), "NULL");
    }

    @Override
    public Term visitIsTruth(IsTruth node) {
        return is(
                convert(term(node.operand()), BOOLEAN),
                node.negated(),
                node.value().name());
    }

    @Override
    public Term visitIsDistinctFrom(IsDistinctFrom node) {
        if (node.left() instanceof Literal.NullLiteral || node.right() instanceof Literal.NullLiteral) {
            Term other = resolve(term(node.right() instanceof Literal.NullLiteral ? node.left() : node.right()));
            // IS NULL would test the fields of a row.
            return other.base().kind() == TypeKind.ROW
                    ? is(other, node.negated(), "DISTINCT FROM NULL")
                    : is(other, !node.negated(), "NULL");
        }
        List<Term> tests = node.left() instanceof RowConstructor a && node.right() instanceof RowConstructor b
                ? IntStream.range(0, a.values().size())
                        .mapToObj(i -> distinct(
                                term(a.values().get(i)), term(b.values().get(i))))
                        .toList()
                : List.of(distinct(term(node.left()), term(node.right())));
        return negate(node.negated(), logical(Form.OR, tests));
    }

    private Term distinct(Term left, Term right) {
        return operation(Form.PREDICATE, BOOLEAN, "", comparands(left, right), " IS DISTINCT FROM ", "");
    }

    @Override
    public Term visitBetween(Between node) {
        Term forward = within(node, node.low(), node.high());
        return node.symmetric()
                ? logical(node.negated() ? Form.AND : Form.OR, List.of(forward, within(node, node.high(), node.low())))
                : forward;
    }

    private Term within(Between node, Expression low, Expression high) {
        return logical(
                node.negated() ? Form.OR : Form.AND,
                List.of(
                        compare(node.negated() ? "<" : ">=", node.operand(), low),
                        compare(node.negated() ? ">" : "<=", node.operand(), high)));
    }

    @Override
    public Term visitLike(Like node) {
        Term pattern = converted(node.pattern());
        if (node.escape() != null) {
            List<Term> arguments = List.of(pattern, converted(node.escape()));
            pattern = new Term(Form.CALL, pattern.type, () -> list(names.quote("like_escape") + "(", arguments, ")"));
        }
        return binary(
                node,
                (node.negated() ? "!~~" : "~~") + (node.ignoreCase() ? "*" : ""),
                converted(node.operand()),
                pattern);
    }

    /** Collects the values that have a common type in an array, and compares the others one by one. */
    @Override
    public Term visitInList(InList node) {
        String operator = node.negated() ? "<>" : "=";
        List<Term> elements = node.values().stream()
                .filter(value -> tree.of(value).target != null)
                .map(this::converted)
                .toList();
        Term result = null;
        if (!elements.isEmpty()) {
            Term operand = term(node.operand());
            SqlType common = elements.get(0).base().unconstrained();
            List<SqlType> types = ComparisonType.operandTypes(operand.base(), common);
            result = withArray(
                    convert(operand, types.get(0)),
                    operator,
                    null,
                    node.negated() ? "ALL" : "ANY",
                    convert(array(elements, of(SqlType.array(common))), SqlType.array(types.get(1))));
        }
        for (Expression value : node.values().stream()
                .filter(value -> tree.of(value).target == null)
                .toList()) {
            Term next = compare(operator, node.operand(), value);
            result = result == null ? next : logical(node.negated() ? Form.AND : Form.OR, List.of(result, next));
        }
        return Objects.requireNonNull(result);
    }

    @Override
    public Term visitArrayComparison(ArrayComparison node) {
        Term array = term(node.array());
        // Without a cast, a subquery would supply the elements instead of the array.
        Term shown = node.array() instanceof Cast cast
                        && cast.operand() instanceof ScalarSubquery
                        && array.form == Form.PREDICATE
                ? labeled(array)
                : array;
        SqlType element = Objects.requireNonNull(tree.of(node.array()).target).type();
        return withArray(
                converted(node.left()),
                node.operator(),
                tree.of(node).call,
                node.quantifier().name(),
                element.equals(SqlType.UNKNOWN) ? shown : convert(shown, SqlType.array(element)));
    }

    private Term withArray(Term left, String operator, @Nullable ResolvedCall call, String quantifier, Term array) {
        return test(
                Form.OTHER,
                () -> out.strict(() -> {
                    operand(left, Form.OTHER, true);
                    out.add(" " + operatorName(operator, left, call) + " " + quantifier + " (");
                    operand(array, Form.OTHER, false);
                    out.add(")");
                }));
    }

    @Override
    public Term visitInQuery(InQuery node) {
        return negate(node.negated(), withSubquery(node.operand(), " IN ", node.query()));
    }

    @Override
    public Term visitQuantifiedComparison(QuantifiedComparison node) {
        String words = " " + qualifiedOperator(node.operator()) + " " + node.quantifier() + " ";
        return withSubquery(node.left(), words.equals(" = ANY ") ? " IN " : words, node.query());
    }

    private Term withSubquery(Expression left, String words, Query query) {
        List<Term> operands = (left instanceof RowConstructor row ? row.values() : List.of(left))
                .stream().map(this::converted).toList();
        // PostgreSQL prints a single field without ROW, and then cannot read it if the field is itself a row.
        boolean nested = operands.size() == 1
                && operands.get(0).base().kind() == TypeKind.ROW
                && isRow(left instanceof RowConstructor row ? row.values().get(0) : left);
        String prefix = nested ? "ROW(" : operands.size() > 1 ? "(" : "";
        return test(
                Form.PREDICATE,
                () -> list("(" + prefix, operands, prefix.isEmpty() ? "" : ")")
                        .add(words)
                        .subquery(query)
                        .add(")"));
    }

    private static boolean isRow(Expression node) {
        return node instanceof Cast cast ? isRow(cast.operand()) : node instanceof RowConstructor;
    }

    @Override
    public Term visitExists(Exists node) {
        return test(
                Form.PREDICATE, () -> out.add("(EXISTS ").subquery(node.query()).add(")"));
    }

    @Override
    public Term visitScalarSubquery(ScalarSubquery node) {
        return make(Form.PREDICATE, node, () -> out.subquery(node.query()));
    }

    @Override
    public Term visitArraySubquery(ArraySubquery node) {
        return make(Form.PREDICATE, node, () -> out.add("ARRAY").subquery(node.query()));
    }

    @Override
    public Term visitCast(Cast node) {
        ColumnDef type = typeOf(node);
        if (node.operand() instanceof ArrayConstructor array && type.type().kind() == TypeKind.ARRAY) {
            ColumnDef base = Objects.requireNonNullElse(ExpressionDomains.commonArray(List.of(type)), of(type.type()));
            return type.scalarDomain() == null ? castArray(array, type) : cast(castArray(array, base), type);
        }
        if (type.type().compositeDef() != null && out.asConstructor(node.operand()) instanceof RowConstructor row) {
            return castRow(row, type);
        }
        return explicit(term(node.operand()), type);
    }

    private Term castRow(RowConstructor row, ColumnDef type) {
        String suffix = type.domain() == null ? ")::" + typeName(type) : ")";
        Term value = new Term(Form.SIMPLE, of(type.type()), () -> list("ROW(", fields(row, type.type()), suffix));
        return type.domain() == null ? value : cast(value, type);
    }

    private Term castArray(ArrayConstructor array, ColumnDef type) {
        if (array.values().isEmpty() && modifier(type) >= 0) {
            // An array constructor takes its modifier from its elements.
            return cast(array(List.of(), of(type.type().unconstrained())), type);
        }
        ColumnDef element = elementOf(type);
        boolean nested = array.values().stream()
                .anyMatch(value ->
                        value instanceof ArrayConstructor || term(value).base().kind() == TypeKind.ARRAY);
        return array(
                array.values().stream()
                        .map(value -> value instanceof ArrayConstructor inner
                                ? castArray(inner, type)
                                : out.asConstructor(value) instanceof RowConstructor row
                                                && element.type().compositeDef() != null
                                        ? castRow(row, element)
                                        : explicit(term(value), nested ? type : element))
                        .toList(),
                type);
    }

    private static ColumnDef elementOf(ColumnDef array) {
        DomainDef.Use domain = array.domain();
        return of(array.type().element())
                .withDomain(domain == null ? null : new DomainDef.Use(domain.definition(), false));
    }

    private Term explicit(Term operand, ColumnDef type) {
        Term typed = operand.isUnknown() ? convert(operand, type) : operand;
        return isSameType(typed.type, type) ? typed : cast(typed, type);
    }

    @Override
    public Term visitCollate(Collate node) {
        return collate(term(node.operand()), names.print(context.names().requireCollation(node.collation())));
    }

    private Term collate(Term operand, String collation) {
        Term typed = resolve(operand);
        SqlType type = typed.base().baseType();
        if (!ExtensionType.isString(type) && (!type.kind().isCharacter() || type.equals(SqlType.BYTE_CHAR))) {
            return typed;
        }
        Term term = operation(Form.OTHER, typed.type, "", List.of(typed), "", " COLLATE " + collation);
        return new Term(term.form, term.type, null, term.printer, operand, collation);
    }

    @Override
    public Term visitCaseExpression(CaseExpression node) {
        List<Term> results = unify(
                Stream.concat(
                                Stream.of(
                                        node.otherwise() == null
                                                ? constant(null, SqlType.UNKNOWN)
                                                : term(node.otherwise())),
                                node.branches().stream().map(branch -> term(branch.then())))
                        .toList(),
                typeOf(node));
        Term subject = node.operand() == null ? null : resolve(term(node.operand()));
        int step = SqlPrinter.STEP / 2;
        return make(Form.SIMPLE, node, () -> {
            out.line("CASE", 0, step);
            if (subject != null) {
                out.add(" ").add(subject.printer);
            }
            for (int i = 1; i < results.size(); i++) {
                Term when = term(node.branches().get(i - 1).when());
                out.add(" ")
                        .line("WHEN ", 0, 0)
                        .add((subject == null
                                        ? convert(when, BOOLEAN)
                                        : when.isUnknown()
                                                ? comparands(subject, when).get(1)
                                                : when)
                                .printer)
                        .add(" THEN ")
                        .add(results.get(i).printer);
            }
            out.add(" ")
                    .line("ELSE ", 0, 0)
                    .add(results.get(0).printer)
                    .add(" ")
                    .line("END", -step, 0);
        });
    }

    private Term array(List<Term> elements, ColumnDef type) {
        return new Term(
                Form.SIMPLE, type, () -> list("ARRAY[", elements, elements.isEmpty() ? "]::" + typeName(type) : "]"));
    }

    @Override
    public Term visitArrayConstructor(ArrayConstructor node) {
        ColumnDef type = typeOf(node);
        List<Term> values = terms(node.values());
        boolean nested = values.stream().anyMatch(value -> value.base().kind() == TypeKind.ARRAY);
        return array(unify(values, nested ? type : elementOf(type)), type);
    }

    @Override
    public Term visitRowConstructor(RowConstructor node) {
        return make(
                Form.SIMPLE,
                node,
                () -> list("ROW(", node.values().stream().map(this::single).toList(), ")"));
    }

    @Override
    public Term visitSubscript(Subscript node) {
        return subscripts(node);
    }

    @Override
    public Term visitSlice(Slice node) {
        return subscripts(node);
    }

    private Term subscripts(Expression last) {
        List<Expression> steps = Subscript.chain(last);
        Expression node = Subscript.operandOf(steps.get(0));
        Term container = term(node);
        boolean bare = out.joins.shown(node) instanceof ColumnReference column
                ? out.isColumn(column) && !out.isVariable(column.name())
                : node instanceof FieldSelection;
        boolean sliced = steps.stream().anyMatch(Slice.class::isInstance);
        return make(Form.SIMPLE, last, () -> {
            out.parenthesizeIf(!bare, container.printer);
            // Beside a slice, a subscript is an upper bound.
            steps.forEach(step -> {
                if (sliced && step instanceof Subscript upper) {
                    out.add("[1:").expression(upper.index()).add("]");
                } else {
                    out.subscript(step);
                }
            });
        });
    }

    @Override
    public Term visitFieldSelection(FieldSelection node) {
        String column = out.columnOf(node, false);
        if (column != null) {
            return make(Form.SIMPLE, node, () -> out.add(column));
        }
        boolean bare = node.operand() instanceof Subscript || node.operand() instanceof FieldSelection;
        String field = node.field() == null ? "*" : names.quote(node.field().text());
        return make(
                Form.SIMPLE,
                node,
                () -> out.parenthesizeIf(!bare, term(node.operand()).printer).add("." + field));
    }

    @Override
    public Term visitJsonExpression(JsonExpression node) {
        if (node instanceof JsonExpression.IsJson test) {
            Term operand = term(test.operand());

            return negate(
                    test.negated(),
                    is(
                            operand.isUnknown() || operand.base().kind().isCharacter()
                                    ? convert(operand, TEXT)
                                    : operand,
                            false,
                            JsonPrinter.predicate(test)));
        }
        Enum<?> function = node instanceof JsonExpression.PathQuery query
                ? query.function()
                : ((JsonExpression.Constructor) node).function();
        Form form = function == JsonExpression.ConstructorFunction.JSON_ARRAY_QUERY
                ? Form.PREDICATE
                : node instanceof JsonExpression.PathQuery ? Form.SIMPLE : Form.CALL;
        return make(form, node, () -> new JsonDeparser(out, function, typeOf(node)).call(node));
    }

    @Override
    public Term visitNamedArgument(NamedArgument node) {
        return term(node.value());
    }

    @Override
    public Term visitFunctionCall(FunctionCall node) {
        String name = node.name().last().text();
        RoutineDef routine = tree.routineOf(node.name());
        if (routine != null) {
            List<Term> given = RoutineBinder.values(node).stream()
                    .map(value -> implicitRow(
                            value,
                            term(value),
                            Objects.requireNonNull(tree.of(value).target).type()))
                    .toList();
            List<Term> arguments = arguments(node, given);
            int variadic = routine.inputs().stream()
                    .map(RoutineDef.Parameter::mode)
                    .toList()
                    .indexOf(RoutineDef.Mode.VARIADIC);
            String schema = routine.name().schema();
            boolean stores = deparser.purpose() == Deparser.Purpose.STORAGE;
            // Casts cannot select every overload.
            boolean marks = stores
                    || (deparser.purpose() == Deparser.Purpose.DUMP
                            && !denotes(List.of(schema, name), node, arguments, variadic, routine));
            RoutineId mark = new RoutineId(stores ? routine.id() : routine.signatureHash(), !stores, node.position());
            String printed = marks
                    ? names.quote(schema) + "." + mark + names.quote(name)
                    : functionName(schema, name, denotes(List.of(name), node, arguments, variadic, routine));
            return call(node, printed, given, arguments, variadic);
        }
        List<Term> given = terms(node.arguments());
        ColumnDef type = typeOf(node);
        List<Term> operands = switch (name) {
            case "coalesce", "greatest", "least" -> unify(given, type);
            case "nullif" -> comparands(given.get(0), given.get(1));
            case "grouping", "merge_action" -> given;
            case "json_scalar" -> List.of(resolve(given.get(0)));
            default -> null;
        };
        if (operands != null) {
            return make(Form.SIMPLE, node, () -> list(name.toUpperCase(Locale.ROOT) + "(", operands, ")"));
        }
        if (given.size() == 1
                && type.type().shortName().equals(name)
                && !hasCastFunction(given.get(0).base(), type.type())) {
            return explicit(given.get(0), type); // A cast that is written as a call
        }
        List<Term> arguments = arguments(node, given);
        // Keyword syntax does not show implicit casts.
        List<Term> shown = IntStream.range(0, given.size())
                .mapToObj(i ->
                        (given.get(i).isUnknown() ? arguments : given).get(i).withHiddenCast())
                .toList();
        if (name.equals("extract")
                && given.get(0).literal != null
                && !node.name().last().quoted()) {
            return make(
                    Form.CALL,
                    node,
                    () -> list(
                            "EXTRACT(" + names.quote(Objects.requireNonNull(given.get(0).literal)) + " FROM ",
                            shown.subList(1, 2),
                            ")"));
        }
        String syntax = syntaxOf(node, arguments);
        if (syntax != null) {
            return make(
                    Form.CALL,
                    node,
                    () -> syntax.chars().forEach(c -> {
                        if (!Character.isDigit(c)) {
                            out.add(Character.toString(c));
                        } else if (name.equals("timezone") || name.equals("is_normalized")) {
                            operand(shown.get(c - '0'), Form.OTHER, false);
                        } else {
                            out.add(hiddenCast(shown.get(c - '0'), arguments.get(c - '0').type).printer);
                        }
                    }));
        }
        QualifiedName qualifier = node.name().qualifier();
        String schema =
                qualifier == null ? Catalog.PG_CATALOG : qualifier.last().text();
        boolean visible = names.prefix(schema).isEmpty()
                && !(names.precedes(Catalog.PG_CATALOG, schema) && isBuiltIn(name, arguments))
                && denotes(List.of(name), node, arguments, -1, null);
        String printed = name.equals("unnest") && given.size() > 1 ? "UNNEST" : functionName(schema, name, visible);
        ResolvedCall overload = tree.of(node.name()).call;
        return call(node, printed, given, arguments, overload == null ? -1 : overload.variadicStart());
    }

    /** Returns the keyword syntax of a call, in which digits stand for the arguments, or null for function notation. */
    private static @Nullable String syntaxOf(FunctionCall node, List<Term> arguments) {
        Identifier name = node.name().last();
        if (name.text().equals("substring")
                && node.syntax() != null
                && arguments.get(1).base().kind().isCharacter()) {
            return arguments.size() == 2 ? null : "SUBSTRING(0 SIMILAR 1 ESCAPE 2)";
        }
        return name.text().equals("position") && !name.quoted() ? "POSITION((1) IN (0))" : node.syntax();
    }

    private String functionName(String schema, String name, boolean visible) {
        return (visible ? "" : names.quote(SearchPath.isTemporary(schema) ? SearchPath.TEMPORARY_ALIAS : schema) + ".")
                + names.quote(name);
    }

    /**
     * Returns whether the printed call denotes a routine under a name.
     *
     * @param variadic the position from which the arguments are collected in an array, or -1
     * @param routine null for a built-in function
     */
    private boolean denotes(
            List<String> printed, FunctionCall node, List<Term> arguments, int variadic, @Nullable RoutineDef routine) {
        Catalog catalog = names.objects().catalog();
        String name = node.name().last().text();
        if (routine == null && deparser.purpose() == Deparser.Purpose.DUMP) {
            return catalog.schemas().stream()
                    .allMatch(schema ->
                            catalog.routines(new ObjectName(schema, name)).isEmpty());
        }
        List<ColumnDef> types =
                new ArrayList<>(arguments.stream().map(Term::type).toList());
        boolean collects = variadic >= 0
                && variadic < types.size()
                && node.arguments().stream().noneMatch(NamedArgument.class::isInstance);
        if (collects) {
            types.subList(variadic, types.size()).clear();
            types.add(Objects.requireNonNull(tree.of(node.name()).routine)
                    .inputs()
                    .get(variadic));
        }
        FunctionCall call = FunctionCall.of(
                new QualifiedName(
                        Lists.map(printed, part -> new Identifier(part, true, node.position())), node.position()),
                node.arguments());
        RoutineBinder binder = RoutineBinder.of(BindContext.of(catalog, names.path()), call);
        return binder == null ? routine == null : binder.chooses(routine, types, collects);
    }

    /** Returns whether a built-in function has exactly these parameter types. */
    private static boolean isBuiltIn(String name, List<Term> arguments) {
        try {
            List<SqlType> types = arguments.stream().map(Term::base).toList();
            ResolvedCall call = BuiltinFunctions.REGISTRY.resolve(name, types);
            List<SqlType> parameters = PgSignatures.parameterTypes(call, types);
            return parameters.size() == types.size()
                    && IntStream.range(0, types.size())
                            .allMatch(i -> of(parameters.get(i)).typeOid()
                                            == arguments.get(i).type.typeOid()
                                    && call.definition().pseudoTypeOf(i) == null);
        } catch (TarnException e) {
            return false;
        }
    }

    /** Returns whether PostgreSQL has a function with the name of a type that converts another type to it. */
    private static boolean hasCastFunction(SqlType from, SqlType to) {
        if (to.equals(OidAlias.REGCLASS.type())) {
            return from.kind() != TypeKind.CHAR && Coercions.isGeneralString(from);
        }
        return from.kind() != TypeKind.UNKNOWN
                && TypeOids.of(from) != TypeOids.of(to)
                && (Coercions.isConvertedByFunction(from, to)
                        || from.kind().isNetwork()
                        || (from.kind().isCharacter() && (to.equals(SqlType.BYTE_CHAR) || to.equals(SqlType.NAME))));
    }

    /**
     * Returns a call in function notation.
     *
     * @param given the arguments without their implicit casts
     * @param start the position from which the arguments are collected in an array, or -1
     */
    private Term call(FunctionCall node, String name, List<Term> given, List<Term> arguments, int start) {
        int variadic = node.arguments().stream().anyMatch(NamedArgument.class::isInstance) ? -1 : start;
        return make(Form.CALL, node, () -> {
            out.add(name).add(node.distinct() ? "(DISTINCT " : node.star() ? "(*" : "(");
            for (int i = 0; i < arguments.size(); i++) {
                out.add(i == 0 ? "" : ", ").add(i == variadic ? "VARIADIC ARRAY[" : "");
                if (node.arguments().get(i) instanceof NamedArgument named) {
                    out.add((named.variadic() ? "VARIADIC " : "")
                            + (named.name() == null
                                    ? ""
                                    : names.quote(named.name().text()) + " => "));
                }
                Term argument = arguments.get(i);
                out.add((node.distinct() ? resolve(argument) : argument).printer);
            }
            out.add(variadic >= 0 && variadic < arguments.size() ? "]" : "");
            List<SortItem> order = out.distinct(node.orderBy(), SortItem::expression);
            out.clause(" ORDER BY ", order, item -> {
                // A key that is also an argument has the argument's cast.
                int position =
                        Lists.map(node.arguments(), SqlPrinter::print).indexOf(SqlPrinter.print(item.expression()));
                Term key = position < 0 ? null : given.get(position);
                boolean isCast = key != null
                        && key.collation == null
                        && (key.base().kind() == TypeKind.VARCHAR || ExtensionType.isString(key.base()));
                sortItem(item, isCast ? arguments.get(position) : null);
            });
            out.clause(") WITHIN GROUP (ORDER BY ", node.withinGroup(), item -> {
                Term key = term(item.expression());
                Term converted = converted(item.expression(), key);
                sortItem(item, converted == key ? null : converted);
            });
            out.add(")").aggregateClauses(node);
        });
    }

    private List<Term> arguments(FunctionCall node, List<Term> given) {
        return IntStream.range(0, given.size())
                .mapToObj(i -> converted(node.arguments().get(i), given.get(i)))
                .toList();
    }
}

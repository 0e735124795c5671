package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.planner.expr.RowValue;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.pattern.LazyPattern;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.OidAlias;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.storage.type.TypeKind;

/** The conversion of bound expressions to required types. It also gives untyped literals and parameters their types. */
public final class Coercer {
    private static final List<String> RELATIVE_DAYS = List.of("yesterday", "today", "tomorrow");
    /** Captures a name without the parameter list or array bounds that follow it. */
    private static final LazyPattern LEADING_NAME = new LazyPattern("(?s)((?:[^(\\[\"]++|\"[^\"]*+\")*+).*");

    private final BindContext context;
    private final ParameterTypes parameters;
    private Set<Expr> typedFields = Set.of();
    private Map<Expr, Expr> wholeRows = Map.of();
    private final List<RoutineDef> called = new ArrayList<>(0);
    private @Nullable EvaluationContext definingStatement;

    Coercer(BindContext context) {
        this.context = context;
        this.parameters = context.parameters();
    }

    private ResolvedTree tree() {
        return context.tree();
    }

    public static boolean isUnknown(Expr expr) {
        return expr.type().kind() == TypeKind.UNKNOWN;
    }

    /** Converts an expression without checking that the conversion is allowed. */
    public Expr coerce(Expr value, SqlType type) {
        if (value.type().equals(type)) {
            return value;
        }
        Expr expr = isUnknown(value) ? parameters.resolve(value, type) : inferFields(value, type);
        Expr converted = expr.type().equals(type) ? expr : convert(expr, type);
        if (type.baseType().compositeDef() == null || (expr instanceof Literal literal && literal.value() == null)) {
            return converted;
        }
        if (expr instanceof Literal || expr.type().baseType().kind() == TypeKind.ROW) {
            tree().addConversion(expr, type);
        }
        return DomainBinder.checkFields(converted, value.type(), context);
    }

    /** Gives the parameters in a row constructor the types of a composite type's fields. See {@link #resolveField}. */
    private Expr inferFields(Expr expr, SqlType type) {
        if (!(expr instanceof RowValue row)
                || type.compositeDef() == null
                || row.children().size() != type.fields().size()
                || !Exprs.contains(row, parameters::awaitsType)) {
            return expr;
        }
        List<OutputColumn> fields = new ArrayList<>();
        for (SqlType.Field field : type.fields()) {
            Expr value = inferFields(row.children().get(fields.size()), field.type());
            fields.add(OutputColumn.of(field.name(), parameters.inferFrom(value, ColumnDef.of(field))));
        }
        return RowScope.rowOf(fields);
    }

    private Expr convert(Expr expr, SqlType type) {
        context.zoneConversions().add(expr, expr.type(), type);
        if (type.baseType().kind() == TypeKind.OID_ALIAS) {
            return convertToOidAlias(expr, type);
        }
        if (isUnknown(expr) && expr instanceof ParameterRef parameter) {
            return coerce(parameters.infer(parameter.index(), type), type);
        }
        // The fields of an interval type give the unit of a number only in a scalar literal, as in PostgreSQL.
        if (type.baseType().kind() == TypeKind.INTERVAL
                && !type.equals(type.unconstrained())
                && (isUnknown(expr)
                        ? type.kind() == TypeKind.ARRAY
                        : expr.type().baseType().kind().isCharacter())) {
            return coerce(coerce(expr, type.unconstrained()), type);
        }
        if (isUnknown(expr) && expr instanceof Literal literal) {
            return parse(literal.value(), type);
        }
        Expr relative = expr instanceof Literal literal && literal.value() instanceof String text
                ? relativeTime(text, type)
                : null;
        return relative != null ? relative : NormalForm.foldCast(new CastExpr(expr, type));
    }

    private Expr convertToOidAlias(Expr expr, SqlType type) {
        TypeKind from = expr.type().baseType().kind();
        SqlType source = from.isInteger() || from == TypeKind.OID_ALIAS ? SqlType.OID : SqlType.TEXT;
        Expr name = coerce(expr, type.kind() == TypeKind.ARRAY ? SqlType.array(source) : source);
        if (isUnknown(expr) && expr instanceof Literal literal && literal.value() instanceof String text) {
            tree().literal(text).literalType = type;
            if (context.hasCheckedNames()) {
                return Call.of("$" + type.shortName(), name); // This variant needs no USAGE on the schema.
            }
            boolean isRelation = type.baseType().equals(OidAlias.REGCLASS.type());
            for (Object element :
                    name instanceof Literal parsed && parsed.value() instanceof List<?> array ? array : List.of(text)) {
                if (element instanceof String written) {
                    context.requireSchemaUsage(
                            isRelation ? written : LEADING_NAME.matcher(written).replaceFirst("$1"));
                }
            }
        } else if (source.equals(SqlType.TEXT)) {
            context.recordName(List.of(RequiredPrivileges.COMPUTED_NAME));
        }
        boolean namesOnly = type.baseType().equals(OidAlias.REGCLASS.type())
                && from.isCharacter()
                && Coercions.isAllowed(expr.type(), type, Coercions.Context.IMPLICIT);
        return Call.of(namesOnly ? "$relation" : type.shortName(), name);
    }

    /** Converts the name of a sequence to text, and checks the privilege on its schema as {@code regclass} does. */
    Expr sequenceName(Expr name) {
        Expr text = coerce(name, SqlType.TEXT);
        if (!isUnknown(name) || !(text instanceof Literal literal)) {
            context.recordName(List.of(RequiredPrivileges.COMPUTED_NAME));
            return Call.of("$sequence_name", text);
        }
        if (literal.value() instanceof String written && !context.hasCheckedNames()) {
            context.requireSchemaUsage(written);
        }
        return text;
    }

    /**
     * Converts compared values of different OID alias types to OIDs. Also converts integers if one value is an OID, so
     * that negative ones wrap around.
     */
    List<Expr> matchOids(List<Expr> values) {
        if (values.get(0).type().equals(SystemType.XID)) { // An integer has no direct cast to xid.
            return values.stream()
                    .map(value -> value.type().kind().isInteger()
                            ? coerce(coerce(value, SqlType.TEXT), SystemType.XID)
                            : value)
                    .toList();
        }
        SqlType named = null;
        boolean hasOid = false;
        for (int i = 0; i < values.size(); i++) {
            SqlType type = values.get(i).type();
            if (type.kind().isNamedOid()) {
                if (named != null && !type.equals(named)) {
                    return Lists.map(values, value -> coerce(value, SqlType.OID));
                }
                named = type;
            }
            hasOid |= type.equals(SqlType.OID);
        }
        if (!hasOid) {
            return values;
        }
        return values.stream()
                .map(value -> value.type().kind().isInteger() ? coerce(value, SqlType.OID) : value)
                .toList();
    }

    public List<Expr> coerce(List<Expr> exprs, List<SqlType> types) {
        List<Expr> coerced = new ArrayList<>(exprs.size());
        for (int i = 0; i < exprs.size(); i++) {
            coerced.add(coerce(exprs.get(i), types.get(i)));
        }
        return coerced;
    }

    private Expr parse(@Nullable Object text, SqlType type) {
        if (text == null) {
            return Literal.ofNull(type);
        }
        tree().setLiteralType(text, type);
        Expr expr = relativeTime((String) text, type);
        if (expr == null && TextStyle.isAmbiguous((String) text, type)) {
            expr = new CastExpr(new Literal(SqlType.TEXT, text), type);
        } else if (expr == null) {
            Object value = Casts.cast(text, SqlType.UNKNOWN, type, ZoneOffset.UTC);
            if (value instanceof NamedOid
                    && RegconfigType.UNACCENT.equals(value)
                    && !text.equals(Long.toString(RegconfigType.UNACCENT.oid()))) {
                context.useUnaccent((String) text);
            }
            if (!type.dependsOnZone()) {
                return new Literal(type, value);
            }
            List<String> abbreviations =
                    TimeZones.redefinableAbbreviations((String) text).toList();
            // A definition stores an offset instead. A query keeps a constant, which can match a partial index.
            if (hasOffsets((String) text, type, value) && (definingStatement == null || abbreviations.isEmpty())) {
                abbreviations.forEach(context::useAbbreviation);
                return new Literal(type, value);
            }
            // Plans are shared between sessions, so the text is parsed again in each execution.
            expr = new CastExpr(new Literal(SqlType.TEXT, text), type);
        }
        if (definingStatement == null) {
            return context.sessionLiteral(text, expr);
        }
        Object value = Objects.requireNonNull(ExprCompiler.compile(expr).value(definingStatement));
        tree().literal(text).fixedText =
                type.format(value, definingStatement.session().zone());
        return new Literal(type, value);
    }

    /** Returns whether a literal has the same value in every time zone. */
    private static boolean hasOffsets(String text, SqlType type, @Nullable Object valueInUtc) {
        return Objects.equals(valueInUtc, Casts.cast(text, SqlType.UNKNOWN, type, ZoneOffset.ofHours(1)))
                && !TimeZones.hasRegionalAbbreviation(text);
    }

    /**
     * Evaluates literals that depend on the clock or the time zone as soon as they are bound. A stored expression
     * thus keeps the meaning that it has in the statement that defines it. Null ends this mode.
     */
    public void fixLiterals(@Nullable EvaluationContext statement) {
        definingStatement = statement;
    }

    /**
     * Returns the expression for a literal such as {@code 'today'}, or null if the text does not depend on the clock.
     */
    private @Nullable Expr relativeTime(String text, SqlType type) {
        if (!type.kind().isDateTime() && !type.kind().isTimeOfDay()) {
            return null;
        }
        String word = text.trim().toLowerCase(Locale.ROOT);
        if (RELATIVE_DAYS.contains(word) && type.kind().isDateTime()) {
            Expr days = new Literal(SqlType.INTEGER, RELATIVE_DAYS.indexOf(word) - 1L);
            return coerce(Call.of("+", Call.of("current_date"), days), type);
        }
        return word.equals("now") ? coerce(Call.of("now"), type) : null;
    }

    /** Returns the stored routines that the bound SQL calls. */
    public Set<RoutineDef> routines() {
        return new LinkedHashSet<>(called);
    }

    void setRoutine(QualifiedName name, Routine routine) {
        tree().of(name).routine = routine;
        called.add(routine.definition());
    }

    /** Treats an untyped literal or parameter as text. */
    public Expr resolve(Expr expr) {
        return isUnknown(expr) ? coerce(expr, SqlType.TEXT) : expr;
    }

    /** Treats an untyped field of a row as text. A parameter can still get a type when the row is converted. */
    Expr resolveField(Expr expr) {
        return parameters.awaitsType(expr)
                ? new ParameterRef(((ParameterRef) expr).index(), SqlType.TEXT)
                : resolve(expr);
    }

    /** Infers the type of an untyped operand of a comparison. */
    Expr resolveComparand(Expr expr, SqlType other) {
        return resolveLike(parameters.inferFrom(expr, operandType(other)), other);
    }

    /** Returns the type whose comparison operators PostgreSQL uses for a type. */
    static SqlType operandType(SqlType type) {
        return switch (type.kind()) {
            case VARCHAR -> SqlType.TEXT;
            case CIDR -> SqlType.of(TypeKind.INET);
            case OID_ALIAS -> SqlType.OID;
            default -> type;
        };
    }

    /**
     * Infers the type of an untyped value from the type that it is compared with or stored in. An integer parameter
     * becomes BIGINT, so that one plan serves values of all sizes, unless PostgreSQL's rules apply to it.
     */
    public Expr resolveLike(Expr expr, SqlType other) {
        if (!isUnknown(expr)) {
            return expr;
        }
        Expr typed = parameters.resolve(expr, other);
        if (!isUnknown(typed)) {
            return coerce(typed, ParameterTypes.withoutModifiers(other));
        }
        if (expr instanceof ParameterRef parameter && other.kind() != TypeKind.UNKNOWN) {
            parameters.setTarget(parameter.index(), other);
        }
        return coerce(
                expr,
                expr instanceof ParameterRef && other.kind().isInteger() && !other.equals(SqlType.OID)
                        ? SqlType.BIGINT
                        : ParameterTypes.withoutModifiers(other));
    }

    /** Converts the argument of a clause, such as WHERE or LIMIT, with an assignment cast. */
    public Expr require(Expr expr, SqlType type, String construct, Node node) {
        if (!expr.type().equals(type) && !Coercions.isAllowed(expr.type(), type, Coercions.Context.ASSIGNMENT)) {
            throw errorAt(
                    node,
                    ErrorCode.DATATYPE_MISMATCH,
                    "argument of " + construct + " must be type " + type + ", not type " + expr.type());
        }
        if (tree().isComplete()) {
            tree().of(node).target = ParameterTypes.declaration(type);
        }
        return expr.type().equals(type) ? expr : StatementErrors.locate(node, () -> coerce(expr, type));
    }

    /** Checks that a value can be stored in a column. The value is converted to the column's type during execution. */
    public Expr assign(Expr value, ColumnDef target, Node node) {
        tree().record(node).target = target;
        Expr typed = parameters.assign(value, target);
        try {
            Expr expr = requireConstructor(typed, target.type(), Coercions.Context.ASSIGNMENT);
            if (!Coercions.isAllowed(expr.type(), target.type(), Coercions.Context.ASSIGNMENT)) {
                throw notAssignable(expr, target, node);
            }
            context.zoneConversions().add(expr, expr.type(), target.type());
            boolean takesFields = target.type().baseType().compositeDef() != null
                    || (isUnknown(expr)
                            && expr instanceof Literal
                            && target.type().kind() == TypeKind.INTERVAL);
            return takesFields ? coerce(expr, target.type()) : resolveLike(expr, target.type());
        } catch (TarnException e) {
            throw StatementErrors.locate(node, e);
        }
    }

    private static TarnException notAssignable(Expr value, ColumnDef target, Node node) {
        return errorAt(
                        node,
                        ErrorCode.DATATYPE_MISMATCH,
                        "column \"" + target.name() + "\" is of type " + target.type() + " but expression is of type "
                                + value.type())
                .withHint("Rewrite or cast the expression.");
    }

    /** Records whether a field of a row constructor has a type. An untyped literal can become a field of any type. */
    void addField(Expr field) {
        if (field.type().equals(SqlType.TEXT)) {
            typedFields = typedFields.isEmpty() ? Collections.newSetFromMap(new IdentityHashMap<>()) : typedFields;
            typedFields.add(field);
        }
    }

    private boolean isUntypedField(Expr field) {
        return field.type().equals(SqlType.TEXT) && !Exprs.usesColumns(field) && !typedFields.contains(field);
    }

    /** Returns whether an expression is a row constructor with a field that is text only by default. */
    boolean hasUntypedField(Expr expr) {
        return expr instanceof RowValue row
                && row.type().isPseudoType()
                && row.children().stream().anyMatch(field -> isUntypedField(field) || hasUntypedField(field));
    }

    /** Records the columns of a whole row that has no named type. */
    void addWholeRow(Expr row, List<OutputColumn> columns) {
        columns.forEach(column -> addField(column.expr()));
        wholeRows = wholeRows.isEmpty() ? new IdentityHashMap<>() : wholeRows;
        wholeRows.put(row, RowScope.rowOf(columns));
    }

    /** Returns whether a record is the whole row of a FROM item. Values are compared by identity. */
    public boolean isWholeRow(Expr value) {
        return wholeRows.containsKey(value);
    }

    /**
     * Checks the conversion of a record to a named row type, and returns the value to convert. As in PostgreSQL, the
     * record must be a row constructor or a whole row, and each field must convert. Otherwise throws CANNOT_COERCE. A
     * whole row becomes a constructor, which is not null even if an outer join has found no row.
     */
    Expr requireConstructor(Expr value, SqlType type, Coercions.Context context) {
        SqlType record = value.type();
        return record.kind() == TypeKind.ROW && record.isPseudoType() && type.compositeDef() != null
                ? checkRecord(value, type, context)
                : value;
    }

    private Expr checkRecord(Expr value, SqlType type, Coercions.Context context) {
        SqlType record = value.type();
        if (!(wholeRows.getOrDefault(value, value) instanceof RowValue row)) {
            throw Casts.cannotCast(record, type);
        }
        int extra = record.fields().size() - type.fields().size();
        if (extra != 0) {
            throw Casts.cannotCast(record, type)
                    .withDetail("Input has too " + (extra < 0 ? "few" : "many") + " columns.");
        }
        List<Expr> fields = new ArrayList<>();
        for (int i = 0; i < type.fields().size(); i++) {
            SqlType from = record.fields().get(i).type();
            SqlType to = type.fields().get(i).type();
            Expr field = requireConstructor(row.children().get(i), to, context);
            if (!isUntypedField(field) && !Coercions.isAllowed(from, to, context)) {
                throw Casts.cannotCast(record, type)
                        .withDetail("Cannot cast type " + from + " to " + to + " in column " + (i + 1) + ".");
            }
            if (isUntypedField(field) && field instanceof Literal literal && literal.value() != null) {
                tree().literal(literal.value()).target =
                        ColumnDef.of(type.fields().get(i));
            }
            fields.add(field);
        }
        tree().setRowType(value, type);
        return tree().share(value, new RowValue(fields, record));
    }

    /** Gives the outputs of a query their final types. See {@link QueryPlanner#plan(Query, List)}. */
    public List<OutputColumn> resolve(List<OutputColumn> columns, List<@Nullable ColumnDef> targets, Node node) {
        List<OutputColumn> resolved = new ArrayList<>(columns.size());
        boolean isSelect = (node instanceof QueryExpression query ? query.body() : node) instanceof Select;
        for (OutputColumn column : columns) {
            ColumnDef target = resolved.size() < targets.size() ? targets.get(resolved.size()) : null;
            if (isSelect && target != null) { // Unlike VALUES, a SELECT hides its row constructors.
                Expr output = new ColumnRef(0, column.expr().type(), true);
                StatementErrors.locate(
                        node, () -> requireConstructor(output, target.type(), Coercions.Context.ASSIGNMENT));
            }
            resolved.add(
                    target == null
                            ? withImplicitCollation(column.withExpr(resolve(column.expr())))
                            : column.withExpr(assign(column.expr(), target, node)));
        }
        return resolved;
    }

    /** Ends the effect of a COLLATE clause at the output of a query, where it becomes the collation of a column. */
    private OutputColumn withImplicitCollation(OutputColumn column) {
        Expr value = column.expr();
        return Collation.of(value.type()).explicit()
                ? column.withExpr(coerce(value, Collation.implicit(value.type())))
                        .withDomain(column.domain())
                : column;
    }

    /**
     * Gives an operand of a comparison the collation that was derived for it, unless that would change nothing. The
     * optimizer can then take a column as the operand to mean that the comparison follows the column's order.
     */
    Expr collate(Expr value, Collation derived, boolean orders) {
        if (derived.equals(Collation.DEFAULT)) {
            return orders ? sortKey(value) : value;
        }

        Collation own = Collation.of(value.type());
        // Like ComparisonType, a search gives a value without a collation that of the other operand.
        boolean unchanged = (orders ? own.hasOrderOf(derived) : own.hasEqualityOf(derived))
                || (own.equals(Collation.DEFAULT) && !derived.explicit());
        return unchanged ? value : coerce(value, derived.applyTo(value.type()));
    }

    /** Rejects a literal with a COLLATE clause beside {@code citext}. PostgreSQL would give it that type. */
    static void rejectCollatedLiterals(List<Expr> operands) {
        for (int i = 0; i < operands.size(); i++) {
            if (operands.get(i) instanceof Literal literal
                    && Collation.of(literal.type()).explicit()) {
                for (Expr other : operands) {
                    TypeNames.requireCollationSupport(other.type());
                }
            }
        }
    }

    /** Gives the strings in a value that is ordered the default collation of the database, unless they have another. */
    public Expr ordered(Expr value) {
        Collation fallback = context.names().catalog().collation();
        SqlType type = fallback.isIcu() ? withCollation(value.type(), fallback) : value.type();
        return type.equals(value.type()) ? value : NormalForm.foldCast(new CastExpr(value, type));
    }

    /** Returns an expression whose order is that of a value under the default collation of the database. */
    public Expr sortKey(Expr value) {
        return context.names().catalog().collation().isIcu() ? icuSortKey(value) : value;
    }

    private Expr icuSortKey(Expr value) {
        if (ExtensionType.isString(value.type())) {
            return context.call("lower", List.of(new CastExpr(value, SqlType.TEXT)));
        } else if (value.type().kind() == TypeKind.JSONB) {
            return context.call("_jsonb_sort_key", List.of(value, new Literal(SqlType.TEXT, "")));
        }
        requireCollatable(value.type());
        return ordered(value);
    }

    /** Throws FEATURE_NOT_SUPPORTED if a type has strings that its own order would not sort by the default collation. */
    public void requireCollatable(SqlType type) {
        if (context.names().catalog().collation().isIcu()
                && type.withNestedTypes()
                        .anyMatch(part -> part.kind() == TypeKind.JSONB || ExtensionType.isString(part))) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "this ordering of type " + type + " is not supported with an ICU default collation")
                    .withHint("Cast the value to text.");
        }
    }

    private static SqlType withCollation(SqlType type, Collation collation) {
        if (!isRecord(type.baseType())) {
            return collation.passTo(type);
        }
        SqlType row = SqlType.row(Lists.map(
                type.baseType().fields(),
                field -> new SqlType.Field(field.name(), withCollation(field.type(), collation), field.domain())));
        return type.kind() == TypeKind.ARRAY ? SqlType.array(row) : row;
    }

    /** Converts the alternatives of a construct, such as CASE or UNION, to their common type. */
    public List<Expr> unify(String construct, List<Expr> alternatives) {
        rejectCollatedLiterals(alternatives);
        List<Expr> exprs = typeNullFields(alternatives);
        List<SqlType> types = Exprs.types(exprs);
        if (Lists.allMatch(exprs, expr -> isUnknown(expr) || isRecord(expr.type()))
                && Coercions.findCommonType(types) == null) {
            throw differentRows();
        }
        SqlType type = Coercions.commonType(construct, types);
        exprs.forEach(expr -> requireSameFields(expr.type(), type));
        return Lists.map(exprs, expr -> coerce(expr, type));
    }

    /** Returns whether a type is a row type without a name. */
    public static boolean isRecord(SqlType type) {
        return type.kind() == TypeKind.ROW && type.isPseudoType() && !type.isSystemRow();
    }

    /** Gives each NULL in a row constructor the type that another alternative has in that field. */
    private static List<Expr> typeNullFields(List<Expr> alternatives) {
        if (Lists.noneMatch(alternatives, expr -> isRecord(expr.type()))) {
            return alternatives;
        }
        List<Expr> result = new ArrayList<>(alternatives);
        List<Integer> rows = IntStream.range(0, result.size())
                .filter(i -> isRecord(result.get(i).type()))
                .boxed()
                .toList();
        List<List<Expr>> fields = rows.stream()
                .<List<Expr>>map(i -> new ArrayList<>(RowField.all(result.get(i))))
                .toList();
        if (fields.stream().map(List::size).distinct().count() != 1) {
            return alternatives;
        }
        for (int i = 0; i < fields.get(0).size(); i++) {
            int field = i;
            List<Expr> values =
                    typeNullFields(fields.stream().map(row -> row.get(field)).toList());
            SqlType type = values.stream()
                    .filter(value -> !isNull(value))
                    .findFirst()
                    .orElse(values.get(0))
                    .type();
            for (int row = 0; row < rows.size(); row++) {
                fields.get(row).set(i, isNull(values.get(row)) ? Literal.ofNull(type) : values.get(row));
            }
        }
        for (int row = 0; row < rows.size(); row++) {
            List<Expr> values = fields.get(row);
            if (result.get(rows.get(row)) instanceof RowValue old
                    && !old.children().equals(values)) {
                List<SqlType.Field> types = IntStream.range(0, values.size())
                        .mapToObj(i -> new SqlType.Field(
                                old.type().fields().get(i).name(), values.get(i).type()))
                        .toList();
                result.set(rows.get(row), new RowValue(values, SqlType.row(types)));
            }
        }
        return result;
    }

    private static boolean isNull(Expr expr) {
        return expr instanceof Literal literal && literal.value() == null;
    }

    private static TarnException differentRows() {
        return new TarnException(
                ErrorCode.FEATURE_NOT_SUPPORTED, "combining rows with different field names or types is not supported");
    }

    /** Rejects a conversion that visibly changes a row. In PostgreSQL, each row keeps its own field names and types. */
    static void requireSameFields(SqlType from, SqlType to) {
        if (from.baseType().kind() != TypeKind.ROW || to.baseType().kind() != TypeKind.ROW || !to.isPseudoType()) {
            return;
        }
        for (int i = 0; i < from.baseType().fields().size(); i++) {
            SqlType.Field source = from.baseType().fields().get(i);
            SqlType.Field target = to.baseType().fields().get(i);
            if (!source.name().equals(target.name()) || textFormat(source.type()) != textFormat(target.type())) {
                throw differentRows()
                        .withDetail("Field \"" + source.name() + "\" of type " + source.type()
                                + " corresponds to field \"" + target.name() + "\" of type " + target.type() + ".");
            }
            requireSameFields(source.type(), target.type());
        }
    }

    /** Returns a representative of the types that print equal values alike. */
    private static TypeKind textFormat(SqlType type) {
        TypeKind kind = type.baseType().kind();
        return kind.isInteger() ? TypeKind.DECIMAL : kind == TypeKind.VARCHAR ? TypeKind.TEXT : kind;
    }

    /** Resolves the type of a sort or grouping key. Throws UNDEFINED_FUNCTION if the type cannot be compared. */
    public Expr comparable(Expr expr, Node node) {
        Expr typed = resolve(expr);
        if (!typed.type().isComparable()) {
            throw errorAt(
                    node,
                    ErrorCode.UNDEFINED_FUNCTION,
                    "could not identify a comparison operator for type " + typed.type());
        }
        Collation collation = Collation.of(typed.type());
        if (collation.isIndeterminate() && !(typed instanceof ColumnRef)) {
            throw errorAt(node, ErrorCode.COLLATION_MISMATCH, "collation mismatch between implicit collations")
                    .withHint(
                            "You can choose the collation by applying the COLLATE clause to one or both expressions.");
        } else if (!collation.sortsByCodePoint()) {
            collation.collator(); // An index could supply the order without ever calling the collator.
        }
        return typed;
    }
}

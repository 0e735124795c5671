package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The declared and inferred parameter types of one statement. Not thread-safe. */
public final class ParameterTypes {
    /** The declaration of a parameter whose type is inferred by PostgreSQL's rules. */
    public static final ColumnDef UNKNOWN = declaration(SqlType.UNKNOWN);

    /** The declaration of a placeholder for an OUT parameter. */
    public static final ColumnDef VOID = declaration(SqlType.VOID);

    private final List<@Nullable ColumnDef> declared;
    private final List<SqlType> types = new ArrayList<>();
    private final List<Integer> uses = new ArrayList<>();
    private final Map<Integer, ColumnDef> targets;

    /** The untyped parameters in the row that is being bound, with their columns. Null outside {@link #inRow}. */
    private @Nullable List<Map.Entry<ParameterRef, ColumnDef>> assignments;

    /**
     * Starts from the types that the caller supplied, by parameter index. Null or missing entries are inferred. So are
     * those of type UNKNOWN, but by PostgreSQL's rules, because the client encodes the values in the inferred types.
     */
    public ParameterTypes(List<@Nullable ColumnDef> declared) {
        this(declared, new HashMap<>());
    }

    /**
     * Also records in {@code targets} the types that are inferred by PostgreSQL's rules, and for each other parameter
     * the type that it is stored in, compared with or passed as, or {@link #UNKNOWN} if its targets differ.
     */
    public ParameterTypes(List<@Nullable ColumnDef> declared, Map<Integer, ColumnDef> targets) {
        this.declared = declared;
        this.targets = targets;
    }

    /** Returns the declaration of a parameter without a domain. */
    public static ColumnDef declaration(SqlType type) {
        return new ColumnDef("", type, true, null);
    }

    /** Returns the declaration of a parameter with a column's type. Only a domain keeps its modifiers. */
    public static ColumnDef declaration(ColumnDef column) {
        DomainDef.Use domain = column.domain();
        SqlType type = column.type();
        return domain != null ? declaration(type).withDomain(domain) : declaration(withoutModifiers(type));
    }

    /** Returns the declarations for a list of types, in which null remains null. */
    public static List<@Nullable ColumnDef> declarations(List<@Nullable SqlType> types) {
        return types.stream()
                .<@Nullable ColumnDef>map(type -> type == null ? null : declaration(type))
                .toList();
    }

    /** Removes the modifiers of a type, but keeps {@code int2vector} and {@code oidvector}. */
    public static SqlType withoutModifiers(SqlType type) {
        return type.isVector() ? type : type.unconstrained();
    }

    private @Nullable ColumnDef declared(int index) {
        return index < declared.size() ? declared.get(index) : null;
    }

    /**
     * Removes the arguments that are parameters of type void, which drivers send in place of OUT parameters. Returns the
     * same node if there are none.
     */
    public FunctionCall withoutVoid(FunctionCall call) {
        return call.withinGroup().isEmpty()
                        && Lists.anyMatch(call.arguments(), this::isVoid)
                        && !RoutineBinder.isConstruct(call.name())
                ? call.withArguments(Lists.filter(call.arguments(), argument -> !isVoid(argument)))
                : call;
    }

    private boolean isVoid(Expression argument) {
        return argument instanceof Parameter parameter && VOID.equals(declared(parameter.index()));
    }

    boolean usesPostgresRules(int index) {
        return declared(index) != null;
    }

    /** Returns whether an expression is a parameter that has no type yet, and gets one by PostgreSQL's rules. */
    public boolean awaitsType(Expr expr) {
        return expr instanceof ParameterRef parameter
                && usesPostgresRules(parameter.index())
                && parameter.index() < types.size()
                && types.get(parameter.index()).kind() == TypeKind.UNKNOWN;
    }

    /** Gives a column's type and domain to a parameter that {@link #awaitsType}. Returns any other value unchanged. */
    public Expr inferFrom(Expr expr, ColumnDef column) {
        if (!awaitsType(expr) || column.type().kind() == TypeKind.UNKNOWN) {
            return expr;
        }
        int index = ((ParameterRef) expr).index();
        targets.put(index, declaration(column));
        return infer(index, column.type());
    }

    /** Like {@link #inferFrom(Expr, ColumnDef)}, without a domain. */
    public Expr inferFrom(Expr expr, SqlType type) {
        return awaitsType(expr) ? inferFrom(expr, declaration(type)) : expr;
    }

    /**
     * Assigns a type to an untyped parameter reference by PostgreSQL's rules. Returns any other value unchanged.
     *
     * @throws TarnException AMBIGUOUS_PARAMETER if another reference has received a type that does not convert
     */
    Expr resolve(Expr untyped, SqlType type) {
        if (!(untyped instanceof ParameterRef parameter) || !usesPostgresRules(parameter.index())) {
            return untyped;
        }
        Expr typed = infer(parameter.index(), type);
        if (!Coercions.isAllowed(typed.type(), type, Coercions.Context.IMPLICIT)) {
            throw inconsistent(parameter, typed.type(), type);
        }
        return typed;
    }

    /** Gives a parameter a type, and throws AMBIGUOUS_PARAMETER if it has another one. */
    Expr inferExactly(ParameterRef parameter, SqlType type) {
        Expr typed = infer(parameter.index(), type);
        if (TypeOids.of(typed.type()) != TypeOids.of(type)) {
            throw inconsistent(parameter, typed.type(), type);
        }
        return typed;
    }

    private static TarnException inconsistent(ParameterRef parameter, SqlType first, SqlType second) {
        return new TarnException(
                        ErrorCode.AMBIGUOUS_PARAMETER,
                        "inconsistent types deduced for parameter $" + (parameter.index() + 1))
                .withDetail("The types are " + first + " and " + second + ".");
    }

    /**
     * Binds the values that are stored in one row. As in PostgreSQL, the columns give parameters their types only after
     * all values are bound.
     *
     * @throws TarnException AMBIGUOUS_PARAMETER if a parameter has received another type by then
     */
    public <T> T inRow(Supplier<T> binding) {
        List<Map.Entry<ParameterRef, ColumnDef>> outer = assignments;
        List<Map.Entry<ParameterRef, ColumnDef>> own = new ArrayList<>(0);
        assignments = own;
        try {
            T result = binding.get();
            for (Map.Entry<ParameterRef, ColumnDef> assignment : own) {
                ParameterRef parameter = assignment.getKey();
                inferFrom(parameter, assignment.getValue());
                ColumnDef inferred = declarationOf(parameter);
                if (inferred.typeOid() != assignment.getValue().typeOid()) {
                    throw inconsistent(parameter, inferred.type(), parameter.type());
                }
            }
            return result;
        } finally {
            assignments = outer;
        }
    }

    /** Like {@link #inferFrom(Expr, ColumnDef)}, but other references remain untyped until {@link #inRow} ends. */
    Expr assign(Expr expr, ColumnDef column) {
        if (assignments == null || !awaitsType(expr)) {
            return inferFrom(expr, column);
        }
        ParameterRef parameter = new ParameterRef(((ParameterRef) expr).index(), withoutModifiers(column.type()));
        assignments.add(Map.entry(parameter, column));
        return parameter;
    }

    /** Returns the type and domain that a parameter was declared with or has received so far. */
    ColumnDef declarationOf(ParameterRef parameter) {
        ColumnDef known = declared(parameter.index());
        return known == null ? declaration(parameter.type()) : targets.getOrDefault(parameter.index(), known);
    }

    /** Updates an untyped reference to a parameter that has since received a type. */
    Expr refresh(Expr expr) {
        return expr instanceof ParameterRef parameter && Coercer.isUnknown(expr)
                ? infer(parameter.index(), SqlType.UNKNOWN)
                : expr;
    }

    void setTarget(int index, SqlType type) {
        ColumnDef earlier = targets.putIfAbsent(index, declaration(type));
        if (earlier != null && !earlier.type().equals(type) && !usesPostgresRules(index)) {
            targets.put(index, UNKNOWN);
        }
    }

    /** Returns a reference to a parameter, whose type is UNKNOWN until it is inferred. */
    ParameterRef use(int index) {
        recordUse(index);
        return infer(index, SqlType.UNKNOWN);
    }

    /** Records a reference to a parameter, or to a routine's variable that is passed as one. */
    public void recordUse(int index) {
        uses.add(index);
    }

    /** Gives a parameter a type unless it has one. The type has no modifiers, so that no value is truncated. */
    public ParameterRef infer(int index, SqlType type) {
        while (types.size() <= index) {
            ColumnDef known = declared(types.size());
            types.add(known == null ? SqlType.UNKNOWN : known.type());
        }
        if (types.get(index).kind() == TypeKind.UNKNOWN && type.kind() != TypeKind.UNKNOWN) {
            types.set(index, withoutModifiers(type));
            if (usesPostgresRules(index)) {
                setTarget(index, types.get(index));
            }
        }
        return new ParameterRef(index, types.get(index));
    }

    /** Rejects an untyped parameter in a place that accepts any type. Some drivers then prepare again with types. */
    void requireType(Expr operand) {
        if (awaitsType(operand)) {
            throw indeterminate(((ParameterRef) operand).index());
        }
    }

    public static TarnException indeterminate(int index) {
        return new TarnException(
                ErrorCode.INDETERMINATE_DATATYPE, "could not determine data type of parameter $" + (index + 1));
    }

    /** Returns the index of each parameter or variable that has been bound, in binding order. */
    public List<Integer> uses() {
        return List.copyOf(uses);
    }

    /** Returns the types by parameter index. A parameter whose type could not be inferred is text. */
    public List<SqlType> toList() {
        return Lists.map(types, type -> type.kind() == TypeKind.UNKNOWN ? SqlType.TEXT : type);
    }
}

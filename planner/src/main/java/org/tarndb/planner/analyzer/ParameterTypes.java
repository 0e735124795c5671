package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The declared and inferred parameter types of one statement. Not thread-safe. */
public final class ParameterTypes {
    private final List<@Nullable SqlType> declared;
    private final List<SqlType> types = new ArrayList<>();
    private final List<Integer> uses = new ArrayList<>();
    private final Map<Integer, SqlType> targets;

    /**
     * Starts from the types that the caller supplied, by parameter index. Null or missing entries are inferred. So are
     * those of type UNKNOWN, but by PostgreSQL's rules, which {@link #requireType} applies.
     */
    public ParameterTypes(List<@Nullable SqlType> declared) {
        this(declared, new HashMap<>());
    }

    /** Also records in {@code targets} the type that each parameter is first stored in or compared with. */
    public ParameterTypes(List<@Nullable SqlType> declared, Map<Integer, SqlType> targets) {
        this.declared = declared;
        this.targets = targets;
    }

    void setTarget(int index, SqlType type) {
        targets.putIfAbsent(index, type);
    }

    /** Returns a reference to a parameter, whose type is UNKNOWN until it is inferred. */
    ParameterRef use(int index) {
        uses.add(index);
        return infer(index, SqlType.UNKNOWN);
    }

    /** Gives a parameter a type unless it has one. The type has no modifiers, so that no value is truncated. */
    public ParameterRef infer(int index, SqlType type) {
        while (types.size() <= index) {
            SqlType known = types.size() < declared.size() ? declared.get(types.size()) : null;
            types.add(known == null ? SqlType.UNKNOWN : known);
        }
        if (types.get(index).kind() == TypeKind.UNKNOWN) {
            types.set(index, type.unconstrained());
        }
        return new ParameterRef(index, types.get(index));
    }

    /** Rejects an untyped parameter in a place that accepts any type. Some drivers then prepare again with types. */
    void requireType(Expr operand) {
        if (operand instanceof ParameterRef parameter
                && Coercer.isUnknown(parameter)
                && parameter.index() < declared.size()
                && declared.get(parameter.index()) != null) {
            throw new TarnException(
                    ErrorCode.INDETERMINATE_DATATYPE,
                    "could not determine data type of parameter $" + (parameter.index() + 1));
        }
    }

    /** Returns the index of each parameter marker that has been bound, in binding order. */
    public List<Integer> uses() {
        return List.copyOf(uses);
    }

    /** Returns the types by parameter index. A parameter whose type could not be inferred is text. */
    public List<SqlType> toList() {
        return types.stream()
                .map(type -> type.kind() == TypeKind.UNKNOWN ? SqlType.TEXT : type)
                .toList();
    }
}

package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.operator.ReturnTypeRules;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The parameter types of one statement. A declared type overrides an inferred one, and the default is VARCHAR. */
final class ParameterInference {
    private final List<@Nullable SqlType> declared = new ArrayList<>();
    private final List<@Nullable SqlType> inferred = new ArrayList<>();

    /** Starts from the declared types by parameter index. Null or missing entries are inferred. */
    ParameterInference(List<? extends @Nullable SqlType> declaredTypes) {
        declared.addAll(declaredTypes);
    }

    @Nullable
    SqlType declaredType(int index) {
        return index < declared.size() ? declared.get(index) : null;
    }

    /** Declares the type of a parameter unless it already has a declared type. */
    void declareIfAbsent(int index, SqlType type) {
        pad(declared, index);
        if (declared.get(index) == null) {
            declared.set(index, type);
        }
    }

    /** Records an inferred type. The first inference other than VARCHAR wins. */
    void inferred(int index, SqlType type) {
        pad(inferred, index);
        if (inferred.get(index) == null || inferred.get(index) == SqlType.VARCHAR) {
            inferred.set(index, type);
        }
    }

    /** Records that the statement has a parameter with this index. */
    void register(int index) {
        pad(inferred, index);
    }

    private static void pad(List<@Nullable SqlType> types, int index) {
        while (types.size() <= index) {
            types.add(null);
        }
    }

    List<SqlType> resolveAll() {
        List<SqlType> types = new ArrayList<>();
        for (int i = 0; i < inferred.size(); i++) {
            SqlType type = declaredType(i) != null ? declaredType(i) : inferred.get(i);
            types.add(type == null ? SqlType.VARCHAR : type);
        }
        return types;
    }

    /**
     * Removes the length and precision limits of a type. This makes {@code v = ?} FALSE, rather than an error, for a
     * string that is too long for column {@code v}.
     */
    static SqlType widen(SqlType type) {
        return type.kind() == TypeKind.DECIMAL
                ? ReturnTypeRules.ANY_NUMBER
                : org.tarndb.planner.analyzer.ParameterTypes.widen(type);
    }
}

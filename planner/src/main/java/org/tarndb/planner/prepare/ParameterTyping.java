package org.tarndb.planner.prepare;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Rules for when a statement must be replanned for the actual types of its parameters.
 *
 * <p>A plan converts each parameter to an inferred type, which must not change the result. For example, 5.5 must not be
 * rounded before it is compared with an INTEGER column. Strings and untyped NULLs fit any type, like untyped literals.
 * Where a string could be a text array or its element, as in {@code tags || ?}, it is the element, as with pgjdbc.
 * Likewise, a string keeps its type beside the string type of an extension.
 */
public final class ParameterTyping {
    private static final Set<ErrorCode> TYPE_ERRORS = EnumSet.of(
            ErrorCode.UNDEFINED_FUNCTION,
            ErrorCode.AMBIGUOUS_FUNCTION,
            ErrorCode.DATATYPE_MISMATCH,
            ErrorCode.WRONG_OBJECT_TYPE,
            ErrorCode.INDETERMINATE_DATATYPE);

    private ParameterTyping() {}

    /** Returns whether planning might succeed with other parameter types. */
    public static boolean isTypeError(TarnException error) {
        return TYPE_ERRORS.contains(error.code());
    }

    /** Returns whether a plan for the expected types can be used with these parameter values. */
    public static boolean fits(List<SqlType> expected, Parameters parameters) {
        for (int i = Math.min(expected.size(), parameters.count()) - 1; i >= 0; i--) {
            SqlType actual = parameters.type(i);
            if (actual != expected.get(i) && actual != null && !fits(actual, expected.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the types to plan for: the type of each value that does not fit, and null for the others. */
    public static List<@Nullable SqlType> typesOf(List<SqlType> expected, Parameters parameters) {
        List<@Nullable SqlType> types = new ArrayList<>();
        for (int i = 0; i < Math.min(expected.size(), parameters.count()); i++) {
            types.add(mismatchedType(expected.get(i), parameters, i));
        }
        return types;
    }

    /** Returns the types to try if {@code types} are invalid, in which strings are untyped again. */
    public static List<@Nullable SqlType> withoutStrings(List<@Nullable SqlType> types) {
        List<@Nullable SqlType> others = new ArrayList<>(types);
        others.replaceAll(type -> type != null && type.kind().isCharacter() ? null : type);
        return others;
    }

    /** Returns a copy of a list of types, with null for each {@link Parameters.Untyped} value. */
    public static List<@Nullable SqlType> withoutUntyped(List<@Nullable SqlType> types, Parameters parameters) {
        List<@Nullable SqlType> others = new ArrayList<>();
        for (int i = 0; i < types.size(); i++) {
            others.add(parameters.isUntyped(i) ? null : types.get(i));
        }
        return others;
    }

    /** Returns a copy of a list of types in which {@link Parameters.Untyped} timestamps have no time zone. */
    public static List<@Nullable SqlType> withLocalTimestamps(List<@Nullable SqlType> types, Parameters parameters) {
        List<@Nullable SqlType> local = new ArrayList<>(types);
        for (int i = 0; i < types.size(); i++) {
            SqlType type = types.get(i);
            if (type != null
                    && parameters.isUntyped(i)
                    && type.baseType().kind() == TypeKind.TIMESTAMP_WITH_TIME_ZONE) {
                local.set(i, type.kind() == TypeKind.ARRAY ? SqlType.array(SqlType.TIMESTAMP) : SqlType.TIMESTAMP);
            }
        }
        return local;
    }

    /** Returns the types of all values, including strings, for calls such as {@code to_jsonb(?)} that imply no type. */
    public static List<@Nullable SqlType> declaredTypes(Parameters parameters) {
        List<@Nullable SqlType> types = new ArrayList<>();
        for (int i = 0; i < parameters.count(); i++) {
            SqlType type = parameters.type(i);
            types.add(type == null ? null : type.unconstrained());
        }
        return types;
    }

    private static @Nullable SqlType mismatchedType(SqlType expected, Parameters parameters, int index) {
        SqlType actual = parameters.type(index);
        return actual == null || fits(actual, expected) ? null : actual.unconstrained();
    }

    private static boolean fits(SqlType actual, SqlType expected) {
        TypeKind from = actual.kind();
        TypeKind to = expected.kind();
        if (from == to) {
            return to == TypeKind.ARRAY
                    ? fits(actual.element(), expected.element())
                    : to != TypeKind.EXTENSION || actual.unconstrained().equals(expected.unconstrained());
        }
        if (from == TypeKind.ARRAY && to == TypeKind.EXTENSION) {
            // A Java array is the natural form of a type such as vector.
            return !ExtensionType.isString(expected)
                    && Coercions.isAllowed(actual, expected, Coercions.Context.ASSIGNMENT);
        }
        return (from.isCharacter()
                        && !ExtensionType.isString(expected)
                        && !(to == TypeKind.ARRAY && expected.element().kind().isCharacter()))
                || from == TypeKind.UNKNOWN
                || (from.isInteger() && to.isInteger() && from.compareTo(to) < 0);
    }
}

package org.tarndb.planner.function;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Declarations.Declaration;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/**
 * The scalar functions that applications provide through {@link ServiceLoader}. Their exceptions are translated and
 * their results are checked, so that a faulty function cannot store an invalid value.
 */
final class ApplicationFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        try {
            for (FunctionLibrary library :
                    ServiceLoader.load(FunctionLibrary.class, FunctionLibrary.class.getClassLoader())) {
                Declarations.of(library).forEach(declaration -> declareGuarded(d, declaration));
            }
        } catch (ServiceConfigurationError | RuntimeException e) {
            throw new TarnException(
                    ErrorCode.EXTERNAL_ROUTINE_FAILED, "could not load application functions: " + e.getMessage(), e);
        }
    }

    private static void declareGuarded(Declarations d, Declaration original) {
        String name = Signature.parseAll(original.signature).get(0).name();
        if (!(original.implementation instanceof ScalarFunction function)) {
            throw new IllegalArgumentException(name + " is not a scalar function");
        }
        Declaration guarded = d.scalar(original.signature, original.description, a -> call(name, function, a));
        guarded.volatility = original.volatility;
        guarded.input = original.input;
        guarded.nullPolicy = original.nullPolicy;
        guarded.mayReturnNull();
    }

    private static @Nullable Object call(String name, ScalarFunction function, Arguments arguments) {
        try {
            return checkResult(function.apply(arguments), arguments.resultType());
        } catch (TarnException e) {
            throw e;
        } catch (RuntimeException | LinkageError e) {
            throw new TarnException(ErrorCode.EXTERNAL_ROUTINE_FAILED, "function " + name + " failed: " + e, e);
        }
    }

    private static @Nullable Object checkResult(@Nullable Object value, SqlType type) {
        if (value == null) {
            return null;
        }
        return switch (type.kind()) {
            case SMALLINT, INTEGER, BIGINT ->
                Numbers.checkRange(value instanceof Integer small ? small.longValue() : (Long) value, type);
            case REAL, DOUBLE_PRECISION -> Numbers.toApproximate(((Number) value).doubleValue(), type);
            case DECIMAL -> value instanceof NonFinite ? value : Numbers.round((BigDecimal) value, type);
            case CHAR, VARCHAR, TEXT -> (String) value;
            case BYTEA -> ((byte[]) value).clone();
            case ARRAY ->
                ArrayShape.of(value)
                        .apply(SqlType.elements(value).stream()
                                .map(element -> checkResult(element, type.element()))
                                .toList());
            default -> type.parse(type.format(value, ZoneOffset.UTC), ZoneOffset.UTC);
        };
    }
}

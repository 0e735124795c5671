package org.tarndb.planner.function;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Declarations.Declaration;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.NonFinite;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.Utf8;

/**
 * The functions that applications and extensions provide through {@link ServiceLoader}. Their exceptions are translated
 * and their results are checked, so that a faulty function cannot store an invalid value.
 */
record ApplicationFunctions(Supplier<Iterable<FunctionLibrary>> libraries) implements FunctionLibrary {

    ApplicationFunctions() {
        this(() -> ServiceLoader.load(FunctionLibrary.class, FunctionLibrary.class.getClassLoader()));
    }

    @Override
    public void declare(Declarations d) {
        try {
            for (FunctionLibrary library : libraries.get()) {
                Declarations.of(library).forEach(declaration -> declareGuarded(d, declaration));
            }
        } catch (ServiceConfigurationError | RuntimeException e) {
            throw new TarnException(
                    ErrorCode.EXTERNAL_ROUTINE_FAILED, "could not load application functions: " + e.getMessage(), e);
        }
    }

    private static void declareGuarded(Declarations d, Declaration original) {
        String name = original.signature.split("[ (]", 2)[0];
        Declaration guarded;
        if (original.implementation instanceof ScalarFunction function) {
            guarded = d.scalar(
                    original.signature,
                    original.description,
                    a -> guard(name, () -> checkResult(function.apply(a), a.resultType())));
        } else if (original.implementation instanceof SetReturningFunction function) {
            guarded = d.setReturning(original.signature, original.description, a -> rows(name, function, a));
        } else if (original.implementation == AggregateFunction.MIN
                || original.implementation == AggregateFunction.MAX
                || original.implementation == AggregateFunction.SUM
                || original.implementation == AggregateFunction.AVG) {
            guarded = d.aggregate(original.signature, original.description, original.implementation);
        } else {
            throw new IllegalArgumentException(name + " is not a scalar or set-returning function");
        }
        guarded.volatility = original.volatility;
        guarded.input = original.input;
        guarded.random = original.random;
        guarded.isProvided = true;
        guarded.nullPolicy = original.nullPolicy;
        guarded.mayReturnNull();
    }

    private static Iterator<@Nullable Object[]> rows(String name, SetReturningFunction function, Arguments arguments) {
        Iterator<@Nullable Object[]> rows = guard(name, () -> Objects.requireNonNull(function.apply(arguments)));
        SqlType type = arguments.resultType();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return guard(name, rows::hasNext);
            }

            @Override
            public @Nullable Object[] next() {
                return guard(name, () -> checkRow(rows.next(), type));
            }
        };
    }

    private static @Nullable Object[] checkRow(@Nullable Object[] row, SqlType type) {
        boolean columns = type.kind() == TypeKind.ROW
                && type.isPseudoType()
                && type.fields().size() > 1;
        @Nullable
        Object[] checked = new @Nullable Object[columns ? type.fields().size() : 1];
        for (int i = 0; i < checked.length; i++) {
            checked[i] = checkResult(row[i], columns ? type.fields().get(i).type() : type);
        }
        return checked;
    }

    private static <T extends @Nullable Object> T guard(String name, Supplier<T> call) {
        try {
            return call.get();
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
        Utf8.requireValid(value);
        return switch (type.kind()) {
            case SMALLINT, INTEGER, BIGINT ->
                Numbers.checkRange(value instanceof Integer small ? small.longValue() : (Long) value, type);
            case REAL, DOUBLE_PRECISION -> Numbers.toApproximate(((Number) value).doubleValue(), type);
            case DECIMAL -> value instanceof NonFinite ? value : Numbers.round((BigDecimal) value, type);
            case CHAR, VARCHAR, TEXT -> (String) value;
            case BOOLEAN -> (Boolean) value;
            case EXTENSION ->
                ((ExtensionType) type).implementation().javaClass().cast(value);
            case ROW -> checkFields(SqlType.elements(value), type);
            case BYTEA -> ((byte[]) value).clone();
            case ARRAY ->
                ArrayShape.of(value)
                        .apply(SqlType.elements(value).stream()
                                .map(element -> checkResult(element, type.element()))
                                .toList());
            default -> type.parse(type.format(value, ZoneOffset.UTC), ZoneOffset.UTC);
        };
    }

    private static List<@Nullable Object> checkFields(List<@Nullable Object> values, SqlType row) {
        List<@Nullable Object> checked = new ArrayList<>();
        row.fields().forEach(field -> checked.add(checkResult(values.get(checked.size()), field.type())));
        return checked;
    }
}

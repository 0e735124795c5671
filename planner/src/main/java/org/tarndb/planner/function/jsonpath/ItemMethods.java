package org.tarndb.planner.function.jsonpath;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Json;
import org.tarndb.storage.type.Json.JsonBoolean;
import org.tarndb.storage.type.Json.JsonNumber;
import org.tarndb.storage.type.Json.JsonString;
import org.tarndb.storage.type.JsonPath.Method;
import org.tarndb.storage.type.JsonPath.MethodCall;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/** The item methods that convert one scalar to another. */
final class ItemMethods {
    private ItemMethods() {}

    static Object apply(MethodCall call, Object item, DateTimeItem.Zone zone) {
        Method method = call.method();
        if (method.returnsDateTime()) {
            if (!(item instanceof JsonString string)) {
                throw new PathError(ErrorCode.INVALID_JSON_DATETIME, notApplicable(method, item));
            }
            return DateTimeItem.parse(string.value(), call, zone);
        }
        if (method == Method.STRING && (item instanceof DateTimeItem || item instanceof JsonBoolean)) {
            return new JsonString(item.toString());
        }
        if (method == Method.BOOLEAN && item instanceof JsonBoolean) {
            return item;
        }
        if (item instanceof JsonNumber number) {
            return ofNumber(call, number);
        }
        if (item instanceof JsonString string) {
            return ofString(call, string);
        }
        throw new PathError(ErrorCode.NON_NUMERIC_JSON_ITEM, notApplicable(method, item));
    }

    private static Json ofNumber(MethodCall call, JsonNumber item) {
        Method method = call.method();
        BigDecimal value = item.value();
        return switch (method) {
            case STRING -> new JsonString(item.toString());
            case BOOLEAN -> new JsonBoolean((Long) parse(item.toString(), SqlType.INTEGER, method) != 0);
            case ABS -> new JsonNumber(value.abs());
            case FLOOR -> new JsonNumber(value.setScale(0, RoundingMode.FLOOR));
            case CEILING -> new JsonNumber(value.setScale(0, RoundingMode.CEILING));
            case INTEGER, BIGINT ->
                ofString(
                        call,
                        new JsonString(value.setScale(0, RoundingMode.HALF_UP).toPlainString()));
            case DOUBLE -> {
                parse(item.toString(), SqlType.DOUBLE, method);
                yield item;
            }
            default -> decimal(value, call.arguments());
        };
    }

    private static Json ofString(MethodCall call, JsonString item) {
        Method method = call.method();
        String text = item.value();
        return switch (method) {
            case STRING -> item;
            case BOOLEAN -> {
                if (!text.equals(text.trim())) {
                    throw invalid(text, SqlType.BOOLEAN, method);
                }
                yield new JsonBoolean((Boolean) parse(text, SqlType.BOOLEAN, method));
            }
            case INTEGER, BIGINT ->
                new JsonNumber(BigDecimal.valueOf(
                        (Long) parse(text, method == Method.INTEGER ? SqlType.INTEGER : SqlType.BIGINT, method)));
            case DOUBLE -> {
                if (!(parse(text, SqlType.DOUBLE, method) instanceof Double real) || !Double.isFinite(real)) {
                    throw invalid(text, SqlType.DOUBLE, method);
                }
                yield new JsonNumber(
                        (BigDecimal) Objects.requireNonNull(Casts.cast(real, SqlType.DOUBLE, SqlType.NUMERIC)));
            }
            case NUMBER, DECIMAL -> {
                // NaN and the infinities are the only numbers without digits.
                if (text.chars().noneMatch(Character::isDigit)) {
                    throw invalid(text, SqlType.NUMERIC, method);
                }
                yield decimal((BigDecimal) parse(text, SqlType.NUMERIC, method), call.arguments());
            }
            default -> throw new PathError(ErrorCode.NON_NUMERIC_JSON_ITEM, notApplicable(method, item));
        };
    }

    /** Applies the optional precision and scale. Unlike in a column type, the scale can be negative. */
    private static Json decimal(BigDecimal value, List<Json> modifiers) {
        if (modifiers.isEmpty()) {
            return new JsonNumber(value);
        }
        long precision = (Long) parse(modifiers.get(0).toString(), SqlType.INTEGER, Method.DECIMAL);
        long scale =
                modifiers.size() < 2 ? 0 : (Long) parse(modifiers.get(1).toString(), SqlType.INTEGER, Method.DECIMAL);
        if (precision < 1 || Math.max(precision, Math.abs(scale)) > SqlType.MAX_DECIMAL_PRECISION) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "precision or scale of type numeric is out of range");
        }
        BigDecimal rounded = value.setScale((int) scale, RoundingMode.HALF_UP);
        if (rounded.precision() > precision) {
            throw invalid(value.toPlainString(), SqlType.NUMERIC, Method.DECIMAL);
        }
        return new JsonNumber(Numbers.round(rounded, SqlType.NUMERIC));
    }

    private static Object parse(String text, SqlType type, Method method) {
        try {
            return type.parse(text, ZoneOffset.UTC);
        } catch (TarnException e) {
            throw invalid(text, type, method);
        }
    }

    private static PathError invalid(String text, SqlType type, Method method) {
        return new PathError(
                ErrorCode.NON_NUMERIC_JSON_ITEM,
                "argument " + Casts.quote(text) + " of jsonpath item method ." + method + "() is invalid for type "
                        + type);
    }

    static String typeName(Object item) {
        return item instanceof DateTimeItem time ? time.type().kind().sqlName() : ((Json) item).typeName();
    }

    static String notApplicable(Method method, Object item) {
        return "jsonpath item method ." + method + "() cannot be applied to an item of type " + typeName(item);
    }
}

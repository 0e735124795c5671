package org.tarndb.planner.function;

import static org.tarndb.planner.function.ScalarFunction.argument;
import static org.tarndb.planner.function.ScalarFunction.text;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/** NULLIF, GREATEST, LEAST, RANDOM_UUID and the session information functions. */
final class MiscFunctions {
    private MiscFunctions() {}

    static @Nullable ScalarFunction find(Function function, List<SqlType> types, SqlType type) {
        return switch (function) {
            case NULLIF -> nullIf(types, type);
            case GREATEST -> extreme(types, type, 1);
            case LEAST -> extreme(types, type, -1);
            case CURRENT_USER -> (arguments, context) -> context.session().user();
            case CURRENT_SCHEMA -> (arguments, context) -> context.session().schema();
            case CURRENT_CATALOG -> (arguments, context) -> context.session().catalog();
            case RANDOM_UUID -> (arguments, context) -> context.entropy().nextUuid();
            case TARN_TRANSACTION_ID ->
                (arguments, context) -> context.session().transactions().currentId();
            case TARN_TRANSACTION_STATUS ->
                (arguments, context) -> context.session().transactions().status(text(arguments, 0));
            default -> null;
        };
    }

    private static ScalarFunction nullIf(List<SqlType> types, SqlType type) {
        ComparisonType commonType = ComparisonType.of(types.get(0), types.get(1));
        return (arguments, context) -> {
            Object a = arguments[0];
            Object b = arguments[1];
            if (a != null && b != null) {
                ZoneId zone = zone(commonType, context);
                if (commonType.compare(
                                commonType.convert(a, types.get(0), zone), commonType.convert(b, types.get(1), zone))
                        == 0) {
                    return null;
                }
            }
            return a == null ? null : Casts.cast(a, types.get(0), type, zone(commonType, context));
        };
    }

    /** Implements GREATEST (sign 1) or LEAST (sign -1). Arguments are cast to the result type before comparison. */
    private static ScalarFunction extreme(List<SqlType> types, SqlType type, int sign) {
        ComparisonType commonType = ComparisonType.of(type, type);
        return (arguments, context) -> {
            Object best = null;
            for (int i = 0; i < arguments.length; i++) {
                Object value = Casts.cast(argument(arguments, i), types.get(i), type, zone(commonType, context));
                if (value != null && (best == null || sign * commonType.compare(value, best) > 0)) {
                    best = value;
                }
            }
            return best;
        };
    }

    private static ZoneId zone(ComparisonType commonType, EvaluationContext context) {
        return commonType.dependsOnZone() ? context.session().zone() : ZoneOffset.UTC;
    }
}

package org.tarndb.planner.function.builtin;

import java.util.List;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.Function.Input;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The functions that list the values of an enum type. */
final class EnumFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {
        d.scalar("enum_first(anyenum) -> anyenum", "Returns the first value of the argument's type.", a -> end(a, true))
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.scalar("enum_last(anyenum) -> anyenum", "Returns the last value of the argument's type.", a -> end(a, false))
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
        d.scalar(
                        "enum_range(anyenum [, anyenum]) -> anyarray",
                        "Returns all values of the type, or those between two bounds.",
                        EnumFunctions::range)
                .acceptsNulls()
                .stable(Input.TIME_ZONE);
    }

    private static long end(Arguments a, boolean first) {
        List<Long> keys = a.type(0).enumDef().keys();
        if (keys.isEmpty()) {
            throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, "enum " + a.type(0) + " contains no values");
        }
        return keys.get(first ? 0 : keys.size() - 1);
    }

    private static List<Long> range(Arguments a) {
        long low = a.count() == 1 || a.isNull(0) ? Long.MIN_VALUE : a.integer(0);
        long high = a.count() == 1 || a.isNull(1) ? Long.MAX_VALUE : a.integer(1);
        return a.type(0).enumDef().keys().stream()
                .filter(key -> key >= low && key <= high)
                .toList();
    }
}

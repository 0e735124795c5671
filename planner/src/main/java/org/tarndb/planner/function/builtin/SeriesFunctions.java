package org.tarndb.planner.function.builtin;

import java.time.ZoneId;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.TimeZones;

/** The overloads of {@code generate_series}. They compute each value on demand. */
final class SeriesFunctions implements FunctionLibrary {
    @Override
    public void declare(Declarations d) {

        d.setReturning(
                "generate_series(start T, stop T, step T = 1) -> setof T for integer, bigint",
                "Returns the integers from start through stop.",
                SeriesFunctions::integers);
        d.setReturning(
                "generate_series(start numeric, stop numeric, step numeric = 1) -> setof numeric",
                "Returns the numbers from start through stop.",
                SeriesFunctions::decimals);
        d.setReturning(
                "generate_series(start timestamp, stop timestamp, step interval) -> setof timestamp",
                "Returns the timestamps from start through stop.",
                a -> timestamps(a, a.interval(2)::addTo));
        d.setReturning(
                        "generate_series(start timestamptz, stop timestamptz, step interval [, zone text]) -> setof timestamptz",
                        "Returns the timestamps from start through stop, counting days in a time zone.",
                        a -> {
                            ZoneId zone =
                                    a.count() > 3 ? TimeZones.forValue(a.text(3), a.zone(), a.integer(0)) : a.zone();
                            return timestamps(a, value -> a.interval(2).addTo(value, zone));
                        })
                .stable();
    }

    /** Converts values to rows of one column. */
    static Iterator<@Nullable Object[]> rows(Stream<?> values) {
        return values.<@Nullable Object[]>map(value -> new @Nullable Object[] {value})
                .iterator();
    }

    private static Iterator<@Nullable Object[]> integers(Arguments a) {
        long start = a.integer(0);
        long stop = a.integer(1);
        long step = a.integer(2);
        checkStep(Long.signum(step));
        if (step > 0 ? start > stop : start < stop) {
            return Collections.emptyIterator();
        }
        // Counting the steps with unsigned arithmetic avoids overflow at the ends of the range.
        long steps = step > 0 ? Long.divideUnsigned(stop - start, step) : Long.divideUnsigned(start - stop, -step);
        return rows(
                LongStream.rangeClosed(0, steps < 0 ? Long.MAX_VALUE : steps).mapToObj(i -> start + i * step));
    }

    private static Iterator<@Nullable Object[]> decimals(Arguments a) {
        if (a.hasNonFinite()) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "start, stop and step cannot be NaN or infinity");
        }
        return series(a.decimal(0), a.decimal(1), a.decimal(2).signum(), a.decimal(2)::add);
    }

    private static Iterator<@Nullable Object[]> timestamps(Arguments a, UnaryOperator<Long> successor) {
        return series(a.integer(0), a.integer(1), Integer.signum(a.interval(2).compareTo(Interval.ZERO)), successor);
    }

    private static <T extends Comparable<T>> Iterator<@Nullable Object[]> series(
            T start, T stop, int direction, UnaryOperator<T> successor) {
        checkStep(direction);
        return rows(Stream.iterate(start, value -> Integer.signum(value.compareTo(stop)) != direction, successor));
    }

    private static void checkStep(int direction) {
        if (direction == 0) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "step size cannot equal zero");
        }
    }
}

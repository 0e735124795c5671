package org.tarndb.planner.function.builtin;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.PointType.Point;

/** The functions and operators on points. */
final class PointFunctions implements FunctionLibrary {
    /** The tolerance of PostgreSQL's geometric comparisons. */
    private static final double EPSILON = 1e-6;

    @Override
    public void declare(Declarations d) {
        d.scalar(
                "point(x float8, y float8) -> point",
                "Creates a point.",
                a -> new Point((Double) a.value(0), (Double) a.value(1)));
        d.scalar("<->(point, point) -> float8", "Distance.", a -> distance(point(a, 0), point(a, 1)));
        d.scalar(
                "~=(point, point) -> boolean",
                "Whether the coordinates differ by at most 1e-6.",
                a -> isSame(point(a, 0), point(a, 1)));
        d.scalar("[](point, integer) -> float8", "Implements `point[0]` and `point[1]`.", PointFunctions::coordinate)
                .mayReturnNull();
        d.scalar("[]=(point, integer, float8) -> point", "Assignment to a coordinate.", PointFunctions::assign)
                .acceptsNulls();
    }

    private static Point point(Arguments a, int index) {
        return (Point) a.value(index);
    }

    private static @Nullable Object coordinate(Arguments a) {
        if (a.integer(1) != 0 && a.integer(1) != 1) {
            return null;
        }
        return a.integer(1) == 0 ? point(a, 0).x() : point(a, 0).y();
    }

    /** Uses PostgreSQL's formula, whose last digit can differ from that of {@link StrictMath#hypot}. */
    private static double distance(Point p, Point q) {
        double dx = Math.abs(p.x() - q.x());
        double dy = Math.abs(p.y() - q.y());
        double longer = Math.max(dx, dy);
        double ratio = longer == 0 ? 0 : Math.min(dx, dy) / longer;
        double result = Double.isInfinite(dx) || Double.isInfinite(dy)
                ? Double.POSITIVE_INFINITY
                : longer * StrictMath.sqrt(1 + ratio * ratio);
        if (Double.isInfinite(result) && Stream.of(p.x(), p.y(), q.x(), q.y()).allMatch(Double::isFinite)) {
            throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "value out of range: overflow");
        }
        return result;
    }

    private static boolean isSame(Point p, Point q) {
        double tolerance = Double.isNaN(p.x()) || Double.isNaN(p.y()) ? 0 : EPSILON;
        return isNear(p.x(), q.x(), tolerance) && isNear(p.y(), q.y(), tolerance);
    }

    private static boolean isNear(double a, double b, double tolerance) {
        return Double.compare(a, b) == 0 || Math.abs(a - b) <= tolerance;
    }

    /** As in PostgreSQL, assigning NULL or assigning to a NULL point changes nothing. */
    private static @Nullable Object assign(Arguments a) {
        if (a.isNull(1)) {
            throw new TarnException(ErrorCode.NULL_VALUE_NOT_ALLOWED, "array subscript in assignment must not be null");
        }
        if (a.isNull(0) || a.isNull(2)) {
            return a.get(0);
        }
        if (a.integer(1) != 0 && a.integer(1) != 1) {
            throw new TarnException(ErrorCode.ARRAY_SUBSCRIPT_ERROR, "array subscript out of range");
        }
        Point point = point(a, 0);
        return a.integer(1) == 0
                ? new Point((Double) a.value(2), point.y())
                : new Point(point.x(), (Double) a.value(2));
    }
}

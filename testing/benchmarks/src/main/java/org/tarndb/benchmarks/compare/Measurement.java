package org.tarndb.benchmarks.compare;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one workload on one database.
 *
 * @param unit a unit that is "%" or ends in "/s" if larger values are better
 * @param timedOut whether the value is only a lower bound
 * @param answer a digest of the query results, or an empty list if the workload has none; see {@link #digest}
 */
record Measurement(String workload, String unit, double value, boolean timedOut, List<Double> answer) {
    /** Allows for SQLite's binary floating point and for the different scales of decimal division. */
    private static final double TOLERANCE = 1e-5;

    /** The prefix of a workload that was measured before the JIT had compiled its code. */
    static final String COLD = "Cold: ";

    Measurement(String workload, String unit, double value) {
        this(workload, unit, value, false, List.of());
    }

    Measurement asCold() {
        return new Measurement(COLD + workload, unit, value, timedOut, answer);
    }

    /** Reads a result and returns its row count followed by one sum per column. Other values count as their hash. */
    static List<Double> digest(ResultSet rows) throws SQLException {
        double[] sums = new double[rows.getMetaData().getColumnCount() + 1];
        while (rows.next()) {
            sums[0]++;
            for (int column = 1; column < sums.length; column++) {
                sums[column] += toNumber(rows.getObject(column));
            }
        }
        return Arrays.stream(sums).boxed().toList();
    }

    /** Converts a value so that it equals SQLite's, which stores booleans as integers and timestamps as text. */
    private static double toNumber(@Nullable Object value) {
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        if (value instanceof Boolean flag) {
            return flag ? 1 : 0;
        }
        return (short) String.valueOf(value instanceof Timestamp timestamp ? timestamp.toLocalDateTime() : value)
                .hashCode();
    }

    boolean agreesWith(Measurement other) {
        return answer.size() == other.answer.size()
                && IntStream.range(0, answer.size())
                        .allMatch(i ->
                                Math.abs(answer.get(i) - other.answer.get(i)) <= TOLERANCE * Math.abs(answer.get(i)));
    }

    /** Returns how many times better this result is than another. */
    double advantageOver(Measurement other) {
        return unit.endsWith("/s") || unit.equals("%") ? value / other.value : other.value / value;
    }

    /** Returns the line that passes this measurement to the parent process. */
    String encode(Engine engine) {
        return Stream.concat(Stream.of(engine, workload, unit, value, timedOut), answer.stream())
                .map(String::valueOf)
                .collect(Collectors.joining("\t"));
    }

    /** Decodes the part of a line that follows the engine. */
    static Measurement decode(String line) {
        String[] fields = line.split("\t", -1);
        return new Measurement(
                fields[0],
                fields[1],
                Double.parseDouble(fields[2]),
                Boolean.parseBoolean(fields[3]),
                Arrays.stream(fields).skip(4).map(Double::valueOf).toList());
    }
}

package org.tarndb.planner.command.snapshot;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.api.Parameters;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.RetentionPolicy;

/** Binding and validation of the schedule and retention arguments of publications. */
final class ScheduleArguments {
    static final Duration DEFAULT_INTERVAL = Duration.ofHours(1);
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    private ScheduleArguments() {}

    static @Nullable CommandArgument every(@Nullable Expression node) {
        return node == null ? null : CommandArgument.interval("publication interval", node);
    }

    static @Nullable CommandArgument versions(@Nullable Expression node) {
        return node == null ? null : CommandArgument.number("number of versions to retain", node);
    }

    static @Nullable CommandArgument age(@Nullable Expression node) {
        return node == null ? null : CommandArgument.interval("retention period", node);
    }

    /**
     * Converts a publication interval to milliseconds.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if it is shorter than one second
     */
    static long everyMillis(Duration every) {
        if (every.compareTo(MIN_INTERVAL) < 0) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "publication interval must be at least 1 second, not " + every.toMillis() + " ms");
        }
        return every.toMillis();
    }

    static int clampToInt(long number) {
        return (int) Math.min(number, Integer.MAX_VALUE);
    }

    static RetentionPolicy retentionPolicy(
            @Nullable CommandArgument versions, @Nullable CommandArgument age, Parameters parameters) {
        long number = versions == null ? 1 : versions.number(parameters);
        return new RetentionPolicy(clampToInt(number), age == null ? null : age.interval(parameters));
    }
}

package org.tarndb.planner.exec;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.Authorizer;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/**
 * The timestamp or commit sequence number (CSN) of an AS OF clause. Its value is constant during one execution.
 *
 * @param value a plan that produces the value as one row with one column
 * @param kind whether the value is a timestamp or a CSN
 * @param parameters the indexes of the statement parameters that the value depends on
 * @param text the SQL text of the clause, for EXPLAIN
 * @param privileges the check for the tables that the value reads. Planning evaluates the value, before the statement
 *     as a whole is authorized.
 */
public record PointInTime(
        Plan value, PointInTime.Kind kind, List<Integer> parameters, String text, Consumer<Authorizer> privileges) {
    /** The ways to identify a database version. */
    public enum Kind {
        /** FOR SYSTEM_TIME AS OF: microseconds since 1970 UTC. */
        TIME,
        /** AS OF CSN. */
        CSN
    }

    public PointInTime {
        parameters = List.copyOf(parameters);
    }

    /** Returns whether the clause is a CSN literal, and so denotes the same version whenever it is evaluated. */
    public boolean isFixed() {
        return kind == Kind.CSN && text.matches("AS OF CSN \\d+");
    }

    /** Returns whether all parameters that the value depends on are set. */
    public boolean hasAllParameters(Parameters values) {
        return parameters.stream().allMatch(index -> index < values.count() && values.type(index) != null);
    }

    /**
     * Returns the CSN, or the timestamp in microseconds since 1970-01-01 UTC.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the value is NULL, or a conversion error
     */
    public long evaluate(ExecutionContext context) {
        privileges.accept(context.session().services().authorizer());
        Object point = value(context);
        SqlType from = value.outputTypes().get(0);
        Object converted = Casts.cast(
                point,
                from,
                type(kind),
                context.session().zone(),
                context.session().style());
        if (converted == null) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "argument of " + text + " must not be null");
        }
        return (Long) converted;
    }

    private @Nullable Object value(ExecutionContext context) {
        try (Operator rows = value.open(context)) {
            Batch batch = rows.next();
            return batch == null || batch.size() == 0 ? null : batch.column(0).get(batch.position(0));
        }
    }

    /** Returns the type that the value is cast to, which is also the type inferred for a parameter. */
    public static SqlType type(Kind kind) {
        return kind == Kind.TIME ? SqlType.TIMESTAMP_TZ : SqlType.BIGINT;
    }
}

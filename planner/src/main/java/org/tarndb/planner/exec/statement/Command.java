package org.tarndb.planner.exec.statement;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.storage.type.SqlType;

/** A command plan whose behavior is a lambda. The lambda must not capture session state, because plans are shared. */
public record Command(List<ResultColumn> columns, List<SqlType> parameterTypes, boolean hasEffects, Body body)
        implements CommandPlan {
    /** The implementation of {@link CommandPlan#run}. */
    @FunctionalInterface
    public interface Body {
        @Nullable
        Rows run(SessionControl session);
    }

    /** Creates a command that has no parameters and returns no rows. */
    public static Command of(Consumer<SessionControl> action) {
        return of(List.of(), action);
    }

    /** Creates a command that returns no rows. */
    public static Command of(List<SqlType> parameterTypes, Consumer<SessionControl> action) {
        return withResult(List.of(), parameterTypes, session -> {
            action.accept(session);
            return null;
        });
    }

    /** Creates a command that has no parameters and returns rows. */
    public static Command withResult(List<ResultColumn> columns, Body body) {
        return withResult(columns, List.of(), body);
    }

    /** Creates a command that returns rows. */
    public static Command withResult(List<ResultColumn> columns, List<SqlType> parameterTypes, Body body) {
        return new Command(columns, parameterTypes, true, body);
    }

    /** Creates a command that has no parameters, returns rows and changes nothing. */
    public static Command reading(List<ResultColumn> columns, Body body) {
        return new Command(columns, List.of(), false, body);
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        return body.run(session);
    }
}

package org.tarndb.planner.session;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;

/** Functions that execute their argument as a nested statement, and their equivalents in PL/pgSQL. */
public final class NestingFunctions implements FunctionLibrary {
    static final String PLPGSQL = """
            CREATE FUNCTION run(sql text) RETURNS bigint LANGUAGE plpgsql AS $$
                DECLARE n bigint; BEGIN EXECUTE sql; GET DIAGNOSTICS n = ROW_COUNT; RETURN n; END $$;
            CREATE FUNCTION ask(sql text) RETURNS bigint LANGUAGE plpgsql AS $$
                DECLARE n bigint; BEGIN EXECUTE sql INTO n; RETURN n; END $$;
            CREATE FUNCTION ask_stable(sql text) RETURNS bigint STABLE LANGUAGE plpgsql AS $$
                DECLARE n bigint; BEGIN EXECUTE sql INTO n; RETURN n; END $$;
            CREATE FUNCTION attempt(sql text) RETURNS text LANGUAGE plpgsql AS $$
                BEGIN EXECUTE sql; RETURN 'ok'; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$""";

    private static final Parameters NONE = new Parameters(0);

    @Override
    public void declare(Declarations d) {
        d.scalar("run(sql text) -> bigint", "Number of rows.", NestingFunctions::run)
                .volatileResult();
        d.scalar(
                        "ask(sql text) -> bigint",
                        "First value.",
                        a -> first(a.context().statements().execute(a.text(0), NONE)))
                .volatileResult();
        d.scalar(
                        "ask_stable(sql text) -> bigint",
                        "First value.",
                        a -> first(a.context().statements().executeReadOnly(a.text(0), NONE)))
                .stable();
        d.scalar("attempt(sql text) -> text", "Outcome.", NestingFunctions::attempt)
                .volatileResult();
    }

    private static long run(Arguments a) {
        Result result = a.context().statements().execute(a.text(0), NONE);
        return result.rows() == null
                ? result.updateCount()
                : Client.readAll(result.rows()).size();
    }

    private static @Nullable Object first(Result result) {
        List<List<@Nullable Object>> rows = Client.readAll(Objects.requireNonNull(result.rows()));
        return rows.isEmpty() ? null : rows.get(0).get(0);
    }

    private static String attempt(Arguments a) {
        AtomicReference<String> state = new AtomicReference<>("ok");
        a.context()
                .statements()
                .atomically(() -> run(a), false, error -> state.set(error.code().sqlState()));
        return Objects.requireNonNull(state.get());
    }
}

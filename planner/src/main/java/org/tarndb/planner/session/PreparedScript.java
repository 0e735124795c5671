package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.Session;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A string of several statements, or of none. Each is planned just before it runs, because it may depend on the earlier
 * ones.
 */
record PreparedScript(
        String sql, List<ScriptStatement> statements, List<ParameterRange> ranges, List<SqlType> parameterTypes)
        implements PreparedSql {
    /**
     * The parameters of one statement. {@code ?} markers continue the numbering, and {@code $n} refers to the whole
     * script.
     */
    record ParameterRange(int offset, int count) {}

    /** Splits SQL text. Returns null if it has exactly one statement. */
    static @Nullable PreparedScript of(String sql) {
        int semicolon = sql.indexOf(';');
        if ((semicolon < 0 || sql.substring(semicolon + 1).isBlank()) && !mayBeEmpty(sql)) {
            return null;
        }
        List<ScriptStatement> statements = ScriptSplitter.split(sql);
        if (statements.size() == 1) {
            return null;
        }
        List<ParameterRange> ranges = new ArrayList<>();
        int total = 0;
        for (ScriptStatement statement : statements) {
            boolean numbered = statement.hasNumberedParameters();
            ParameterRange range = new ParameterRange(
                    numbered ? 0 : total, numbered || statement.text().contains("?") ? countParameters(statement) : 0);
            ranges.add(range);
            total = Math.max(total, range.offset + range.count);
        }
        return new PreparedScript(sql, statements, ranges, Collections.nCopies(total, SqlType.TEXT));
    }

    /** Returns false if the text starts with a token other than a semicolon, which saves a pass of the lexer. */
    private static boolean mayBeEmpty(String sql) {
        String text = sql.stripLeading();
        return text.isEmpty() || "-/;".indexOf(text.charAt(0)) >= 0;
    }

    /** Parses the statement, because only the grammar distinguishes a marker from the JSON operator. */
    private static int countParameters(ScriptStatement statement) {
        try {
            return new SqlParser().parse(statement.text(), () -> {}).parameterCount();
        } catch (ParseException e) {
            throw locate(StatementErrors.withoutPassword(e, statement.text()), statement);
        }
    }

    @Override
    public StatementKind kind() {
        return StatementKind.COMMAND;
    }

    @Override
    public List<ResultColumn> columns() {
        return List.of();
    }

    /** Runs the statements until one fails. */
    Result execute(
            Session session,
            StatementTimer timers,
            Parameters parameters,
            long timeoutNanos,
            Cancellation cancellation) {

        cancellation.throwIfCancelled();
        if (statements.isEmpty()) {
            return new Result(null, 0, List.of());
        }
        List<Result> results = new ArrayList<>();
        Cancellation timed = cancellation.newChild();
        Cancellation.Registration timer = timeoutNanos == 0 ? null : timers.schedule(timed, timeoutNanos);
        try (timer) {
            session.runAsUnit(() -> executeAll(session, parameters, timed, results), timed);
        } catch (RuntimeException | Error e) {
            results.forEach(Result::discard);
            throw e;
        }
        return new Result(results.get(0).rows(), results.get(0).updateCount(), results.subList(1, results.size()));
    }

    private void executeAll(Session session, Parameters parameters, Cancellation cancellation, List<Result> results) {
        for (ScriptStatement statement : statements) {
            ParameterRange range = ranges.get(results.size());
            try {
                Parameters own = parameters.slice(Math.min(range.offset, parameters.count()), range.count);
                PreparedSql prepared = session.prepare(statement.text(), 0, cancellation);
                results.add(buffer(session.execute(prepared, own, 0, cancellation), session));
            } catch (TarnException e) {
                throw locate(e, statement);
            }
        }
    }

    /** Completes a query, so that its errors and side effects precede the next statement. */
    private static Result buffer(Result result, Session session) {
        Rows rows = result.rows();
        return rows == null ? result : Result.ofRows(session.materialize(rows, 0));
    }

    private static TarnException locate(TarnException error, ScriptStatement statement) {
        TarnException.Position local = error.position();
        Position position =
                local == null ? statement.start() : statement.toScriptPosition(local.line(), local.column(), 0);
        return error.withPosition(position.line(), position.column());
    }
}

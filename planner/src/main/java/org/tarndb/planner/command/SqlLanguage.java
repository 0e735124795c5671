package org.tarndb.planner.command;

import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;

/** The language of routines whose body is a list of SQL statements. The last statement returns the result. */
public final class SqlLanguage implements RoutineLanguage {

    @Override
    public void validate(RoutineDef definition, EvaluationContext context) {
        try {
            for (ScriptStatement statement :
                    ScriptSplitter.split(definition.body().text())) {
                new SqlParser().parse(statement.text(), context.cancellation()::throwIfCancelled);
            }
        } catch (ParseException e) {
            throw StatementErrors.from(e).withContext(describe(definition));
        }
    }

    private static String describe(RoutineDef definition) {
        return "SQL function \"" + definition.name().name() + "\"";
    }

    @Override
    public Body compile(Routine routine, EvaluationContext context) {
        return new SqlBody(routine);
    }

    /** Prepares each statement when it first runs, because it may depend on the earlier ones. */
    private static final class SqlBody implements Body {

        private final Routine routine;
        private final List<ColumnDef> inputs;
        private final Variables variables;
        private final List<ScriptStatement> texts;
        private final @Nullable PreparedSql[] prepared;

        SqlBody(Routine routine) {
            this.routine = routine;
            this.inputs = routine.inputs();
            this.variables = Variables.ofArguments(routine);
            this.texts = ScriptSplitter.split(routine.definition().body().text());
            this.prepared = new PreparedSql[texts.size()];
        }

        @Override
        public @Nullable Object invoke(Invocation call) {
            Parameters values = new Parameters(inputs.size());
            for (int i = 0; i < inputs.size(); i++) {
                values.set(i, inputs.get(i).type(), call.arguments()[i]);
            }
            boolean hasResult = !routine.definition().returnsVoid();
            if (texts.isEmpty() && hasResult) {
                Routines.returnsFields(routine, List.of());
            }
            Object result = null;
            for (int i = 0; i < texts.size(); i++) {
                try {
                    result = run(i, values, call, hasResult && i == texts.size() - 1);
                } catch (TarnException e) {
                    throw e.withContext(describe(routine.definition()) + " statement " + (i + 1));
                }
            }
            return result;
        }

        private @Nullable Object run(int index, Parameters values, Invocation call, boolean isResult) {
            NestedStatements statements = call.context().statements();
            PreparedSql statement = prepared[index];
            if (statement == null) {
                statement = statements.prepare(texts.get(index).text(), variables);
                prepared[index] = statement;
            }
            Consumer<@Nullable Object> set = call.rows();
            try (Rows rows = statements
                    .execute(statement, values, routine.isReadOnly(), isResult && set == null ? 1 : 0)
                    .rows()) {
                boolean fields = isResult && Routines.returnsFields(routine, rows == null ? List.of() : rows.columns());
                while (rows != null && rows.next()) {
                    if (isResult) {
                        Object value =
                                read(rows, fields, call.context().session().zone());
                        if (set == null) {
                            return value;
                        }
                        set.accept(value);
                    }
                }
                return null;
            }
        }

        private @Nullable Object read(Rows rows, boolean fields, ZoneId zone) {
            SqlType type = routine.result().type();
            if (!fields) {
                return Casts.assign(rows.get(0), rows.columns().get(0).type(), type, "result", zone);
            }
            @Nullable Object[] row = rows.toArray();
            for (int i = 0; i < row.length; i++) {
                SqlType.Field field = type.fields().get(i);
                row[i] = Casts.assign(row[i], rows.columns().get(i).type(), field.type(), field.name(), zone);
            }
            return Arrays.asList(row);
        }
    }
}

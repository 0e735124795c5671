package org.tarndb.planner.command;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.DomainConversion;
import org.tarndb.planner.analyzer.Routines;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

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
            throw StatementErrors.withoutPassword(e, definition.body().text()).withContext(describe(definition));
        }
    }

    private static String describe(RoutineDef definition) {
        return "SQL function \"" + definition.name().name() + "\"";
    }

    @Override
    public Body compile(Routine routine, IntFunction<KeptLiterals> literals, EvaluationContext context) {
        return new SqlBody(routine, literals);
    }

    /** Prepares each statement when it first runs, because it may depend on the earlier ones. */
    private static final class SqlBody implements Body {

        private final Routine routine;
        private final List<ColumnDef> inputs;
        private final Variables variables;
        private final List<ScriptStatement> texts;
        private final @Nullable PreparedSql[] prepared;
        private final List<SessionLiterals> literals;
        private final DomainConversion resultDomains;
        private @Nullable Catalog checkedCatalog;

        SqlBody(Routine routine, IntFunction<KeptLiterals> literals) {
            this.resultDomains = new DomainConversion(routine.result());
            this.routine = routine;
            this.inputs = routine.inputs();
            this.variables = Variables.ofArguments(routine);
            this.texts = ScriptSplitter.split(routine.definition().body().text());
            this.prepared = new PreparedSql[texts.size()];
            this.literals = IntStream.range(0, texts.size())
                    .mapToObj(literals)
                    .map(SessionLiterals.class::cast)
                    .toList();
        }

        @Override
        public @Nullable Object invoke(Invocation call) {
            Consumer<@Nullable Object> set = call.rows();
            @Nullable Object[] result = new @Nullable Object[1];
            PendingRows rows = start(call, set == null ? 1 : 0, set == null ? value -> result[0] = value : set);
            if (rows != null) {
                try {
                    for (boolean more = true; more; ) {
                        more = rows.advance() && set != null;
                    }
                } finally {
                    rows.close().run();
                }
            }
            return result[0];
        }

        @Override
        public @Nullable PendingRows open(Invocation call) {
            return start(call, NestedStatements.ON_DEMAND, Objects.requireNonNull(call.rows()));
        }

        /** Runs the statements, but leaves the rows of the last one unread. Returns null if it has none. */
        private @Nullable PendingRows start(Invocation call, long maxRows, Consumer<@Nullable Object> results) {
            Parameters values = new Parameters(inputs.size());
            for (int i = 0; i < inputs.size(); i++) {
                values.set(i, inputs.get(i).type(), call.arguments()[i]);
            }
            boolean hasResult = !routine.definition().returnsVoid();
            if (texts.isEmpty() && hasResult) {
                Routines.returnsFields(routine, List.of());
            }
            NestedStatements statements = call.context().statements();
            for (int i = 0; i < texts.size(); i++) {
                try {
                    SessionLiterals kept = literals.get(i);
                    if (kept.found()
                            && kept.forgetIfChanged(
                                    statements.catalog(), statements.session().searchPath())) {
                        prepared[i] = null;
                    }
                    PreparedSql statement = prepared[i];
                    if (statement == null) {
                        // PostgreSQL analyzes an inlined body again for each calling query.
                        boolean inlined = texts.size() == 1 && routine.isInlinableSet();
                        statement = statements.prepare(texts.get(i).text(), variables, inlined ? null : kept);
                        prepared[i] = statement;
                    }
                    if (hasResult && i == texts.size() - 1) {
                        return pending(
                                statements
                                        .execute(statement, values, routine.isReadOnly(), maxRows)
                                        .rows(),
                                statement,
                                call,
                                results);
                    }
                    try (Rows rows = statements
                            .execute(statement, values, routine.isReadOnly(), 0)
                            .rows()) {
                        while (rows != null && rows.next()) {
                            call.context().cancellation().throwIfCancelled();
                        }
                    }
                } catch (TarnException e) {
                    throw inStatement(e, i + 1);
                }
            }
            return null;
        }

        private TarnException inStatement(TarnException error, int number) {
            return error.withContext(describe(routine.definition()) + " statement " + number);
        }

        private PendingRows pending(
                @Nullable Rows result, PreparedSql statement, Invocation call, Consumer<@Nullable Object> results) {
            Rows rows = result == null ? new ListRows(List.of(), List.of()) : result;
            try {
                requireSamePositions(call.context().statements(), statement);
                boolean fields = Routines.returnsFields(routine, rows.columns());
                if (!fields) {
                    requireSameFields(rows.columns().get(0).type());
                }
                SqlType type = fields
                        ? ResultColumn.rowType(rows.columns())
                        : rows.columns().get(0).type();
                SqlType.Domain domain = fields ? null : rows.columns().get(0).domain();
                return new PendingRows(
                        () -> {
                            try {
                                boolean found = rows.next();
                                if (found) {
                                    Object value =
                                            read(rows, fields, call.context().session());
                                    results.accept(resultDomains.check(value, type, domain, call.context()));
                                }
                                return found;
                            } catch (TarnException e) {
                                throw inStatement(e, texts.size());
                            }
                        },
                        rows::close);
            } catch (TarnException e) {
                rows.close();
                throw e;
            }
        }

        /** Throws SCHEMA_CHANGED if the statement and the caller disagree on the positions of the result's fields. */
        private void requireSamePositions(NestedStatements statements, PreparedSql statement) {
            SqlType type = routine.result().type();
            CompositeDef expected = type.compositeDef();
            Catalog catalog = expected == null ? null : statements.catalogOf(statement);
            if (expected != null && catalog != null && catalog != checkedCatalog) {
                CompositeDef actual =
                        Objects.requireNonNull(TypeDef.refresh(type, catalog).compositeDef());
                if (!actual.droppedNumbers().equals(expected.droppedNumbers())) {
                    throw new TarnException(
                            ErrorCode.SCHEMA_CHANGED, "type " + type + " changed after the statement was planned");
                }
                checkedCatalog = catalog;
            }
        }

        /**
         * Rejects a record that differs from the output parameters or column definitions. Only separate columns are
         * converted.
         */
        private void requireSameFields(SqlType actual) {
            SqlType expected = routine.result().type();
            if (actual.kind() != TypeKind.ROW
                    || routine.definition().result().pseudo() != PseudoType.RECORD
                    || routine.definition().procedure()) {
                return;
            }
            for (int i = 0; i < expected.fields().size(); i++) {
                SqlType from = actual.fields().get(i).type();
                SqlType to = expected.fields().get(i).type();
                SqlType.Domain domain = expected.fields().get(i).domain();
                if ((from.baseType().kind() != to.baseType().kind()
                                && !(from.kind().isCharacter() && to.kind().isCharacter()))
                        || (domain != null
                                && hasDefinitionList()
                                && !domain.equals(actual.fields().get(i).domain()))) {
                    throw new TarnException(
                                    ErrorCode.DATATYPE_MISMATCH,
                                    "function return row and query-specified return row do not match")
                            .withDetail("Column " + (i + 1) + " has type " + from + " instead of " + to + ".");
                }
            }
        }

        /** Returns whether the fields of the result come from the caller's column definition list. */
        private boolean hasDefinitionList() {
            return routine.definition().result().pseudo() == PseudoType.RECORD
                    && routine.definition().outputs().isEmpty()
                    && !routine.returnsUndefinedRecord();
        }

        private @Nullable Object read(Rows rows, boolean fields, SessionInfo session) {
            SqlType type = routine.result().type();
            if (!fields) {
                int misfit = hasDefinitionList()
                        ? Routines.firstMisfit(
                                rows.get(0), rows.columns().get(0).type(), type)
                        : -1;
                if (misfit >= 0) { // PostgreSQL returns a value that its column's type does not allow.
                    throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "a returned record that does not fit the column definition list is not supported")
                            .withHint("Omit the length or precision of column " + (misfit + 1) + ".");
                }
                return Casts.assign(
                        rows.get(0), rows.columns().get(0).type(), type, "result", session.zone(), session.style());
            }
            @Nullable Object[] row = rows.toArray();
            for (int i = 0; i < row.length; i++) {
                SqlType.Field field = type.fields().get(i);
                row[i] = Casts.assign(
                        row[i],
                        rows.columns().get(i).type(),
                        field.type(),
                        field.name(),
                        session.zone(),
                        session.style());
            }
            return Arrays.asList(row);
        }
    }
}

package org.tarndb.planner.command.plpgsql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.plpgsql.Program;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.SessionLiterals;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.KeptLiterals;
import org.tarndb.planner.function.NestedStatements;
import org.tarndb.planner.function.Routine;
import org.tarndb.planner.function.RoutineLanguage;
import org.tarndb.planner.function.Variables;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.statement.StackDepth;

/** The language PL/pgSQL, for routines and DO blocks. */
public final class PlPgSql implements RoutineLanguage {
    /** The slot of NEW in a trigger function. OLD and the other trigger variables follow it. */
    static final int NEW = Frame.FOUND + 1;

    private static final Pattern OUTCOME_NAME = Pattern.compile("(?i)\"?(found|row_count)\"?");
    private static final IntFunction<KeptLiterals> NEW_LITERALS = number -> new SessionLiterals(true);

    /** Plans a DO statement. */
    public static CommandPlan plan(DoBlock node) {
        Program program = parse(node.code(), "inline_code_block", Cancellation.never());
        return Command.of(session -> compile(program, node.code(), null, NEW_LITERALS, session.context())
                .invoke(new Invocation(new Object[0], session.context(), null, null)));
    }

    @Override
    public void validate(RoutineDef definition, EvaluationContext context) {
        compile(Routine.of(definition), NEW_LITERALS, context);
    }

    @Override
    public Body compile(Routine routine, IntFunction<KeptLiterals> literals, EvaluationContext context) {
        RoutineDef definition = routine.definition();
        String code = definition.body().text();
        Program program =
                SyntaxCache.program(code, () -> parse(code, definition.name().name(), context.cancellation()));
        return compile(program, code, routine, literals, context);
    }

    private static Program parse(String code, String name, Cancellation cancellation) {
        try {
            return new SqlParser().parseProgram(code, cancellation::throwIfCancelled);
        } catch (ParseException e) {
            throw duringCompilation(StatementErrors.withoutPassword(e, code), name);
        }
    }

    private static TarnException duringCompilation(TarnException error, String name) {
        TarnException.Position position = error.position();
        return error.withContext("compilation of PL/pgSQL function \"" + name + "\""
                + (position == null ? "" : " near line " + position.line()));
    }

    private static Body compile(
            Program program,
            String code,
            @Nullable Routine routine,
            IntFunction<KeptLiterals> literals,
            EvaluationContext context) {
        String name = routine == null
                ? "inline_code_block"
                : routine.definition().name().name();
        try {
            return compile(
                    program,
                    routine,
                    new BlockScope(unit(program, routine, literals, context), name),
                    readsRowCount(code));
        } catch (TarnException e) {
            throw duringCompilation(e, name);
        } catch (StackOverflowError e) {
            throw StackDepth.exceeded();
        }
    }

    private static BlockScope.Unit unit(
            Program program, @Nullable Routine routine, IntFunction<KeptLiterals> literals, EvaluationContext context) {
        NestedStatements statements = context.statements();
        Function<String, String> option = name -> program.options()
                .getOrDefault(
                        name,
                        Objects.requireNonNull(statements.session().services().setting("plpgsql." + name)));
        return new BlockScope.Unit(
                new NameResolver(statements.catalog(), statements.session().searchPath()),
                new ArrayList<>(),
                routine == null
                        ? Collation.DEFAULT
                        : Collation.of(
                                routine.inputs().stream().map(ColumnDef::type).toList()),
                Variables.Conflict.valueOf(option.apply("variable_conflict").toUpperCase(Locale.ROOT)),
                routine != null && routine.isReadOnly(),
                isOn(option.apply("print_strict_params")),
                new ArrayList<>(),
                IntStream.iterate(0, number -> number + 1).mapToObj(literals).iterator());
    }

    static boolean isOn(@Nullable String setting) {
        return Boolean.TRUE.equals(Casts.cast(setting, SqlType.TEXT, SqlType.BOOLEAN));
    }

    /** Returns whether FOUND or ROW_COUNT is one of the tokens of a program. */
    private static boolean readsRowCount(String code) {
        return OUTCOME_NAME.matcher(code).find()
                && Highlighter.scan(code)
                        .anyMatch(token -> OUTCOME_NAME
                                .matcher(code)
                                .region(token.start(), token.end())
                                .matches());
    }

    private static Body compile(Program program, @Nullable Routine routine, BlockScope scope, boolean readsRowCount) {
        scope.declare("found", SqlType.BOOLEAN, false);
        boolean isTrigger = routine != null && routine.definition().returnsTrigger();
        if (routine != null && isTrigger) {
            declareTriggerVariables(routine.table(), scope);
        }
        List<Variable> inputs = new ArrayList<>();
        List<Variable> outputs = new ArrayList<>();
        if (routine != null) {
            declareParameters(routine, inputs, outputs, scope);
        }
        Step body = new Compiler(routine, outputs, scope.unit().slots()).body(program.block(), scope);
        SqlType[] types = scope.unit().slots().toArray(SqlType[]::new);
        String signature =
                routine == null ? "inline_code_block" : routine.definition().signature();
        return call -> {
            Frame frame = new Frame(signature, types, scope.unit(), readsRowCount, call);
            for (int i = 0; i < inputs.size(); i++) {
                frame.values[inputs.get(i).slot()] = call.arguments()[i];
            }
            if (isTrigger) {
                setTriggerVariables(call.trigger(), frame.values);
            }
            return frame.run(body);
        };
    }

    private static void declareParameters(
            Routine routine, List<Variable> inputs, List<Variable> outputs, BlockScope scope) {
        for (int i = 0; i < routine.parameters().size(); i++) {
            ColumnDef declared = routine.parameters().get(i);
            RoutineDef.Parameter parameter = routine.definition().parameters().get(i);
            String number = "$" + (i + 1);
            if (!declared.name().isEmpty()) {
                scope.requireUndeclared(Identifiers.of(declared.name()));
            }
            boolean isRecord = parameter.pseudo() == PseudoType.RECORD;
            if (isRecord && !parameter.mode().isInput()) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED, "OUT parameters of type record are not supported")
                        .withHint("Declare the parameter with a composite type.");
            }
            Variable variable = scope.declare(
                    declared.name().isEmpty() ? number : declared.name(), isRecord ? null : declared, false, null);
            scope.unit().slots().set(variable.slot(), declared.type());
            scope.alias(number, variable);
            if (parameter.mode().isInput()) {
                inputs.add(variable);
            }
            if (parameter.mode().isOutput()) {
                outputs.add(variable);
            }
        }
        if (outputs.isEmpty() && routine.definition().result().isPolymorphic()) {
            scope.declare("$0", routine.result(), false, null);
        }
    }

    /** Declares the variables in the order of {@link #setTriggerVariables}. The table is null during validation. */
    private static void declareTriggerVariables(@Nullable SchemaObject table, BlockScope scope) {
        SqlType row = table == null ? SqlType.UNKNOWN : table.rowType();
        for (String name : List.of("new", "old")) {
            scope.unit().slots().set(scope.declare(name, null, false, null).slot(), row);
        }
        for (String name : List.of("tg_name", "tg_relname", "tg_table_name", "tg_table_schema")) {
            scope.declare(name, SqlType.NAME, false);
        }
        for (String name : List.of("tg_when", "tg_level", "tg_op")) {
            scope.declare(name, SqlType.TEXT, false);
        }
        scope.declare("tg_relid", SqlType.OID, false);
        scope.declare("tg_nargs", SqlType.INTEGER, false);
        scope.declare("tg_argv", SqlType.array(SqlType.TEXT), false);
    }

    private static void setTriggerVariables(@Nullable TriggerData trigger, @Nullable Object[] values) {
        if (trigger == null) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "trigger functions can only be called as triggers");
        }
        ObjectName table = trigger.table().name();
        @Nullable
        Object[] variables = {
            trigger.newRow(),
            trigger.oldRow(),
            trigger.name(),
            table.name(),
            table.name(),
            table.schema(),
            trigger.when(),
            trigger.level(),
            trigger.operation(),
            TypeOids.ofObject(trigger.table().id()),
            (long) trigger.arguments().size(),
            trigger.arguments().isEmpty()
                    ? null
                    : ArrayShape.startingAt(0, trigger.arguments().size()).apply(trigger.arguments())
        };
        System.arraycopy(variables, 0, values, NEW, variables.length);
    }
}

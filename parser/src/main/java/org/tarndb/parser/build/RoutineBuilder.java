package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.statement.AggregateBody;
import org.tarndb.parser.ast.statement.AlterOwner;
import org.tarndb.parser.ast.statement.AlterRoutine;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.Comment;
import org.tarndb.parser.ast.statement.CreateOperator;
import org.tarndb.parser.ast.statement.CreateRoutine;
import org.tarndb.parser.ast.statement.Drop;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.Rename;
import org.tarndb.parser.ast.statement.RoutineOption;
import org.tarndb.parser.ast.statement.RoutineOption.Kind;
import org.tarndb.parser.ast.statement.RoutineParameter;
import org.tarndb.parser.ast.statement.RoutineParameter.Mode;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for the statements on functions and procedures. */
final class RoutineBuilder extends TarnParserBaseVisitor<Statement> {

    private final AstBuilder builders;
    private final SourceText source;

    RoutineBuilder(AstBuilder builders) {
        this.builders = builders;
        this.source = builders.source;
    }

    @Override
    public Statement visitCreateRoutine(TarnParser.CreateRoutineContext context) {
        List<RoutineParameter> parameters = parameters(context.routineParameters());
        TarnParser.RoutineResultContext result = context.routineResult();
        if (result != null && context.PROCEDURE() != null) {
            throw source.error(result, "a procedure cannot have a RETURNS clause", "Use OUT parameters.");
        }
        boolean table = result != null && result.TABLE() != null;
        for (int i = 0; result != null && i < result.parameterName().size(); i++) {
            parameters.add(parameter(Mode.TABLE, result.parameterName(i), result.parameterType(i), null));
        }
        CreateRoutine.Body body = context.routineBody() == null ? null : body(context.routineBody());
        builders.parameters.reset();
        return new CreateRoutine(
                context.PROCEDURE() == null ? ObjectType.FUNCTION : ObjectType.PROCEDURE,
                builders.names.declared(context.declaredName()),
                context.REPLACE() != null,
                List.copyOf(parameters),
                result == null || table ? null : parameter(Mode.OUT, null, result.parameterType(0), null),
                table || (result != null && result.SETOF() != null),
                options(context.routineOption()),
                body,
                source.position(context));
    }

    /** Builds a routine whose body has the form that {@link AggregateBody} describes. */
    @Override
    public Statement visitCreateAggregate(TarnParser.CreateAggregateContext context) {
        Position position = source.position(context);
        Map<String, TypeName> names = new HashMap<>();
        List<RoutineOption> options = new ArrayList<>();
        Expression initial = new Literal.NullLiteral(position);
        for (TarnParser.AggregateOptionContext option : context.aggregateOption()) {
            String key = builders.names.identifier(option.identifier()).text();
            if (key.equals("initcond") && (option.STRING() != null || option.EXACT_NUMBER() != null)) {
                initial = new Literal.StringLiteral(
                        option.STRING() != null
                                ? LiteralBuilder.unquote(option.STRING())
                                : (option.MINUS() == null ? "" : "-")
                                        + option.EXACT_NUMBER().getText(),
                        position);
            } else if (Set.of("sfunc", "stype", "finalfunc", "basetype").contains(key) && option.typeName() != null) {
                names.put(key, builders.types.type(option.typeName()));
            } else if (key.equals("parallel") && option.EQUAL() != null) {
                String mode = option.STRING() != null
                        ? LiteralBuilder.unquote(option.STRING())
                        : option.getStop().getText().toLowerCase(Locale.ROOT);
                options.add(parallel(mode, option));
            } else {
                throw source.unsupported(option, "this form of aggregate option " + key);
            }
        }
        TypeName state = names.get("stype");
        TypeName step = names.get("sfunc");
        TypeName finish = names.get("finalfunc");
        if (state == null || step == null) {
            throw ParseException.of("42P13", position, "aggregate sfunc and stype must be specified");
        }
        TypeName input = names.get("basetype");
        if ((input == null) == (context.routineParameters() == null)) {
            throw ParseException.of("42P13", position, "aggregate must have either a parameter list or a basetype");
        }
        List<RoutineParameter> parameters = input == null
                ? parameters(context.routineParameters())
                : List.of(new RoutineParameter(Mode.IN, null, input, false, null, position));
        List<Expression> arguments = new ArrayList<>(List.of(new Cast(initial, state, position)));
        for (RoutineParameter parameter : parameters) {
            if (parameter.mode() != Mode.IN
                    || parameter.ofColumn()
                    || parameter.defaultValue() != null
                    || parameter.type().builtinName().matches("any(enum|.*range)?|record")) {
                throw source.unsupported(context, "this kind of aggregate parameter");
            }
            arguments.add(new Cast(new Literal.NullLiteral(position), parameter.type(), position));
        }
        if (parameters.isEmpty() || state.builtinName().equals("internal")) {
            throw source.unsupported(context, "an aggregate without parameters or with an internal state");
        }
        Expression call = FunctionCall.of(step.name(), arguments);
        Statement body = Select.of(
                List.of(finish == null ? call : FunctionCall.of(finish.name(), List.of(call))),
                List.of(),
                null,
                position);
        return new CreateRoutine(
                ObjectType.AGGREGATE,
                builders.names.declared(context.declaredName()),
                context.REPLACE() != null,
                List.copyOf(parameters),
                null,
                false,
                List.copyOf(options),
                new CreateRoutine.Body(false, List.of(body), position),
                position);
    }

    private CreateRoutine.Body body(TarnParser.RoutineBodyContext context) {
        List<Statement> statements = new ArrayList<>();
        for (TarnParser.AtomicStatementContext statement : context.atomicStatement()) {
            statements.add(
                    statement.RETURN() == null
                            ? builders.statements.visitDataStatement(statement.dataStatement())
                            : CreateRoutine.Body.returning(builders.expressions.expression(statement.expression())));
        }
        boolean atomic = context.RETURN() == null;
        return new CreateRoutine.Body(
                atomic,
                atomic ? List.copyOf(statements) : List.of(select(context.expression())),
                source.position(context));
    }

    private Statement select(TarnParser.ExpressionContext value) {
        return Select.of(List.of(builders.expressions.expression(value)), List.of(), null, source.position(value));
    }

    private List<RoutineParameter> parameters(TarnParser.RoutineParametersContext context) {
        List<RoutineParameter> parameters = new ArrayList<>();
        for (TarnParser.RoutineParameterContext parameter : context.routineParameter()) {
            parameters.add(parameter(
                    parameter.parameterMode() == null
                            ? Mode.IN
                            : Mode.valueOf(parameter.parameterMode().getText().toUpperCase(Locale.ROOT)),
                    parameter.parameterName(),
                    parameter.parameterType(),
                    builders.expressions.optional(parameter.expression())));
        }
        return parameters;
    }

    private RoutineParameter parameter(
            Mode mode,
            TarnParser.@Nullable ParameterNameContext name,
            TarnParser.ParameterTypeContext type,
            @Nullable Expression defaultValue) {
        boolean ofColumn = type.PERCENT() != null;
        return new RoutineParameter(
                mode,
                name == null ? null : builders.names.identifier(name.getStart()),
                ofColumn
                        ? new TypeName(
                                builders.names.qualified(type.qualifiedName()),
                                List.of(),
                                null,
                                false,
                                source.position(type))
                        : builders.types.type(type.typeName()),
                ofColumn,
                defaultValue,
                source.position(name == null ? type : name));
    }

    private List<RoutineOption> options(List<TarnParser.RoutineOptionContext> contexts) {
        Set<Kind> seen = EnumSet.noneOf(Kind.class);
        List<RoutineOption> options = new ArrayList<>();
        for (TarnParser.RoutineOptionContext context : contexts) {
            RoutineOption option = option(context);
            if (option.kind() != Kind.SET && !seen.add(option.kind())) {
                throw source.error(context, "conflicting or redundant options", null);
            }
            options.add(option);
        }
        return List.copyOf(options);
    }

    private RoutineOption option(TarnParser.RoutineOptionContext context) {
        String lastWord = context.getStop().getText().toLowerCase(Locale.ROOT);
        return switch (context.getStart().getType()) {
            case TarnParser.AS -> {
                if (context.COMMA() != null) {
                    throw source.unsupported(context, "a function in a shared library");
                }
                yield option(Kind.AS, LiteralBuilder.unquote(context.STRING(0)), context);
            }
            case TarnParser.LANGUAGE ->
                option(
                        Kind.LANGUAGE,
                        context.identifier() == null
                                ? LiteralBuilder.unquote(context.STRING(0))
                                : builders.names
                                        .identifier(context.identifier())
                                        .text(),
                        context);
            case TarnParser.IMMUTABLE, TarnParser.STABLE, TarnParser.VOLATILE ->
                option(Kind.VOLATILITY, lastWord, context);
            case TarnParser.STRICT, TarnParser.CALLED, TarnParser.RETURNS ->
                option(Kind.STRICT, context.CALLED() == null, context);
            case TarnParser.EXTERNAL, TarnParser.SECURITY ->
                option(Kind.SECURITY_DEFINER, context.DEFINER() != null, context);
            case TarnParser.NOT, TarnParser.LEAKPROOF -> option(Kind.LEAKPROOF, context.NOT() == null, context);
            case TarnParser.PARALLEL -> parallel(lastWord, context);
            case TarnParser.COST, TarnParser.ROWS ->
                option(
                        context.COST() == null ? Kind.ROWS : Kind.COST,
                        (context.MINUS() == null ? "" : "-") + lastWord,
                        context);
            default -> setting(context);
        };
    }

    private RoutineOption parallel(String mode, ParserRuleContext context) {
        if (!Set.of("safe", "restricted", "unsafe").contains(mode)) {
            throw source.error(context, "PARALLEL must be SAFE, RESTRICTED, or UNSAFE", null);
        }
        return option(Kind.PARALLEL, mode, context);
    }

    private RoutineOption option(Kind kind, Object value, ParserRuleContext context) {
        return new RoutineOption(kind, value.toString(), null, source.position(context));
    }

    private RoutineOption setting(TarnParser.RoutineOptionContext context) {
        SetVariable setting =
                context.CURRENT() == null ? (SetVariable) context.getChild(0).accept(builders.statements) : null;
        QualifiedName name = setting == null ? builders.names.qualified(context.qualifiedName()) : setting.name();
        return new RoutineOption(Kind.SET, name.toString().toLowerCase(Locale.ROOT), setting, source.position(context));
    }

    @Override
    public Statement visitAlterRoutine(TarnParser.AlterRoutineContext context) {
        ObjectType type = DdlBuilder.objectType(context.routineKind());
        QualifiedName name = name(context.routineName());
        Position position = source.position(context);
        if (!context.routineOption().isEmpty()) {
            List<RoutineOption> options = options(context.routineOption());
            if (options.stream().anyMatch(option -> option.kind() == Kind.AS || option.kind() == Kind.LANGUAGE)) {
                throw source.error(context, "cannot alter the body or the language", "Use CREATE OR REPLACE.");
            }
            return new AlterRoutine(type, name, options, position);
        }
        Identifier target = builders.names.identifier(context.getStop());
        return context.OWNER() == null
                ? new Rename(type, name, false, context.SET() != null, target, position)
                : new AlterOwner(type, name, false, target, position);
    }

    @Override
    public Statement visitDropRoutine(TarnParser.DropRoutineContext context) {
        return new Drop(
                DdlBuilder.objectType(context.routineKind()),
                names(context.routineName()),
                context.ifExists() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public Statement visitCreateOperator(TarnParser.CreateOperatorContext context) {
        Map<String, TypeName> options = new HashMap<>();
        for (TarnParser.AggregateOptionContext option : context.aggregateOption()) {
            String key = builders.names.identifier(option.identifier()).text();
            if (!Set.of("function", "procedure", "leftarg", "rightarg").contains(key) || option.typeName() == null) {
                throw source.unsupported(option, "this form of operator option " + key);
            }
            options.put(key.replace("procedure", "function"), builders.types.type(option.typeName()));
        }
        TypeName function = options.get("function");
        TypeName left = options.get("leftarg");
        TypeName right = options.get("rightarg");
        if (function == null || right == null) {
            throw ParseException.of(
                    "42P13", source.position(context), "operator function and right argument type must be specified");
        } else if (left == null) {
            throw source.unsupported(context, "creating a prefix operator");
        }
        return new CreateOperator(
                name(context.operatorName()),
                withOperands(function.name(), List.of(left, right)),
                source.position(context));
    }

    @Override
    public Statement visitAlterOperator(TarnParser.AlterOperatorContext context) {
        QualifiedName name = name(context.operatorSignature());
        return context.OWNER() == null
                ? new Rename(
                        ObjectType.OPERATOR,
                        name,
                        false,
                        true,
                        builders.names.identifier(context.identifier()),
                        source.position(context))
                : new AlterOwner(
                        ObjectType.OPERATOR,
                        name,
                        false,
                        builders.names.identifier(context.userName().getStart()),
                        source.position(context));
    }

    @Override
    public Statement visitDropOperator(TarnParser.DropOperatorContext context) {
        return new Drop(
                ObjectType.OPERATOR,
                AstBuilder.each(context.operatorSignature(), this::name),
                context.ifExists() != null,
                StatementBuilder.behavior(context.dropBehavior()),
                source.position(context));
    }

    @Override
    public Statement visitCommentOnOperator(TarnParser.CommentOnOperatorContext context) {
        return new Comment(
                ObjectType.OPERATOR,
                name(context.operatorSignature()),
                null,
                context.STRING() == null ? null : LiteralBuilder.unquote(context.STRING()),
                source.position(context));
    }

    private QualifiedName name(TarnParser.OperatorSignatureContext context) {
        return withOperands(name(context.operatorName()), AstBuilder.each(context.typeName(), builders.types::type));
    }

    private QualifiedName name(TarnParser.OperatorNameContext context) {
        Position position = source.position(context);
        Identifier symbol = new Identifier(context.operatorSymbol().getText(), true, position);
        return new QualifiedName(
                context.identifier() == null
                        ? List.of(symbol)
                        : List.of(builders.names.identifier(context.identifier()), symbol),
                position);
    }

    private static QualifiedName withOperands(QualifiedName name, List<TypeName> types) {
        List<RoutineParameter> operands = types.stream()
                .map(type -> new RoutineParameter(RoutineParameter.Mode.IN, null, type, false, null, type.position()))
                .toList();
        return new QualifiedName(
                name.parts(), new RoutineParameter.Signature(operands, true, name.position()), name.position());
    }

    @Override
    public Statement visitCommentOnRoutine(TarnParser.CommentOnRoutineContext context) {
        return new Comment(
                DdlBuilder.objectType(context.routineKind()),
                name(context.routineName()),
                null,
                context.STRING() == null ? null : LiteralBuilder.unquote(context.STRING()),
                source.position(context));
    }

    @Override
    public Statement visitCallProcedure(TarnParser.CallProcedureContext context) {
        return new CallProcedure(
                (FunctionCall) builders.calls.function(context.functionCall()), source.position(context));
    }

    List<QualifiedName> names(List<TarnParser.RoutineNameContext> contexts) {
        return contexts.stream().map(this::name).toList();
    }

    private QualifiedName name(TarnParser.RoutineNameContext context) {
        QualifiedName name = builders.names.declared(context.declaredName());
        TarnParser.RoutineParametersContext list = context.routineParameters();
        return list == null
                ? name
                : new QualifiedName(
                        name.parts(),
                        new RoutineParameter.Signature(
                                List.copyOf(parameters(list)),
                                list.routineParameter().stream().anyMatch(item -> item.parameterMode() != null),
                                source.position(list)),
                        name.position());
    }
}

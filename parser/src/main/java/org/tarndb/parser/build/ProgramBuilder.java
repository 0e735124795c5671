package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Cast;
import org.tarndb.parser.ast.expression.Collate;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.plpgsql.Declaration;
import org.tarndb.parser.ast.plpgsql.Declaration.TypeSource;
import org.tarndb.parser.ast.plpgsql.PlStatement;
import org.tarndb.parser.ast.plpgsql.PlStatement.Direction;
import org.tarndb.parser.ast.plpgsql.PlStatement.Source;
import org.tarndb.parser.ast.plpgsql.Program;
import org.tarndb.parser.ast.plpgsql.Sql;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.PlParser;
import org.tarndb.parser.grammar.PlParserBaseVisitor;
import org.tarndb.parser.grammar.PlTokens;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.Tokenizer;

/** Builder for the syntax tree of PL/pgSQL. Not thread-safe. */
public final class ProgramBuilder extends PlParserBaseVisitor<PlStatement> {
    private static final String SELECT = "SELECT ";

    private final SourceText source;
    private final NameBuilder names;
    private final Function<String, Statement> parser;

    /** Creates a builder that passes the embedded SQL to {@code parser}. */
    public ProgramBuilder(SourceText source, Function<String, Statement> parser) {
        this.source = source;
        this.names = new NameBuilder(source);
        this.parser = parser;
    }

    public Program program(PlParser.ProgramContext context) {
        Map<String, String> options = new HashMap<>();
        for (PlParser.OptionContext option : context.option()) {
            String name = name(option.name(0)).text();
            String value = name(option.name(1)).text();
            if (!Set.of(
                            "variable_conflict error",
                            "variable_conflict use_variable",
                            "variable_conflict use_column",
                            "print_strict_params on",
                            "print_strict_params off",
                            "option dump")
                    .contains(name + " " + value)) {
                throw source.error(option, "unrecognized directive \"#" + name + " " + value + "\"", null);
            }
            options.put(name, value);
        }
        return new Program(options, block(context.label(), context.block()));
    }

    // Blocks and loops

    private PlStatement.Block block(PlParser.@Nullable LabelContext label, PlParser.BlockContext context) {
        return new PlStatement.Block(
                label(label, context.name()),
                context.declaration().stream().map(this::declaration).toList(),
                statements(context.statements()),
                context.handler().stream()
                        .map(handler -> new PlStatement.Handler(
                                handler.errorCondition().stream()
                                        .map(this::condition)
                                        .toList(),
                                statements(handler.statements())))
                        .toList(),
                source.position(context.BEGIN().getSymbol()));
    }

    private @Nullable String label(PlParser.@Nullable LabelContext start, PlParser.@Nullable NameContext end) {
        String label = start == null ? null : name(start.name()).text();
        if (end != null && !name(end).text().equals(label)) {
            throw source.error(end, "end label \"" + name(end) + "\" does not match the label of its block", null);
        }
        return label;
    }

    private Identifier condition(PlParser.ErrorConditionContext context) {
        if (context.STRING() == null) {
            return name(context.name());
        }
        String state = LiteralBuilder.unquote(context.STRING());
        if (!state.matches("[0-9A-Z]{5}")) {
            throw source.error(context, "invalid SQLSTATE code", null);
        }
        return new Identifier(state, true, source.position(context));
    }

    private Declaration declaration(PlParser.DeclarationContext context) {
        if (context instanceof PlParser.AliasContext alias) {
            return new Declaration.Alias(name(alias.name()), path(alias.path()));
        }
        if (context instanceof PlParser.CursorContext cursor) {
            return new Declaration.Cursor(
                    name(cursor.name()),
                    isNoScroll(cursor.scroll()),
                    cursor.cursorParameter().stream()
                            .map(parameter -> new Declaration.Variable(
                                    name(parameter.name()),
                                    type(parameter.type(), null),
                                    typeSource(parameter.type()),
                                    false,
                                    false,
                                    null))
                            .toList(),
                    statement(cursor.text()));
        }
        PlParser.VariableContext variable = (PlParser.VariableContext) context;
        return new Declaration.Variable(
                name(variable.name()),
                type(variable.type(), variable.path()),
                typeSource(variable.type()),
                variable.CONSTANT() != null,
                variable.NOT() != null,
                optional(variable.text()));
    }

    private static boolean isNoScroll(PlParser.@Nullable ScrollContext scroll) {
        return scroll != null && scroll.NO() != null;
    }

    private static TypeSource typeSource(PlParser.TypeContext type) {
        return type.PERCENT() == null ? TypeSource.NAME : type.TYPE() != null ? TypeSource.TYPE : TypeSource.ROWTYPE;
    }

    private TypeName type(PlParser.TypeContext context, PlParser.@Nullable PathContext collation) {
        boolean copied = context.PERCENT() != null;
        String text = (copied ? "text" : text(context)) + (collation == null ? "" : " COLLATE " + text(collation));
        Expression cast = parse(SELECT + "NULL::", text, context) instanceof Select select
                        && select.items().get(0) instanceof SelectItem.SelectExpression item
                        && item.alias() == null
                ? item.expression()
                : null;
        if (cast == null || !(Collate.strip(cast) instanceof Cast typed)) {
            throw source.error(context, "invalid type name \"" + text + "\"", null);
        }
        TypeName type = typed.type();
        return new TypeName(
                copied ? path(context.path()) : type.name(),
                type.modifiers(),
                type.interval(),
                copied ? context.ARRAY() != null || !context.group().isEmpty() : type.array(),
                cast instanceof Collate collate ? collate.collation() : null,
                0,
                source.position(context));
    }

    private List<PlStatement> statements(PlParser.StatementsContext context) {
        List<PlStatement> statements = new ArrayList<>();
        for (int i = 0; i < context.getChildCount(); i++) {
            ParseTree child = context.getChild(i);
            PlParser.LabelContext label = context.getChild(i - 1) instanceof PlParser.LabelContext named ? named : null;
            if (child instanceof PlParser.BlockContext block) {
                statements.add(block(label, block));
            } else if (child instanceof PlParser.LoopContext loop) {
                statements.add(new PlStatement.Loop(
                        label(label, loop.name()),
                        loop.loopHeader() == null ? null : header(loop.loopHeader()),
                        statements(loop.statements()),
                        source.position(loop)));
            } else if (child instanceof PlParser.StatementContext && !(child instanceof PlParser.NothingContext)) {
                statements.add(visit(child));
            }
        }
        return statements;
    }

    private PlStatement.Header header(PlParser.LoopHeaderContext context) {
        if (context instanceof PlParser.WhileHeaderContext loop) {
            return new PlStatement.While(expression(loop.loopSource()));
        }
        if (context instanceof PlParser.ForeachHeaderContext loop) {
            return new PlStatement.ForEach(
                    paths(loop.paths()),
                    loop.OTHER() == null ? 0 : new TypeBuilder(source, names).integer(loop.OTHER()),
                    expression(loop.loopSource()));
        }
        PlParser.ForHeaderContext loop = (PlParser.ForHeaderContext) context;
        List<QualifiedName> targets = paths(loop.paths());
        PlParser.RangeContext range = loop.range();
        if (range == null && loop.cursorCall() == null) {
            if (loop.REVERSE() != null) {
                throw source.error(loop, "cannot specify REVERSE in query FOR loop", null);
            }
            return new PlStatement.ForQuery(targets, source(loop.dynamic(), loop.loopSource()));
        }
        if (targets.size() > 1 || !targets.get(0).isSimple()) {
            throw source.error(loop.paths(), "this FOR loop must have only one target variable", null);
        }
        String name = targets.get(0).last().text();
        return range == null
                ? new PlStatement.ForCursor(name, open(loop.cursorCall()))
                : new PlStatement.ForRange(
                        name,
                        loop.REVERSE() != null,
                        expression(loop.loopSource()),
                        expression(range.bound(0)),
                        optional(range.bound(1)));
    }

    // Statements

    @Override
    public PlStatement visitAssignment(PlParser.AssignmentContext context) {
        List<Identifier> name = new ArrayList<>(List.of(identifier(context.getStart())));
        List<PlStatement.Selector> selectors = new ArrayList<>();
        for (PlParser.SelectorContext selector : context.selector()) {
            Identifier field = selector.name() == null ? null : name(selector.name());
            if (field != null && selectors.isEmpty()) {
                name.add(field);
            } else if (field == null && selector.lower == null && selector.COLON() == null) {
                throw source.error(selector, "missing subscript", null);
            } else {
                selectors.add(new PlStatement.Selector(
                        field, optional(selector.lower), optional(selector.upper), selector.COLON() != null));
            }
        }
        Position position = source.position(context);
        return new PlStatement.Assignment(
                new QualifiedName(name, position), selectors, expression(context.text()), position);
    }

    @Override
    public PlStatement visitConditional(PlParser.ConditionalContext context) {
        return conditional(context, null, context.branch(), context.statements());
    }

    @Override
    public PlStatement visitChoice(PlParser.ChoiceContext context) {
        return conditional(context, context.subject(), context.branch(), context.statements());
    }

    private PlStatement conditional(
            ParserRuleContext context,
            PlParser.@Nullable SubjectContext subject,
            List<PlParser.BranchContext> contexts,
            PlParser.@Nullable StatementsContext otherwise) {
        List<PlStatement.Branch> branches = new ArrayList<>();
        for (PlParser.BranchContext branch : contexts) {
            Sql condition = subject == null
                    ? expression(branch.condition())
                    : sql(SELECT + '"' + PlStatement.CASE_SUBJECT + "\" IN (", text(branch.condition()) + ")", branch);
            branches.add(new PlStatement.Branch(condition, statements(branch.statements())));
        }
        return new PlStatement.Conditional(
                context instanceof PlParser.ChoiceContext,
                optional(subject),
                branches,
                otherwise == null ? null : statements(otherwise),
                source.position(context));
    }

    @Override
    public PlStatement visitJump(PlParser.JumpContext context) {
        return new PlStatement.Jump(
                context.EXIT() != null,
                context.name() == null ? null : name(context.name()),
                optional(context.text()),
                source.position(context));
    }

    @Override
    public PlStatement visitReturnQuery(PlParser.ReturnQueryContext context) {
        return new PlStatement.ReturnQuery(source(context.dynamic(), context.text()), source.position(context));
    }

    @Override
    public PlStatement visitReturnValue(PlParser.ReturnValueContext context) {
        return new PlStatement.Return(context.NEXT() != null, optional(context.text()), source.position(context));
    }

    @Override
    public PlStatement visitRaise(PlParser.RaiseContext context) {
        return new PlStatement.Raise(
                context.level() == null ? null : context.level().getText().toUpperCase(Locale.ROOT),
                context.errorCondition() == null ? null : condition(context.errorCondition()),
                context.STRING() == null ? null : LiteralBuilder.unquote(context.STRING()),
                expressions(context.argument()),
                context.raiseOption().stream()
                        .map(option -> Map.entry(name(option.name()), expression(option.argument())))
                        .toList(),
                source.position(context));
    }

    @Override
    public PlStatement visitAssertion(PlParser.AssertionContext context) {
        return new PlStatement.Assert(
                expression(context.argument(0)), optional(context.argument(1)), source.position(context));
    }

    @Override
    public PlStatement visitDiagnostics(PlParser.DiagnosticsContext context) {
        return new PlStatement.Diagnostics(
                context.STACKED() != null,
                context.diagnostic().stream()
                        .map(item -> Map.entry(path(item.path()), name(item.name())))
                        .toList(),
                source.position(context));
    }

    @Override
    public PlStatement visitPerform(PlParser.PerformContext context) {
        return new PlStatement.Execute(
                new Source(expression(context.text()), false, List.of()),
                true,
                List.of(),
                false,
                source.position(context));
    }

    @Override
    public PlStatement visitExecute(PlParser.ExecuteContext context) {
        return execute(dynamic(context.argument(), context.using()), context.into(), context);
    }

    @Override
    public PlStatement visitSql(PlParser.SqlContext context) {
        PlParser.IntoContext into = context.into();
        Token first = context.getStart();
        String text = into == null
                ? text(context)
                : text(first, first.getStartIndex(), into.getStart().getStartIndex() - 1)
                        + text(into).replaceAll("[^\n]", " ")
                        + text(
                                first,
                                into.getStop().getStopIndex() + 1,
                                context.getStop().getStopIndex());
        return execute(new Source(sql("", text.stripTrailing(), context), false, List.of()), into, context);
    }

    private PlStatement execute(Source statement, PlParser.@Nullable IntoContext into, ParserRuleContext context) {
        return new PlStatement.Execute(
                statement,
                false,
                into == null ? List.of() : paths(into.paths()),
                into != null && into.STRICT() != null,
                source.position(context));
    }

    @Override
    public PlStatement visitOpen(PlParser.OpenContext context) {
        return context.cursorCall() != null
                ? open(context.cursorCall())
                : new PlStatement.Open(
                        name(context.name()),
                        List.of(),
                        isNoScroll(context.scroll()),
                        source(context.dynamic(), context.text()),
                        source.position(context));
    }

    private PlStatement.Open open(PlParser.CursorCallContext context) {
        List<PlStatement.Argument> arguments = context.cursorArgument().stream()
                .map(argument -> new PlStatement.Argument(
                        argument.name() == null ? null : name(argument.name()), expression(argument.argument())))
                .toList();
        return new PlStatement.Open(name(context.name()), arguments, false, null, source.position(context));
    }

    @Override
    public PlStatement visitFetch(PlParser.FetchContext context) {
        String text = context.direction() == null ? "next" : text(context.direction());
        String word = context.direction() == null
                ? text
                : Identifier.fold(context.direction().getStart().getText());
        String rest = text.substring(word.length()).strip();
        Map.Entry<Direction, String> movement = switch (word) {
            case "next" -> Map.entry(Direction.RELATIVE, "1 " + rest);
            case "prior" -> Map.entry(Direction.RELATIVE, "-1 " + rest);
            case "first" -> Map.entry(Direction.ABSOLUTE, "1 " + rest);
            case "last" -> Map.entry(Direction.ABSOLUTE, "-1 " + rest);
            case "absolute", "relative" -> Map.entry(Direction.valueOf(word.toUpperCase(Locale.ROOT)), rest);
            case "forward" -> rest.isEmpty() ? Map.entry(Direction.RELATIVE, "1") : Map.entry(Direction.FORWARD, rest);
            case "backward" ->
                rest.isEmpty() ? Map.entry(Direction.RELATIVE, "-1") : Map.entry(Direction.BACKWARD, rest);
            default -> Map.entry(Direction.FORWARD, text);
        };
        if ((context.FETCH() == null) != (context.into() == null)) {
            throw source.error(context, "FETCH requires INTO, and MOVE does not allow it", null);
        }
        if (context.FETCH() != null && movement.getKey().compareTo(Direction.FORWARD) >= 0) {
            throw ParseException.of("0A000", source.position(context), "FETCH statement cannot return multiple rows");
        }
        String count =
                movement.getValue().equalsIgnoreCase("all") ? Long.toString(Long.MAX_VALUE) : movement.getValue();
        return new PlStatement.Fetch(
                name(context.name()),
                movement.getKey(),
                sql(SELECT, count, context),
                context.into() == null ? List.of() : paths(context.into().paths()),
                source.position(context));
    }

    @Override
    public PlStatement visitClose(PlParser.CloseContext context) {
        return new PlStatement.Close(name(context.name()), source.position(context));
    }

    @Override
    public PlStatement visitEndTransaction(PlParser.EndTransactionContext context) {
        return new PlStatement.EndTransaction(
                context.COMMIT() != null, context.CHAIN() != null && context.NO() == null, source.position(context));
    }

    // Names and embedded SQL

    private Identifier name(PlParser.NameContext context) {
        return identifier(context.getStart());
    }

    private Identifier identifier(Token token) {
        return names.identifier(token, token.getText().indexOf('"') >= 0);
    }

    private QualifiedName path(PlParser.PathContext context) {
        return new QualifiedName(context.name().stream().map(this::name).toList(), source.position(context));
    }

    private List<QualifiedName> paths(PlParser.PathsContext context) {
        return context.path().stream().map(this::path).toList();
    }

    private Source source(PlParser.@Nullable DynamicContext dynamic, ParserRuleContext query) {
        return dynamic == null
                ? new Source(statement(query), false, List.of())
                : dynamic(dynamic.argument(), dynamic.using());
    }

    private Source dynamic(PlParser.ArgumentContext text, PlParser.@Nullable UsingContext using) {
        return new Source(expression(text), true, using == null ? List.of() : expressions(using.argument()));
    }

    private List<Sql> expressions(List<PlParser.ArgumentContext> contexts) {
        return contexts.stream().map(this::expression).toList();
    }

    private @Nullable Sql optional(@Nullable ParserRuleContext context) {
        return context == null ? null : expression(context);
    }

    private Sql expression(ParserRuleContext context) {
        return sql(SELECT, text(context), context);
    }

    private Sql statement(ParserRuleContext context) {
        return sql("", text(context), context);
    }

    private static String text(ParserRuleContext context) {
        return text(
                context.getStart(),
                context.getStart().getStartIndex(),
                context.getStop().getStopIndex());
    }

    private static String text(Token any, int start, int stop) {
        return any.getInputStream().getText(Interval.of(start, stop));
    }

    private Sql sql(String prefix, String text, ParserRuleContext context) {
        Statement statement;
        try {
            statement = parse(prefix, text, context);
        } catch (ParseException e) {
            if (!e.sqlState().equals("0A000")) {
                throw e;
            }
            statement = null; // The routine may never reach it.
        }
        return new Sql(prefix + text, statement, dottedNames(prefix + text));
    }

    private Statement parse(String prefix, String text, ParserRuleContext context) {
        try {
            return parser.apply(prefix + text);
        } catch (ParseException e) {
            Position start = source.position(context);
            int column = e.line() == 1 ? start.column() + Math.max(0, e.column() - 1 - prefix.length()) : e.column();
            throw e.at(
                    new Position(start.line() + e.line() - 1, column, start.offset() + e.offset() - prefix.length()));
        }
    }

    private List<List<String>> dottedNames(String text) {
        Set<List<String>> found = new LinkedHashSet<>();
        List<String> name = new ArrayList<>();
        NameBuilder inText = new NameBuilder(new SourceText(text));
        boolean afterDot = false;
        for (Token token : Tokenizer.tokens(text).getTokens()) {
            if (token.getChannel() != Token.DEFAULT_CHANNEL) {
                continue;
            }
            boolean isDot = token.getType() == TarnLexer.DOT;
            if (!isDot && !(afterDot && PlTokens.isWord(token)) && !name.isEmpty()) {
                found.add(List.copyOf(name));
                name.clear();
            }
            if (PlTokens.isWord(token) && !(afterDot && name.isEmpty())) {
                name.add(inText.identifier(token, token.getText().indexOf('"') >= 0)
                        .text());
            }
            if (token.getType() == TarnLexer.NUMBERED_PARAMETER && !name.isEmpty()) {
                found.add(List.copyOf(name)); // SQL reads $1.a as a field selection, not as a dotted name.
                name.clear();
            }
            afterDot = isDot;
        }
        return List.copyOf(found);
    }
}

package org.tarndb.parser.build;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.FunctionCall.NullTreatment;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.expression.NamedArgument;
import org.tarndb.parser.ast.expression.Window;
import org.tarndb.parser.ast.expression.Window.WindowName;
import org.tarndb.parser.ast.expression.Window.WindowSpecification;
import org.tarndb.parser.ast.expression.WindowFrame;
import org.tarndb.parser.ast.expression.WindowFrame.FrameBound;
import org.tarndb.parser.ast.query.Select.NamedWindow;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnParser.ArgumentContext;
import org.tarndb.parser.grammar.TarnParser.CallArgumentsContext;
import org.tarndb.parser.grammar.TarnParser.ExpressionContext;
import org.tarndb.parser.grammar.TarnParser.ExtractContext;
import org.tarndb.parser.grammar.TarnParser.FrameBoundContext;
import org.tarndb.parser.grammar.TarnParser.FrameExclusionContext;
import org.tarndb.parser.grammar.TarnParser.FunctionCallContext;
import org.tarndb.parser.grammar.TarnParser.NamedWindowContext;
import org.tarndb.parser.grammar.TarnParser.OverlayContext;
import org.tarndb.parser.grammar.TarnParser.OverlayRangeContext;
import org.tarndb.parser.grammar.TarnParser.PositionContext;
import org.tarndb.parser.grammar.TarnParser.SubstringContext;
import org.tarndb.parser.grammar.TarnParser.SubstringRangeContext;
import org.tarndb.parser.grammar.TarnParser.TrimContext;
import org.tarndb.parser.grammar.TarnParser.TrimOperandsContext;
import org.tarndb.parser.grammar.TarnParser.TrimSideContext;
import org.tarndb.parser.grammar.TarnParser.WindowContext;
import org.tarndb.parser.grammar.TarnParser.WindowFrameContext;
import org.tarndb.parser.grammar.TarnParser.WindowSpecificationContext;

/** Builder for function calls and their windows, including calls with keyword syntax such as SUBSTRING. */
final class CallBuilder {

    private final AstBuilder builders;

    CallBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    Expression function(FunctionCallContext context) {
        // The keywords of these constructs can look like typed literals, as in XMLPARSE(DOCUMENT '<a/>').
        String word = context.functionName().getText();
        if (word.equalsIgnoreCase("xmlparse") || word.equalsIgnoreCase("xmlroot")) {
            throw builders.source.unsupported(context, word.toUpperCase(Locale.ROOT));
        }
        QualifiedName name = builders.names.called(context.functionName());
        CallArgumentsContext arguments = context.callArguments();
        Window over = context.window() == null ? null : window(context.window());
        List<Expression> values = arguments(context);
        return new FunctionCall(
                name,
                values,
                context.STAR() != null,
                arguments != null && arguments.DISTINCT() != null,
                arguments == null ? List.of() : builders.queries.orderBy(arguments.orderBy()),
                context.withinGroup == null ? List.<SortItem>of() : builders.queries.orderBy(context.withinGroup),
                builders.expressions.optional(context.filter),
                nullTreatment(context),
                over,
                normalizeSyntax(context, values),
                builders.source.position(context));
    }

    /** Returns the keyword syntax of a call of NORMALIZE, or null for any other call. */
    private static @Nullable String normalizeSyntax(FunctionCallContext context, List<Expression> values) {
        if (!context.functionName().getText().equalsIgnoreCase("normalize")
                || values.isEmpty()
                || values.get(0) instanceof NamedArgument) {
            return null;
        }
        return values.size() == 1
                ? "NORMALIZE(0)"
                : values.size() == 2
                                && values.get(1) instanceof Literal.StringLiteral form
                                && Set.of("NFC", "NFD", "NFKC", "NFKD").contains(form.value())
                        ? "NORMALIZE(0, " + form.value() + ")"
                        : null;
    }

    private List<Expression> arguments(FunctionCallContext context) {
        if (context.subquery() != null) {
            return List.of(builders.primaries.visitSubquery(context.subquery()));
        }
        CallArgumentsContext arguments = context.callArguments();
        if (arguments == null) {
            return List.of();
        }
        List<Expression> values = arguments(arguments.argument());
        if (values.size() == 2
                && values.get(1) instanceof ColumnReference form
                && context.functionName().getText().equalsIgnoreCase("normalize")) {
            values.set(1, normalForm(form.name().last()));
        }
        return values;
    }

    List<Expression> arguments(List<ArgumentContext> contexts) {
        List<Expression> arguments = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (ArgumentContext context : contexts) {
            Expression value = expression(context.expression());
            Identifier name = builders.names.optional(context.identifier());
            if (name == null && !names.isEmpty()) {
                throw builders.source.error(context, "positional argument cannot follow named argument", null);
            }
            if (name != null && !names.add(name.text())) {
                throw builders.source.error(context, "argument name \"" + name + "\" used more than once", null);
            }
            boolean variadic = context.VARIADIC() != null;
            if (variadic && arguments.size() < contexts.size() - 1) {
                throw builders.source.error(context, "only the last argument can be VARIADIC", null);
            }
            arguments.add(
                    name == null && !variadic
                            ? value
                            : new NamedArgument(variadic, name, value, builders.source.position(context)));
        }
        return arguments;
    }

    /** Converts the name of a Unicode normalization form to a string argument. */
    static Expression normalForm(Identifier form) {
        if (!Set.of("nfc", "nfd", "nfkc", "nfkd").contains(form.text())) {
            throw new ParseException(
                    form.position(), "invalid normalization form " + form, "Use NFC, NFD, NFKC or NFKD.");
        }
        return new Literal.StringLiteral(form.text().toUpperCase(Locale.ROOT), form.position());
    }

    private static NullTreatment nullTreatment(FunctionCallContext context) {
        if (context.nullTreatment() == null) {
            return NullTreatment.UNSPECIFIED;
        }
        return context.nullTreatment().IGNORE() == null ? NullTreatment.RESPECT : NullTreatment.IGNORE;
    }

    Expression extract(ExtractContext context) {
        String field = context.STRING() == null
                ? builders.names.identifier(context.identifier()).text()
                : LiteralBuilder.unquote(context.STRING());
        Position position = builders.source.position(context);
        return call("extract", position, new Literal.StringLiteral(field, position), expression(context.expression()));
    }

    Expression position(PositionContext context) {
        return call(
                context,
                List.of(builders.expressions.value(context.haystack), builders.expressions.value(context.needle)));
    }

    Expression substring(SubstringContext context) {
        List<Expression> arguments = new ArrayList<>();
        arguments.add(expression(context.text));
        SubstringRangeContext range = context.substringRange();
        if (range != null && range.SIMILAR() != null) {
            range.value().forEach(value -> arguments.add(builders.expressions.value(value)));
        } else if (range != null && range.start == null && range.length == null) {
            arguments.addAll(builders.expressions.list(range.expression()));
        } else if (range != null) {
            arguments.add(range.start == null ? defaultStart(range) : expression(range.start));
            addIfPresent(arguments, range.length);
            return call(context, arguments)
                    .withSyntax(arguments.size() == 2 ? "SUBSTRING(0 FROM 1)" : "SUBSTRING(0 FROM 1 FOR 2)");
        }
        return range != null && range.SIMILAR() != null
                ? call(context, arguments).withSyntax("SUBSTRING(0 SIMILAR 1 ESCAPE 2)")
                : call(context, arguments);
    }

    /** Returns the literal 1, the implicit start of {@code SUBSTRING(s FOR n)}. */
    private Expression defaultStart(ParserRuleContext context) {
        return new Literal.ExactNumber(BigDecimal.ONE, true, builders.source.position(context));
    }

    Expression overlay(OverlayContext context) {
        List<Expression> arguments = new ArrayList<>();
        arguments.add(expression(context.text));
        OverlayRangeContext range = context.overlayRange();
        if (range.replacement == null) {
            arguments.addAll(builders.expressions.list(range.expression()));
        } else {
            arguments.add(expression(range.replacement));
            arguments.add(expression(range.start));
            addIfPresent(arguments, range.length);
            return call(context, arguments)
                    .withSyntax("OVERLAY(0 PLACING 1 FROM 2" + (range.length == null ? ")" : " FOR 3)"));
        }
        return call(context, arguments);
    }

    Expression trim(TrimContext context) {
        TrimOperandsContext operands = context.trimOperands();
        TrimSideContext side = operands.trimSide();
        String name = side == null || side.BOTH() != null ? "btrim" : side.LEADING() != null ? "ltrim" : "rtrim";
        FunctionCall call = call(
                name,
                builders.source.position(context),
                builders.expressions.optional(operands.source),
                builders.expressions.optional(operands.first),
                builders.expressions.optional(operands.last));
        String words = side == null ? "BOTH" : side.getText().toUpperCase(Locale.ROOT);
        int count = call.arguments().size();
        return count > 2 ? call : call.withSyntax("TRIM(" + words + (count == 2 ? " 1" : "") + " FROM 0)");
    }

    /** Builds the call that keyword syntax stands for. Null arguments are omitted. */
    static FunctionCall call(String name, Position position, @Nullable Expression... arguments) {
        return FunctionCall.of(
                new Identifier(name, false, position),
                Arrays.stream(arguments).filter(Objects::nonNull).toList());
    }

    /** Builds an ordinary call named after the first token. */
    private FunctionCall call(ParserRuleContext context, List<Expression> arguments) {
        return FunctionCall.of(builders.names.identifier(context.getStart()), arguments);
    }

    private Expression expression(ExpressionContext context) {
        return builders.expressions.expression(context);
    }

    private void addIfPresent(List<Expression> arguments, @Nullable ExpressionContext context) {
        if (context != null) {
            arguments.add(expression(context));
        }
    }

    Window window(WindowContext context) {
        return context.identifier() != null
                ? new WindowName(builders.names.identifier(context.identifier()), builders.source.position(context))
                : specification(context.windowSpecification());
    }

    NamedWindow namedWindow(NamedWindowContext context) {
        return new NamedWindow(
                builders.names.identifier(context.identifier()),
                specification(context.windowSpecification()),
                builders.source.position(context));
    }

    private WindowSpecification specification(WindowSpecificationContext context) {
        return new WindowSpecification(
                builders.names.optional(context.base),
                builders.expressions.list(context.expressionList()),
                builders.queries.orderBy(context.orderBy()),
                context.windowFrame() == null ? null : frame(context.windowFrame()),
                builders.source.position(context));
    }

    private WindowFrame frame(WindowFrameContext context) {
        List<FrameBound> bounds = context.frameBound().stream().map(this::bound).toList();
        return new WindowFrame(
                unit(context),
                bounds.get(0),
                bounds.size() > 1 ? bounds.get(1) : null,
                exclusion(context.frameExclusion()),
                builders.source.position(context));
    }

    private static WindowFrame.Unit unit(WindowFrameContext context) {
        if (context.ROWS() != null) {
            return WindowFrame.Unit.ROWS;
        }
        return context.RANGE() != null ? WindowFrame.Unit.RANGE : WindowFrame.Unit.GROUPS;
    }

    private FrameBound bound(FrameBoundContext context) {
        return new FrameBound(
                kind(context), builders.expressions.optional(context.value()), builders.source.position(context));
    }

    private static FrameBound.Kind kind(FrameBoundContext context) {
        boolean preceding = context.PRECEDING() != null;
        if (context.ROW() != null) {
            return FrameBound.Kind.CURRENT_ROW;
        }
        if (context.value() != null) {
            return preceding ? FrameBound.Kind.PRECEDING : FrameBound.Kind.FOLLOWING;
        }
        return preceding ? FrameBound.Kind.UNBOUNDED_PRECEDING : FrameBound.Kind.UNBOUNDED_FOLLOWING;
    }

    private static WindowFrame.Exclusion exclusion(@Nullable FrameExclusionContext context) {
        if (context == null || context.OTHERS() != null) {
            return WindowFrame.Exclusion.NO_OTHERS;
        }
        if (context.ROW() != null) {
            return WindowFrame.Exclusion.CURRENT_ROW;
        }
        return context.TIES() != null ? WindowFrame.Exclusion.TIES : WindowFrame.Exclusion.GROUP;
    }
}

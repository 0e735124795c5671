package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.type.IntervalQualifier;
import org.tarndb.parser.ast.type.IntervalQualifier.IntervalField;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.error.ParseException;
import org.tarndb.parser.grammar.TarnLexer;
import org.tarndb.parser.grammar.TarnParser.CollationContext;
import org.tarndb.parser.grammar.TarnParser.IntervalFieldContext;
import org.tarndb.parser.grammar.TarnParser.IntervalQualifierContext;
import org.tarndb.parser.grammar.TarnParser.SimpleTypeContext;
import org.tarndb.parser.grammar.TarnParser.TypeArgumentsContext;
import org.tarndb.parser.grammar.TarnParser.TypeNameContext;
import org.tarndb.parser.grammar.TarnParser.TypedLiteralContext;

/** Builder for type names. Like PostgreSQL's parser, it replaces the standard spellings with internal names. */
final class TypeBuilder {
    /** The mantissa widths in bits, which decide the meaning of {@code FLOAT(p)}. */
    private static final int REAL_PRECISION = 24;

    private static final int DOUBLE_PRECISION = 53;

    private static final Map<String, String> INTERNAL_NAMES = Map.of(
            "boolean",
            "bool",
            "smallint",
            "int2",
            "int",
            "int4",
            "integer",
            "int4",
            "bigint",
            "int8",
            "real",
            "float4",
            "float",
            "float8",
            "dec",
            "numeric",
            "decimal",
            "numeric");

    private final SourceText source;
    private final NameBuilder names;

    TypeBuilder(SourceText source, NameBuilder names) {
        this.source = source;
        this.names = names;
    }

    TypeName type(TypeNameContext context) {
        TypeName type = context.INTERVAL() == null
                ? simple(context.simpleType(), true)
                : interval(context.intervalQualifier(), context.typeArguments(), source.position(context));
        boolean array = context.ARRAY() != null || !context.LBRACKET().isEmpty();
        return new TypeName(type.name(), type.modifiers(), type.interval(), array, type.position());
    }

    TypeName type(TypedLiteralContext context) {
        return context.INTERVAL() == null
                ? simple(context.simpleType(), false)
                : interval(context.intervalQualifier(), context.typeArguments(), source.position(context));
    }

    /** Builds a type other than an interval. If {@code defaultLength} is true, CHAR and BIT have length 1. */
    private TypeName simple(SimpleTypeContext context, boolean defaultLength) {
        Position position = source.position(context);
        List<Integer> modifiers = modifiers(context.typeArguments());
        if (context.functionName() == null) {
            String name = keywordName(context);
            boolean impliesLengthOne =
                    defaultLength && (name.equals("bpchar") || name.equals("bit")) && modifiers.isEmpty();
            return builtin(name, impliesLengthOne ? List.of(1) : modifiers, null, position);
        }
        QualifiedName name = NameBuilder.withoutCatalogSchema(names.called(context.functionName()));
        String internal = name.last().quoted() ? null : INTERNAL_NAMES.get(name.toString());
        if (internal == null) {
            return new TypeName(name, modifiers, null, false, position);
        }
        return internal.equals("float8") && modifiers.size() == 1
                ? floatType(modifiers.get(0), position)
                : builtin(internal, modifiers, null, position);
    }

    private static String keywordName(SimpleTypeContext context) {
        boolean zone = context.timeZone() != null && context.timeZone().WITH() != null;
        boolean varying = context.VARYING() != null;
        boolean large = context.LARGE() != null;
        return switch (context.getStart().getType()) {
            case TarnLexer.TIME -> zone ? "timetz" : "time";
            case TarnLexer.TIMESTAMP -> zone ? "timestamptz" : "timestamp";
            case TarnLexer.DOUBLE -> "float8";
            case TarnLexer.JSON -> "json";
            case TarnLexer.BIT -> varying ? "varbit" : "bit";
            case TarnLexer.BINARY -> large ? "blob" : varying ? "varbinary" : "binary";
            default -> large ? "clob" : varying ? "varchar" : "bpchar";
        };
    }

    private static TypeName floatType(int bits, Position position) {
        if (bits < 1 || bits > DOUBLE_PRECISION) {
            throw ParseException.of("22023", position, "precision for type float must be between 1 and 53 bits");
        }
        return TypeName.of(bits <= REAL_PRECISION ? "float4" : "float8", position);
    }

    private TypeName interval(
            @Nullable IntervalQualifierContext fields, @Nullable TypeArgumentsContext precision, Position position) {
        if (fields == null) {
            return builtin("interval", modifiers(precision), null, position);
        }
        IntervalField start = field(fields.intervalField(0));
        IntervalField end = fields.TO() == null ? start : field(fields.intervalField(1));
        boolean validRange = start == IntervalField.YEAR
                ? end == IntervalField.MONTH
                : start != IntervalField.MONTH && start.compareTo(end) < 0;
        if ((fields.TO() != null && !validRange)
                || precision != null
                || (fields.typeArguments() != null && end != IntervalField.SECOND)) {
            throw source.error(
                    fields, "invalid interval fields", "Use a form such as YEAR TO MONTH or DAY TO SECOND(3).");
        }
        return builtin(
                "interval",
                modifiers(fields.typeArguments()),
                new IntervalQualifier(start, end, source.position(fields)),
                position);
    }

    private static IntervalField field(IntervalFieldContext context) {
        return IntervalField.valueOf(context.getText().toUpperCase(Locale.ROOT));
    }

    private static TypeName builtin(
            String name, List<Integer> modifiers, @Nullable IntervalQualifier fields, Position position) {
        return new TypeName(
                QualifiedName.of(new Identifier(name, false, position)), modifiers, fields, false, position);
    }

    private List<Integer> modifiers(@Nullable TypeArgumentsContext context) {
        List<Integer> modifiers = new ArrayList<>();
        for (int i = 1; context != null && i < context.getChildCount(); i++) {
            TerminalNode node = (TerminalNode) context.getChild(i);
            if (node.getSymbol().getType() == TarnLexer.EXACT_NUMBER) {
                modifiers.add(context.getChild(i - 1).getText().equals("-") ? -integer(node) : integer(node));
            }
        }
        return modifiers;
    }

    int integer(TerminalNode node) {
        try {
            return Integer.parseInt(node.getText());
        } catch (NumberFormatException e) {
            throw source.error(
                    node.getSymbol(), "value \"" + node.getText() + "\" is out of range for type INTEGER", null);
        }
    }

    /** Builds the type of a column. */
    TypeName type(TypeNameContext context, @Nullable CollationContext collation) {
        TypeName type = type(context);
        QualifiedName name = collation == null ? null : collation(collation);
        int dimensions = Math.max(context.LBRACKET().size(), type.array() ? 1 : 0);
        return new TypeName(
                type.name(), type.modifiers(), type.interval(), type.array(), name, dimensions, type.position());
    }

    QualifiedName collation(CollationContext context) {
        return names.qualified(context.qualifiedName());
    }
}

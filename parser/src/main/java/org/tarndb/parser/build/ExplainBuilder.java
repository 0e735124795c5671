package org.tarndb.parser.build;

import java.util.Locale;
import java.util.Set;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.grammar.TarnParser.ExplainContext;
import org.tarndb.parser.grammar.TarnParser.ExplainOptionContext;

/** Builder for EXPLAIN and its options. */
final class ExplainBuilder {
    private final AstBuilder builders;

    ExplainBuilder(AstBuilder builders) {
        this.builders = builders;
    }

    Explain explain(ExplainContext context) {
        boolean analyze = context.ANALYZE() != null || context.ANALYSE() != null;
        boolean costs = true;
        boolean timing = true;
        boolean json = false;
        for (ExplainOptionContext option : context.explainOption()) {
            String name = builders.names.identifier(option.getStart()).text();
            switch (name) {
                case "analyze", "analyse" -> analyze = flag(option);
                case "costs" -> costs = flag(option);
                case "timing" -> timing = flag(option);
                case "verbose", "buffers", "settings", "summary", "wal", "memory", "generic_plan" -> flag(option);
                case "format" -> json = isJson(option);
                case "serialize" -> throw builders.source.unsupported(option, "EXPLAIN option SERIALIZE");
                default -> throw builders.source.error(option, "unrecognized EXPLAIN option \"" + name + "\"", null);
            }
        }
        return new Explain(
                analyze,
                costs,
                timing,
                json,
                builders.statements.build(context.statement()),
                builders.source.position(context));
    }

    boolean flag(ExplainOptionContext option) {
        return switch (value(option)) {
            case "TRUE", "ON", "1" -> true;
            case "FALSE", "OFF", "0" -> false;
            default -> throw builders.source.error(option, option.name.getText() + " requires a Boolean value", null);
        };
    }

    private boolean isJson(ExplainOptionContext option) {
        if (!Set.of("TEXT", "JSON").contains(value(option))) {
            throw builders.source.unsupported(option, "EXPLAIN format " + value(option));
        }
        return value(option).equals("JSON");
    }

    private static String value(ExplainOptionContext option) {
        if (option.getChildCount() == 1) {
            return "TRUE";
        }
        String text = option.STRING() == null ? option.getStop().getText() : LiteralBuilder.unquote(option.STRING());
        return text.toUpperCase(Locale.ROOT);
    }
}

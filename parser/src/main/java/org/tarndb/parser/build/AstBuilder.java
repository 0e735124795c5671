package org.tarndb.parser.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.antlr.v4.runtime.Token;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.ParsedSql;
import org.tarndb.parser.grammar.TarnParser;

/**
 * Converter from an ANTLR parse tree to a syntax tree. An instance holds the builders for one text, which call each
 * other through it.
 */
public final class AstBuilder {

    final SourceText source;
    final NameBuilder names;
    final TypeBuilder types;
    final LiteralBuilder literals;
    final ParameterBuilder parameters;
    final ExpressionBuilder expressions;
    final PrimaryBuilder primaries;
    final CallBuilder calls;
    final QueryBuilder queries;
    final TableReferenceBuilder tables;
    final DmlBuilder dml;
    final ConstraintBuilder constraints;
    final StatementBuilder statements;
    final DdlBuilder ddl;

    private AstBuilder(SourceText source, Map<Token, Integer> markers) {
        this.source = source;
        this.names = new NameBuilder(source);
        this.types = new TypeBuilder(source, names);
        this.literals = new LiteralBuilder(source, types);
        this.parameters = new ParameterBuilder(source, markers);
        this.expressions = new ExpressionBuilder(this);
        this.primaries = new PrimaryBuilder(this);
        this.calls = new CallBuilder(this);
        this.queries = new QueryBuilder(this);
        this.tables = new TableReferenceBuilder(this);
        this.dml = new DmlBuilder(this);
        this.constraints = new ConstraintBuilder(this);
        this.statements = new StatementBuilder(this);
        this.ddl = new DdlBuilder(this);
    }

    // These builders have no state. Most statements need none of them, and so do not load their classes.

    JsonBuilder json() {
        return new JsonBuilder(this);
    }

    RoutineBuilder routines() {
        return new RoutineBuilder(this);
    }

    AlterTableBuilder alterTable() {
        return new AlterTableBuilder(this);
    }

    /**
     * Builds a statement.
     *
     * @throws org.tarndb.parser.error.ParseException for errors that the grammar does not detect, such as a misplaced
     *     DEFAULT
     */
    public static ParsedSql statement(
            SourceText source, TarnParser.StatementContext context, Map<Token, Integer> markers) {
        AstBuilder builders = new AstBuilder(source, markers);
        return new ParsedSql(builders.statements.build(context), builders.parameters.count());
    }

    /** Builds an expression. Reports errors like {@link #statement}. */
    public static Expression expression(
            SourceText source, TarnParser.ExpressionContext context, Map<Token, Integer> markers) {
        return new AstBuilder(source, markers).expressions.expression(context);
    }

    /** Builds a node for each context. A stream would allocate more than the nodes do. */
    static <C, N> List<N> each(List<C> contexts, Function<C, N> builder) {
        if (contexts.size() <= 2) { // These lists need no array.
            if (contexts.isEmpty()) {
                return List.of();
            }
            N first = builder.apply(contexts.get(0));
            return contexts.size() == 1 ? List.of(first) : List.of(first, builder.apply(contexts.get(1)));
        }
        List<N> nodes = new ArrayList<>(contexts.size());
        for (int i = 0; i < contexts.size(); i++) {
            nodes.add(builder.apply(contexts.get(i)));
        }
        return List.copyOf(nodes);
    }
}

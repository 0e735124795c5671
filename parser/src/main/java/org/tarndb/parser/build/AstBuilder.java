package org.tarndb.parser.build;

import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.grammar.TarnParser;

/**
 * Converter from an ANTLR parse tree to a syntax tree. An instance holds the builders for one text, which call each
 * other through it.
 */
public final class AstBuilder {

    final Source source;
    final NameBuilder names;
    final TypeBuilder types;
    final LiteralBuilder literals;
    final ExpressionBuilder expressions;
    final PrimaryBuilder primaries;
    final CallBuilder calls;
    final QueryBuilder queries;
    final TableBuilder tables;
    final DmlBuilder dml;
    final ConstraintBuilder constraints;
    final StatementBuilder statements;
    final AlterTableBuilder alterTable;

    private AstBuilder(Source source) {
        this.source = source;
        this.names = new NameBuilder(source);
        this.types = new TypeBuilder(source);
        this.literals = new LiteralBuilder(source, types);
        this.expressions = new ExpressionBuilder(this);
        this.primaries = new PrimaryBuilder(this);
        this.calls = new CallBuilder(this);
        this.queries = new QueryBuilder(this);
        this.tables = new TableBuilder(this);
        this.dml = new DmlBuilder(this);
        this.constraints = new ConstraintBuilder(this);
        this.statements = new StatementBuilder(this);
        this.alterTable = new AlterTableBuilder(this);
    }

    /**
     * Builds a statement.
     *
     * @throws org.tarndb.parser.error.ParseException for errors that the grammar does not detect, such as an unknown
     *     type
     */
    public static Statement statement(Source source, TarnParser.StatementContext context) {
        return new AstBuilder(source).statements.build(context);
    }

    /** Builds an expression. Reports errors like {@link #statement}. */
    public static Expression expression(Source source, TarnParser.ExpressionContext context) {
        return new AstBuilder(source).expressions.expression(context);
    }
}

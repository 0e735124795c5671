package org.tarndb.parser.print;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.ast.type.TypeName;

/** A SQL text buffer with methods that append each kind of node. The printers call each other through it. */
final class SqlBuffer {

    private final StringBuilder text = new StringBuilder();
    private final ExpressionPrinter expressions = new ExpressionPrinter(this);
    private final QueryPrinter queries = new QueryPrinter(this);
    final SqlRewriter rewriter;

    SqlBuffer() {
        this(new SqlRewriter() {});
    }

    SqlBuffer(SqlRewriter rewriter) {
        this.rewriter = rewriter;
    }

    SqlBuffer add(String sql) {
        text.append(sql);
        return this;
    }

    SqlBuffer addIf(boolean condition, String sql) {
        return condition ? add(sql) : this;
    }

    /** Appends a comma-separated list. */
    <T> SqlBuffer list(List<T> elements, Consumer<T> printer) {
        String separator = "";
        for (T element : elements) {
            add(separator);
            printer.accept(element);
            separator = ", ";
        }
        return this;
    }

    /** Appends the keywords and the list, or nothing if the list is empty. */
    <T> SqlBuffer clause(String keywords, List<T> elements, Consumer<T> printer) {
        return elements.isEmpty() ? this : add(keywords).list(elements, printer);
    }

    /** Appends the keywords and the expression, or nothing if the expression is null. */
    SqlBuffer clause(String keywords, @Nullable Expression expression) {
        return expression == null ? this : add(keywords).expression(expression);
    }

    SqlBuffer name(Identifier written) {
        Identifier name = rewriter.identifier(written);
        return name.quoted() ? add("\"" + name.text().replace("\"", "\"\"") + "\"") : add(name.text());
    }

    SqlBuffer column(QualifiedName name) {
        return name(rewriter.column(name));
    }

    SqlBuffer function(QualifiedName name) {
        return name(rewriter.function(name));
    }

    SqlBuffer name(QualifiedName name) {
        name.parts()
                .subList(0, name.parts().size() - 1)
                .forEach(part -> name(part).add("."));
        return add(name.signature() instanceof QualifiedName.RoutineId id ? id.toString() : "")
                .name(name.last());
    }

    /** Appends a parenthesized name list, or nothing if the list is empty. */
    SqlBuffer names(List<Identifier> names) {
        return names.isEmpty() ? this : add(" (").list(names, this::name).add(")");
    }

    SqlBuffer string(String value) {
        return add(SqlPrinter.quoteLiteral(value));
    }

    SqlBuffer stringLiteral(String value) {
        return string(rewriter.string(value));
    }

    SqlBuffer type(TypeName type) {
        TypePrinter.print(this, rewriter.type(type));
        return type.collation() == null ? this : add(" COLLATE " + Identifiers.quote(type.collation()));
    }

    SqlBuffer expression(Expression expression) {
        return rewriter.expression(expression).accept(expressions);
    }

    /** Appends a row of VALUES. */
    SqlBuffer values(List<Expression> row) {
        return add("(").list(rewriter.values(row), this::expression).add(")");
    }

    /** Appends an expression, in parentheses if its precedence is lower than {@code precedence}. */
    SqlBuffer expression(Expression expression, int precedence) {
        return Precedence.of(expression) >= precedence
                ? expression(expression)
                : add("(").expression(expression).add(")");
    }

    /** Appends an expression for the grammar's {@code value} rule, where predicates need parentheses. */
    SqlBuffer value(Expression expression) {
        return expression(expression, Precedence.OTHER);
    }

    SqlBuffer query(Query query) {
        return query.accept(queries);
    }

    SqlBuffer subquery(Query query) {
        return add("(").query(query).add(")");
    }

    SqlBuffer orderBy(String keywords, List<SortItem> items) {
        return clause(keywords, items, queries::sortItem);
    }

    SqlBuffer selectItems(String keywords, List<SelectItem> items) {
        return clause(
                keywords,
                items.stream()
                        .flatMap(item -> rewriter.selectItem(item).stream())
                        .toList(),
                queries::selectItem);
    }

    SqlBuffer table(TableReference table) {
        return (table instanceof NamedTable named
                        ? rewriter.table(named)
                        : table instanceof TableFunction function ? rewriter.tableFunction(function) : table)
                .accept(queries);
    }

    SqlBuffer statement(Statement statement) {
        if (statement instanceof OnlineDml node) {
            List<Option> options = node.online().options();
            return statement(node.body())
                    .add(node.online().nowait() ? " ONLINE NOWAIT" : " ONLINE")
                    .clause(
                            " WITH (",
                            options,
                            option -> name(option.name()).add(" = ").value(option.value()))
                    .addIf(!options.isEmpty(), ")");
        }
        if (statement instanceof WithStatement node) {
            return queries.with(node.with()).statement(node.body());
        }
        if (statement instanceof DmlStatement node) {
            return new DmlPrinter(this).print(node);
        }
        if (statement instanceof Query node) {
            return query(node);
        }
        throw new IllegalArgumentException("only queries and DML statements can be printed");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

package org.tarndb.parser.print;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.type.TypeName;

/** A SQL text buffer with methods that append each kind of node. The printers call each other through it. */
final class Output {

    private final StringBuilder text = new StringBuilder();
    private final ExpressionPrinter expressions = new ExpressionPrinter(this);
    private final QueryPrinter queries = new QueryPrinter(this);
    private final StatementPrinter statements = new StatementPrinter(this);
    private final UnaryOperator<QualifiedName> columnNames;

    Output() {
        this(UnaryOperator.identity());
    }

    /** @param columnNames maps each column reference to the name to print */
    Output(UnaryOperator<QualifiedName> columnNames) {
        this.columnNames = columnNames;
    }

    Output add(String sql) {
        text.append(sql);
        return this;
    }

    Output addIf(boolean condition, String sql) {
        return condition ? add(sql) : this;
    }

    /** Appends a comma-separated list. */
    <T> Output list(List<T> elements, Consumer<T> printer) {
        String separator = "";
        for (T element : elements) {
            add(separator);
            printer.accept(element);
            separator = ", ";
        }
        return this;
    }

    /** Appends the keywords and the list, or nothing if the list is empty. */
    <T> Output clause(String keywords, List<T> elements, Consumer<T> printer) {
        return elements.isEmpty() ? this : add(keywords).list(elements, printer);
    }

    /** Appends the keywords and the expression, or nothing if the expression is null. */
    Output clause(String keywords, @Nullable Expression expression) {
        return expression == null ? this : add(keywords).expression(expression);
    }

    Output name(Identifier name) {
        return name.quoted() ? add("\"" + name.text().replace("\"", "\"\"") + "\"") : add(name.text());
    }

    Output column(QualifiedName name) {
        return name(columnNames.apply(name));
    }

    Output name(QualifiedName name) {
        String separator = "";
        for (Identifier part : name.parts()) {
            add(separator).name(part);
            separator = ".";
        }
        return this;
    }

    /** Appends a parenthesized name list, or nothing if the list is empty. */
    Output names(List<Identifier> names) {
        return names.isEmpty() ? this : add(" (").list(names, this::name).add(")");
    }

    Output string(String value) {
        return add("'" + value.replace("'", "''") + "'");
    }

    Output type(TypeName type) {
        return TypePrinter.print(this, type);
    }

    Output expression(Expression expression) {
        return expression.accept(expressions);
    }

    /** Appends an expression, in parentheses if its precedence is lower than {@code precedence}. */
    Output expression(Expression expression, int precedence) {
        return Precedence.of(expression) >= precedence
                ? expression(expression)
                : add("(").expression(expression).add(")");
    }

    /** Appends an expression for the grammar's {@code value} rule, where predicates need parentheses. */
    Output value(Expression expression) {
        return expression(expression, Precedence.CONCAT);
    }

    Output query(Query query) {
        return query.accept(queries);
    }

    Output subquery(Query query) {
        return add("(").query(query).add(")");
    }

    Output orderBy(String keywords, List<SortItem> items) {
        return clause(keywords, items, queries::sortItem);
    }

    Output selectItem(SelectItem item) {
        return queries.selectItem(item);
    }

    Output table(TableReference table) {
        return table.accept(queries);
    }

    Output statement(Statement statement) {
        return statement.accept(statements);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

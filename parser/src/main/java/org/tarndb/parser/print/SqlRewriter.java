package org.tarndb.parser.print;

import java.util.List;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.statement.ColumnTarget;
import org.tarndb.parser.ast.type.TypeName;

/** Callbacks that inspect or replace nodes while {@link SqlPrinter} prints a tree. The defaults change nothing. */
public interface SqlRewriter {
    default QualifiedName column(QualifiedName name) {
        return name;
    }

    default QualifiedName function(QualifiedName name) {
        return name;
    }

    /** Returns the identifier to print, in any role. */
    default Identifier identifier(Identifier name) {
        return name;
    }

    default TableFunction tableFunction(TableFunction item) {
        return item;
    }

    /** Returns the SQL text of the schema in {@code OPERATOR(schema.symbol)}. */
    default String operatorSchema(String schema, String symbol) {
        return Identifiers.alwaysQuote(schema);
    }

    /** Returns the column list to print for an INSERT or for the INSERT action of a MERGE. */
    default List<ColumnTarget> insertedColumns(Node insert, List<ColumnTarget> listed) {
        return listed;
    }

    default NamedTable table(NamedTable table) {
        return table;
    }

    /** Returns the text to print for a string literal. */
    default String string(String text) {
        return text;
    }

    default TypeName type(TypeName type) {
        return type;
    }

    /** Returns the expression to print instead of another, which must not have a lower precedence. */
    default Expression expression(Expression expression) {
        return expression;
    }

    /** Returns the text that precedes a value of a row constructor, or that ends the row if there is no such value. */
    default String delimiter(RowConstructor row, int index) {
        int size = row.values().size(); // Parentheses alone do not make a row of fewer than two values.
        return (index > 0 ? "" : size < 2 ? "ROW(" : "(") + (index == size ? ")" : index > 0 ? ", " : "");
    }

    /** Returns the values to print for a row of VALUES. */
    default List<Expression> values(List<Expression> row) {
        return row;
    }

    default List<SelectItem> selectItem(SelectItem item) {
        return List.of(item);
    }
}

package org.tarndb.parser.ast.statement;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.Subscript;

/**
 * The left side of an assignment: a column, or a part of it such as {@code a[1].b}.
 *
 * @param steps the {@link Subscript}, {@link Slice} and {@link FieldSelection} nodes that lead to the part
 */
public record ColumnTarget(Identifier column, List<Expression> steps) {
    public ColumnTarget {
        steps = List.copyOf(steps);
    }

    public ColumnTarget(Identifier column) {
        this(column, List.of());
    }

    /** Converts an unqualified column reference with subscripts and field selections. */
    public static ColumnTarget of(Expression path) {
        List<Expression> steps = new ArrayList<>();
        Expression node = path;
        while (!(node instanceof ColumnReference reference)) {
            steps.add(0, node);
            node = node instanceof FieldSelection field ? field.operand() : Subscript.operandOf(node);
        }
        return new ColumnTarget(reference.name().last(), steps);
    }
}

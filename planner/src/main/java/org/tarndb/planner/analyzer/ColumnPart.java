package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.PartAssignment;
import org.tarndb.planner.expr.PartAssignment.Kind;
import org.tarndb.planner.expr.PartAssignment.Step;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The field, array element, array slice or {@code jsonb} item that an assignment replaces in a column or variable. */
public final class ColumnPart {
    private final ExpressionBinder binder;
    private final BindContext context;
    private final String label;
    private final List<Expr> subscripts = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private ColumnDef part;

    /** Binds the {@linkplain org.tarndb.parser.ast.statement.ColumnTarget#steps steps} that lead to the part. */
    public ColumnPart(ColumnDef column, List<Expression> path, ExpressionBinder binder, BindContext context) {
        this.binder = binder;
        this.context = context;
        this.label = column.name();
        this.part = column;
        for (Expression step : path) {
            if (step instanceof FieldSelection selection) {
                addField(selection);
            } else if (isInArray()) {
                throw StatementErrors.unsupported("assignment to a multidimensional array", step);
            } else if (part.type().kind() == TypeKind.ARRAY) {
                addArraySubscript(step);
            } else if (part.type().kind() == TypeKind.JSONB && step instanceof Subscript subscript) {
                add(Kind.JSON_ITEM, jsonSubscript(subscript.index()), -1, part.withDomain(null));
            } else {
                throw errorAt(
                        step,
                        ErrorCode.DATATYPE_MISMATCH,
                        "cannot " + (step instanceof Slice ? "slice" : "subscript") + " type " + part.type());
            }
        }
    }

    private boolean isInArray() {
        Kind last = steps.isEmpty() ? null : steps.get(steps.size() - 1).kind();
        return last == Kind.ELEMENT || last == Kind.SLICE;
    }

    private void addField(FieldSelection node) {
        if (node.field() == null) {
            throw StatementErrors.unsupported("assignment to \"*\"", node);
        }
        SqlType row = part.type();
        String problem = "cannot assign to field \"" + node.field() + "\" of column \"" + label + "\" because ";
        if (row.kind() != TypeKind.ROW) {
            throw errorAt(node, ErrorCode.DATATYPE_MISMATCH, problem + "its type " + row + " is not a composite type");
        }
        int position = row.fields().stream()
                .map(SqlType.Field::name)
                .toList()
                .indexOf(node.field().text());
        if (position < 0) {
            throw errorAt(node, ErrorCode.UNDEFINED_COLUMN, problem + "type " + row + " has no such field");
        }
        context.references().addField(row, node.field().text());
        add(Kind.FIELD, position, row.fields().size(), ColumnDef.of(row.fields().get(position)));
    }

    private void addArraySubscript(Expression node) {
        if (node instanceof Slice slice) {
            ColumnDef array = part.withDomain(ExpressionDomains.element(part.domain(), true));
            add(Kind.SLICE, arraySubscript(slice.lower()), arraySubscript(slice.upper()), array);
        } else {
            ColumnDef element =
                    part.withType(part.type().element()).withDomain(ExpressionDomains.element(part.domain(), false));
            add(Kind.ELEMENT, arraySubscript(((Subscript) node).index()), -1, element);
        }
    }

    private int arraySubscript(@Nullable Expression node) {
        return node == null
                ? -1
                : add(context.coercer().require(binder.bindOperand(node), SqlType.INTEGER, "array subscript", node));
    }

    private int jsonSubscript(Expression node) {
        Expr key = binder.bind(node);
        SqlType type = key.type().kind().isInteger() ? SqlType.INTEGER : SqlType.TEXT;
        if (!Coercions.isAllowed(key.type(), type, Coercions.Context.IMPLICIT)) {
            throw errorAt(node, ErrorCode.DATATYPE_MISMATCH, "subscript type " + key.type() + " is not supported")
                    .withHint("A jsonb subscript must be an integer or text.");
        }
        return add(context.coercer().coerce(key, type));
    }

    private int add(Expr subscript) {
        subscripts.add(subscript);
        return subscripts.size() - 1;
    }

    private void add(Kind kind, int first, int second, ColumnDef next) {
        part = next;
        steps.add(new Step(kind, first, second, next.type(), DomainBinder.checkDomain(next, context)));
    }

    /** Returns the name and the declared type of the part, as the target for binding the assigned value. */
    public ColumnDef target() {
        return part;
    }

    /**
     * Returns the new value of the whole column. The caller checks it against the column's own domain.
     *
     * @param value the new part, which {@link Coercer#assign} has accepted for the {@link #target}
     * @param placement translates each subscript to the numbering of the other two expressions
     */
    public Expr assign(Expr old, Expr value, UnaryOperator<Expr> placement) {
        if (steps.isEmpty()) {
            return value;
        }
        List<Expr> children = new ArrayList<>(List.of(old, value));
        subscripts.forEach(subscript -> children.add(placement.apply(subscript)));
        return new PartAssignment(children, steps, label);
    }
}

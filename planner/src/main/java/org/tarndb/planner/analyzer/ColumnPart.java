package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.PartAssignment;
import org.tarndb.planner.expr.PartAssignment.Kind;
import org.tarndb.planner.expr.PartAssignment.Step;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The field, array element, array slice or {@code jsonb} item that an assignment replaces in a column or variable. */
public final class ColumnPart {
    private final ExpressionBinder binder;
    private final BindContext context;
    private final String label;
    private final List<Expr> subscripts = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final DomainDef.@Nullable Use resultDomain;
    private ColumnDef part;

    /** Whether the only subscript belongs to an extension's type, whose function assigns the part. */
    private boolean byFunction;

    /** Binds the {@linkplain org.tarndb.parser.ast.statement.ColumnTarget#steps steps} that lead to the part. */
    public ColumnPart(ColumnDef column, List<Expression> path, ExpressionBinder binder, BindContext context) {
        this.binder = binder;
        this.context = context;
        this.label = column.name();
        this.resultDomain = DomainBinder.elementsOf(column.domain());
        this.part = column;
        for (int next = 0; next < path.size(); ) {
            Expression step = path.get(next++);
            if (step instanceof FieldSelection selection) {
                addField(selection);
            } else if (part.type().kind() == TypeKind.ARRAY) {
                int first = next - 1;
                while (next < path.size() && !(path.get(next) instanceof FieldSelection)) {
                    next++;
                }
                addArraySubscripts(path.subList(first, next));
            } else if (part.type().kind() == TypeKind.JSONB && step instanceof Subscript subscript) {
                add(Kind.JSON_ITEM, List.of(jsonSubscript(subscript.index())), part.withDomain(null));
            } else if (hasSubscripts(part.type(), "[]=") && step instanceof Subscript subscript) {
                addExtensionSubscript(subscript);
            } else {
                throw errorAt(
                        step,
                        ErrorCode.DATATYPE_MISMATCH,
                        "cannot " + (step instanceof Slice ? "slice" : "subscript") + " type " + part.type());
            }
        }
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
        context.tree().addField(row, node.field());
        add(
                Kind.FIELD,
                List.of(position, row.fields().size()),
                ColumnDef.of(row.fields().get(position)));
    }

    /** Returns whether a type is POINT, or its extension has the function that reads or assigns a subscript. */
    static boolean hasSubscripts(SqlType type, String function) {
        return type.kind() == TypeKind.POINT
                || (type instanceof ExtensionType added
                        && Objects.requireNonNull(
                                        AvailableExtension.find(added.name().extension()))
                                .declares(function));
    }

    private void addExtensionSubscript(Subscript node) {
        if (!steps.isEmpty() || byFunction) {
            throw StatementErrors.unsupported("assignment to a subscript of a nested " + part.type(), node);
        }
        Expr key = binder.bindOperand(node.index());
        List<SqlType> types = context.overload("[]=", List.of(part.type(), SqlType.UNKNOWN, SqlType.UNKNOWN))
                .argumentTypes();
        add(context.coercer().require(key, types.get(1), "subscript", node));
        part = part.withType(types.get(2)).withDomain(null);
        byFunction = true;
    }

    private void addArraySubscripts(List<Expression> nodes) {
        ArrayShape.checkDimensions(nodes.size());
        boolean sliced = nodes.stream().anyMatch(Slice.class::isInstance);
        List<Integer> indexes = new ArrayList<>();
        for (Expression node : nodes) {
            if (node instanceof Slice slice) {
                indexes.add(arraySubscript(slice.lower()));
                indexes.add(arraySubscript(slice.upper()));
            } else {
                if (sliced) {
                    indexes.add(add(new Literal(SqlType.INTEGER, 1L))); // Beside a slice, [n] means [1:n].
                }
                indexes.add(arraySubscript(((Subscript) node).index()));
            }
        }
        add(
                sliced ? Kind.SLICE : Kind.ELEMENT,
                indexes,
                (sliced ? part : part.withType(part.type().element()))
                        .withDomain(ExpressionDomains.element(part.domain(), sliced)));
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

    private void add(Kind kind, List<Integer> operands, ColumnDef next) {
        part = next;
        steps.add(new Step(kind, operands, next.type(), checkPart(DomainBinder.elementsOf(next.domain()))));
    }

    /** Checks the part against its domain. Its fields and any elements that remain in it are already checked. */
    private Expr checkPart(DomainDef.@Nullable Use known) {
        return DomainBinder.check(new ColumnRef(0, part.type(), true), part.type(), known, part, context);
    }

    /** Returns the name and the declared type of the part, as the target for binding the assigned value. */
    public ColumnDef target() {
        return part;
    }

    /** Returns the array of a domain that the result of {@link #assign} still has, or null. */
    public DomainDef.@Nullable Use resultDomain() {
        return resultDomain;
    }

    /**
     * Returns the new value of the whole column. The caller checks it against the column's own domain.
     *
     * @param value the new part, which {@link Coercer#assign} has accepted for the {@link #target}
     * @param domain the domain that the value already has, or null
     * @param placement translates each subscript to the numbering of the other two expressions
     */
    public Expr assign(Expr old, Expr value, DomainDef.@Nullable Use domain, UnaryOperator<Expr> placement) {
        if (byFunction) {
            return context.call(
                    "[]=",
                    List.of(
                            old,
                            placement.apply(subscripts.get(0)),
                            context.coercer().coerce(value, part.type())));
        } else if (steps.isEmpty()) {
            return value;
        }
        List<Expr> children = new ArrayList<>(List.of(old, value));
        subscripts.forEach(subscript -> children.add(placement.apply(subscript)));
        List<Step> path = new ArrayList<>(steps);
        Step last = path.remove(path.size() - 1);
        path.add(new Step(last.kind(), last.operands(), last.type(), checkPart(domain)));
        return new PartAssignment(children, path, label);
    }
}

package org.tarndb.planner.analyzer.query;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.Window;
import org.tarndb.parser.ast.expression.Window.WindowSpecification;
import org.tarndb.parser.ast.expression.WindowFrame;
import org.tarndb.parser.ast.expression.WindowFrame.FrameBound;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.exec.window.WindowFrame.BoundKind;
import org.tarndb.planner.exec.window.WindowFrame.Exclusion;
import org.tarndb.planner.exec.window.WindowFrame.Unit;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The binder for the WINDOW clause and the OVER clauses of one SELECT. */
final class WindowBinder {
    private final QueryScope scope;
    private final Coercer coercer;
    private final Map<String, BoundWindow> named = new HashMap<>();

    /** The parameters that had no type when a ROWS or GROUPS frame used them, by index. */
    private final Map<Integer, Expression> untypedOffsets = new HashMap<>();

    WindowBinder(QueryScope scope) {
        this.scope = scope;
        this.coercer = scope.environment().context().coercer();
    }

    void define(Select.NamedWindow window) {
        if (named.put(window.name().text(), bind(window.specification())) != null) {
            throw invalid(window, "window \"" + window.name() + "\" is already defined");
        }
    }

    BoundWindow bind(Window window) {
        if (window instanceof Window.WindowName name) {
            return lookUp(name.name());
        }
        WindowSpecification node = (WindowSpecification) window;
        List<Expr> partition = node.partitionBy().stream().map(this::key).toList();
        // Repeated keys are removed, because RANGE with an offset requires exactly one key.
        Set<Expr> seen = new HashSet<>();
        List<OrderKey> order = node.orderBy().stream()
                .map(item -> OrderKey.of(coercer.sortKey(key(item.expression())), item))
                .filter(key -> seen.add(key.expr()))
                .toList();
        if (node.base() != null) {
            BoundWindow base = lookUp(node.base());
            if (!partition.isEmpty() || (!order.isEmpty() && !base.order().isEmpty())) {
                throw invalid(
                        node, "cannot override PARTITION BY or ORDER BY clause of window \"" + node.base() + "\"");
            }
            if (!base.frame().equals(BoundWindow.Frame.DEFAULT)) {
                throw invalid(node, "cannot copy window \"" + node.base() + "\" because it has a frame clause");
            }
            partition = base.partition();
            order = order.isEmpty() ? base.order() : order;
        }
        return new BoundWindow(
                partition, order, node.frame() == null ? BoundWindow.Frame.DEFAULT : frame(node.frame(), order));
    }

    /** Gives types to the parameters in frames, which PostgreSQL considers after all other clauses. */
    void inferOffsets() {
        for (Expression node : untypedOffsets.values()) {
            scope.restrict("a window frame").binder().bind(node, SqlType.BIGINT);
        }
    }

    private Expr key(Expression node) {
        return coercer.comparable(scope.binder().bind(node), node);
    }

    private BoundWindow lookUp(Identifier name) {
        BoundWindow window = named.get(name.text());
        if (window == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "window \"" + name + "\" does not exist");
        }
        return window;
    }

    private BoundWindow.Frame frame(WindowFrame frame, List<OrderKey> order) {
        Unit unit = Unit.valueOf(frame.unit().name());
        BoundKind start = BoundKind.valueOf(frame.start().kind().name());
        BoundKind end = frame.end() == null
                ? BoundKind.CURRENT_ROW
                : BoundKind.valueOf(frame.end().kind().name());
        if (start == BoundKind.UNBOUNDED_FOLLOWING
                || end == BoundKind.UNBOUNDED_PRECEDING
                || start.compareTo(end) > 0) {
            throw invalid(frame, "window frame cannot end before it starts");
        }
        if (unit == Unit.GROUPS && order.isEmpty()) {
            throw invalid(frame, "GROUPS mode requires an ORDER BY clause");
        }
        return new BoundWindow.Frame(
                unit,
                start,
                offset(frame.start(), unit, order),
                end,
                offset(frame.end(), unit, order),
                Exclusion.valueOf(frame.exclusion().name()));
    }

    private @Nullable Expr offset(@Nullable FrameBound bound, Unit unit, List<OrderKey> order) {
        Expression node = bound == null ? null : bound.offset();
        if (node == null) {
            return null;
        }
        Expr offset = scope.restrict("window " + unit).binder().bindOperand(node);
        if (Exprs.usesColumns(offset)) {
            throw errorAt(
                    node, ErrorCode.INVALID_COLUMN_REFERENCE, "argument of " + unit + " must not contain variables");
        }
        if (unit != Unit.RANGE) {
            if (node instanceof Parameter parameter
                    && (scope.environment().context().parameters().awaitsType(offset)
                            || untypedOffsets.containsKey(parameter.index()))) {
                untypedOffsets.put(parameter.index(), node);
                return new ParameterRef(parameter.index(), SqlType.BIGINT);
            }
            return coercer.require(offset, SqlType.BIGINT, unit.name(), node);
        }
        if (order.size() != 1) {
            throw invalid(node, "RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column");
        }
        SqlType key = order.get(0).expr().type();
        SqlType distance = distanceType(key);
        if (distance == null || !Coercions.isAllowed(offset.type(), distance, Coercions.Context.IMPLICIT)) {
            throw StatementErrors.unsupported(
                    "RANGE with column type " + key + " and offset type " + offset.type(), node);
        }
        return coercer.coerce(
                key.kind().isInteger() && offset instanceof ParameterRef ? coercer.resolveLike(offset, key) : offset,
                distance);
    }

    private static @Nullable SqlType distanceType(SqlType key) {
        return switch (key.kind()) {
            case SMALLINT, INTEGER, BIGINT -> SqlType.BIGINT;
            case DECIMAL -> SqlType.NUMERIC;
            case REAL, DOUBLE_PRECISION -> SqlType.DOUBLE;
            case DATE, TIME, TIME_WITH_TIME_ZONE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE, INTERVAL -> SqlType.INTERVAL;
            default -> null;
        };
    }

    private static TarnException invalid(Node node, String message) {
        return errorAt(node, ErrorCode.WINDOWING_ERROR, message);
    }
}

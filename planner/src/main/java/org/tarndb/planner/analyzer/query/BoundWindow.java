package org.tarndb.planner.analyzer.query;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.window.WindowFrame;
import org.tarndb.planner.exec.window.WindowFrame.BoundKind;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;

/** A bound window specification. */
record BoundWindow(List<Expr> partition, List<OrderKey> order, Frame frame) {
    /** A frame clause whose offsets are not compiled, so that frames can be compared. */
    record Frame(
            WindowFrame.Unit unit,
            BoundKind start,
            @Nullable Expr startOffset,
            BoundKind end,
            @Nullable Expr endOffset,
            WindowFrame.Exclusion exclusion) {
        static final Frame DEFAULT = new Frame(
                WindowFrame.Unit.RANGE,
                BoundKind.UNBOUNDED_PRECEDING,
                null,
                BoundKind.CURRENT_ROW,
                null,
                WindowFrame.Exclusion.NO_OTHERS);

        List<Expr> offsets() {
            return Stream.concat(Stream.ofNullable(startOffset), Stream.ofNullable(endOffset))
                    .toList();
        }

        WindowFrame compile() {
            return new WindowFrame(unit, compile(start, startOffset), compile(end, endOffset), exclusion);
        }

        private static WindowFrame.Bound compile(BoundKind kind, @Nullable Expr offset) {
            return new WindowFrame.Bound(kind, ExprCompiler.compileOptional(offset));
        }
    }
}

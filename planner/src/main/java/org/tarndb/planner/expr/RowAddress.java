package org.tarndb.planner.expr;

import java.util.List;
import org.tarndb.storage.codec.RowAddresses;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;

/** The system column {@code ctid}, computed from the encoded key and row of a table. */
public record RowAddress(RowLayout layout, Expr key, Expr row) implements CompositeExpr {
    @Override
    public SqlType type() {
        return SystemType.TID;
    }

    @Override
    public boolean nullable() {
        return key.nullable();
    }

    @Override
    public List<Expr> children() {
        return List.of(key, row);
    }

    @Override
    public Expr withChildren(List<Expr> children) {
        return new RowAddress(layout, children.get(0), children.get(1));
    }

    @Override
    public CompiledExpr compile() {
        return new RowWiseEvaluator(
                this,
                (values, context) -> values[0] instanceof byte[] encodedKey && values[1] instanceof byte[] encodedRow
                        ? RowAddresses.of(layout, encodedKey, encodedRow)
                        : null);
    }

    @Override
    public String toString() {
        return "ctid(" + key + ", " + row + ")";
    }

    /** An operand of a range condition on addresses. A range of pages fails, because it would miss rows. */
    public record Bound(Expr operand) implements CompositeExpr {
        @Override
        public SqlType type() {
            return SystemType.TID;
        }

        @Override
        public List<Expr> children() {
            return List.of(operand);
        }

        @Override
        public Expr withChildren(List<Expr> children) {
            return new Bound(children.get(0));
        }

        @Override
        public CompiledExpr compile() {
            return new RowWiseEvaluator(
                    this,
                    (values, context) -> values[0] instanceof String address ? RowAddresses.checkBound(address) : null);
        }

        @Override
        public String toString() {
            return operand.toString();
        }
    }
}

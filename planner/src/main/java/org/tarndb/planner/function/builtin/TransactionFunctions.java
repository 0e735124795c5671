package org.tarndb.planner.function.builtin;

import static org.tarndb.planner.function.builtin.SystemFunctions.services;

import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.planner.function.FunctionLibrary;
import org.tarndb.storage.type.TransactionSnapshot;
import org.tarndb.storage.type.Xid8Type;
import org.tarndb.txn.status.TransactionId;

/** The functions on transaction IDs and snapshots. Each has an older form, in which an ID is a bigint. */
final class TransactionFunctions implements FunctionLibrary {
    /**
     * The names and conversions of one form.
     *
     * @param prefix the start of the names, and of the snapshot type
     */
    private record Form(
            String prefix,
            String id,
            String current,
            String status,
            LongUnaryOperator toValue,
            LongUnaryOperator toId) {}

    @Override
    public void declare(Declarations d) {
        declare(d, new Form("pg_", "xid8", "pg_current_xact_id", "pg_xact_status", Xid8Type::toValue, Xid8Type::toId));
        declare(d, new Form("txid_", "bigint", "txid_current", "txid_status", id -> id, value -> value));
        d.scalar("xid8cmp(xid8, xid8) -> integer", "-1, 0 or 1.", a -> (long) Long.compare(a.integer(0), a.integer(1)));
    }

    private static void declare(Declarations d, Form form) {
        String type = form.prefix + "snapshot";
        d.scalar(
                        form.current + "() -> " + form.id,
                        "ID of the current transaction.",
                        a -> form.toValue.applyAsLong(services(a).xid()))
                .stable();
        d.scalar(
                        form.current + "_if_assigned() -> " + form.id,
                        "That ID, or null unless the transaction has written or asked for it.",
                        a -> services(a).hasXid()
                                ? form.toValue.applyAsLong(services(a).xid())
                                : null)
                .mayReturnNull()
                .stable();
        d.scalar(
                        form.status + "(" + form.id + ") -> text",
                        "`committed`, `aborted`, `in progress`, or null if it is unknown.",
                        a -> status(a, form.toId.applyAsLong(a.integer(0))))
                .mayReturnNull()
                .stable();
        d.scalar(
                        form.prefix + "current_snapshot() -> " + type,
                        "The transactions that the statement sees as ended.",
                        a -> services(a).transactions(a.context().readView()))
                .stable();
        d.scalar(
                type + "_xmin(" + type + ") -> " + form.id,
                "The ID below which all transactions have ended.",
                a -> form.toValue.applyAsLong(snapshot(a, 0).xmin()));
        d.scalar(
                type + "_xmax(" + type + ") -> " + form.id,
                "The ID from which on no transaction has ended.",
                a -> form.toValue.applyAsLong(snapshot(a, 0).xmax()));
        d.setReturning(
                type + "_xip(" + type + ") -> setof " + form.id,
                "The running transactions in between.",
                a -> SeriesFunctions.rows(snapshot(a, 0).running().stream().map(form.toValue::applyAsLong)));
        d.scalar(
                form.prefix + "visible_in_snapshot(" + form.id + ", " + type + ") -> boolean",
                "Whether a transaction has ended.",
                a -> snapshot(a, 1).hasEnded(form.toId.applyAsLong(a.integer(0))));
    }

    private static TransactionSnapshot snapshot(Arguments a, int index) {
        return (TransactionSnapshot) a.value(index);
    }

    private static @Nullable String status(Arguments a, long xid) {
        TransactionId id = TransactionId.ofXid(xid);
        return id == null
                ? null
                : switch (services(a).database().status(id)) {
                    case COMMITTED -> "committed";
                    case ROLLED_BACK -> "aborted";
                    case IN_PROGRESS -> "in progress";
                    case UNKNOWN -> null;
                };
    }
}

package org.tarndb.planner.exec.modify;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.LockClause.WaitPolicy;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.RowWriter;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.lock.LockWait;

/**
 * A node that locks the table rows behind each input row, for a locking clause. It produces one row at a time,
 * so a LIMIT above it locks only the rows that it reads, and concurrent queries with SKIP LOCKED get different rows.
 *
 * @param conditions the conditions of enclosing queries that the input has applied, and that a changed row must pass
 */
public record LockRows(Plan input, Locks locks, List<RowExpr> conditions) implements Plan.Unary {
    private static final double MAX_WAIT_SECONDS = TimeUnit.DAYS.toSeconds(365);
    private static final double NANOS_PER_SECOND = 1e9;

    /** The locks of one query level. The targets correspond to the tables of the recheck. */
    public record Locks(List<Target> targets, Recheck recheck) {}

    /**
     * The way in which the rows of one table are locked.
     *
     * @param seconds the argument of WAIT, or null for other policies
     */
    public record Target(
            String alias,
            LockMode mode,
            WaitPolicy policy,
            @Nullable CompiledExpr seconds) {
        private LockWait lockWait(ExecutionContext context) {
            return switch (policy) {
                case UNSPECIFIED -> LockWait.DEFAULT;
                case NOWAIT -> LockWait.NOWAIT;
                case SKIP_LOCKED -> LockWait.SKIP_LOCKED;
                case WAIT ->
                    LockWait.atMost(nanos(Objects.requireNonNull(seconds).value(context)));
            };
        }

        @Override
        public String toString() {
            return alias
                    + " " + mode.toString().toLowerCase(Locale.ROOT)
                    + switch (policy) {
                        case UNSPECIFIED -> "";
                        case NOWAIT -> " nowait";
                        case SKIP_LOCKED -> " skip locked";
                        case WAIT -> " wait " + seconds;
                    };
        }
    }

    public LockRows(Plan input, Locks locks) {
        this(input, locks, List.of());
    }

    public LockRows withCondition(Expr condition) {
        return new LockRows(
                input,
                locks,
                Stream.concat(conditions.stream(), Stream.of(new RowExpr(condition)))
                        .toList());
    }

    private static long nanos(@Nullable Object seconds) {
        if (!(seconds instanceof Double number) || !(number >= 0)) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE,
                    "WAIT timeout must be a non-negative number of seconds, not "
                            + (seconds == null ? "NULL" : seconds));
        }
        return (long) (Math.min(number, MAX_WAIT_SECONDS) * NANOS_PER_SECOND);
    }

    @Override
    public String describe(ColumnNames names) {
        return locks.targets.stream().map(Target::toString).collect(Collectors.joining(", ", "LockRows ", ""));
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        context.setOrderSensitive(); // A join that reads ahead would lock rows that are never fetched.
        return new LockOperator(this, context);
    }

    private static final class LockOperator implements Operator {
        private final List<Target> targets;
        private final Recheck recheck;
        private final List<RowExpr> conditions;
        private final List<LockWait> waits;
        private final ExecutionContext context;
        private final BatchBuilder output;
        private final Operator input;
        private @Nullable Batch batch;
        private int nextRow;

        LockOperator(LockRows plan, ExecutionContext context) {
            this.targets = plan.locks.targets;
            this.recheck = plan.locks.recheck;
            this.conditions = plan.conditions;
            this.waits =
                    targets.stream().map(target -> target.lockWait(context)).toList();
            this.context = context;
            this.output = new BatchBuilder(plan.outputTypes());
            this.input = plan.input.open(context);
        }

        @Override
        public @Nullable Batch next() {
            while (true) {
                context.cancellation().throwIfCancelled();
                if (batch == null || nextRow == batch.size()) {
                    batch = input.next();
                    nextRow = 0;
                    if (batch == null) {
                        return null;
                    }
                }
                @Nullable Object[] row = lock(batch.row(nextRow++));
                if (row != null) {
                    output.add(row);
                    return output.build();
                }
            }
        }

        /** Returns the row for the locked versions of its table rows, or null if it must be skipped. */
        private @Nullable Object @Nullable [] lock(@Nullable Object[] values) {
            @Nullable Object[] newer = values;
            for (int i = 0; i < targets.size(); i++) {
                Recheck.LockedTable table = recheck.tables().get(i);
                if (values[table.keyOutput()] instanceof byte[] key
                        && values[table.rowOutput()] instanceof byte[] row) {
                    RowWriter.LockedRow locked =
                            context.scope().rows().lockRow(table.table(), key, row, targets.get(i).mode, waits.get(i));
                    if (locked.row() == null) {
                        return null;
                    }
                    if (locked.row() != row) {
                        newer = newer.clone();
                        newer[table.keyOutput()] = locked.key();
                        newer[table.rowOutput()] = locked.row();
                    }
                }
            }
            if (newer == values) {
                return values;
            }
            Recheck.Evaluation evaluation =
                    recheck.new Evaluation(values, newer, context.scope().rows(), context);
            if (!evaluation.passes(Recheck.Part.JOIN)) {
                return null;
            }
            @Nullable Object[] result = evaluation.output();
            return conditions.stream().allMatch(condition -> condition.test(i -> result[i], context)) ? result : null;
        }

        @Override
        public void close() {
            input.close();
        }
    }
}

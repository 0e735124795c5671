package org.tarndb.planner.function;

import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.type.ResultSize;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.ReadView;

/**
 * The context for one evaluation outside the memory pool, such as that of a constant or an index key. It limits the
 * total size of the intermediate values. Not thread-safe.
 */
public final class BoundedContext implements EvaluationContext {
    private final EvaluationContext parent;
    private long computedBytes;

    public BoundedContext(EvaluationContext parent) {
        this.parent = parent;
    }

    @Override
    public void onComputed(SqlType type, Object value) {
        computedBytes += type.heapBytes(value);
        ResultSize.checkHeapBytes(computedBytes / 2); // Allows an operand and a result of the largest size.
    }

    @Override
    public <T> T bounded(Function<EvaluationContext, T> evaluation) {
        return evaluation.apply(this);
    }

    @Override
    public Parameters parameters() {
        return parent.parameters();
    }

    @Override
    public Instant statementTime() {
        return parent.statementTime();
    }

    @Override
    public Instant transactionTime() {
        return parent.transactionTime();
    }

    @Override
    public SessionInfo session() {
        return parent.session();
    }

    @Override
    public NestedStatements statements() {
        return parent.statements();
    }

    @Override
    public @Nullable ReadView readView() {
        return parent.readView();
    }

    @Override
    public Entropy entropy() {
        return parent.entropy();
    }

    @Override
    public Cancellation cancellation() {
        return parent.cancellation();
    }

    @Override
    public @Nullable Object correlation(int correlationId, int index) {
        return parent.correlation(correlationId, index);
    }
}

package org.tarndb.planner.exec.sort;

import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.vector.Batch;

final class LimitOperator implements Operator {
    private final Operator input;
    private long toSkip;
    private long remaining;

    LimitOperator(Operator input, long offset, long fetch) {
        this.input = input;
        this.toSkip = offset;
        this.remaining = fetch;
    }

    @Override
    public @Nullable Batch next() {
        while (remaining > 0) {
            Batch batch = input.next();
            if (batch == null) {
                remaining = 0;
                return null;
            }
            if (toSkip >= batch.size()) {
                toSkip -= batch.size();
                continue;
            }
            int from = (int) toSkip;
            int count = (int) Math.min(batch.size() - from, remaining);
            toSkip = 0;
            remaining -= count;
            return count == batch.size() ? batch : slice(batch, from, count);
        }
        return null;
    }

    private static Batch slice(Batch batch, int from, int count) {
        int[] selection = new int[count];
        for (int i = 0; i < count; i++) {
            selection[i] = batch.position(from + i);
        }
        return batch.select(selection, count);
    }

    @Override
    public void close() {
        input.close();
    }
}

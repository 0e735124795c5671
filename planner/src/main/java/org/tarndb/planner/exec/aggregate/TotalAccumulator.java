package org.tarndb.planner.exec.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.AggregateFunction;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DataType;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.txn.memory.Reservation;

/** SUM and AVG for a type of an extension. */
final class TotalAccumulator extends Accumulator {
    private record State(DataType.Total total, long bytes) {}

    private final DataType type;
    private final boolean average;
    private final Reservation memory;
    private @Nullable State[] states = new State[0];

    TotalAccumulator(AggregateCall call, Reservation memory) {
        this.type = ((ExtensionType) call.type()).implementation();
        this.average = call.function() == AggregateFunction.AVG;
        this.memory = memory;
    }

    @Override
    void grow(int groups) {
        states = Arrays.copyOf(states, groups);
    }

    @Override
    public void add(ColumnVector[] arguments, int position, int group) {
        Object value = arguments[0].get(position);
        if (value == null) {
            return;
        }
        State state = states[group];
        if (state == null) {
            // A total can have twice the precision of a value.
            state = new State(type.newTotal(average), 2 * type.heapBytes(value));
            memory.add(state.bytes);
            states[group] = state;
        }
        state.total.add(value);
    }

    @Override
    public void clear(int group) {
        State state = states[group];
        memory.add(state == null ? 0 : -state.bytes);
        states[group] = null;
    }

    @Override
    public boolean isMergeable() {
        return false;
    }

    @Override
    void merge(int target, Accumulator other, int source) {
        throw TarnException.internal("totals of type " + type.name() + " cannot be merged");
    }

    @Override
    public void writeResult(int group, ColumnVector destination, int position) {
        State state = states[group];
        destination.set(position, state == null ? null : state.total.result());
    }
}

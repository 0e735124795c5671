package org.tarndb.txn.anomaly;

import java.util.List;

/**
 * A transaction as observed by its client.
 *
 * @param steps the operations in order, including failed appends
 * @param began a logical time before the first step
 * @param ended a logical time after the outcome was known
 */
public record HistoryTransaction(int id, List<Step> steps, Outcome outcome, long began, long ended) {
    public HistoryTransaction {
        steps = List.copyOf(steps);
    }

    @Override
    public String toString() {
        return "T" + id + " " + outcome + " [" + began + ", " + ended + "] " + steps;
    }
}

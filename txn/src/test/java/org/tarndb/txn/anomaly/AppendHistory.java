package org.tarndb.txn.anomaly;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A recorded history, indexed by the writer of each value and by commit status. */
final class AppendHistory {
    private final List<HistoryTransaction> all;
    private final Map<Integer, List<Integer>> finalLists;
    private final Map<Integer, HistoryTransaction> writers = new HashMap<>();
    private final List<HistoryTransaction> committed = new ArrayList<>();
    private final Map<Integer, Integer> positions = new HashMap<>();

    AppendHistory(List<HistoryTransaction> all, Map<Integer, List<Integer>> finalLists) {
        this.all = all;
        this.finalLists = finalLists;
        Set<Integer> visible =
                finalLists.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        for (HistoryTransaction transaction : all) {
            boolean seen = false;
            for (Step step : transaction.steps()) {
                if (step instanceof Step.Append append) {
                    writers.put(append.value(), transaction);
                    seen |= visible.contains(append.value());
                }
            }
            if (transaction.outcome() == Outcome.COMMITTED || (transaction.outcome() == Outcome.UNKNOWN && seen)) {
                positions.put(transaction.id(), committed.size());
                committed.add(transaction);
            }
        }
    }

    List<HistoryTransaction> all() {
        return all;
    }

    List<HistoryTransaction> committed() {
        return committed;
    }

    boolean isCommitted(HistoryTransaction transaction) {
        return positions.containsKey(transaction.id());
    }

    /** Returns a transaction's position in {@link #committed()}. */
    int indexOf(HistoryTransaction transaction) {
        Integer position = positions.get(transaction.id());
        if (position == null) {
            throw new IllegalArgumentException("not committed: " + transaction);
        }
        return position;
    }

    Map<Integer, List<Integer>> finalLists() {
        return finalLists;
    }

    List<Integer> finalList(int key) {
        return finalLists.getOrDefault(key, List.of());
    }

    @Nullable
    HistoryTransaction writer(int value) {
        return writers.get(value);
    }

    /** Returns the values that a read saw before the reader's first own append. */
    List<Integer> valuesFromOthers(HistoryTransaction reader, Step.Read read) {
        int count = 0;
        while (count < read.values().size()
                && !isWrittenBy(reader, read.values().get(count))) {
            count++;
        }
        return read.values().subList(0, count);
    }

    private boolean isWrittenBy(HistoryTransaction transaction, int value) {
        HistoryTransaction writer = writers.get(value);
        return writer != null && writer.id() == transaction.id();
    }

    /** Returns whether the values are a prefix of the final list. */
    boolean isPrefix(int key, List<Integer> values) {
        List<Integer> whole = finalList(key);
        return values.size() <= whole.size() && values.equals(whole.subList(0, values.size()));
    }
}

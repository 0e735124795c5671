package org.tarndb.txn.matrix;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The model of the lock table: a FIFO queue per exclusive lock, whose head is the holder. */
final class ModelLocks {
    private final Map<Object, List<ModelWriter>> queues = new HashMap<>();

    /** Enqueues the writer and returns whether it holds the lock. */
    boolean acquire(ModelWriter writer, Object key) {
        List<ModelWriter> queue = queues.computeIfAbsent(key, k -> new ArrayList<>());
        if (!queue.contains(writer)) {
            queue.add(writer);
        }
        return queue.get(0) == writer;
    }

    /** Returns the keys that the writer holds or waits for. */
    List<Object> keysOf(ModelWriter writer) {
        return queues.entrySet().stream()
                .filter(entry -> entry.getValue().contains(writer))
                .map(Map.Entry::getKey)
                .toList();
    }

    void releaseAllExcept(ModelWriter writer, List<Object> retained) {
        keysOf(writer).stream().filter(key -> !retained.contains(key)).forEach(key -> cancelRequest(writer, key));
    }

    void releaseAll(ModelWriter writer) {
        queues.values().forEach(queue -> queue.remove(writer));
        queues.values().removeIf(List::isEmpty);
    }

    /** Withdraws a waiting request. */
    void cancelRequest(ModelWriter writer, Object key) {
        List<ModelWriter> queue = queues.get(key);
        if (queue != null) {
            queue.remove(writer);
        }
    }

    /** Returns whether the writer is part of a deadlock. */
    boolean isInCycle(ModelWriter writer) {
        List<ModelWriter> seen = new ArrayList<>();
        List<ModelWriter> next = blockersOf(writer);
        while (!next.isEmpty()) {
            if (next.contains(writer)) {
                return true;
            }
            seen.addAll(next);
            next = next.stream()
                    .flatMap(blocker -> blockersOf(blocker).stream())
                    .distinct()
                    .filter(blocker -> !seen.contains(blocker))
                    .toList();
        }
        return false;
    }

    private List<ModelWriter> blockersOf(ModelWriter writer) {
        List<ModelWriter> blockers = new ArrayList<>();
        for (List<ModelWriter> queue : queues.values()) {
            int position = queue.indexOf(writer);
            if (position > 0) {
                blockers.addAll(queue.subList(0, position));
            }
        }
        return blockers;
    }
}

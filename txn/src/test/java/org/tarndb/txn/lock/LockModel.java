package org.tarndb.txn.lock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A naive, single-threaded reference implementation of the lock table. */
final class LockModel {
    /** The immediate result of a request. */
    enum Outcome {
        GRANTED,
        BLOCKED,
        DEADLOCK
    }

    private static final class Entry {
        final LockOwner owner;
        final LockMode mode;

        Entry(LockOwner owner, LockMode mode) {
            this.owner = owner;
            this.mode = mode;
        }
    }

    private final Map<LockKey, List<Entry>> holders = new HashMap<>();
    private final Map<LockKey, List<Entry>> queues = new HashMap<>();

    Outcome acquire(LockOwner owner, LockKey key, LockMode mode) {
        if (holders(key).stream().anyMatch(held -> held.owner == owner && held.mode.covers(mode))) {
            return Outcome.GRANTED;
        }
        Entry request = new Entry(owner, mode);
        List<Entry> queue = queue(key);
        int position = queue.size();
        if (find(holders(key), owner) != null) {
            position = 0;
            while (position < queue.size() && find(holders(key), queue.get(position).owner) != null) {
                position++;
            }
        }
        queue.add(position, request);
        grant(key);
        if (find(queue, owner) == null) {
            return Outcome.GRANTED;
        }
        if (reaches(owner, owner, new HashSet<>())) {
            abandonWait(owner);
            return Outcome.DEADLOCK;
        }
        return Outcome.BLOCKED;
    }

    boolean tryAcquire(LockOwner owner, LockKey key, LockMode mode) {
        Outcome outcome = acquire(owner, key, mode);
        if (outcome == Outcome.BLOCKED) {
            abandonWait(owner);
        }
        return outcome == Outcome.GRANTED;
    }

    void abandonWait(LockOwner owner) {
        for (LockKey key : List.copyOf(queues.keySet())) {
            queue(key).removeIf(entry -> entry.owner == owner);
            grant(key);
        }
    }

    /** Releases the newest lock first. An upgrade that only this one blocks is granted before the next release. */
    void releaseAll(LockOwner owner) {
        for (LockKey key : List.copyOf(holders.keySet())) {
            for (int i = holders(key).size() - 1; i >= 0; i--) {
                if (holders(key).get(i).owner == owner) {
                    holders(key).remove(i);
                    grant(key);
                }
            }
        }
    }

    boolean isWaiting(LockOwner owner) {
        return queues.values().stream().anyMatch(queue -> find(queue, owner) != null);
    }

    /** Describes each held lock and each queued request with its position. */
    Set<String> lines() {
        Set<String> lines = new HashSet<>();
        holders.forEach((key, list) ->
                list.forEach(entry -> lines.add(key + " held by " + entry.owner.id() + " " + entry.mode)));
        queues.forEach((key, list) -> {
            for (int i = 0; i < list.size(); i++) {
                lines.add(key + " queued at " + i + " " + list.get(i).owner.id() + " " + list.get(i).mode);
            }
        });
        return lines;
    }

    private void grant(LockKey key) {
        List<Entry> queue = queue(key);
        for (int i = 0; i < queue.size(); i++) {
            Entry request = queue.get(i);
            if (blockersAmongHolders(key, request).isEmpty()
                    && blockersAhead(key, request).isEmpty()) {
                queue.remove(i);
                holders(key).add(request);
                i = -1;
            }
        }
    }

    private boolean reaches(LockOwner from, LockOwner goal, Set<LockOwner> seen) {
        for (LockKey key : queues.keySet()) {
            Entry request = find(queue(key), from);
            if (request != null) {
                List<LockOwner> next = blockersAmongHolders(key, request);
                next.addAll(blockersAhead(key, request));
                for (LockOwner owner : next) {
                    if (owner == goal || (seen.add(owner) && reaches(owner, goal, seen))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private List<LockOwner> blockersAmongHolders(LockKey key, Entry request) {
        return blockers(holders(key), holders(key).size(), request);
    }

    private List<LockOwner> blockersAhead(LockKey key, Entry request) {
        boolean upgrade = find(holders(key), request.owner) != null;
        return blockers(queue(key), upgrade ? 0 : queue(key).indexOf(request), request);
    }

    private static List<LockOwner> blockers(List<Entry> entries, int end, Entry request) {
        List<LockOwner> blockers = new ArrayList<>();
        for (Entry entry : entries.subList(0, end)) {
            if (entry.owner != request.owner && !entry.mode.isCompatibleWith(request.mode)) {
                blockers.add(entry.owner);
            }
        }
        return blockers;
    }

    private static @Nullable Entry find(List<Entry> entries, LockOwner owner) {
        return entries.stream()
                .filter(entry -> entry.owner == owner)
                .findFirst()
                .orElse(null);
    }

    private List<Entry> holders(LockKey key) {
        return holders.computeIfAbsent(key, any -> new ArrayList<>());
    }

    private List<Entry> queue(LockKey key) {
        return queues.computeIfAbsent(key, any -> new ArrayList<>());
    }
}

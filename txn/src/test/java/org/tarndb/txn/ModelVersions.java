package org.tarndb.txn;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The model of the commit order: the rows of table T in the confirmed version and in each prepared version. */
final class ModelVersions {
    /** A marker, used instead of a value of column B, for a deleted or missing row. */
    static final Object ABSENT = "ABSENT";

    static final Object NULL = "NULL";

    record Prepared(long csn, Map<Long, Object> rows) {}

    private Map<Long, Object> confirmed = new TreeMap<>();
    private final List<Prepared> limbo = new ArrayList<>();
    /** The versions confirmed since the database was opened, by CSN. */
    private final NavigableMap<Long, Map<Long, Object>> history = new TreeMap<>();
    /** The CSN up to which commits must survive a power failure. */
    private long durableCsn;

    Map<Long, Object> confirmed() {
        return confirmed;
    }

    Map<Long, Object> tip() {
        return limbo.isEmpty() ? confirmed : limbo.get(limbo.size() - 1).rows();
    }

    List<Prepared> limbo() {
        return limbo;
    }

    /** Returns the rows of the current confirmed version or of the prepared version with this CSN. */
    Map<Long, Object> at(long csn) {
        Map<Long, Object> rows = confirmed;
        for (Prepared prepared : limbo) {
            if (prepared.csn() <= csn) {
                rows = prepared.rows();
            }
        }
        return rows;
    }

    /** Returns a copy of {@code rows} with {@code changes} applied. */
    static Map<Long, Object> apply(Map<Long, Object> rows, Map<Long, Object> changes) {
        Map<Long, Object> changed = new TreeMap<>(rows);
        changes.forEach((a, b) -> {
            if (b == ABSENT) {
                changed.remove(a);
            } else {
                changed.put(a, b);
            }
        });
        return changed;
    }

    void prepare(long csn, Map<Long, Object> changes) {
        limbo.add(new Prepared(csn, apply(tip(), changes)));
    }

    void confirmUpTo(long csn) {
        while (!limbo.isEmpty() && limbo.get(0).csn() <= csn) {
            Prepared first = limbo.remove(0);
            confirmed = first.rows();
            history.put(first.csn(), confirmed);
        }
    }

    /** Returns the confirmed rows as of {@code csn}. */
    Map<Long, Object> confirmedAt(long csn) {
        return history.floorEntry(csn).getValue();
    }

    /** Records that the commits up to {@code csn} must survive a power failure. */
    void markDurable(long csn) {
        durableCsn = Math.max(durableCsn, csn);
    }

    void rollBackFrom(long csn) {
        limbo.removeIf(prepared -> prepared.csn() >= csn);
    }

    /**
     * Returns the allowed states after a process kill: the confirmed version plus any prefix of the prepared commits.
     */
    List<Map<Long, Object>> possibleAfterKill() {
        List<Map<Long, Object>> possible = new ArrayList<>();
        possible.add(confirmed);
        limbo.forEach(prepared -> possible.add(prepared.rows()));
        return possible;
    }

    /** Returns the allowed states after a power failure, which may also lose commits that were not durable. */
    List<Map<Long, Object>> possibleAfterCrash() {
        List<Map<Long, Object>> possible = new ArrayList<>(
                history.tailMap(history.floorKey(durableCsn), true).values());
        possible.addAll(possibleAfterKill());
        return possible;
    }

    /** Resets the model to the recovered rows, which are durable. */
    void restartWith(long csn, Map<Long, Object> rows) {
        confirmed = rows;
        limbo.clear();
        history.clear();
        history.put(csn, rows);
        durableCsn = csn;
    }

    static boolean hasDuplicate(Map<Long, Object> rows) {
        Set<Object> keys = new HashSet<>();
        return rows.values().stream().anyMatch(b -> b != NULL && !keys.add(b));
    }

    /** Returns whether a row other than {@code a} has the non-null key {@code b}. */
    static boolean holdsKey(Map<Long, Object> rows, long a, Object b) {
        return b != NULL
                && rows.entrySet().stream()
                        .anyMatch(row -> row.getKey() != a && row.getValue().equals(b));
    }
}

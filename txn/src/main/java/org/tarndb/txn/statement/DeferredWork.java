package org.tarndb.txn.statement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.lock.LockMode;

/**
 * The locks and rewrites that DDL has left to the cut-over. Until then, the transaction's catalog is ahead of the rows
 * of these tables, so the migration cuts over before it reads or writes them. Immutable.
 *
 * @param locks the locks that exclude writers, by object ID
 * @param rewrites the conversions of each table's committed rows, by table ID
 * @param stages the steps whose results are private, in order
 * @param stageBytes the estimated heap size of those results
 */
public record DeferredWork(
        SortedMap<Long, LockMode> locks,
        Map<Long, List<RowConversion.Step>> rewrites,
        List<DeferredStage> stages,
        long stageBytes) {
    public static final DeferredWork NONE = new DeferredWork(Collections.emptySortedMap(), Map.of(), List.of(), 0);

    public boolean isEmpty() {
        return this == NONE || locks.isEmpty();
    }

    public boolean covers(long objectId) {
        return locks.containsKey(objectId);
    }

    public List<RowConversion.Step> rewritesOf(long tableId) {
        return rewrites.getOrDefault(tableId, List.of());
    }

    public DeferredWork withLock(long objectId, LockMode mode) {
        LockMode held = locks.get(objectId);
        if (held != null && held.covers(mode)) {
            return this;
        }
        SortedMap<Long, LockMode> changed = new TreeMap<>(locks);
        changed.merge(objectId, mode, DeferredWork::stronger);
        return new DeferredWork(changed, rewrites, stages, stageBytes);
    }

    static LockMode stronger(LockMode first, LockMode second) {
        return first.covers(second) ? first : second;
    }

    public DeferredWork withRewrite(RowConversion.Step step) {
        List<RowConversion.Step> steps = new ArrayList<>(rewritesOf(step.after().id()));
        steps.add(step);
        Map<Long, List<RowConversion.Step>> changed = new HashMap<>(rewrites);
        changed.put(step.after().id(), steps);
        return new DeferredWork(locks, changed, stages, stageBytes);
    }

    /** Returns a copy without the rewrites that have been added since an earlier state. */
    public DeferredWork withRewritesOf(DeferredWork earlier) {
        return new DeferredWork(locks, earlier.rewrites, stages, stageBytes);
    }

    public DeferredWork withStage(DeferredStage stage, long bytes) {
        List<DeferredStage> changed = new ArrayList<>(stages.size() + 1);
        changed.addAll(stages);
        changed.add(stage);
        return new DeferredWork(locks, rewrites, changed, stageBytes + bytes);
    }

    /** Returns whether a stage writes a table. */
    public boolean isStaged(long tableId) {
        return stages.stream().anyMatch(stage -> stage.tableId() == tableId);
    }

    /** Returns the result of the last stage that writes a table, or null if there is none. */
    @Nullable
    TableVersion resultOf(long tableId) {
        for (int i = stages.size() - 1; i >= 0; i--) {
            if (stages.get(i).tableId() == tableId) {
                return Objects.requireNonNull(stages.get(i).result());
            }
        }
        return null;
    }
}

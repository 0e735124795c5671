package org.tarndb.planner.exec.scan;

/**
 * The order in which a scan returns its keys.
 *
 * @param ignoredParts the number of leading key parts that do not affect the order. The bounds must list their values,
 *     and the scan merges the keys of each combination.
 * @param movesNulls whether NULLs in the next part go to the other end
 * @param groupParts if positive, the scan may omit all but the first key with each value of this many leading parts
 * @param reversedParts the number of leading key parts whose values come in the opposite direction
 */
public record ScanOrder(boolean descending, int ignoredParts, boolean movesNulls, int groupParts, int reversedParts) {
    public static final ScanOrder FORWARD = new ScanOrder(false, 0, false, 0, 0);
    public static final ScanOrder BACKWARD = new ScanOrder(true, 0, false, 0, 0);

    public boolean merges() {
        return ignoredParts > 0 || movesNulls;
    }

    /** Returns whether the scan reads its ranges one after the other. */
    public boolean isPlain() {
        return !merges() && reversedParts == 0;
    }

    @Override
    public String toString() {
        return (descending ? " descending" : "")
                + (ignoredParts > 0 ? " merged after part " + ignoredParts : "")
                + (movesNulls ? " with nulls moved" : "")
                + (reversedParts > 0 ? " reversed up to part " + reversedParts : "")
                + (groupParts > 0 ? " first of each " + groupParts : "");
    }
}

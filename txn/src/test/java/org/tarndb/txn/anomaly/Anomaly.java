package org.tarndb.txn.anomaly;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import org.tarndb.txn.isolation.IsolationLevel;

/** A deviation from serial execution. The names G0 to G2 are Adya's; see the package documentation. */
public enum Anomaly {
    /** A read returned a value that was never appended. */
    GARBAGE_READ,
    /** A list contains a value twice. */
    DUPLICATE,
    /** A committed append is missing from the final list. */
    LOST_APPEND,
    /** A read returned a list that is not a prefix of the final list. */
    INCOMPATIBLE_ORDER,
    /** A transaction did not see its own appends. */
    INTERNAL,
    /** Dirty write: a cycle of writes that overwrite each other. */
    G0,
    /** Aborted read: a read returned a value written by a rolled-back transaction. */
    G1A,
    /** Intermediate read: a read returned a state that its writer later overwrote. */
    G1B,
    /** Circular information flow: a cycle of write-write and write-read dependencies. */
    G1C,
    /** A cycle with one anti-dependency: read skew, lost update. */
    G_SINGLE,
    /** A cycle with several anti-dependencies, none of them adjacent. */
    G_NONADJACENT,
    /** Any other cycle with anti-dependencies: write skew. */
    G2_ITEM;

    /**
     * Returns the anomalies that a level permits. READ COMMITTED is Adya's PL-2. REPEATABLE READ is snapshot isolation,
     * where every cycle has two adjacent anti-dependencies (Fekete et al., "Making Snapshot Isolation Serializable",
     * TODS 2005).
     */
    public static Set<Anomaly> permittedAt(IsolationLevel level) {
        return switch (level) {
            case READ_COMMITTED -> EnumSet.of(G_SINGLE, G_NONADJACENT, G2_ITEM);
            case REPEATABLE_READ -> EnumSet.of(G2_ITEM);
            default -> Collections.emptySet();
        };
    }
}

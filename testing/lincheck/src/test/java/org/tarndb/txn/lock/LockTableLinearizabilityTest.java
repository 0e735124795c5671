package org.tarndb.txn.lock;

import java.util.HashMap;
import java.util.Map;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.ThreadIdGen;
import org.junit.jupiter.api.Test;
import org.tarndb.storage.env.Clock;
import org.tarndb.storage.env.Waits;

/**
 * Checks the non-blocking lock table operations, with one owner per thread. It uses a single key because releasing
 * several keys is not atomic.
 */
@Param(name = "owner", gen = ThreadIdGen.class)
@Param(name = "mode", gen = IntGen.class, conf = "0:2")
public class LockTableLinearizabilityTest {
    private static final int MAX_OWNERS = 8;
    private static final LockMode[] MODES = LockMode.values();
    private static final LockKey KEY = LockKey.table(1);

    private final LockTable locks = new LockTable(Clock.system(), Waits.parking(Clock.system()), LockKey::toString);
    private final TestOwner[] owners = new TestOwner[MAX_OWNERS];

    public LockTableLinearizabilityTest() {
        for (int i = 0; i < MAX_OWNERS; i++) {
            owners[i] = new TestOwner(i);
        }
    }

    @Operation
    public boolean tryAcquire(@Param(name = "owner") int owner, @Param(name = "mode") int mode) {
        return locks.tryAcquire(owners[owner], KEY, MODES[mode]);
    }

    @Operation
    public boolean holds(@Param(name = "owner") int owner, @Param(name = "mode") int mode) {
        return locks.holds(owners[owner], KEY, MODES[mode]);
    }

    @Operation
    public void releaseAll(@Param(name = "owner") int owner) {
        locks.releaseAll(owners[owner]);
    }

    @Operation
    public long heldCount() {
        return locks.heldCount();
    }

    /** The sequential specification. */
    public static final class Model {
        private final Map<Integer, LockMode> holders = new HashMap<>();

        public boolean tryAcquire(int owner, int number) {
            LockMode mode = MODES[number];
            LockMode held = holders.get(owner);
            LockMode requested = held == null || held == mode ? mode : LockMode.EXCLUSIVE;
            for (Map.Entry<Integer, LockMode> holder : holders.entrySet()) {
                boolean compatible = requested == holder.getValue() && requested != LockMode.EXCLUSIVE;
                if (holder.getKey() != owner && !compatible) {
                    return false;
                }
            }
            holders.put(owner, requested);
            return true;
        }

        public boolean holds(int owner, int number) {
            return holders.get(owner) == MODES[number] || holders.get(owner) == LockMode.EXCLUSIVE;
        }

        public void releaseAll(int owner) {
            holders.remove(owner);
        }

        public long heldCount() {
            return holders.size();
        }
    }

    @Test
    void isLinearizable() {
        new ModelCheckingOptions()
                .threads(3)
                .actorsPerThread(2)
                .iterations(15)
                .invocationsPerIteration(200)
                .sequentialSpecification(Model.class)
                .check(LockTableLinearizabilityTest.class);
    }
}

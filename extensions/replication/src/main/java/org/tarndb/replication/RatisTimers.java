package org.tarndb.replication;

import java.lang.reflect.Field;
import java.util.List;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutTimer;

/** A workaround for the static timers of Ratis 3.3, which have no shutdown method and would pin the class loader. */
final class RatisTimers {
    private RatisTimers() {}

    /**
     * Drops the references to the timers. Each thread ends when it has run its tasks and its timer is garbage
     * collected. Other users of Ratis lose no task, and get new timers on demand.
     */
    static void release() {
        try {
            Field timers = TimeoutTimer.class.getDeclaredField("timers");
            Field value = MemoizedSupplier.class.getSuperclass().getDeclaredField("value");
            timers.setAccessible(true);
            value.setAccessible(true);
            for (Object supplier : (List<?>) timers.get(TimeoutTimer.getInstance())) {
                synchronized (supplier) {
                    value.set(supplier, null);
                }
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            // The application uses another version of Ratis, whose idle daemon threads then remain.
        }
    }
}

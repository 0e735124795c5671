package org.tarndb.storage.env;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls that the JIT compiler does not inline. JDK 17 inlines any call that it has seen 100 times, so the code for a block
 * or a file ends up in the loop over the entries. Compiling that loop then takes as long as indexing a million rows.
 */
public final class NotInlined {
    /** The compiler inlines through a constant handle, but not through an array element. */
    private static final MethodHandle[] HANDLES = {
        find(Supplier.class, "get", Object.class), find(Runnable.class, "run", void.class)
    };

    private NotInlined() {}

    private static MethodHandle find(Class<?> type, String method, Class<?> result) {
        try {
            return MethodHandles.publicLookup().findVirtual(type, method, MethodType.methodType(result));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    public static void run(Runnable action) {
        try {
            HANDLES[1].invokeExact(action);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    @SuppressWarnings("unchecked") // The handle returns the supplier's result.
    public static <T extends @Nullable Object> T get(Supplier<T> supplier) {
        try {
            return (T) HANDLES[0].invokeExact(supplier);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}

package org.tarndb.storage.type;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.Speculation;
import org.tarndb.storage.error.TarnException;

/** The size limit for computed values, which keeps one function call from exhausting the application's heap. */
public final class ResultSize {
    /** The maximum number of characters or bytes: 1/32 of the maximum heap, up to 64 MiB. */
    public static final int MAX = (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);

    private ResultSize() {}

    /**
     * Checks the length of a value before it is allocated, and returns the length.
     *
     * @throws TarnException LIMIT_EXCEEDED if it is greater than {@link #MAX}
     */
    public static int check(long length) {
        if (length > MAX) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "requested length too large")
                    .withDetail("The result needs a length of " + length + ", but the maximum is " + MAX + ".");
        }
        Speculation.checkValueSize(length);
        return (int) length;
    }

    /** Appends text unless the result would exceed the limit. */
    public static void append(StringBuilder result, String text) {
        check((long) result.length() + text.length());
        result.append(text);
    }

    /**
     * Checks the estimated heap size of an array or a JSON tree. The limit is the memory that building the longest
     * string takes.
     */
    public static void checkHeapBytes(long bytes) {
        check(bytes / 4);
    }
}

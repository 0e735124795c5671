package org.tarndb.planner.function.jsonpath;

import java.util.function.Supplier;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * An error that a predicate turns into unknown, and that {@code silent} or ON ERROR suppresses. It has no stack trace,
 * because a filter may cause one for every item.
 */
public final class PathError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    public PathError(ErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Returns a value, and makes any data exception that its computation throws suppressible. */
    static <T> T suppressible(Supplier<T> computation) {
        try {
            return computation.get();
        } catch (TarnException e) {
            if (ErrorCategory.of(e) != ErrorCategory.DATA) {
                throw e;
            }
            throw new PathError(e.code(), e.primaryMessage());
        }
    }

    /** Returns the error to report if this one is not suppressed. */
    public TarnException report() {
        return new TarnException(code, String.valueOf(getMessage()));
    }
}

package org.tarndb.snapshots.objectstore;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A write failure that definitely had no effect and cannot take effect later. After any other {@link IOException}, the
 * outcome of a write is unknown.
 */
public final class NotWrittenException extends IOException {
    private static final long serialVersionUID = 1;

    public NotWrittenException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}

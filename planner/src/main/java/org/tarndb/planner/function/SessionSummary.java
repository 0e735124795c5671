package org.tarndb.planner.function;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.TarnException;

/**
 * A monitoring snapshot of an embedded or a network session. The values may be stale.
 *
 * @param user the user that connected
 * @param terminator the action that ends an embedded connection, or null for any other session
 */
public record SessionSummary(
        String user,
        String applicationName,
        boolean isIdle,
        @Nullable Consumer<TarnException> terminator) {}

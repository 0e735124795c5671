package org.tarndb.replication;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Futures that complete when a condition has become true. Thread-safe. */
final class Conditions {
    private static final long TIMEOUT_SECONDS = 2;

    private final Map<CompletableFuture<Boolean>, BooleanSupplier> waiting = new ConcurrentHashMap<>();

    /** Returns a future that fails unless the condition holds now or in a {@link #check} within two seconds. */
    CompletableFuture<Boolean> when(BooleanSupplier condition) {
        if (condition.getAsBoolean()) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> future = new CompletableFuture<>();
        waiting.put(future, condition);
        check();
        return future.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .whenComplete((result, error) -> waiting.remove(future));
    }

    void check() {
        waiting.forEach((future, condition) -> {
            if (condition.getAsBoolean()) {
                future.complete(true);
            }
        });
    }
}

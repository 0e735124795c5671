package org.tarndb.replication;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftClientReply;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Waiting for asynchronous operations and reporting their failures. */
final class Calls {
    /** The prefix that Netty adds to messages such as "Connection refused". */
    private static final String SYSTEM_CALL_PREFIX = "^\\w+\\(\\.\\.\\) failed[^:]*: ";

    private Calls() {}

    /**
     * Waits for a result without affecting the operation.
     *
     * @throws IOException if the operation fails or the timeout expires
     * @throws TarnException INTERRUPTED or the cancellation error
     */
    static <T> T await(CompletableFuture<T> future, long timeoutNanos, Cancellation cancellation) throws IOException {
        CompletableFuture<T> waiter = future.copy();
        try (Cancellation.Registration registration =
                cancellation.onCancel(() -> waiter.completeExceptionally(new IOException("canceled")))) {
            return waiter.get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TarnException(ErrorCode.INTERRUPTED, "interrupted while waiting for the cluster", e);
        } catch (ExecutionException | TimeoutException e) {
            cancellation.throwIfCancelled();
            throw new IOException(e);
        }
    }

    /** Waits before a retry. Throws INTERRUPTED or the cancellation error. */
    static void pause(long millis, Cancellation cancellation) {
        try {
            await(new CompletableFuture<Void>(), TimeUnit.MILLISECONDS.toNanos(millis), cancellation);
        } catch (IOException elapsed) {
            // The timeout is the normal result.
        }
    }

    static RaftClientReply requireSuccess(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException("request was rejected", reply.getException());
        }
        return reply;
    }

    /** Returns the message of the most informative cause. */
    static String describe(Throwable error) {
        if (error instanceof TarnException e) {
            return e.primaryMessage();
        }
        Throwable cause = error.getCause();
        return cause != null
                ? describe(cause)
                : error instanceof TimeoutException
                        ? "timed out"
                        : Objects.toString(error.getMessage(), error.toString()).replaceFirst(SYSTEM_CALL_PREFIX, "");
    }
}

package org.tarndb.snapshots.s3;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.StoreCancellation;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.Cancellation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ExecutableHttpRequest;

/**
 * Runs SDK calls so that another thread can cancel them. Thread-safe.
 *
 * <p>A thread that waits for a response ignores interrupts, so cancellation aborts the HTTP request instead. The SDK
 * sends requests on the calling thread, so a thread-local variable links each request to its call.
 */
final class CancellableCalls {
    private final ThreadLocal<Call> running = new ThreadLocal<>();

    /** An operation that calls the SDK. */
    @FunctionalInterface
    interface Action<T> {
        T run() throws IOException;
    }

    /**
     * Runs a cancellable operation.
     *
     * @throws org.tarndb.storage.error.TarnException if the operation is canceled
     */
    <T> T run(StoreCancellation breakOff, Action<T> action) throws IOException {
        return run(breakOff, breakOff.work(), action);
    }

    /** Runs a cleanup operation, which may continue after the main work has been canceled. */
    <T> T cleanUp(StoreCancellation breakOff, Action<T> action) throws IOException {
        return run(breakOff, breakOff.cleanup(), action);
    }

    /** Runs a cleanup operation on behalf of the current thread's call. */
    <T> T cleanUp(Action<T> action) throws IOException {
        Call call = running.get();
        return cleanUp(call == null ? StoreCancellation.NEVER : call.breakOff, action);
    }

    private <T> T run(StoreCancellation breakOff, Cancellation cancellation, Action<T> action) throws IOException {
        cancellation.throwIfCancelled();
        Call outer = running.get();
        Call call = new Call(breakOff);
        running.set(call);
        try (Cancellation.Registration registration = cancellation.onCancel(call::cancel)) {
            return action.run();
        } catch (IOException e) {
            cancellation.throwIfCancelled();
            throw e;
        } finally {
            if (outer == null) {
                running.remove();
            } else {
                running.set(outer);
            }
        }
    }

    /**
     * Registers the request that the current thread is about to send.
     *
     * @throws SdkClientException if the call has been canceled; the SDK does not retry this exception
     */
    void register(ExecutableHttpRequest request) {
        Call call = running.get();
        if (call != null) {
            call.register(request);
        }
    }

    /** Returns a signal that is set when the current thread's call is canceled. */
    Signal cancelSignal() {
        Call call = running.get();
        return call == null ? new Signal() : call.canceled;
    }

    private static final class Call {
        private final StoreCancellation breakOff;
        private final Signal canceled = new Signal();

        @GuardedBy("this")
        private @Nullable ExecutableHttpRequest request;

        Call(StoreCancellation breakOff) {
            this.breakOff = breakOff;
        }

        synchronized void register(ExecutableHttpRequest next) {
            if (canceled.isSet()) {
                throw SdkClientException.create("request was canceled");
            }
            request = next;
        }

        void cancel() {
            canceled.set();
            ExecutableHttpRequest sent = currentRequest();
            if (sent != null) {
                sent.abort();
            }
        }

        private synchronized @Nullable ExecutableHttpRequest currentRequest() {
            return request;
        }
    }
}

package org.tarndb.snapshots.s3;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.function.Supplier;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;

/**
 * Determines whether a failed write may have taken effect, from the responses to all of its attempts. The SDK sends
 * requests on the calling thread, so a thread-local variable links them to the write. Thread-safe.
 */
final class WriteOutcomes {
    private final ThreadLocal<Write> running = new ThreadLocal<>();

    private static final class Write {
        boolean maybeApplied;
        /** The value of {@code maybeApplied} before the latest attempt. */
        boolean maybeAppliedEarlier;
    }

    /**
     * Runs a write, including its retries.
     *
     * @param operation the verb for the error message
     * @throws NotWrittenException if every attempt either failed to connect or was rejected by the server
     */
    <T> T track(String operation, URI object, Supplier<T> requests) throws IOException {
        Write write = new Write();
        running.set(write);
        try {
            return requests.get();
        } catch (SdkException e) {
            if (write.maybeApplied) {
                throw S3Failures.wrap(operation, object, " (outcome unknown)", e);
            }
            throw new NotWrittenException(S3Failures.message(operation, object, "", e), e);
        } finally {
            running.remove();
        }
    }

    /** Sends a request, and records its outcome if it belongs to a write. */
    HttpExecuteResponse send(ExecutableHttpRequest request) throws IOException {
        Write write = running.get();
        return write == null ? request.call() : send(request, write);
    }

    /** Records that the latest attempt had no effect, when its error code proves this and its status does not. */
    void markLastAttemptNotApplied() {
        Write write = running.get();
        write.maybeApplied = write.maybeAppliedEarlier;
    }

    private static HttpExecuteResponse send(ExecutableHttpRequest request, Write write) throws IOException {
        boolean before = write.maybeApplied;
        write.maybeAppliedEarlier = before;
        write.maybeApplied = true; // Until the response proves otherwise.
        try {
            HttpExecuteResponse response = request.call();
            write.maybeApplied = before || !isRejection(response.httpResponse().statusCode());
            return response;
        } catch (ConnectException | NoRouteToHostException | UnknownHostException | ConnectTimeoutException e) {
            write.maybeApplied = before;
            throw e;
        }
    }

    /**
     * Returns whether the status proves that the request had no effect. This includes redirects, which the SDK does not
     * follow. It excludes 408 and 499 (an interrupted request), and 409 and 412 (a conflict, possibly with an earlier
     * attempt of the same write).
     */
    private static boolean isRejection(int status) {
        return switch (status) {
            case 408, S3Failures.CONFLICT, S3Failures.PRECONDITION_FAILED, 499 -> false;
            case 301, 307, 308 -> true;
            default -> status >= 400 && status < 500;
        };
    }
}

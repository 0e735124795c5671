package org.tarndb.snapshots.s3;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.tarndb.storage.env.Env;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * A PUT with {@code If-None-Match: *}. Thread-safe. Responses are interpreted as follows:
 *
 * <ul>
 *   <li>412: another writer created the object.
 *   <li>409: the request is retried. ConditionalRequestConflict also guarantees that nothing was written.
 *   <li>500 to 599: the request is retried. It may have written the object, so a caller must compare the content after
 *       a 412, and any other failure of a later attempt leaves the outcome unknown.
 *   <li>Any other error, or no response: the request is not retried, and {@link WriteOutcomes} classifies it.
 * </ul>
 */
final class ConditionalPut {
    private static final int ATTEMPTS = 6;
    private static final long FIRST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final S3Client client;
    private final CancellableCalls calls;
    private final WriteOutcomes writes;
    private final Env env;

    ConditionalPut(S3Clients clients, Env env) {
        this.client = clients.singleAttempt();
        this.calls = clients.calls();
        this.writes = clients.writes();
        this.env = env;
    }

    /** Creates the object and returns the response, or an empty value if the object already exists. */
    Optional<PutObjectResponse> put(PutObjectRequest request, byte[] content, URI object) throws IOException {
        PutObjectRequest conditional = request.toBuilder().ifNoneMatch("*").build();
        return writes.track("create", object, () -> putWithRetries(conditional, content));
    }

    private Optional<PutObjectResponse> putWithRetries(PutObjectRequest request, byte[] content) {
        for (int attempt = 1; ; attempt++) {
            try {
                return Optional.of(client.putObject(request, RequestBody.fromBytes(content)));
            } catch (S3Exception e) {
                if (e.statusCode() == S3Failures.PRECONDITION_FAILED) {
                    return Optional.empty();
                }
                if (guaranteesNoWrite(e)) {
                    writes.markLastAttemptNotApplied();
                }
                if (!isRetryable(e) || attempt == ATTEMPTS) {
                    throw e;
                }
                backOff(attempt);
            }
        }
    }

    private static boolean guaranteesNoWrite(S3Exception e) {
        return S3Failures.code(e).equals("ConditionalRequestConflict");
    }

    private static boolean isRetryable(S3Exception e) {
        return e.statusCode() == S3Failures.CONFLICT || e.statusCode() >= S3Failures.FIRST_SERVER_ERROR;
    }

    private void backOff(int attempt) {
        long nanos = Math.floorMod(env.entropy().nextLong(), FIRST_DELAY_NANOS << (attempt - 1));
        env.waits().awaitUninterruptibly(calls.cancelSignal(), env.clock().deadlineAfter(nanos));
    }
}

package org.tarndb.snapshots.s3;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.tarndb.snapshots.option.AccessKey;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Two S3 clients that share one HTTP client.
 *
 * @param retrying retries failed requests; used for idempotent operations
 * @param singleAttempt never retries; used for conditional writes, where a retry after a lost response would make the winner
 *     appear to have lost. It sends {@code Expect: 100-continue} (RFC 9110, section 10.1.1) so that an early rejection
 *     is not lost when the server closes the connection.
 * @param calls cancels requests of both clients
 * @param writes tracks whether a failed write may have taken effect
 */
record S3Clients(
        S3Client retrying, S3Client singleAttempt, SdkHttpClient http, CancellableCalls calls, WriteOutcomes writes)
        implements AutoCloseable {
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(10);

    /** The upload size above which the extra round trip of {@code Expect: 100-continue} is negligible. */
    private static final long EXPECT_CONTINUE_BYTES = 1 << 20;

    static S3Clients open(S3Options options, S3Location location) {
        CancellableCalls calls = new CancellableCalls();
        SdkHttpClient apache = Apache5HttpClient.builder()
                .connectionTimeout(CONNECTION_TIMEOUT)
                .socketTimeout(options.requestTimeout())
                .build();
        WriteOutcomes writes = new WriteOutcomes();
        SdkHttpClient http = new TrackingHttpClient(apache, calls, writes);
        RetryStrategy retries = AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(options.attempts())
                .build();
        try {
            return new S3Clients(
                    client(options, http, retries, EXPECT_CONTINUE_BYTES),
                    client(options, http, AwsRetryStrategy.doNotRetry(), 1),
                    http,
                    calls,
                    writes);
        } catch (SdkException e) {
            http.close();
            // The SDK's message for a missing region only lists class names.
            String reason =
                    options.region() == null ? "No region is configured." : "The region is invalid: " + e.getMessage();
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE, "could not create an S3 client for " + location.uri(), e)
                    .withDetail(reason)
                    .withHint(
                            "Use a named object store with a \"region\" option, or set the AWS_REGION environment variable.");
        }
    }

    private static S3Client client(
            S3Options options, SdkHttpClient http, RetryStrategy retries, long expectContinueBytes) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(http)
                .overrideConfiguration(configuration ->
                        configuration.retryStrategy(retries).apiCallAttemptTimeout(options.requestTimeout()))
                // Checksums are sent in a header, because some servers do not support the SDK's trailers.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.expectContinueThresholdInBytes(expectContinueBytes))
                .forcePathStyle(options.pathStyle());
        if (options.endpoint() != null) {
            builder.endpointOverride(options.endpoint());
        }
        AccessKey key = options.accessKey();
        if (key != null) {
            builder.credentialsProvider(
                    StaticCredentialsProvider.create(AwsBasicCredentials.create(key.id(), key.secret())));
        }
        if (options.region() != null) {
            builder.region(Region.of(options.region()));
        } else if (options.endpoint() != null) {
            builder.region(Region.US_EAST_1);
        }
        return builder.build();
    }

    @Override
    public void close() {
        retrying.close();
        singleAttempt.close();
        http.close();
    }

    /** A response body that reports I/O errors as {@link RetryableException}. */
    private static final class RetryableBody extends FilterInputStream {
        RetryableBody(InputStream body) {
            super(body);
        }

        @Override
        public int read() {
            byte[] next = new byte[1];
            return read(next, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(next[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) {
            try {
                return in.read(target, offset, length);
            } catch (IOException e) {
                throw RetryableException.create("could not read response: " + e.getMessage(), e);
            }
        }
    }

    /** An HTTP client that registers each request for cancellation and records its outcome. */
    record TrackingHttpClient(SdkHttpClient http, CancellableCalls calls, WriteOutcomes writes)
            implements SdkHttpClient {
        @Override
        public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
            ExecutableHttpRequest prepared = http.prepareRequest(request);
            return new ExecutableHttpRequest() {
                @Override
                public HttpExecuteResponse call() throws IOException {
                    calls.register(prepared);
                    return withRetryableBody(writes.send(prepared));
                }

                @Override
                public void abort() {
                    prepared.abort();
                }
            };
        }

        /** The SDK retries a request after an I/O error, but not if its XML parser meets the error in the body. */
        private static HttpExecuteResponse withRetryableBody(HttpExecuteResponse response) {
            return HttpExecuteResponse.builder()
                    .response(response.httpResponse())
                    .responseBody(response.responseBody()
                            .map(body -> AbortableInputStream.create(new RetryableBody(body), body))
                            .orElse(null))
                    .build();
        }

        @Override
        public String clientName() {
            return http.clientName();
        }

        @Override
        public void close() {
            http.close();
        }
    }
}

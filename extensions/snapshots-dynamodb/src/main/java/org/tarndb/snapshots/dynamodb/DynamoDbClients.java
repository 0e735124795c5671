package org.tarndb.snapshots.dynamodb;

import java.time.Duration;
import org.tarndb.snapshots.option.AccessKey;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.StandardRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/** Creates DynamoDB clients. Retries are safe because every write carries an idempotency token. */
final class DynamoDbClients {
    private static final int ATTEMPTS = 5;
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private DynamoDbClients() {}

    /**
     * Creates a client.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the region is missing or invalid
     */
    static DynamoDbClient open(DynamoDbOptions options) {
        DynamoDbClientBuilder builder = DynamoDbClient.builder()
                .httpClientBuilder(Apache5HttpClient.builder()
                        .connectionTimeout(CONNECTION_TIMEOUT)
                        .socketTimeout(SOCKET_TIMEOUT))
                .overrideConfiguration(configuration -> configuration.retryStrategy(retries(options.retryDelay())));
        if (options.endpoint() != null) {
            builder.endpointOverride(options.endpoint()).region(Region.US_EAST_1);
        }
        AccessKey key = options.accessKey();
        if (key != null) {
            builder.credentialsProvider(
                    StaticCredentialsProvider.create(AwsBasicCredentials.create(key.id(), key.secret())));
        }
        if (options.region() != null) {
            builder.region(Region.of(options.region()));
        }
        try {
            return builder.build();
        } catch (SdkException e) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "could not create a client for DynamoDB table \"" + options.table() + "\"",
                            e)
                    .withDetail(e.getMessage())
                    .withHint("Check the \"region\" option.");
        }
    }

    private static StandardRetryStrategy retries(Duration delay) {
        BackoffStrategy delays = BackoffStrategy.exponentialDelay(delay, MAX_DELAY);
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(ATTEMPTS)
                .backoffStrategy(delays)
                .throttlingBackoffStrategy(delays)
                .build();
    }
}

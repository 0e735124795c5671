package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.CancellationReason;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;
import software.amazon.awssdk.services.dynamodb.model.TransactionInProgressException;

/**
 * Executes DynamoDB write transactions. Thread-safe. Retries happen at two levels:
 *
 * <ul>
 *   <li>The SDK resends the request with the same token after a lost response, a server error or throttling.
 *   <li>This class repeats the reads and builds a new transaction after a cancellation due to contention.
 * </ul>
 */
final class TransactionRunner {
    private static final int ATTEMPTS = 12;
    private static final int MAX_DOUBLINGS = 6;
    private static final long FIRST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final String CONDITION_FAILED = "ConditionalCheckFailed";
    /** Cancellation reasons that are transient. */
    private static final Set<String> RETRYABLE_REASONS =
            Set.of(CONDITION_FAILED, "TransactionConflict", "ProvisionedThroughputExceeded", "ThrottlingError");

    private static final String NO_REASON = "None";

    private final DynamoDbClient client;
    private final String table;
    private final Env env;

    /** The time after which DynamoDB has decided a transaction that it reported as in progress. */
    private final Duration inProgressDelay;

    TransactionRunner(DynamoDbClient client, String table, Duration inProgressDelay, Env env) {
        this.inProgressDelay = inProgressDelay;
        this.client = client;
        this.table = table;
        this.env = env;
    }

    /** Reads the current state and builds a transaction. Called once per attempt. */
    @FunctionalInterface
    interface Plan {
        /** Returns the transaction's items, or an empty value if there is nothing to write. */
        Optional<Actions> build() throws IOException;
    }

    private enum Outcome {
        APPLIED,
        REJECTED,
        RETRY
    }

    /**
     * Executes a plan. The write is durable on return.
     *
     * @param operation the phrase after "could not" in error messages
     * @return false if the plan has nothing to write or the condition of a write failed
     */
    boolean write(String operation, Plan plan) throws IOException {
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Optional<Actions> actions = build(plan);
            Outcome outcome = actions.isEmpty() ? Outcome.REJECTED : send(operation, actions.get());
            if (outcome != Outcome.RETRY) {
                return outcome == Outcome.APPLIED;
            }
            backOff(attempt);
        }
        throw DynamoDbFailures.notWritten(
                operation, table, "all " + ATTEMPTS + " attempts conflicted with other writers", null);
    }

    private static Optional<Actions> build(Plan plan) throws NotWrittenException {
        try {
            return plan.build();
        } catch (IOException e) {
            throw new NotWrittenException(String.valueOf(e.getMessage()), e);
        }
    }

    private Outcome send(String operation, Actions actions) throws IOException {
        TransactWriteItemsRequest request = TransactWriteItemsRequest.builder()
                .transactItems(actions.all())
                .clientRequestToken(env.entropy().nextUuid().toString())
                .build();
        for (boolean resent = false; ; resent = true) {
            try {
                client.transactWriteItems(request);
                return Outcome.APPLIED;
            } catch (SdkException e) {
                Outcome outcome =
                        e instanceof TransactionCanceledException canceled ? classify(actions, canceled) : null;
                if (outcome != null) {
                    return outcome;
                } else if (resent) {
                    throw DynamoDbFailures.of(operation, table, " (outcome unknown)", e);
                } else if (!(e instanceof TransactionInProgressException)) {
                    throw DynamoDbFailures.ofWrite(operation, table, e);
                }
                sleep(inProgressDelay.toNanos());
            }
        }
    }

    /** Returns null for a reason that is neither a failed condition nor transient. */
    private static @Nullable Outcome classify(Actions actions, TransactionCanceledException e) {
        List<String> reasons =
                e.cancellationReasons().stream().map(CancellationReason::code).toList();
        boolean known = reasons.size() == actions.all().size()
                && reasons.stream().allMatch(reason -> reason.equals(NO_REASON) || RETRYABLE_REASONS.contains(reason));
        if (!known) {
            return null;
        }
        boolean rejected = reasons.subList(0, actions.writes().size()).contains(CONDITION_FAILED);
        return rejected ? Outcome.REJECTED : Outcome.RETRY;
    }

    private void backOff(int attempt) {
        long maxNanos = FIRST_DELAY_NANOS << Math.min(attempt - 1, MAX_DOUBLINGS);
        sleep(Math.floorMod(env.entropy().nextLong(), maxNanos));
    }

    private void sleep(long nanos) {
        env.waits().awaitUninterruptibly(new Signal(), env.clock().deadlineAfter(nanos));
    }

    /**
     * The items of one DynamoDB transaction.
     *
     * @param writes writes whose failed condition rejects the operation, for example because the row already exists
     * @param guards checks whose failed condition means that earlier reads are stale, so the operation is retried
     */
    record Actions(List<TransactWriteItem> writes, List<TransactWriteItem> guards) {
        /** DynamoDB's limit on the number of items in a transaction. */
        static final int MAX_ITEMS = 100;

        List<TransactWriteItem> all() {
            return Stream.concat(writes.stream(), guards.stream()).toList();
        }
    }
}

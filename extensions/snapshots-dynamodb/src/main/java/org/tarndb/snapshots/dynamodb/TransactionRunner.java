package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.Signal;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.CancellationReason;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItemsRequest;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;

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

    TransactionRunner(DynamoDbClient client, String table, Env env) {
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
            Optional<Actions> actions = plan.build();
            Outcome outcome = actions.isEmpty() ? Outcome.REJECTED : send(operation, actions.get());
            if (outcome != Outcome.RETRY) {
                return outcome == Outcome.APPLIED;
            }
            backOff(attempt);
        }
        throw new IOException("could not " + operation + " in DynamoDB table " + table + " (nothing was changed): all "
                + ATTEMPTS + " attempts conflicted with other writers");
    }

    private Outcome send(String operation, Actions actions) throws IOException {
        TransactWriteItemsRequest request = TransactWriteItemsRequest.builder()
                .transactItems(actions.all())
                .clientRequestToken(env.entropy().nextUuid().toString())
                .build();
        try {
            client.transactWriteItems(request);
            return Outcome.APPLIED;
        } catch (TransactionCanceledException e) {
            return classifyCancellation(operation, actions, e);
        } catch (SdkException e) {
            throw DynamoDbFailures.ofWrite(operation, table, e);
        }
    }

    private Outcome classifyCancellation(String operation, Actions actions, TransactionCanceledException e)
            throws IOException {
        List<String> reasons =
                e.cancellationReasons().stream().map(CancellationReason::code).toList();
        boolean known = reasons.size() == actions.all().size()
                && reasons.stream().allMatch(reason -> reason.equals(NO_REASON) || RETRYABLE_REASONS.contains(reason));
        if (!known) {
            throw DynamoDbFailures.of(operation, table, " (nothing was changed)", e);
        }
        boolean rejected = reasons.subList(0, actions.writes().size()).contains(CONDITION_FAILED);
        return rejected ? Outcome.REJECTED : Outcome.RETRY;
    }

    private void backOff(int attempt) {
        long maxNanos = FIRST_DELAY_NANOS << Math.min(attempt - 1, MAX_DOUBLINGS);
        long nanos = Math.floorMod(env.entropy().nextLong(), maxNanos);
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

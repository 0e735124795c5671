package org.tarndb.snapshots.dynamodb;

import java.util.List;

/** A DynamoDB error response. */
@SuppressWarnings("serial")
final class FakeDynamoDbException extends Exception {
    private final int status;
    private final String code;
    /** The cancellation reason for each item of a canceled transaction. */
    private final transient List<String> reasons;

    private FakeDynamoDbException(int status, String code, String message, List<String> reasons) {
        super(message);
        this.status = status;
        this.code = code;
        this.reasons = reasons;
    }

    static FakeDynamoDbException of(int status, String code) {
        return new FakeDynamoDbException(status, code, "injected failure", List.of());
    }

    static FakeDynamoDbException badRequest(String code, String message) {
        return new FakeDynamoDbException(400, code, message, List.of());
    }

    /** Creates the error for a request that the fake server does not support. */
    static FakeDynamoDbException unsupported(String feature) {
        return badRequest("ValidationException", "unsupported " + feature);
    }

    static FakeDynamoDbException canceled(List<String> reasons) {
        return new FakeDynamoDbException(
                400,
                "TransactionCanceledException",
                "Transaction cancelled, please refer cancellation reasons for specific reasons " + reasons,
                reasons);
    }

    int status() {
        return status;
    }

    String code() {
        return code;
    }

    List<String> reasons() {
        return reasons;
    }
}

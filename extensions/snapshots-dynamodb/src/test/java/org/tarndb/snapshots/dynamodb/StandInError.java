package org.tarndb.snapshots.dynamodb;

import java.util.List;

/** A DynamoDB error response. */
@SuppressWarnings("serial")
final class StandInError extends Exception {
    private final int status;
    private final String code;
    /** The cancellation reason for each item of a canceled transaction. */
    private final transient List<String> reasons;

    private StandInError(int status, String code, String message, List<String> reasons) {
        super(message);
        this.status = status;
        this.code = code;
        this.reasons = reasons;
    }

    static StandInError of(int status, String code) {
        return new StandInError(status, code, "injected failure", List.of());
    }

    static StandInError refused(String code, String message) {
        return new StandInError(400, code, message, List.of());
    }

    /** Creates the error for a request that the fake server does not support. */
    static StandInError unknown(String feature) {
        return refused("ValidationException", "unsupported " + feature);
    }

    static StandInError canceled(List<String> reasons) {
        return new StandInError(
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

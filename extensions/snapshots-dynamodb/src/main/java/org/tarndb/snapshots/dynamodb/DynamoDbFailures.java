package org.tarndb.snapshots.dynamodb;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.TransactionInProgressException;

/** Converts SDK exceptions to {@link IOException}s. SDK messages never contain the secret key. */
final class DynamoDbFailures {
    private static final int FIRST_SERVER_ERROR = 500;

    private DynamoDbFailures() {}

    static String version(String base, long version) {
        return "version " + Long.toUnsignedString(version) + " of " + base;
    }

    static IOException ofRead(String operation, String table, SdkException e) {
        return of(operation, table, "", e);
    }

    static IOException ofWrite(String operation, String table, SdkException e) {
        return changedNothing(e)
                ? notWritten(operation, table, String.valueOf(e.getMessage()), e)
                : of(operation, table, " (outcome unknown)", e);
    }

    static NotWrittenException notWritten(String operation, String table, String reason, @Nullable Throwable cause) {
        return new NotWrittenException(
                "could not " + operation + " in DynamoDB table " + table + " (nothing was changed): " + reason, cause);
    }

    static IOException of(String operation, String table, String outcome, SdkException e) {
        return new IOException(
                "could not " + operation + " in DynamoDB table " + table + outcome + ": " + e.getMessage(), e);
    }

    /** Returns whether the only attempt was rejected. After a retry, an earlier attempt may have been applied. */
    private static boolean changedNothing(SdkException e) {
        return e instanceof AwsServiceException response
                && response.statusCode() < FIRST_SERVER_ERROR
                && !(e instanceof TransactionInProgressException)
                && Integer.valueOf(1).equals(e.numAttempts());
    }
}

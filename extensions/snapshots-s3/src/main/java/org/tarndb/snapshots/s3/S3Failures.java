package org.tarndb.snapshots.s3;

import java.io.IOException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Converts SDK exceptions to {@link IOException}s. */
final class S3Failures {
    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;
    static final int PRECONDITION_FAILED = 412;
    static final int RANGE_NOT_SATISFIABLE = 416;
    static final int FIRST_SERVER_ERROR = 500;

    private S3Failures() {}

    /**
     * Returns the server's error code, such as "NoSuchKey", or an empty string if there is none, as for HEAD. The HTTP
     * status is ambiguous: a missing bucket and a missing key both return 404.
     */
    static String code(S3Exception e) {
        AwsErrorDetails details = e.awsErrorDetails();
        return details == null || details.errorCode() == null ? "" : details.errorCode();
    }

    /** Creates a "could not ..." exception for an operation on an object or prefix. */
    static IOException wrap(String operation, Object object, SdkException e) {
        return wrap(operation, object, "", e);
    }

    static IOException wrap(String operation, Object object, String suffix, SdkException e) {
        return new IOException(message(operation, object, suffix, e), e);
    }

    /**
     * Formats a failure. SDK messages are safe to include, because requests carry signatures and never the secret key.
     */
    static String message(String operation, Object object, String suffix, SdkException e) {
        return "could not " + operation + " " + object + suffix + ": " + e.getMessage();
    }
}

package org.tarndb.snapshots.manifeststore;

import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.tarndb.storage.env.Env;

/**
 * The options of a {@link JdbcManifestStore}.
 *
 * @param table the unquoted, optionally schema-qualified table name; {@code <table>_bases} is created next to it
 * @param attempts the maximum number of attempts for retryable failures, at least 1
 * @param retryDelayNanos the upper bound of the random delay before the first retry; doubled for each further retry
 * @param statementTimeoutSeconds the statement timeout, or 0 for none
 * @param env the source of time and randomness for retry delays
 */
public record JdbcManifestStoreOptions(
        String table, int attempts, long retryDelayNanos, int statementTimeoutSeconds, Env env) {
    private static final String IDENTIFIER = "[A-Za-z_][A-Za-z0-9_]{0,56}";
    private static final Pattern TABLE = Pattern.compile(IDENTIFIER + "(\\." + IDENTIFIER + ")?");

    public JdbcManifestStoreOptions {
        if (!TABLE.matcher(table).matches()) {
            throw new IllegalArgumentException(
                    "invalid manifest table name \"" + table + "\": only letters, digits and underscores are allowed");
        }
        if (attempts < 1 || retryDelayNanos < 0 || statementTimeoutSeconds < 0) {
            throw new IllegalArgumentException("attempts must be positive and durations must not be negative");
        }
    }

    /** Returns the defaults: table {@code tarn_manifests}, five attempts, a 10 ms retry delay and a 30 s timeout. */
    public static JdbcManifestStoreOptions defaults() {
        return new JdbcManifestStoreOptions("tarn_manifests", 5, TimeUnit.MILLISECONDS.toNanos(10), 30, Env.system());
    }

    public JdbcManifestStoreOptions withTable(String name) {
        return new JdbcManifestStoreOptions(name, attempts, retryDelayNanos, statementTimeoutSeconds, env);
    }

    public JdbcManifestStoreOptions withAttempts(int count) {
        return new JdbcManifestStoreOptions(table, count, retryDelayNanos, statementTimeoutSeconds, env);
    }

    public JdbcManifestStoreOptions withRetryDelayNanos(long nanos) {
        return new JdbcManifestStoreOptions(table, attempts, nanos, statementTimeoutSeconds, env);
    }
}

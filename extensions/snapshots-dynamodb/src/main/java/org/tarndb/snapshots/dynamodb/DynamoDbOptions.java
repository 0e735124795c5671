package org.tarndb.snapshots.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.snapshots.option.AccessKey;
import org.tarndb.snapshots.option.OptionValues;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The parsed options that {@link DynamoDbManifestStoreProvider} documents.
 *
 * @param retryDelay the maximum delay before the first retry; it doubles with each further retry
 */
record DynamoDbOptions(
        String table,
        @Nullable URI endpoint,
        @Nullable String region,
        @Nullable AccessKey accessKey,
        boolean create,
        Duration retryDelay) {
    private static final String REGION = "region";
    private static final String ENDPOINT = "endpoint";
    private static final String CREATE = "create";
    private static final Set<String> NAMES =
            new TreeSet<>(Set.of(REGION, ENDPOINT, CREATE, AccessKey.ID_OPTION, AccessKey.SECRET_OPTION));
    private static final Pattern TABLE = Pattern.compile("[A-Za-z0-9_.-]{3,255}");

    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /** Parses the text after {@code dynamodb:}. */
    static DynamoDbOptions of(String address) {
        int queryStart = address.indexOf('?');
        String table = queryStart < 0 ? address : address.substring(0, queryStart);
        if (!TABLE.matcher(table).matches()) {
            throw invalid("invalid DynamoDB table name")
                    .withHint("A table name consists of 3 to 255 letters, digits, underscores, hyphens and periods.");
        }
        Map<String, String> options = options(queryStart < 0 ? "" : address.substring(queryStart + 1));
        return new DynamoDbOptions(
                table,
                OptionValues.endpoint(ENDPOINT, options.get(ENDPOINT)),
                options.get(REGION),
                AccessKey.of(options),
                OptionValues.flag(CREATE, options.getOrDefault(CREATE, "false")),
                RETRY_DELAY);
    }

    /** Returns the delay before a transaction that is still in progress is sent again. AWS asks for five seconds. */
    Duration inProgressDelay() {
        return retryDelay.multipliedBy(100);
    }

    DynamoDbOptions withRetryDelay(Duration delay) {
        return new DynamoDbOptions(table, endpoint, region, accessKey, create, delay);
    }

    private static Map<String, String> options(String query) {
        Map<String, String> options = new HashMap<>();
        for (String option : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            int equals = option.indexOf('=');
            String name = option.substring(0, Math.max(equals, 0));
            if (!NAMES.contains(name)) {
                throw invalid(
                                name.isEmpty()
                                        ? "malformed DynamoDB option"
                                        : "unrecognized DynamoDB option \"" + name + "\"")
                        .withHint("Write options as name=value. Valid names are " + String.join(", ", NAMES) + ".");
            }
            if (options.put(name, decode(name, option.substring(equals + 1))) != null) {
                throw invalid("option \"" + name + "\" specified more than once");
            }
        }
        return options;
    }

    /** Decodes percent-encoding. A plus sign stays a plus sign. */
    private static String decode(String name, String value) {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid("invalid percent-encoding in option \"" + name + "\"")
                    .withHint("Write a percent sign as %25.");
        }
    }

    private static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
    }
}

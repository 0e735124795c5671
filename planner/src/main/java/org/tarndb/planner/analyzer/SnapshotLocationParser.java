package org.tarndb.planner.analyzer;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.snapshot.SnapshotLocation;

/**
 * Parser for table snapshot locations and their options. Stateless and thread-safe.
 *
 * <p>Options come from a WITH clause or from a percent-encoded query string, as in
 * {@code 's3://bucket/t?object_store=eu'}. The {@code snapshot()} table function supports only the query string.
 */
public final class SnapshotLocationParser {
    /** Matches user information in a URI, even if the secret contains a slash. */
    private static final Pattern USER_INFO = Pattern.compile("[^/]*://[^/:@]*+(@|:[^@]*+@)");

    private SnapshotLocationParser() {}

    /**
     * Parses a location. The query string is moved from the URI to the options.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the location is malformed; SYNTAX_ERROR for a duplicate option
     */
    public static SnapshotLocation of(String location, List<Option> withClause) {
        // Locations appear in the catalog, in system views and in error messages.
        if (USER_INFO.matcher(location).lookingAt()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "snapshot location must not contain credentials")
                    .withHint("Define them with the connection properties \"object_store.NAME.OPTION\".");
        }
        int queryStart = location.indexOf('?');
        String uri = queryStart < 0 ? location : location.substring(0, queryStart);
        if (uri.isBlank()) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "snapshot location must not be empty")
                    .withHint("Specify a location such as 's3://bucket/t' or 'file:///data/t'.");
        }
        Map<String, String> options = new TreeMap<>();
        if (queryStart >= 0) {
            addQuery(location.substring(queryStart + 1), uri, options);
        }
        rejectDuplicateOptions(withClause);
        for (Option option : withClause) {
            addOption(option, options);
        }
        return new SnapshotLocation(uri, options);
    }

    private static void addQuery(String query, String uri, Map<String, String> options) {
        for (String part : query.split("&")) {
            int equals = part.indexOf('=');
            if (equals <= 0) {
                throw new TarnException(
                                ErrorCode.INVALID_PARAMETER_VALUE, "invalid query string in location \"" + uri + "\"")
                        .withHint("Write options as name=value, separated by \"&\".");
            }
            add(decode(part.substring(0, equals), uri), decode(part.substring(equals + 1), uri), options);
        }
    }

    /** Percent-decodes a string. The error message omits the string because it may contain a secret. */
    private static String decode(String text, String uri) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "invalid percent-encoding in query string of location \"" + uri + "\"",
                            e)
                    .withHint("Write %25 for a percent sign and %26 for an ampersand.");
        }
    }

    private static void addOption(Option option, Map<String, String> options) {
        String name = option.name().text();
        String value = SettingValues.of(name, option.value());
        if (value != null) { // DEFAULT omits the option.
            add(name, value, options);
        }
    }

    private static void add(String name, String value, Map<String, String> options) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (options.putIfAbsent(lower, value) != null) {
            throw duplicateOption(lower);
        }
    }

    /** Throws SYNTAX_ERROR if an option occurs twice, even with the same value. */
    public static void rejectDuplicateOptions(List<Option> options) {
        Set<String> names = new HashSet<>();
        for (Option option : options) {
            String name = option.name().text().toLowerCase(Locale.ROOT);
            if (!names.add(name)) {
                throw duplicateOption(name)
                        .withPosition(
                                option.position().line(), option.position().column());
            }
        }
    }

    static TarnException duplicateOption(String name) {
        return new TarnException(ErrorCode.SYNTAX_ERROR, "option \"" + name + "\" specified more than once");
    }
}

package org.tarndb.snapshots.option;

import java.net.URI;
import java.util.Collection;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * Parsers for store options. Invalid values raise INVALID_PARAMETER_VALUE. Messages omit URLs, which may contain
 * passwords.
 */
public final class OptionValues {
    private OptionValues() {}

    /**
     * Rejects unrecognized options.
     *
     * @param store a description of the store for the error message
     * @param names the lower-case option names to check
     */
    public static void requireKnown(String store, Collection<String> names, Collection<String> known) {
        for (String name : new TreeSet<>(names)) {
            if (!known.contains(name)) {
                throw invalid("unrecognized option \"" + name + "\" for " + store)
                        .withHint(known.isEmpty() ? null : "Valid store options are " + new TreeSet<>(known) + ".");
            }
        }
    }

    /** Parses an HTTP or HTTPS endpoint. Returns null if {@code text} is null. */
    public static @Nullable URI endpoint(String option, @Nullable String text) {
        if (text == null) {
            return null;
        }
        try {
            URI uri = URI.create(text);
            if (isHttp(uri.getScheme()) && uri.getHost() != null && uri.getRawUserInfo() == null) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            throw invalid("option \"" + option + "\" is not a valid URL"); // the cause would reveal the URL
        }
        throw invalid("option \"" + option + "\" must be an HTTP or HTTPS URL without user info");
    }

    private static boolean isHttp(@Nullable String scheme) {
        return "http".equalsIgnoreCase(scheme) || "https".equalsIgnoreCase(scheme);
    }

    /** Parses {@code true} or {@code false}. */
    public static boolean flag(String option, String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid("option \"" + option + "\" must be true or false, not \"" + text + "\"");
        };
    }

    /** Parses an integer between 1 and {@code max}. Returns {@code defaultValue} if {@code text} is null. */
    public static int number(String option, @Nullable String text, int defaultValue, int max) {
        try {
            int number = text == null ? defaultValue : Integer.parseInt(text);
            if (number >= 1 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw invalid(
                    "option \"" + option + "\" must be an integer between 1 and " + max + ", not \"" + text + "\"");
        }
        throw invalid("option \"" + option + "\" must be an integer between 1 and " + max + ", not " + text);
    }

    private static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
    }
}

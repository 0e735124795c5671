package org.tarndb.snapshots.manifeststore;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A filter that removes passwords from error messages, because drivers often quote the connection URL. Immutable.
 *
 * <p>Known secrets are replaced wherever they occur. Others are recognized by their property name or as URL user info.
 */
final class SecretRedactor {
    private static final String HIDDEN = "***";
    private static final Pattern NAMED = Pattern.compile(
            "((?:password|passwd|pwd|secret|token|accesskey)[\\w.-]*\\s*[=:]\\s*)(\\{[^}]*}|[^;&\\s]+)",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern USER_INFO = Pattern.compile("(://[^/@:\\s]*:)([^/@\\s]+)@");

    private final List<String> secrets;

    private SecretRedactor(List<String> secrets) {
        this.secrets = secrets;
    }

    /** Creates a filter for the secrets in a connection's URL and properties. */
    static SecretRedactor of(String url, Properties properties) {
        // The whole URL comes first, because it may hold a password in a syntax that the patterns do not cover.
        Set<String> secrets = new LinkedHashSet<>(List.of(url));
        for (String name : properties.stringPropertyNames()) {
            if (NAMED.matcher(name + "=x").matches()) {
                secrets.add(properties.getProperty(name));
            }
        }
        Stream.of(NAMED, USER_INFO)
                .flatMap(pattern -> pattern.matcher(url).results())
                .map(found -> found.group(2))
                .forEach(secret -> {
                    secrets.add(secret);
                    secrets.add(decode(secret));
                });
        secrets.remove("");
        return new SecretRedactor(List.copyOf(secrets));
    }

    /** Percent-decodes a secret, because a driver may report the decoded form. */
    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text; // not percent-encoded
        }
    }

    String redact(@Nullable String text) {
        if (text == null) {
            return "no message";
        }
        String redacted = text;
        for (String secret : secrets) {
            redacted = redacted.replace(secret, HIDDEN);
        }
        redacted = NAMED.matcher(redacted).replaceAll("$1" + HIDDEN);
        return USER_INFO.matcher(redacted).replaceAll("$1" + HIDDEN + "@");
    }

    /** Returns the exception if its whole chain is free of secrets, otherwise a redacted copy without causes. */
    SQLException redact(SQLException e) {
        if (isClean(e, Collections.newSetFromMap(new IdentityHashMap<>()))) {
            return e;
        }
        SQLException redacted = new SQLException(redact(e.getMessage()), e.getSQLState(), e.getErrorCode());
        redacted.setStackTrace(e.getStackTrace());
        return redacted;
    }

    /** Checks the exceptions that are not in {@code visited}. A chain can have cycles, as with a locked H2 database. */
    private boolean isClean(Throwable e, Set<Throwable> visited) {
        for (Throwable cause = e; cause != null && visited.add(cause); cause = cause.getCause()) {
            String message = cause.getMessage();
            if (message != null && !redact(message).equals(message)) {
                return false;
            }
            for (Throwable suppressed : cause.getSuppressed()) {
                if (!isClean(suppressed, visited)) {
                    return false;
                }
            }
            if (cause instanceof SQLException sql
                    && sql.getNextException() != null
                    && !isClean(sql.getNextException(), visited)) {
                return false;
            }
        }
        return true;
    }
}

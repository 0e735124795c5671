package org.tarndb.storage.env;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The secrets that a user supplies: a key or passphrase, and optionally the one that it replaces. Immutable. */
public final class EncryptionKey {
    /** The current secret, followed by the previous one, if any. */
    final List<String> secrets = new ArrayList<>();

    /** Throws like {@link #requireDecoded} for the current secret. */
    public EncryptionKey(String current, @Nullable String previous) {
        requireDecoded(current, "encryption key");
        secrets.add(normalize(current));
        if (previous != null) {
            secrets.add(normalize(previous));
        }
    }

    /**
     * Rejects a secret that has lost characters. The JVM decodes variables and arguments in the locale's encoding, and
     * replaces each invalid byte with U+FFFD, so that different secrets of the same length would be equal.
     *
     * @throws TarnException INVALID_PROPERTY
     */
    public static void requireDecoded(String secret, String name) {
        if (secret.indexOf('\uFFFD') >= 0) {
            throw new TarnException(ErrorCode.INVALID_PROPERTY, name + " has characters that could not be decoded")
                    .withHint("Set LC_ALL to a UTF-8 locale, such as C.UTF-8, or use only ASCII characters.");
        }
    }

    private static String normalize(String secret) {
        return isRandomKey(secret)
                ? secret.toLowerCase(Locale.ROOT)
                : Normalizer.normalize(secret, Normalizer.Form.NFC);
    }

    /** Returns whether a secret is a 256-bit key, which needs no slow hash. */
    static boolean isRandomKey(String secret) {
        return secret.matches("\\p{XDigit}{64}");
    }

    String current() {
        return secrets.get(0);
    }

    /** Returns 0 for the current secret, 1 for the previous one, or -1. The time does not reveal a common prefix. */
    int indexOf(String secret) {
        for (int i = 0; i < secrets.size(); i++) {
            if (MessageDigest.isEqual(
                    secrets.get(i).getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8))) {
                return i;
            }
        }
        return -1;
    }
}

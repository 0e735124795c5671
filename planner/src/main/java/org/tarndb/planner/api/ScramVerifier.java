package org.tarndb.planner.api;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.StringPreparation;
import java.util.Base64;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The values that a server stores to verify a password with SCRAM-SHA-256 (RFC 5802 and RFC 7677). Immutable. */
public final class ScramVerifier {
    private static final int ITERATIONS = 4096;
    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;
    private static final Pattern FORMAT =
            Pattern.compile("SCRAM-SHA-256\\$([1-9]\\d{0,8}):((?:#{4}){1,64}(?:##==|###=)?)\\$(#{43}=):(#{43}=)"
                    .replace("#", "[A-Za-z0-9+/]"));

    private final MatchResult parts;

    private ScramVerifier(MatchResult parts) {
        this.parts = parts;
    }

    /** Derives the verifier of a non-empty password. As in PostgreSQL, a password that SASLprep rejects is used as is. */
    public static ScramVerifier of(String password, byte[] salt) {
        byte[] salted;
        try {
            salted = ScramFunctions.saltedPassword(
                    MECHANISM, StringPreparation.POSTGRESQL_PREPARATION, password.toCharArray(), salt, ITERATIONS);
        } catch (IllegalArgumentException e) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "password is empty after normalization", e);
        }
        Base64.Encoder base64 = Base64.getEncoder();
        return Objects.requireNonNull(parse("SCRAM-SHA-256$" + ITERATIONS + ":" + base64.encodeToString(salt) + "$"
                + base64.encodeToString(
                        ScramFunctions.storedKey(MECHANISM, ScramFunctions.clientKey(MECHANISM, salted)))
                + ":" + base64.encodeToString(ScramFunctions.serverKey(MECHANISM, salted))));
    }

    /** Parses the format of {@link #toString}. Returns null for any other text. */
    public static @Nullable ScramVerifier parse(String text) {
        Matcher matcher = FORMAT.matcher(text);
        return matcher.matches() ? new ScramVerifier(matcher.toMatchResult()) : null;
    }

    public int iterations() {
        return Integer.parseInt(parts.group(1));
    }

    public byte[] salt() {
        return Base64.getDecoder().decode(parts.group(2));
    }

    public byte[] storedKey() {
        return Base64.getDecoder().decode(parts.group(3));
    }

    public byte[] serverKey() {
        return Base64.getDecoder().decode(parts.group(4));
    }

    /** Returns the verifier in the format of RFC 5803, which PostgreSQL also stores. The text is confidential. */
    @Override
    public String toString() {
        return parts.group();
    }
}

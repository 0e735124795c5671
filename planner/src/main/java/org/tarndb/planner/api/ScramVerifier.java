package org.tarndb.planner.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.StringPreparation;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The values that a server stores to verify a password with SCRAM-SHA-256 (RFC 5802 and RFC 7677). Immutable. */
public final class ScramVerifier {
    /** The default of {@code scram_iterations}, as in PostgreSQL. */
    public static final int DEFAULT_ITERATIONS = 4096;

    public static final int SALT_BYTES = 16;

    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;
    private static final Pattern FORMAT =
            Pattern.compile("SCRAM-SHA-256\\$([1-9]\\d{0,8}):((?:#{4}){1,64}(?:##==|###=)?)\\$(#{43}=):(#{43}=)"
                    .replace("#", "[A-Za-z0-9+/]"));

    private final MatchResult parts;

    private ScramVerifier(MatchResult parts) {
        this.parts = parts;
    }

    /** Derives the verifier of a non-empty password. As in PostgreSQL, a password that SASLprep rejects is used as is. */
    public static ScramVerifier of(String password, byte[] salt, int iterations) {
        byte[] salted;
        try {
            salted = ScramFunctions.saltedPassword(
                    MECHANISM, StringPreparation.POSTGRESQL_PREPARATION, password.toCharArray(), salt, iterations);
        } catch (IllegalArgumentException e) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "password is empty after normalization", e);
        }
        return fromSaltedPassword(salted, salt, iterations);
    }

    /**
     * Returns a verifier whose salt and iteration count do not reveal that a user is unknown. Both stay the same across
     * restarts and nodes. The caller must reject the login whatever the proof.
     *
     * @param secret a random value that clients cannot read before they log in
     * @param real the verifiers of all users
     */
    public static ScramVerifier decoy(String user, UUID secret, List<ScramVerifier> real) {
        byte[] hash = ScramFunctions.hmac(MECHANISM, secret.toString().getBytes(UTF_8), user.getBytes(UTF_8));
        int[] counts = real.stream()
                .mapToInt(ScramVerifier::iterations)
                .distinct()
                .sorted()
                .toArray();
        return fromSaltedPassword(
                hash,
                Arrays.copyOf(hash, SALT_BYTES),
                counts.length == 0 ? DEFAULT_ITERATIONS : counts[Math.floorMod(hash[SALT_BYTES], counts.length)]);
    }

    private static ScramVerifier fromSaltedPassword(byte[] salted, byte[] salt, int iterations) {
        Base64.Encoder base64 = Base64.getEncoder();
        return Objects.requireNonNull(parse("SCRAM-SHA-256$" + iterations + ":" + base64.encodeToString(salt) + "$"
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

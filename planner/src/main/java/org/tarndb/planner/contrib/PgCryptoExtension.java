package org.tarndb.planner.contrib;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.digest.Crypt;
import org.mindrot.jbcrypt.BCrypt;
import org.tarndb.planner.function.Arguments;
import org.tarndb.planner.function.Declarations;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The hashing, password and random functions of the extension {@code pgcrypto}. */
public final class PgCryptoExtension extends BundledExtension {
    private static final int MAX_RANDOM_BYTES = 1024;

    /** The libraries cannot be canceled, so these limits keep a call to a few seconds. */
    private static final int MAX_BCRYPT_COST = 16;

    private static final int MAX_SHA_ROUNDS = 1_000_000;
    private static final int MAX_PASSWORD_BYTES = 1024;

    private static final String SALT_DIGITS = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    /** The last digit of a Blowfish salt has only two significant bits. */
    private static final String LAST_BCRYPT_DIGITS = ".Oeu";

    public PgCryptoExtension() {
        super("pgcrypto", "1.4", "Hashes, password hashes and random bytes");
    }

    @Override
    public void declare(Declarations d) {
        d.scalar(
                "digest(data T, algorithm text) -> bytea for text, bytea",
                "Hash with `md5`, `sha1`, `sha224`, `sha256`, `sha384`, `sha512` or `sha3-256` and its relatives.",
                a -> hash(a, false));
        d.scalar("hmac(data T, key T, algorithm text) -> bytea for text, bytea", "Keyed hash.", a -> hash(a, true));
        d.scalar("crypt(password text, salt text) -> text", "Password hash.", a -> crypt(a.text(0), a.text(1)));
        d.scalar(
                        "gen_salt(algorithm text) -> text; gen_salt(algorithm text, cost integer) -> text",
                        "Random salt for `bf`, `md5`, `des`, `sha256crypt` or `sha512crypt`.",
                        PgCryptoExtension::salt)
                .random();
        d.scalar("gen_random_bytes(count integer) -> bytea", "Up to 1024 random bytes.", PgCryptoExtension::randomBytes)
                .random();
        d.scalar("gen_random_uuid() -> uuid", "Random UUID.", a -> a.context().randomUuid())
                .random();
    }

    private static byte[] bytes(Arguments a, int index) {
        return a.value(index) instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : a.bytes(index);
    }

    private static byte[] hash(Arguments a, boolean keyed) {
        String written = a.text(a.count() - 1);
        String name = written.toUpperCase(Locale.ROOT)
                .replaceFirst("^SHA2?-(?=.)", "SHA")
                .replace("512-", "512/");
        if (name.matches("RIPEMD-?160|RMD160|BLAKE2.*|SHAKE.*|SM3")) {
            throw unsupported("hash algorithm \"" + written + "\"");
        } else if (!Set.of(
                        "MD5",
                        "SHA1",
                        "SHA224",
                        "SHA256",
                        "SHA384",
                        "SHA512",
                        "SHA3-224",
                        "SHA3-256",
                        "SHA3-384",
                        "SHA3-512",
                        "SHA512/224",
                        "SHA512/256")
                .contains(name)) {
            throw invalid("unknown hash algorithm \"" + written + "\"");
        }
        try {
            if (!keyed) {
                return MessageDigest.getInstance(name.replaceFirst("^SHA(?!3-)", "SHA-"))
                        .digest(bytes(a, 0));
            }
            Mac mac = Mac.getInstance("Hmac" + name);
            // Java rejects an empty key. A short key is padded with zeros, so one zero is equivalent.
            mac.init(new SecretKeySpec(bytes(a, 1).length == 0 ? new byte[1] : bytes(a, 1), mac.getAlgorithm()));
            return mac.doFinal(bytes(a, 0));
        } catch (GeneralSecurityException e) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "this JVM lacks hash algorithm " + name, e);
        }
    }

    private static String crypt(String password, String salt) {
        if (salt.startsWith("$2a$")) {
            if (!salt.matches("(?s)\\$2a\\$(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{22}.*")) {
                throw invalid("invalid salt");
            }
            requireAtMost("a cost", Integer.parseInt(salt.substring(4, 6)), MAX_BCRYPT_COST);
            return BCrypt.hashpw(password, salt);
        } else if (salt.length() < 2) {
            throw invalid("invalid salt");
        }
        Matcher known = Pattern.compile(
                        "(\\$1\\$[./\\w]+|\\$[56]\\$(?:rounds=(\\d{1,9})\\$)?[./\\w]+)(?:\\$.*)?|[./A-Za-z0-9]{2}.*")
                .matcher(salt);
        if (!known.matches() || (known.group(1) != null && known.group(1).contains("_"))) {
            throw unsupported("this form of salt");
        }
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        requireAtMost("a password length", bytes.length, MAX_PASSWORD_BYTES);
        requireAtMost(
                "a number of rounds", known.group(2) == null ? 0 : Integer.parseInt(known.group(2)), MAX_SHA_ROUNDS);
        return Crypt.crypt(bytes, known.group(1) == null ? salt.substring(0, 2) : known.group(1));
    }

    private static void requireAtMost(String subject, int value, int maximum) {
        if (value > maximum) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "crypt does not allow " + subject + " above " + maximum);
        }
    }

    private static String salt(Arguments a) {
        String algorithm = a.text(0).toLowerCase(Locale.ROOT);
        return switch (algorithm) {
            case "bf" ->
                String.format(Locale.ROOT, "$2a$%02d$", cost(a, 6, 4, 31))
                        + digits(a, SALT_DIGITS, 21)
                        + digits(a, LAST_BCRYPT_DIGITS, 1);
            case "md5" -> "$1$" + digits(a, SALT_DIGITS, 8);
            case "des" -> digits(a, SALT_DIGITS, 2);
            case "sha256crypt", "sha512crypt" ->
                (algorithm.contains("256") ? "$5" : "$6") + "$rounds=" + cost(a, 5000, 1000, 999_999_999) + "$"
                        + digits(a, SALT_DIGITS, 16);
            case "xdes" -> throw unsupported("salt algorithm \"xdes\"");
            default -> throw invalid("unknown salt algorithm \"" + a.text(0) + "\"");
        };
    }

    private static long cost(Arguments a, int defaultValue, int minimum, int maximum) {
        long cost = a.count() == 1 || a.integer(1) == 0 ? defaultValue : a.integer(1);
        if (cost < minimum || cost > maximum) {
            throw invalid("the cost must be between " + minimum + " and " + maximum);
        }
        return cost;
    }

    private static String digits(Arguments a, String alphabet, int count) {
        StringBuilder digits = new StringBuilder();
        while (digits.length() < count) {
            digits.append(alphabet.charAt(Math.floorMod(a.context().entropy().nextLong(), alphabet.length())));
        }
        return digits.toString();
    }

    private static byte[] randomBytes(Arguments a) {
        if (a.integer(0) < 1 || a.integer(0) > MAX_RANDOM_BYTES) {
            throw new TarnException(
                    ErrorCode.EXTERNAL_ROUTINE_INVOCATION, "the length must be between 1 and " + MAX_RANDOM_BYTES);
        }
        byte[] bytes = new byte[(int) a.integer(0)];
        long random = 0;
        for (int i = 0; i < bytes.length; i++) {
            random = i % Long.BYTES == 0 ? a.context().entropy().nextLong() : random >>> Byte.SIZE;
            bytes[i] = (byte) random;
        }
        return bytes;
    }

    private static TarnException invalid(String message) {
        return new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, message);
    }

    private static TarnException unsupported(String feature) {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, feature + " is not supported");
    }
}

package org.tarndb.planner.contrib;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * The password hash of Provos and Mazières, "A Future-Adaptable Password Scheme" (USENIX 1999). Its time is exponential
 * in the cost, and the libraries that implement it cannot be canceled.
 */
final class Bcrypt {
    private static final String DIGITS = "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final String BASE64_DIGITS = DIGITS.substring(2) + "+/";
    private static final int SUBKEYS = 18;
    private static final int BOX_WORDS = 256;
    private static final int HASH_BYTES = 23;

    /** Blowfish's initial subkeys and its four substitution boxes, which are the fractional bits of pi. */
    private static final int[] INITIAL_STATE = fractionOfPi(SUBKEYS + 4 * BOX_WORDS);

    private final int[] state = INITIAL_STATE.clone();

    private Bcrypt() {}

    /** @param salt a valid salt, which starts with {@code $2a$}, two digits of cost, {@code $} and 22 more digits */
    static String hash(byte[] password, String salt, Runnable poll) {
        byte[] saltBytes = Base64.getDecoder().decode(translate(salt.substring(7, 29), DIGITS, BASE64_DIGITS));
        int[] saltWords = repeat(saltBytes);
        int[] key = repeat(Arrays.copyOf(password, password.length + 1));
        Bcrypt cipher = new Bcrypt();
        ByteBuffer halves = ByteBuffer.wrap(saltBytes);
        cipher.expand(key, halves.getLong(), halves.getLong());
        for (long round = 1L << Integer.parseInt(salt.substring(4, 6)); round > 0; round--) {
            poll.run();
            cipher.expand(key, 0, 0);
            cipher.expand(saltWords, 0, 0);
        }
        ByteBuffer text = ByteBuffer.wrap("OrpheanBeholderScryDoubt".getBytes(StandardCharsets.US_ASCII));
        for (int offset = 0; offset < text.limit(); offset += Long.BYTES) {
            for (int i = 0; i < 64; i++) {
                text.putLong(offset, cipher.encrypt(text.getLong(offset)));
            }
        }
        return salt.substring(0, 7) + encode(saltBytes) + encode(Arrays.copyOf(text.array(), HASH_BYTES));
    }

    /** Repeats or truncates bytes to the length of the subkeys. */
    private static int[] repeat(byte[] bytes) {
        int[] words = new int[SUBKEYS];
        for (int i = 0; i < SUBKEYS * Integer.BYTES; i++) {
            words[i / Integer.BYTES] = words[i / Integer.BYTES] << Byte.SIZE | (bytes[i % bytes.length] & 0xFF);
        }
        return words;
    }

    private void expand(int[] key, long firstSalt, long secondSalt) {
        for (int i = 0; i < SUBKEYS; i++) {
            state[i] ^= key[i];
        }
        long block = 0;
        for (int i = 0; i < state.length; i += 2) {
            block = encrypt(block ^ (i % 4 == 0 ? firstSalt : secondSalt));
            state[i] = (int) (block >>> Integer.SIZE);
            state[i + 1] = (int) block;
        }
    }

    private long encrypt(long block) {
        int left = (int) (block >>> Integer.SIZE) ^ state[0];
        int right = (int) block;
        for (int i = 1; i < SUBKEYS - 1; i += 2) {
            right ^= mix(left) ^ state[i];
            left ^= mix(right) ^ state[i + 1];
        }
        return (long) (right ^ state[SUBKEYS - 1]) << Integer.SIZE | Integer.toUnsignedLong(left);
    }

    private int mix(int word) {
        return ((box(0, word >>> 24) + box(1, word >>> 16)) ^ box(2, word >>> 8)) + box(3, word);
    }

    private int box(int number, int index) {
        return state[SUBKEYS + number * BOX_WORDS + (index & 0xFF)];
    }

    private static String encode(byte[] bytes) {
        return translate(Base64.getEncoder().withoutPadding().encodeToString(bytes), BASE64_DIGITS, DIGITS);
    }

    private static String translate(String text, String from, String to) {
        StringBuilder result = new StringBuilder();
        text.chars().forEach(digit -> result.append(to.charAt(from.indexOf(digit))));
        return result.toString();
    }

    /** Uses Machin's formula, with one extra word to absorb the rounding errors. */
    private static int[] fractionOfPi(int words) {
        BigInteger one = BigInteger.ONE.shiftLeft(Integer.SIZE * (words + 1));
        BigInteger pi = arccot(5, one.shiftLeft(4)).subtract(arccot(239, one.shiftLeft(2)));
        int[] fraction = new int[words];
        ByteBuffer.wrap(pi.toByteArray()).position(1).asIntBuffer().get(fraction);
        return fraction;
    }

    private static BigInteger arccot(int x, BigInteger factor) {
        BigInteger sum = BigInteger.ZERO;
        BigInteger power = factor.divide(BigInteger.valueOf(x));
        for (long n = 1; power.signum() != 0; n += 2) {
            sum = sum.add(power.divide(BigInteger.valueOf(n)));
            power = power.divide(BigInteger.valueOf((long) -x * x));
        }
        return sum;
    }
}

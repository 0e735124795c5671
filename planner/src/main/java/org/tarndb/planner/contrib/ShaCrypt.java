package org.tarndb.planner.contrib;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The password hashes of Drepper, "Unix crypt using SHA-256 and SHA-512" (2007). The number of rounds can reach a
 * billion, and the libraries that implement them cannot be canceled.
 */
final class ShaCrypt {
    static final String DIGITS = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private ShaCrypt() {}

    /** Returns the digits that follow the salt. {@code wide} selects SHA-512. */
    static String hash(byte[] password, String saltText, int rounds, boolean wide, Runnable poll) {
        byte[] salt = saltText.getBytes(StandardCharsets.US_ASCII);
        MessageDigest sha = wide ? DigestUtils.getSha512Digest() : DigestUtils.getSha256Digest();
        sha.update(password);
        sha.update(salt);
        byte[] alternate = sha.digest(password);
        sha.update(password);
        sha.update(salt);
        sha.update(repeat(alternate, password.length));
        for (int bits = password.length; bits > 0; bits >>= 1) {
            sha.update(bits % 2 == 1 ? alternate : password);
        }
        byte[] hash = sha.digest();
        byte[] mixedPassword = scramble(sha, password, password.length, poll);
        byte[] mixedSalt = scramble(sha, salt, 16 + (hash[0] & 0xFF), poll);
        for (int round = 0; round < rounds; round++) {
            poll.run();
            sha.update(round % 2 == 1 ? mixedPassword : hash);
            sha.update(mixedSalt, 0, round % 3 == 0 ? 0 : salt.length);
            sha.update(mixedPassword, 0, round % 7 == 0 ? 0 : password.length);
            hash = sha.digest(round % 2 == 1 ? hash : mixedPassword);
        }
        return encode(hash, wide);
    }

    /** Hashes copies of some bytes, and returns a result of the same length. */
    private static byte[] scramble(MessageDigest sha, byte[] bytes, int copies, Runnable poll) {
        for (int i = 0; i < copies; i++) {
            poll.run();
            sha.update(bytes);
        }
        return repeat(sha.digest(), bytes.length);
    }

    private static byte[] repeat(byte[] bytes, int length) {
        byte[] result = new byte[length];
        for (int i = 0; i < length; i++) {
            result[i] = bytes[i % bytes.length];
        }
        return result;
    }

    /** Each group has one byte from each third of the hash, in rotating order. The remaining bytes come last. */
    private static String encode(byte[] hash, boolean wide) {
        StringBuilder text = new StringBuilder();
        int third = hash.length / 3;
        for (int group = 0; group < third; group++) {
            int bits = 0;
            for (int i = 0; i < 3; i++) {
                bits = bits << Byte.SIZE
                        | (hash[group + third * Math.floorMod(wide ? i + group : i - group, 3)] & 0xFF);
            }
            append(text, bits, 4);
        }
        int rest = 0;
        for (int i = hash.length - 1; i >= 3 * third; i--) {
            rest = rest << Byte.SIZE | (hash[i] & 0xFF);
        }
        return append(text, rest, hash.length % 3 + 1).toString();
    }

    private static StringBuilder append(StringBuilder text, int bits, int digits) {
        for (int i = 0; i < digits; i++) {
            text.append(DIGITS.charAt(bits >> (6 * i) & 0x3F));
        }
        return text;
    }
}

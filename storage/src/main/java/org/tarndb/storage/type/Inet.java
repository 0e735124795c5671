package org.tarndb.storage.type;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.StringJoiner;

/**
 * An IPv4 or IPv6 address with the length of its network prefix. Immutable.
 *
 * @param address the address as an unsigned number
 * @param bits the size of the address: 32 or 128
 */
public record Inet(BigInteger address, int bits, int prefix) implements Comparable<Inet> {
    static final int IPV4_BITS = 32;
    static final int IPV6_BITS = 128;
    /** The number of 16-bit groups in an IPv6 address. */
    static final int GROUPS = 8;

    /** Returns the address of a single host. */
    public static Inet of(InetAddress host) {
        byte[] bytes = host.getAddress();
        return of(bytes, bytes.length * Byte.SIZE);
    }

    static Inet of(byte[] address, int prefix) {
        return new Inet(new BigInteger(1, address), address.length * Byte.SIZE, prefix);
    }

    public boolean isIpv4() {
        return bits == IPV4_BITS;
    }

    public Inet withAddress(BigInteger other) {
        return new Inet(other, bits, prefix);
    }

    public Inet withPrefix(int length) {
        return new Inet(address, bits, length);
    }

    /** Returns the number in which the bits after the prefix are set. */
    public BigInteger hostMask() {
        return BigInteger.ONE.shiftLeft(bits - prefix).subtract(BigInteger.ONE);
    }

    /** Clears the bits after the prefix. */
    public Inet network() {
        return prefix == bits ? this : withAddress(address.andNot(hostMask()));
    }

    /** Inverts all bits of the address. */
    public Inet not() {
        return withAddress(address.xor(withPrefix(0).hostMask()));
    }

    /** Returns the number of leading bits that belong to both prefixes and are equal. The families must be the same. */
    public int commonPrefix(Inet other) {
        return Math.min(
                Math.min(prefix, other.prefix),
                bits - address.xor(other.address).bitLength());
    }

    /** Returns whether the other network is equal to this one or a subnet of it. */
    public boolean contains(Inet other) {
        return bits == other.bits && commonPrefix(other) == prefix;
    }

    /** Compares the family, the network, the prefix length and the address, in that order. */
    @Override
    public int compareTo(Inet other) {
        int order = bits != other.bits ? bits - other.bits : network().address.compareTo(other.network().address);
        return order != 0 ? order : prefix != other.prefix ? prefix - other.prefix : address.compareTo(other.address);
    }

    /** Returns the address in network byte order. */
    public byte[] bytes() {
        byte[] signed = address.toByteArray();
        byte[] bytes = new byte[bits / Byte.SIZE];
        int length = Math.min(signed.length, bytes.length);
        System.arraycopy(signed, signed.length - length, bytes, bytes.length - length, length);
        return bytes;
    }

    /** Formats the address without the prefix length. */
    public String host() {
        if (isIpv4()) {
            return octets(0, 4);
        }
        int start = 0;
        int zeros = 0;
        for (int i = 0, run = 0; i < GROUPS; i++) {
            run = group(i) == 0 ? run + 1 : 0;
            if (run > zeros) {
                zeros = run;
                start = i + 1 - run;
            }
        }
        if (embedsIpv4(start, zeros)) {
            return (zeros == 5 ? "::ffff:" : "::") + octets(12, 16);
        }
        return zeros < 2 ? groups(0, GROUPS) : groups(0, start) + "::" + groups(start + zeros, GROUPS);
    }

    /**
     * Formats a network without the bytes after its prefix. For IPv6, this reproduces the irregular output of
     * PostgreSQL's {@code abbrev}, which is not always a valid address.
     */
    public String abbreviation() {
        if (isIpv4()) {
            return octets(0, Math.max(1, (prefix + 7) / Byte.SIZE)) + "/" + prefix;
        }
        int count = Math.max(2, (prefix + 15) / Short.SIZE);
        int start = 0;
        int zeros = 0;
        // A run of zeros that is not the longest so far continues with the next run.
        for (int i = 0, first = 0, run = 0; i <= count; i++) {
            if (i < count && group(i) == 0) {
                first = run++ == 0 ? i : first;
            } else if (run > zeros) {
                start = first;
                zeros = run;
                run = 0;
            }
        }
        String text = zeros == 0 ? groups(0, count) : groups(0, start) + "::" + groups(start + zeros, count);
        int octets = Math.min(2 * count, prefix > 120 ? 16 : 15);
        if (count > 6 && zeros < count && embedsIpv4(start, zeros)) {
            text = (zeros == 5 ? "::ffff:" : "::") + octets(12, octets);
        } else if (start == 0 && zeros == 7 && group(7) > 0xFF && (group(7) & 0xFF) != 1) {
            text = ":." + octets(14, octets);
        }
        return text + "/" + prefix;
    }

    /** Returns whether a run of zero groups starts an IPv4-compatible or IPv4-mapped address. */
    private boolean embedsIpv4(int start, int zeros) {
        return start == 0 && (zeros == 6 || (zeros == 5 && group(5) == 0xFFFF));
    }

    private int group(int index) {
        return address.shiftRight(bits - Short.SIZE * (index + 1)).intValue() & 0xFFFF;
    }

    private String groups(int from, int to) {
        StringJoiner text = new StringJoiner(":");
        for (int i = from; i < to; i++) {
            text.add(Integer.toHexString(group(i)));
        }
        return text.toString();
    }

    private String octets(int from, int to) {
        byte[] bytes = bytes();
        StringJoiner text = new StringJoiner(".");
        for (int i = from; i < to; i++) {
            text.add(Integer.toString(bytes[i] & 0xFF));
        }
        return text.toString();
    }

    /** Formats the address and the prefix length, as a cast to text does. */
    @Override
    public String toString() {
        return host() + "/" + prefix;
    }
}

package org.tarndb.storage.codec;

import java.math.BigInteger;
import java.util.Arrays;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The values of {@code ctid}, which combine a row's key and {@linkplain RowLayout#version version}.
 *
 * <p>The offset of an address is the version modulo {@link #ROW_OFFSETS}, placed above PostgreSQL's row offsets.
 * If the key encodes a 32-bit integer, the block number is that integer, so that the address fits PostgreSQL's binary
 * format. Otherwise it consists of a 1, which keeps keys of different lengths apart, the key, and the quotient.
 */
public final class RowAddresses {
    /** The highest offset of a row in one of PostgreSQL's pages. */
    private static final int MAX_PAGE_OFFSET = 291;

    /** The number of offsets that rows have. Queries use the highest offset to denote the end of a page. */
    private static final int ROW_OFFSETS = Character.MAX_VALUE - 1 - MAX_PAGE_OFFSET;

    /** The width of a 64-bit version divided by {@link #ROW_OFFSETS}. */
    private static final int VERSION_BITS_IN_BLOCK = 49;

    private RowAddresses() {}

    /** Returns the address of a stored row. */
    public static String of(RowLayout layout, byte[] key, byte[] row) {
        long version = layout.version(row);
        String block = isInteger(key)
                ? Integer.toUnsignedString((int) IntegerKeys.get(key, 0, false))
                : new BigInteger(1, key)
                        .setBit(key.length * Byte.SIZE)
                        .shiftLeft(VERSION_BITS_IN_BLOCK)
                        .or(BigInteger.valueOf(Long.divideUnsigned(version, ROW_OFFSETS)))
                        .toString();
        return "(" + block + "," + (MAX_PAGE_OFFSET + 1 + Long.remainderUnsigned(version, ROW_OFFSETS)) + ")";
    }

    /** Rejects a range bound that denotes a position in a page, unless it is the start of the table. */
    public static String checkBound(String address) {
        int offset = Integer.parseInt(address, address.indexOf(',') + 1, address.length() - 1, 10);
        boolean inPage = offset <= MAX_PAGE_OFFSET || offset == Character.MAX_VALUE;
        if (inPage && !address.equals("(0,0)") && !address.equals("(0,1)")) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "page ranges of ctid are not supported")
                    .withHint("Use ranges of the primary key, or compare with a ctid that was read from the table.");
        }
        return address;
    }

    /** Returns whether a key of any type has the same bytes as some 32-bit integer. */
    private static boolean isInteger(byte[] key) {
        return key.length > 0
                && key.length <= 1 + Integer.BYTES
                && key.length == IntegerKeys.length(key[0])
                && Arrays.equals(key, IntegerKeys.encode((int) IntegerKeys.get(key, 0, false)));
    }

    /** Returns the row key in an address. An address that no row can have yields an arbitrary key. */
    public static byte[] rowKey(String address) {
        BigInteger block = new BigInteger(address.substring(1, address.indexOf(',')));
        if (block.bitLength() <= Integer.SIZE) {
            return IntegerKeys.encode(block.intValue());
        }
        byte[] marked = block.shiftRight(VERSION_BITS_IN_BLOCK).toByteArray();
        return Arrays.copyOfRange(marked, 1, marked.length);
    }
}

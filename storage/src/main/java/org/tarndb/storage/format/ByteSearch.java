package org.tarndb.storage.format;

/** A search for one byte value. */
public final class ByteSearch {
    private ByteSearch() {}

    /** Returns the first position of a signed byte in a range, or the range's end. */
    public static int indexOf(byte[] bytes, int from, int to, int b) {
        int at = from;
        // A product of differences tests eight bytes with one branch, which matters most before it is optimized.
        while (at <= to - Long.BYTES
                && (long) ((bytes[at] ^ b) * (bytes[at + 1] ^ b) * (bytes[at + 2] ^ b) * (bytes[at + 3] ^ b))
                                * ((bytes[at + 4] ^ b)
                                        * (bytes[at + 5] ^ b)
                                        * (bytes[at + 6] ^ b)
                                        * (bytes[at + 7] ^ b))
                        != 0) {
            at += Long.BYTES;
        }
        while (at < to && bytes[at] != b) {
            at++;
        }
        return at;
    }
}

package org.tarndb.storage.run;

import org.tarndb.storage.format.BigEndian;

/** The position and CRC-32C of a page in a run file. */
record PageHandle(int offset, int length, int checksum) {
    static final int BYTES = 3 * Integer.BYTES;

    static PageHandle read(byte[] bytes, int start) {
        return new PageHandle(
                BigEndian.getInt(bytes, start),
                BigEndian.getInt(bytes, start + Integer.BYTES),
                BigEndian.getInt(bytes, start + 2 * Integer.BYTES));
    }

    void write(byte[] bytes, int start) {
        BigEndian.putInt(bytes, BigEndian.putInt(bytes, BigEndian.putInt(bytes, start, offset), length), checksum);
    }
}

package org.tarndb.storage.run;

/** The position and CRC-32C of a page in a run file. */
record PageHandle(int offset, int length, int checksum) {
    static final int BYTES = 3 * Integer.BYTES;

    static PageHandle read(byte[] bytes, int start) {
        return new PageHandle(
                Page.getInt(bytes, start),
                Page.getInt(bytes, start + Integer.BYTES),
                Page.getInt(bytes, start + 2 * Integer.BYTES));
    }

    void write(byte[] bytes, int start) {
        Page.putInt(bytes, Page.putInt(bytes, Page.putInt(bytes, start, offset), length), checksum);
    }
}

package org.tarndb.storage.run;

import java.nio.ByteBuffer;

/** The position and CRC-32C of a page in a run file. */
record PageHandle(int offset, int length, int checksum) {
    static final int BYTES = 3 * Integer.BYTES;

    static PageHandle read(ByteBuffer from) {
        return new PageHandle(from.getInt(), from.getInt(), from.getInt());
    }

    ByteBuffer write(ByteBuffer to) {
        return to.putInt(offset).putInt(length).putInt(checksum);
    }
}

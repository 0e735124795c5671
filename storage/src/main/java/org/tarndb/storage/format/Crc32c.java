package org.tarndb.storage.format;

import java.util.zip.CRC32C;

/** The CRC-32C (Castagnoli) checksum of RFC 3720, which is hardware-accelerated on common CPUs. */
public final class Crc32c {
    private Crc32c() {}

    public static int of(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}

package org.tarndb.snapshots.s3;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32;

/** Computes the {@code x-amz-checksum-crc32} header, which lets the server verify an upload. */
final class S3Checksums {
    private S3Checksums() {}

    /** Returns the CRC-32 (ISO/HDLC) as Base64-encoded big-endian bytes. */
    static String crc32(byte[] content, int length) {
        CRC32 crc = new CRC32();
        crc.update(content, 0, length);
        byte[] bytes =
                ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
        return Base64.getEncoder().encodeToString(bytes);
    }
}

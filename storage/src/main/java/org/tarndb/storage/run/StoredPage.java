package org.tarndb.storage.run;

import java.util.Arrays;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.tarndb.storage.format.BigEndian;
import org.tarndb.storage.format.Crc32c;

/** A part of an array that holds a page as {@link PageCompressor} describes it. */
@SuppressWarnings("ArrayRecordComponent") // equals() is not used.
record StoredPage(byte[] bytes, int start, int length) {
    private static final LZ4SafeDecompressor DECOMPRESSOR =
            LZ4Factory.safeInstance().safeDecompressor();

    /** The suffix of a {@link ColumnBlock}, which is never compressed as a whole. */
    static final int COLUMNAR = -1;

    StoredPage(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    int checksum() {
        return Crc32c.of(bytes, start, length);
    }

    byte[] toBytes() {
        return Arrays.copyOfRange(bytes, start, start + length);
    }

    boolean isColumnar() {
        return BigEndian.getInt(bytes, end()) == COLUMNAR;
    }

    /** Decodes a columnar page. A page that fills its array is not copied. */
    ColumnBlock toColumnBlock() {
        return ColumnBlock.read(length == bytes.length ? bytes : toBytes());
    }

    /** Returns the length of the contents. The checksum must have been verified. */
    int contentLength() {
        int uncompressed = BigEndian.getInt(bytes, end());
        return uncompressed == 0 ? end() - start : uncompressed;
    }

    /** Writes the contents to the start of an array, and returns that array. */
    byte[] decompress(byte[] target) {
        if (BigEndian.getInt(bytes, end()) == 0) {
            System.arraycopy(bytes, start, target, 0, end() - start);
        } else {
            DECOMPRESSOR.decompress(bytes, start, end() - start, target, 0);
        }
        return target;
    }

    /** Returns an array that starts with the contents. An uncompressed page that fills its array is not copied. */
    byte[] decompress() {
        boolean isContents = length == bytes.length && BigEndian.getInt(bytes, end()) == 0;
        return isContents ? bytes : decompress(new byte[contentLength()]);
    }

    private int end() {
        return start + length - PageCompressor.SUFFIX_BYTES;
    }
}

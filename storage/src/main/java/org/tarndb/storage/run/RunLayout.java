package org.tarndb.storage.run;

import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/**
 * The format of a run file. Numbers are big-endian, and sizes are in bytes. The header, index and footer are each a
 * {@link FileSection}.
 *
 * <pre>
 *   header  empty body
 *   blocks  about 32 KiB each:
 *             entry count                              4
 *             for each entry:
 *               prefix shared with the previous key    varint (0 for the first entry)
 *               key suffix length                      varint
 *               value length                           varint
 *               key suffix, value
 *   index     last key of the run: length, bytes       4 + n
 *             for each block:
 *               file offset                            8
 *               length                                 4
 *               CRC32C of the block                    4
 *               first key: length, bytes               4 + n
 *   footer    entry count                              8
 *             block count                              4
 *             index offset                             8
 *             index length                             4
 *             CRC32C of the index                      4
 * </pre>
 */
final class RunLayout {
    static final SectionType HEADER = new SectionType("TARN-RUN", 1, "run header");
    static final SectionType INDEX = new SectionType("TARN-IDX", 1, "run index");
    static final SectionType FOOTER = new SectionType("TARN-END", 1, "run footer");

    static final int HEADER_BYTES = FileSection.OVERHEAD_BYTES;
    static final int FOOTER_BODY_BYTES = 8 + 4 + 8 + 4 + 4;
    static final int FOOTER_BYTES = FOOTER_BODY_BYTES + FileSection.OVERHEAD_BYTES;

    /** The fixed part of an index entry: offset, length, checksum and key length. */
    static final int INDEX_ENTRY_BYTES = 8 + 4 + 4 + 4;

    /** The size at which a block is finished. Its last entry may extend beyond this size. */
    static final int BLOCK_TARGET_BYTES = 32 * 1024;

    static final int BLOCK_HEADER_BYTES = 4;

    private RunLayout() {}

    /** An entry in the block index. */
    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    record BlockHandle(long offset, int length, int checksum, byte[] firstKey) {}
}

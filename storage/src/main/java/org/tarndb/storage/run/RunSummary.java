package org.tarndb.storage.run;

import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * The metadata of a run, which the manifest stores so that opening a database reads no run.
 *
 * @param entries the number of entries, including tombstones
 * @param contentBytes the uncompressed size of the keys and values
 * @param prefixFilter whether the filters contain index keys instead of whole entry keys
 * @param root the last page of the file, whose checksum covers all other checksums
 */
record RunSummary(
        byte[] firstKey,
        byte[] lastKey,
        int entries,
        int tombstones,
        long contentBytes,
        boolean prefixFilter,
        PageHandle root) {
    static RunSummary read(ByteReader in) {
        return new RunSummary(
                in.getBytes(),
                in.getBytes(),
                in.getInt(),
                in.getInt(),
                in.getVarint(),
                in.getBoolean(),
                new PageHandle(in.getInt(), in.getInt(), (int) in.getVarint()));
    }

    void write(ByteWriter out) {
        out.putBytes(firstKey).putBytes(lastKey).putVarint(entries).putVarint(tombstones);
        out.putVarint(contentBytes).putBoolean(prefixFilter);
        out.putVarint(root.offset()).putVarint(root.length()).putVarint(Integer.toUnsignedLong(root.checksum()));
    }
}

package org.tarndb.storage.run;

import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * The metadata of a run, which the manifest stores so that opening a database reads no run.
 *
 * @param entries the number of entries, including tombstones
 * @param contentBytes the uncompressed size of the keys and values
 * @param prefixFilter whether the filters contain index keys instead of whole entry keys
 * @param columnar whether the writer knew the layout of the rows, so that rewriting the run would not convert it
 * @param root the last page of the file, whose checksum covers all other checksums
 */
record RunSummary(
        byte[] firstKey,
        byte[] lastKey,
        int entries,
        int tombstones,
        long contentBytes,
        boolean prefixFilter,
        boolean columnar,
        PageHandle root) {
    private static final int PREFIX_FILTER = 1;
    private static final int COLUMNAR = 2;

    static RunSummary read(ByteReader in) {
        byte[] firstKey = in.getBytes();
        byte[] lastKey = in.getBytes();
        int entries = in.getInt();
        int tombstones = in.getInt();
        long contentBytes = in.getVarint();
        int flags = in.getByte();
        if ((flags & ~(PREFIX_FILTER | COLUMNAR)) != 0) {
            throw in.unsupportedError("run flags " + flags);
        }
        return new RunSummary(
                firstKey,
                lastKey,
                entries,
                tombstones,
                contentBytes,
                (flags & PREFIX_FILTER) != 0,
                (flags & COLUMNAR) != 0,
                new PageHandle(in.getInt(), in.getInt(), (int) in.getVarint()));
    }

    void write(ByteWriter out) {
        out.putBytes(firstKey).putBytes(lastKey).putVarint(entries).putVarint(tombstones);
        out.putVarint(contentBytes).putByte((prefixFilter ? PREFIX_FILTER : 0) | (columnar ? COLUMNAR : 0));
        out.putVarint(root.offset()).putVarint(root.length()).putVarint(Integer.toUnsignedLong(root.checksum()));
    }
}

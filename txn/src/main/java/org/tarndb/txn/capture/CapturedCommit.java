package org.tarndb.txn.capture;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;

/**
 * The entry of one commit in the change log. The commit occupies the positions after {@code start} up to {@code end}.
 *
 * @param totalBytes the cumulative size of the log up to and including this entry
 */
public record CapturedCommit(
        long start, long end, long csn, long commitMicros, long totalBytes, List<Section> sections, Body body) {
    /** The number of passes in which a reader sends the changes, each of which has two positions for every item. */
    public static final int PASSES = 4;

    /**
     * A table whose rows or definition the commit has changed.
     *
     * @param before the hash of the previous {@link StreamedTable}, or 0 if the table was not published
     * @param complete whether the items include every row that the table has after the commit
     * @param reusesName whether another table, or this one, has left a publication under the table's new name
     */
    public record Section(long before, long after, boolean complete, boolean truncated, boolean reusesName) {}

    /**
     * The {@linkplain CapturedItem items}. Each chunk ends with a zero byte.
     *
     * @param data the only chunk, or else the common prefix of the keys of the chunks
     * @param chunks the number of chunks that are stored under keys of their own
     */
    public record Body(long items, int chunks, byte[] data) {
        static final Body EMPTY = new Body(0, 0, new byte[1]);

        byte[] chunkKey(int index) {
            return ByteBuffer.allocate(data.length + Integer.BYTES)
                    .put(data)
                    .putInt(index)
                    .array();
        }
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter().putLong(end).putVarint(end - start).putVarint(csn);
        out.putLong(commitMicros).putVarint(totalBytes).putVarint(sections.size());
        for (Section section : sections) {
            boolean same = section.before == section.after;
            out.putByte((same ? 1 : 0)
                    | (section.complete ? 2 : 0)
                    | (section.truncated ? 4 : 0)
                    | (section.reusesName ? 8 : 0));
            out.putLong(section.before);
            if (!same) {
                out.putLong(section.after);
            }
        }
        return out.putVarint(body.items)
                .putVarint(body.chunks)
                .putBytes(body.data)
                .toBytes();
    }

    static CapturedCommit decode(ByteReader in) {
        long end = in.getLong();
        long start = end - in.getVarint();
        long csn = in.getVarint();
        long micros = in.getLong();
        long totalBytes = in.getVarint();
        List<Section> sections = new ArrayList<>(2);
        for (int i = in.getCount(); i > 0; i--) {
            int flags = in.getByte();
            long before = in.getLong();
            long after = (flags & 1) != 0 ? before : in.getLong();
            sections.add(new Section(before, after, (flags & 2) != 0, (flags & 4) != 0, (flags & 8) != 0));
        }
        return new CapturedCommit(
                start, end, csn, micros, totalBytes, sections, new Body(in.getVarint(), in.getInt(), in.getBytes()));
    }
}

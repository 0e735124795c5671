package org.tarndb.txn.capture;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;

/**
 * The entry of one commit in the change log. The commit occupies the positions after {@code start} up to {@code end}.
 *
 * @param totalBytes the cumulative size of the log up to and including this entry
 * @param operations the {@linkplain Operations#header header} of the commit's operations
 */
@SuppressWarnings("ArrayRecordComponent") // Commits are never compared.
public record CapturedCommit(
        long start,
        long end,
        long csn,
        long commitMicros,
        long totalBytes,
        List<Section> sections,
        byte[] operations,
        StreamRules rules) {
    /**
     * A table whose rows or definition the commit has changed.
     *
     * @param before the hash of the previous {@link StreamedTable}, or 0 if the table was not published
     * @param bulk the changes that the operations do not describe, or null
     */
    public record Section(
            long tableId, long before, long after, @Nullable BulkChange bulk) {}

    /** The size that suffices for all but the operations of a commit with one or two tables. */
    private static final int PREFIX_BYTES = 64;

    // Commit flags.
    private static final int REVISED_RULES = 1;

    // Section flags.
    private static final int SAME = 1;
    private static final int HAS_BULK = 2;

    byte[] encode() {
        ByteWriter out = new ByteWriter(ByteWriter.DEFAULT_PART_BYTES, PREFIX_BYTES)
                .putByte(rules == StreamRules.REVISED ? REVISED_RULES : 0)
                .putLong(end)
                .putVarint(end - start)
                .putVarint(csn);
        out.putLong(commitMicros).putVarint(totalBytes).putVarint(sections.size());
        for (int i = 0; i < sections.size(); i++) {
            Section section = sections.get(i);
            boolean same = section.before == section.after;
            out.putByte((same ? SAME : 0) | (section.bulk != null ? HAS_BULK : 0));
            out.putVarint(section.tableId).putLong(section.before);
            if (!same) {
                out.putLong(section.after);
            }
            if (section.bulk != null) {
                RecordCodec.write(out, BulkChange.class, section.bulk);
            }
        }
        byte[] prefix = out.putVarint(operations.length).toBytes();
        byte[] entry = Arrays.copyOf(prefix, prefix.length + operations.length);
        System.arraycopy(operations, 0, entry, prefix.length, operations.length);
        return entry;
    }

    private static int readFlags(ByteReader in, int known) {
        int flags = in.getByte();
        if ((flags & ~known) != 0) {
            throw in.unsupportedError("flags " + flags + " of a captured commit");
        }
        return flags;
    }

    static CapturedCommit decode(byte[] entry) {
        ByteReader in = ChangeLog.reader(entry);
        StreamRules rules = readFlags(in, REVISED_RULES) != 0 ? StreamRules.REVISED : StreamRules.ORIGINAL;
        long end = in.getLong();
        long start = end - in.getVarint();
        long csn = in.getVarint();
        long micros = in.getLong();
        long totalBytes = in.getVarint();
        List<Section> sections = new ArrayList<>(2);
        for (int i = in.getCount(); i > 0; i--) {
            int flags = readFlags(in, SAME | HAS_BULK);
            long tableId = in.getVarint();
            long before = in.getLong();
            long after = (flags & SAME) != 0 ? before : in.getLong();
            sections.add(new Section(
                    tableId, before, after, (flags & HAS_BULK) != 0 ? RecordCodec.read(in, BulkChange.class) : null));
        }
        return new CapturedCommit(start, end, csn, micros, totalBytes, sections, in.getBytes(), rules);
    }
}

package org.tarndb.txn.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.journal.JournalRecord;

/**
 * The content of a replicated log entry: either a batch of journal records, or a fragment of one large record.
 *
 * @param term the term in which the records were prepared
 * @param previousCsn the CSN of the version on which the first record was prepared
 * @param previousEpoch the epoch in which that version was prepared
 * @param offsetBytes the size of the record's earlier fragments
 * @param complete whether the last record ends in this entry
 */
record LogEntry(long term, long previousCsn, long previousEpoch, long offsetBytes, boolean complete, List<Item> items) {
    private static final int VERSION = 2;
    private static final String SOURCE = "replicated log entry";

    /** A record or fragment with its CSN. */
    record Item(long csn, JournalRecord record) {}

    /** Returns whether an unencrypted entry needs the {@link org.tarndb.txn.recovery.FormatUpgrade}. */
    static boolean isFormer(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == 1;
    }

    long lastCsn() {
        return items.get(items.size() - 1).csn;
    }

    boolean isFragment() {
        return offsetBytes > 0 || !complete;
    }

    /** Returns the entry as every node stores it. Ratis writes its files itself, so encryption happens here. */
    byte[] encode(@Nullable Encryption encryption, UUID clusterId) {
        ByteWriter writer = new ByteWriter().putByte(VERSION).putVarint(term).putVarint(previousCsn);
        writer.putVarint(previousEpoch)
                .putVarint(offsetBytes)
                .putBoolean(complete)
                .putVarint(items.size());
        for (Item item : items) {
            writer.putVarint(item.csn).putVarint(item.record.parts().size());
            item.record.parts().forEach(writer::putBytes);
        }
        return encryption == null ? writer.toBytes() : encryption.seal(context(clusterId), writer.toBytes());
    }

    static LogEntry decode(byte[] bytes, @Nullable Encryption encryption, UUID clusterId) {
        ByteReader reader =
                new ByteReader(encryption == null ? bytes : encryption.open(context(clusterId), bytes), SOURCE);
        reader.requireVersion(VERSION);
        LogEntry entry = new LogEntry(
                reader.getVarint(),
                reader.getVarint(),
                reader.getVarint(),
                reader.getVarint(),
                reader.getBoolean(),
                readItems(reader));
        reader.requireEnd();
        return entry;
    }

    /** Clusters that were founded from copies of one directory have the same keys and epochs. */
    private static String context(UUID clusterId) {
        return SOURCE + " of cluster " + clusterId;
    }

    private static List<Item> readItems(ByteReader reader) {
        List<Item> items = new ArrayList<>();
        for (int i = reader.getCount(); i > 0; i--) {
            long csn = reader.getVarint();
            List<byte[]> parts = new ArrayList<>();
            for (int j = reader.getCount(); j > 0; j--) {
                parts.add(reader.getBytes());
            }
            items.add(new Item(csn, JournalRecord.ofParts(parts)));
        }
        return items;
    }
}

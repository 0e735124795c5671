package org.tarndb.storage.journal;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.SimulatedFileSystem;

/** A started {@link FileJournal} on a simulated file system. */
final class JournalFixture {
    static final Path DIRECTORY = Path.of("/db/journal").toAbsolutePath();
    static final UUID DATABASE = new UUID(17, 42);
    static final JournalFiles LOCATION = new JournalFiles(DIRECTORY, DIRECTORY.resolveSibling("watermark"), DATABASE);
    static final JournalOptions SMALL_SEGMENTS = new JournalOptions(SyncPolicy.SYNC, 400);
    static final JournalOptions ONE_SEGMENT = new JournalOptions(SyncPolicy.SYNC, JournalOptions.DEFAULT_SEGMENT_BYTES);

    /** The result of reading a journal. */
    record ReadResult(Map<Long, byte[]> records, JournalEnd end) {}

    final SimulatedFileSystem files;
    final ReadResult recovered;
    final RecordingListener listener = new RecordingListener();
    final FileJournal journal;

    private JournalFixture(SimulatedFileSystem files, ReadResult recovered, FileJournal journal) {
        this.files = files;
        this.recovered = recovered;
        this.journal = journal;
        journal.start(listener);
    }

    static SimulatedFileSystem newFiles() {
        SimulatedFileSystem files = new SimulatedFileSystem();
        files.createDirectories(DIRECTORY);
        return files;
    }

    static JournalFixture open(SimulatedFileSystem files, long afterCsn, JournalOptions options, long seed) {
        return open(files, afterCsn, options, files.keyedEnv(seed));
    }

    static JournalFixture open(SimulatedFileSystem files, long afterCsn, JournalOptions options, Env env) {
        ReadResult found = read(files, afterCsn);
        return new JournalFixture(files, found, FileJournal.open(env, LOCATION, options, found.end()));
    }

    static JournalFixture open(JournalOptions options) {
        return open(newFiles(), 0, options, 1);
    }

    static ReadResult read(SimulatedFileSystem files, long afterCsn) {
        Map<Long, byte[]> records = new LinkedHashMap<>();
        try (JournalReader reader = JournalReader.open(files.keyedEnv(0).files(), LOCATION, afterCsn)) {
            while (reader.next()) {
                records.put(reader.csn(), bytes(reader.record()));
            }
            return new ReadResult(records, reader.end());
        }
    }

    /** Appends a record, waits for its outcome and returns whether it is durable. */
    boolean append(long csn, byte[] record) throws InterruptedException {
        enqueue(csn, record);
        return listener.awaitDurable(csn);
    }

    /** Appends a record with the default durability without waiting. */
    void enqueue(long csn, byte[] record) {
        enqueue(journal, csn, record);
    }

    static void enqueue(Journal journal, long csn, byte[] record) {
        journal.append(csn, JournalRecord.of(record), Durability.DEFAULT);
    }

    /** Creates a record that is split into the specified number of parts. */
    static JournalRecord split(byte[] record, int parts) {
        List<byte[]> chunks = new ArrayList<>();
        for (int i = 0; i < parts; i++) {
            chunks.add(Arrays.copyOfRange(record, record.length * i / parts, record.length * (i + 1) / parts));
        }
        return JournalRecord.ofParts(chunks);
    }

    /** Concatenates a record's parts. */
    static byte[] bytes(JournalRecord record) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        record.parts().forEach(joined::writeBytes);
        return joined.toByteArray();
    }

    static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}

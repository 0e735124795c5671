package org.tarndb.storage.checkpoint;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.format.FileErrors;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;
import org.tarndb.storage.run.RunSummary;

/**
 * A checkpoint manifest. The file is one {@link FileSection} with this big-endian body (sizes in bytes):
 *
 * <pre>
 *   database ID                       16
 *   checkpoint sequence number         8
 *   CSN                                8
 *   properties: length, bytes          4 + n
 *   catalog: length, bytes             4 + n
 *   run count                          4
 *   for each run:
 *     table ID                         8
 *     index ID, 0 for table rows       8
 *     entry count                      8
 *     file size                        8
 *     CRC32C of the run footer         4
 *     file name: length, ASCII         4 + n
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // equals() is not used.
record Manifest(UUID databaseId, long sequence, long csn, byte[] properties, byte[] catalog, List<RunEntry> runs) {
    static final SectionType SECTION_TYPE = new SectionType("TARN-CKP", 1, "checkpoint manifest");

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(databaseId.getMostSignificantBits());
            out.writeLong(databaseId.getLeastSignificantBits());
            out.writeLong(sequence);
            out.writeLong(csn);
            writeBytes(out, properties);
            writeBytes(out, catalog);
            out.writeInt(runs.size());
            for (RunEntry run : runs) {
                writeRun(out, run);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // Unreachable for an in-memory stream.
        }
        return FileSection.encode(SECTION_TYPE, bytes.toByteArray());
    }

    private static void writeRun(DataOutputStream out, RunEntry run) throws IOException {
        out.writeLong(run.tree().tableId());
        out.writeLong(run.tree().indexId());
        out.writeLong(run.summary().entries());
        out.writeLong(run.summary().sizeBytes());
        out.writeInt(run.summary().fingerprint());
        writeBytes(out, run.fileName().getBytes(US_ASCII));
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Reads a manifest and verifies its checksum. The caller must check the database ID and sequence number. */
    static Manifest read(FileSystem files, Path path) {
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            int length = (int) Math.min(file.size(), Integer.MAX_VALUE - 8);
            ByteBuffer body = FileSection.body(FileSection.read(SECTION_TYPE, path, file, 0, length));
            try {
                return decode(body);
            } catch (BufferUnderflowException e) {
                throw FileErrors.corruptedAt(path, length, "checkpoint manifest is truncated");
            }
        }
    }

    private static Manifest decode(ByteBuffer body) {
        UUID databaseId = new UUID(body.getLong(), body.getLong());
        long sequence = body.getLong();
        long csn = body.getLong();
        byte[] properties = readBytes(body);
        byte[] catalog = readBytes(body);
        int count = body.getInt();
        List<RunEntry> runs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            TreeRef tree = new TreeRef(body.getLong(), body.getLong());
            RunSummary summary = new RunSummary(body.getLong(), body.getLong(), body.getInt());
            runs.add(new RunEntry(tree, new String(readBytes(body), US_ASCII), summary));
        }
        return new Manifest(databaseId, sequence, csn, properties, catalog, List.copyOf(runs));
    }

    private static byte[] readBytes(ByteBuffer body) {
        int length = body.getInt();
        if (length < 0 || length > body.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        body.get(bytes);
        return bytes;
    }

    /** The run file that stores one tree. */
    record RunEntry(TreeRef tree, String fileName, RunSummary summary) {}
}

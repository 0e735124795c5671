package org.tarndb.snapshots.publication;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/**
 * The file that persists the last published snapshot of each location.
 *
 * <p>The file is kept in the database directory so that it is copied and restored together with the data. A CSN stored
 * elsewhere would be ambiguous, because a restored database reuses CSNs. See docs/internals/file-format.md for the
 * format.
 */
final class PublicationStateFile {
    /** The fact that a table snapshot contains the rows that the table had at {@code csn}. */
    record Entry(String location, long tableId, long csn, long snapshotId) {}

    private static final SectionType SECTION_TYPE = new SectionType("TARN-PUB", 1, "publication state");

    private final FileSystem files;
    private final Path directory;
    private final Path path;

    PublicationStateFile(FileSystem files, Path path) {
        this.files = files;
        this.directory = Objects.requireNonNull(path.getParent());
        this.path = path;
    }

    /**
     * Reads the entries. If the file is corrupted or refers to a commit that was lost in a crash, durably deletes the
     * file and returns an empty list, because new commits will reuse the lost CSNs.
     *
     * @param csn the highest recovered CSN
     */
    List<Entry> readUpTo(long csn) {
        if (!files.exists(path)) {
            return List.of();
        }
        List<Entry> entries = new ArrayList<>();
        try {
            read(entries);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.FILE_CORRUPTED && e.code() != ErrorCode.FILE_FORMAT_UNKNOWN) {
                throw e;
            }
            entries.clear(); // the next run falls back to comparing the published files
        }
        if (entries.isEmpty() || entries.stream().anyMatch(entry -> entry.csn() > csn)) {
            files.delete(path);
            files.syncDirectory(directory);
            return List.of();
        }
        return entries;
    }

    private void read(List<Entry> entries) {
        try (FileHandle file = files.open(path, OpenMode.READ)) {
            int length = (int) Math.min(file.size(), Integer.MAX_VALUE - 8);
            byte[] body = new byte[Math.max(0, length - FileSection.OVERHEAD_BYTES)];
            FileSection.body(FileSection.read(SECTION_TYPE, path, file, 0, length))
                    .get(body);
            ByteReader reader = new ByteReader(body, path.toString());
            for (int i = reader.getCount(); i > 0; i--) {
                entries.add(new Entry(reader.getString(), reader.getVarint(), reader.getVarint(), reader.getVarint()));
            }
            reader.requireEnd();
        }
    }

    /**
     * Replaces the entries without syncing. A power failure may leave a stale or corrupted file, which only costs a
     * comparison with the published files.
     */
    void write(List<Entry> entries) {
        ByteWriter writer = new ByteWriter();
        writer.putVarint(entries.size());
        for (Entry entry : entries) {
            writer.putString(entry.location())
                    .putVarint(entry.tableId())
                    .putVarint(entry.csn())
                    .putVarint(entry.snapshotId());
        }
        byte[] section = FileSection.encode(SECTION_TYPE, writer.toBytes());
        Path temporary = directory.resolve(path.getFileName() + ".tmp");
        if (files.exists(temporary)) {
            files.delete(temporary);
        }
        try (FileHandle file = files.open(temporary, OpenMode.CREATE)) {
            file.write(0, section, 0, section.length);
        }
        files.rename(temporary, path);
    }
}

package org.tarndb.storage.checkpoint;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.FileSection;
import org.tarndb.storage.format.SectionType;

/** The lineage of a database directory, which it records in a file. Thread-safe. */
public final class DirectoryLineage implements Lineage {
    private static final String FILE_NAME = "tarn.lineage";
    private static final SectionType SECTION_TYPE = new SectionType("TARN-LIN", 1, "lineage");
    private static final int MAX_BYTES = 1 << 20;

    private final Env env;
    private final Path directory;

    /** The random ID of each open that has issued stamps, by the number of its last one. Null until it is read. */
    @GuardedBy("this")
    private @Nullable NavigableMap<Long, Long> opens;

    @GuardedBy("this")
    private long openId = NO_ISSUER;

    /** Creates the lineage of a locked directory, without reading it. */
    public DirectoryLineage(Env env, Path directory) {
        this.env = env;
        this.directory = directory;
    }

    /** Returns the random ID of each open that has issued stamps, by the number of its last one. */
    public synchronized NavigableMap<Long, Long> issuers() {
        return new TreeMap<>(opens());
    }

    @Override
    public synchronized boolean hasIssued(String stamp) {
        if (stamp.isEmpty()) {
            return true;
        }
        long number = Lineage.numberOf(stamp);
        Map.Entry<Long, Long> open = opens().ceilingEntry(number);
        return open != null && stamp.equals(format(number, open.getValue()));
    }

    @Override
    public synchronized boolean isOfFamily(String stamp) {
        return Lineage.sharesFamily(
                stamp, opens().isEmpty() ? NO_ISSUER : opens().lastEntry().getValue());
    }

    /** Durably issues a stamp. On a full disk, repeats the latest one, so that a backup is still possible. */
    @Override
    public synchronized String issue() {
        NavigableMap<Long, Long> known = opens();
        Map.Entry<Long, Long> last = known.lastEntry();
        NavigableMap<Long, Long> next = new TreeMap<>(known);
        if (openId == NO_ISSUER) {
            openId = Lineage.nextId(
                    last == null ? NO_ISSUER : last.getValue(), env.entropy().nextLong());
        }
        next.values().remove(openId);
        long number = last == null ? 1 : last.getKey() + 1;
        next.put(number, openId);
        if (next.size() > MAX_ISSUERS) {
            next.pollFirstEntry();
        }
        try {
            write(next);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.DISK_FULL) {
                throw e;
            }
            return last == null ? "" : format(last.getKey(), last.getValue());
        }
        opens = next;
        return format(number, openId);
    }

    private static String format(long number, long openId) {
        return number + "-" + Long.toHexString(openId);
    }

    private List<String> fingerprints() {
        return env.files().fingerprints(directory.resolve(DatabaseIdentity.FILE_NAME));
    }

    private void write(Map<Long, Long> content) {
        List<String> fingerprints = fingerprints();
        ByteWriter out = new ByteWriter().putVarint(fingerprints.size());
        fingerprints.forEach(out::putString);
        out.putVarint(content.size());
        content.forEach((number, id) -> out.putVarint(number).putLong(id));
        DatabaseFiles.writeAtomically(
                env.files(), directory, FILE_NAME, FileSection.encode(SECTION_TYPE, out.toBytes()));
    }

    private synchronized NavigableMap<Long, Long> opens() {
        if (opens == null) {
            try {
                opens = read();
            } catch (TarnException e) {
                if (e.code() != ErrorCode.FILE_CORRUPTED) {
                    throw e;
                }
                opens = new TreeMap<>(); // The directory then counts as a copy.
            }
        }
        return opens;
    }

    private NavigableMap<Long, Long> read() {
        Path path = directory.resolve(FILE_NAME);
        NavigableMap<Long, Long> content = new TreeMap<>();
        if (!env.files().exists(path)) {
            return content;
        }
        byte[] section;
        try (FileHandle file = env.files().open(path, OpenMode.READ)) {
            section = new byte[(int) Math.min(file.size(), MAX_BYTES)];
            file.read(0, section, 0, section.length);
        }
        ByteReader in = new ByteReader(FileSection.decode(SECTION_TYPE, path, section), path.toString());
        Set<String> recorded = new HashSet<>();
        for (int i = in.getCount(); i > 0; i--) {
            recorded.add(in.getString());
        }
        if (recorded.isEmpty() || !Collections.disjoint(recorded, fingerprints())) {
            for (int i = in.getCount(); i > 0; i--) {
                content.put(in.getVarint(), in.getLong());
            }
        }
        return content;
    }
}

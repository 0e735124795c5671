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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

/**
 * The record that distinguishes a database directory from its copies, which have the same ID and can have the same path.
 *
 * <p>A database leaves a new <em>stamp</em> with each write to a backup repository or a published table, and writes
 * there only if it has issued the previous one. A copy of the files has issued none. A clone of the whole volume has
 * issued only those from before the cloning. Thread-safe.
 */
public final class Lineage {
    /** The lineage of a database without a directory of its own. Its stamps are empty, and it accepts all others. */
    public static final Lineage NONE = new Lineage(null);

    private static final String FILE_NAME = "tarn.lineage";
    private static final SectionType SECTION_TYPE = new SectionType("TARN-LIN", 1, "lineage");
    private static final Pattern STAMP = Pattern.compile("(\\d{1,18})-(\\p{XDigit}{1,16})");
    private static final int MAX_OPENS = 1000;
    private static final int MAX_BYTES = 1 << 20;

    /** The random ID of the opens that are too old to be remembered. */
    private static final long FORGOTTEN = 0;

    private record Home(Env env, Path directory) {}

    private final @Nullable Home home;

    /** The random ID of each open that has issued stamps, by the number of its last one. Null until it is read. */
    @GuardedBy("this")
    private @Nullable NavigableMap<Long, Long> opens;

    @GuardedBy("this")
    private long openId = FORGOTTEN;

    /** Creates the lineage of a locked directory, without reading it. */
    public Lineage(Env env, Path directory) {
        this(new Home(env, directory));
    }

    private Lineage(@Nullable Home home) {
        this.home = home;
    }

    /** Returns the position of a stamp among those of its database, or 0 if it is empty or invalid. */
    public static long numberOf(String stamp) {
        Matcher parts = STAMP.matcher(stamp);
        return parts.matches() ? Long.parseLong(parts.group(1)) : 0;
    }

    /** Returns whether a stamp is empty or was issued by this directory. */
    public synchronized boolean hasIssued(String stamp) {
        if (home == null || stamp.isEmpty()) {
            return true;
        }
        long number = numberOf(stamp);
        Map.Entry<Long, Long> open = opens(home).ceilingEntry(number);
        return open != null && (open.getValue() == FORGOTTEN || stamp.equals(format(number, open.getValue())));
    }

    /** Durably issues a stamp. On a full disk, repeats the latest one, so that a backup is still possible. */
    public synchronized String issue() {
        if (home == null) {
            return "";
        }
        NavigableMap<Long, Long> known = opens(home);
        Map.Entry<Long, Long> last = known.lastEntry();
        NavigableMap<Long, Long> next = new TreeMap<>(known);
        if (openId == FORGOTTEN) {
            openId = home.env.entropy().nextLong() | 1;
        }
        next.values().remove(openId);
        long number = last == null ? 1 : last.getKey() + 1;
        next.put(number, openId);
        if (next.size() > MAX_OPENS) {
            next.pollFirstEntry();
            next.put(next.firstKey(), FORGOTTEN);
        }
        try {
            write(home, next);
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

    private static List<String> fingerprints(Home home) {
        return home.env.files().fingerprints(home.directory.resolve(DatabaseIdentity.FILE_NAME));
    }

    private static void write(Home home, Map<Long, Long> content) {
        List<String> fingerprints = fingerprints(home);
        ByteWriter out = new ByteWriter().putVarint(fingerprints.size());
        fingerprints.forEach(out::putString);
        out.putVarint(content.size());
        content.forEach((number, id) -> out.putVarint(number).putLong(id));
        DatabaseFiles.writeAtomically(
                home.env.files(), home.directory, FILE_NAME, FileSection.encode(SECTION_TYPE, out.toBytes()));
    }

    private synchronized NavigableMap<Long, Long> opens(Home home) {
        if (opens == null) {
            try {
                opens = read(home);
            } catch (TarnException e) {
                if (e.code() != ErrorCode.FILE_CORRUPTED) {
                    throw e;
                }
                opens = new TreeMap<>(); // The directory then counts as a copy.
            }
        }
        return opens;
    }

    private static NavigableMap<Long, Long> read(Home home) {
        Path path = home.directory.resolve(FILE_NAME);
        NavigableMap<Long, Long> content = new TreeMap<>();
        if (!home.env.files().exists(path)) {
            return content;
        }
        byte[] section;
        try (FileHandle file = home.env.files().open(path, OpenMode.READ)) {
            section = new byte[(int) Math.min(file.size(), MAX_BYTES)];
            file.read(0, section, 0, section.length);
        }
        ByteReader in = new ByteReader(FileSection.decode(SECTION_TYPE, path, section), path.toString());
        Set<String> recorded = new HashSet<>();
        for (int i = in.getCount(); i > 0; i--) {
            recorded.add(in.getString());
        }
        if (recorded.isEmpty() || !Collections.disjoint(recorded, fingerprints(home))) {
            for (int i = in.getCount(); i > 0; i--) {
                content.put(in.getVarint(), in.getLong());
            }
        }
        return content;
    }
}

package org.tarndb.snapshots.manifeststore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.tarndb.snapshots.manifest.ExternalManifestStore;
import org.tarndb.snapshots.manifest.ManifestClaim;
import org.tarndb.snapshots.manifest.ManifestRow;
import org.tarndb.snapshots.manifest.Sha256;
import org.tarndb.snapshots.objectstore.LocalObjectStore;
import org.tarndb.snapshots.objectstore.NotWrittenException;
import org.tarndb.snapshots.objectstore.ObjectInfo;
import org.tarndb.snapshots.objectstore.ObjectNotFoundException;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.env.FileLease;
import org.tarndb.storage.env.Signal;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A manifest store for processes on one machine, with one file per row at {@code <hash of base>/<version>}.
 *
 * <p>Writers hold an operating system lock, which is released if the process dies. Rows are additionally created
 * atomically with hard links. A multi-row claim commits by writing all rows to the {@code intent} file; if the writer
 * then crashes, the next writer applies them. Readers do not lock. They read the intent file before the row files, so
 * they cannot miss a row that moves between the two.
 */
public final class DirectoryManifestStore implements ExternalManifestStore {
    private static final String INTENT = "intent";
    private static final int VERSION_DIGITS = 20;

    private final LocalObjectStore files;
    private final DirectoryLock lock;

    /** Opens a store. The directory is created on the first write. */
    public DirectoryManifestStore(Env env, Path directory) {
        Path absolute = directory.toAbsolutePath().normalize();
        this.files = new LocalObjectStore(env, absolute);
        this.lock = new DirectoryLock(env, absolute);
    }

    @Override
    public Optional<ManifestRow> get(String base, long version) throws IOException {
        List<ManifestRow> intentRows = intentRows();
        Optional<ManifestRow> row = read(base, version);
        return row.isPresent()
                ? row
                : intentRows.stream()
                        .filter(r -> r.base().equals(base) && r.version() == version)
                        .findFirst();
    }

    @Override
    public Optional<ManifestRow> getLatestVersion(String base) throws IOException {
        while (true) {
            NavigableMap<Long, ManifestRow> intentRows = intentRows(base);
            long latest = 0;
            for (long version : versions(base)) {
                latest = Math.max(latest, version); // detached versions are negative
            }
            for (long version : intentRows.keySet()) {
                latest = Math.max(latest, version);
            }
            if (latest == 0) {
                return Optional.empty();
            }
            Optional<ManifestRow> intentRow = Optional.ofNullable(intentRows.get(latest));
            Optional<ManifestRow> row = read(base, latest).or(() -> intentRow);
            if (row.isPresent()) {
                return row;
            } // deleted concurrently; retry
        }
    }

    @Override
    public List<ManifestRow> list(String base) throws IOException {
        NavigableMap<Long, ManifestRow> rows = intentRows(base);
        for (long version : versions(base)) {
            read(base, version).ifPresent(row -> rows.put(row.version(), row));
        }
        return List.copyOf(rows.values());
    }

    @Override
    public boolean putIfNotExists(List<ManifestClaim> claims) throws IOException {
        return lock.withLock(() -> {
            applyIntent();
            for (ManifestClaim claim : claims) {
                if (!meetsPreconditions(claim)) {
                    return false;
                }
            }
            List<ManifestRow> rows = claims.stream().map(ManifestClaim::row).toList();
            if (rows.size() > 1) {
                files.put(INTENT, RowCodec.encode(rows));
                applyCommittedIntent();
                return true;
            }
            return create(rows.get(0));
        });
    }

    private boolean meetsPreconditions(ManifestClaim claim) throws IOException {
        ManifestRow row = claim.row();
        if (get(row.base(), row.version()).isPresent()) {
            return false;
        }
        if (!claim.followsLatest()) {
            return true;
        }
        Optional<ManifestRow> latest = getLatestVersion(row.base());
        String expected = claim.predecessorSha256();
        String found = latest.map(ManifestRow::sha256).orElse(null);
        return latest.map(ManifestRow::version).orElse(0L) == row.version() - 1
                && (expected == null || found == null || expected.equals(found));
    }

    private boolean create(ManifestRow row) throws IOException {
        return files.putIfAbsent(key(row.base(), row.version()), RowCodec.encode(List.of(row)))
                .isPresent();
    }

    /**
     * Applies an intent that was just written. The claim is committed, so a failure must not be reported as "not
     * written".
     */
    private void applyCommittedIntent() throws IOException {
        try {
            applyIntent();
        } catch (NotWrittenException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Creates the row files listed in the intent file and deletes it. Requires the lock. */
    private void applyIntent() throws IOException {
        List<ManifestRow> intentRows = intentRows();
        for (ManifestRow row : intentRows) {
            create(row);
        }
        if (!intentRows.isEmpty()) {
            files.delete(INTENT);
        }
    }

    @Override
    public boolean putIfExists(ManifestRow row, String expectedPath) throws IOException {
        return lock.withLock(() -> {
            applyIntent();
            Optional<ManifestRow> before = read(row.base(), row.version());
            if (before.isEmpty() || !before.get().path().equals(expectedPath)) {
                return false;
            }
            files.put(key(row.base(), row.version()), RowCodec.encode(List.of(row)));
            return true;
        });
    }

    @Override
    public void delete(String base, long version, String path) throws IOException {
        lock.withLock(() -> {
            applyIntent();
            Optional<ManifestRow> row = read(base, version);
            if (row.isPresent() && row.get().path().equals(path)) {
                files.delete(key(base, version));
            }
            return true;
        });
    }

    /** Deletes the rows in ascending order so that an older version never appears to be the latest. */
    @Override
    public void delete(String base) throws IOException {
        lock.withLock(() -> {
            applyIntent();
            List<Long> versions = new ArrayList<>(versions(base));
            versions.sort(Comparator.naturalOrder());
            for (long version : versions) {
                files.delete(key(base, version));
            }
            return true;
        });
    }

    @Override
    public int maxTables() {
        return Integer.MAX_VALUE;
    }

    @Override
    public void close() {}

    private Optional<ManifestRow> read(String base, long version) throws IOException {
        String key = key(base, version);
        byte[] bytes;
        try {
            bytes = files.get(key);
        } catch (ObjectNotFoundException e) {
            return Optional.empty();
        }
        List<ManifestRow> rows = RowCodec.decode(bytes, key);
        if (rows.size() != 1 || !rows.get(0).base().equals(base) || rows.get(0).version() != version) {
            throw new IOException(files.uriOf(key) + " is not the row of version " + version + " of " + base);
        }
        return Optional.of(rows.get(0));
    }

    private List<ManifestRow> intentRows() throws IOException {
        try {
            return RowCodec.decode(files.get(INTENT), INTENT);
        } catch (ObjectNotFoundException e) {
            return List.of();
        }
    }

    private NavigableMap<Long, ManifestRow> intentRows(String base) throws IOException {
        NavigableMap<Long, ManifestRow> rows = new TreeMap<>(Long::compareUnsigned);
        for (ManifestRow row : intentRows()) {
            if (row.base().equals(base)) {
                rows.put(row.version(), row);
            }
        }
        return rows;
    }

    private List<Long> versions(String base) throws IOException {
        List<Long> versions = new ArrayList<>();
        String directory = directory(base);
        for (ObjectInfo file : files.list(directory)) {
            versions.add(Long.parseUnsignedLong(file.key().substring(directory.length())));
        }
        return versions;
    }

    private static String key(String base, long version) {
        String digits = Long.toUnsignedString(version);
        return directory(base) + "0".repeat(VERSION_DIGITS - digits.length()) + digits;
    }

    private static String directory(String base) {
        return Sha256.of(base) + "/";
    }

    /** An exclusive lock across threads and processes. Waiters poll with exponential backoff. */
    private static final class DirectoryLock {
        private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
        private static final long FIRST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
        private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

        private final Env env;
        private final Path directory;

        @FunctionalInterface
        interface Action<T> {
            T run() throws IOException;
        }

        DirectoryLock(Env env, Path directory) {
            this.env = env;
            this.directory = directory;
        }

        /**
         * Runs an action while holding the lock.
         *
         * @throws NotWrittenException if the lock cannot be acquired, or if the action throws it
         */
        <T> T withLock(Action<T> action) throws IOException {
            try (FileLease lease = acquire()) {
                return action.run();
            } catch (TarnException e) {
                throw new IOException(e.getMessage(), e);
            }
        }

        private FileLease acquire() throws NotWrittenException {
            try {
                env.files().createSharedDirectories(directory);
                return await();
            } catch (TarnException e) {
                throw new NotWrittenException(String.valueOf(e.getMessage()), e);
            }
        }

        private FileLease await() throws NotWrittenException {
            long deadlineNanos = env.clock().deadlineAfter(TIMEOUT_NANOS);
            long pauseNanos = FIRST_PAUSE_NANOS;
            while (true) {
                try {
                    return env.files().lock(directory.resolve("lock"), "manifest store writer");
                } catch (TarnException e) {
                    if (e.code() != ErrorCode.DATABASE_IN_USE) {
                        throw e;
                    }
                    if (env.clock().nanoTime() - deadlineNanos >= 0) {
                        throw new NotWrittenException(
                                "could not lock manifest store \"" + directory + "\" within "
                                        + TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS) + " s",
                                e);
                    }
                }
                env.waits().awaitUninterruptibly(new Signal(), env.clock().deadlineAfter(pauseNanos));
                pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
            }
        }
    }

    /** The text format of row files: a header line followed by five lines per row. */
    private static final class RowCodec {
        private static final String HEADER = "tarn-manifest-rows 1";
        private static final int LINES = 5;

        private RowCodec() {}

        static byte[] encode(List<ManifestRow> rows) {
            StringBuilder text = new StringBuilder(HEADER).append('\n');
            for (ManifestRow row : rows) {
                String sha256 = row.sha256();
                text.append(line(row.base()))
                        .append(Long.toUnsignedString(row.version()))
                        .append('\n')
                        .append(line(row.path()))
                        .append(row.sizeBytes())
                        .append('\n')
                        .append(sha256 == null ? "\n" : line(sha256));
            }
            return text.toString().getBytes(UTF_8);
        }

        private static String line(String value) {
            if (value.indexOf('\n') >= 0) {
                throw new IllegalArgumentException("location or path contains a line break: " + value);
            }
            return value + "\n";
        }

        /** Parses a row file. {@code name} is used in error messages. */
        static List<ManifestRow> decode(byte[] bytes, String name) throws IOException {
            String[] lines = new String(bytes, UTF_8).split("\n", -1); // the last element is empty
            if (!lines[0].equals(HEADER) || lines.length % LINES != 2) {
                throw new IOException(name + " is not a valid manifest row file");
            }
            List<ManifestRow> rows = new ArrayList<>();
            try {
                for (int i = 1; i < lines.length - 1; i += LINES) {
                    rows.add(new ManifestRow(
                            lines[i],
                            Long.parseUnsignedLong(lines[i + 1]),
                            lines[i + 2],
                            Long.parseLong(lines[i + 3]),
                            lines[i + 4].isEmpty() ? null : lines[i + 4]));
                }
            } catch (NumberFormatException e) {
                throw new IOException(name + " is not a valid manifest row file: " + e.getMessage(), e);
            }
            return rows;
        }
    }
}

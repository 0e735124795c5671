package org.tarndb.storage.env;

import static org.tarndb.storage.env.Encryption.ID_BYTES;
import static org.tarndb.storage.env.Encryption.OVERHEAD_BYTES;
import static org.tarndb.storage.env.Encryption.PAGE_BYTES;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A file system that stores each page of a file as the file's random ID and a sealed message, whose context is the page
 * number. Reading a page that has been changed, moved or taken from another file throws FILE_CORRUPTED.
 *
 * <p>The contract differs in three points. A write replaces whole pages, so a crash can destroy forced bytes that share
 * a page with unforced ones. A write cannot start beyond the end of the file. {@link #status} reports the stored size.
 */
final class EncryptedFileSystem implements FileSystem {
    private static final int STORED_PAGE_BYTES = PAGE_BYTES + OVERHEAD_BYTES;
    /** The number of pages in one call of the underlying file. */
    private static final int BATCH_PAGES = 17;

    private static final int MAX_IDLE_BUFFERS = 4;

    private final FileSystem files;
    private final Encryption encryption;

    /** Arrays for the content of one page, followed by a batch of stored pages. Idle handles hold none. */
    private final Queue<byte[]> buffers = new ConcurrentLinkedQueue<>();

    EncryptedFileSystem(FileSystem files, Encryption encryption) {
        this.files = files;
        this.encryption = encryption;
    }

    @Override
    public Encryption encryption() {
        return encryption;
    }

    @Override
    public FileSystem plain() {
        return files;
    }

    @Override
    public FileHandle open(Path file, OpenMode mode) {
        return new EncryptedFile(file, files.open(file, mode));
    }

    @Override
    public boolean exists(Path path) {
        return files.exists(path);
    }

    @Override
    public boolean isDirectory(Path path) {
        return files.isDirectory(path);
    }

    @Override
    public long usableBytes(Path directory) {
        return files.usableBytes(directory);
    }

    @Override
    public Optional<FileStatus> status(Path path) {
        return files.status(path);
    }

    @Override
    public List<String> fingerprints(Path file) {
        return files.fingerprints(file);
    }

    @Override
    public List<Path> list(Path directory) {
        return files.list(directory);
    }

    @Override
    public void createDirectories(Path directory) {
        files.createDirectories(directory);
    }

    @Override
    public void createPrivateDirectory(Path directory) {
        files.createPrivateDirectory(directory);
    }

    @Override
    public void deleteDirectory(Path directory) {
        files.deleteDirectory(directory);
    }

    @Override
    public void rename(Path from, Path to) {
        files.rename(from, to);
    }

    @Override
    public boolean link(Path file, Path name) {
        return files.link(file, name);
    }

    @Override
    public void delete(Path file) {
        files.delete(file);
    }

    @Override
    public boolean canDeleteOpenFiles() {
        return files.canDeleteOpenFiles();
    }

    @Override
    public void syncDirectory(Path directory) {
        files.syncDirectory(directory);
    }

    @Override
    public void createSharedDirectories(Path directory) {
        files.createSharedDirectories(directory);
    }

    @Override
    public void makeEntriesPrivate(Path directory) {
        files.makeEntriesPrivate(directory);
    }

    @Override
    public FileLease lockDirectory(Path lockFile, Path ownerFile, String owner) {
        return files.lockDirectory(lockFile, ownerFile, owner);
    }

    @Override
    public void requireLock(Path path) {
        files.requireLock(path);
    }

    @Override
    public FileLease lock(Path lockFile, String owner) {
        return files.lock(lockFile, owner);
    }

    private byte[] takeBuffer() {
        byte[] idle = buffers.poll();
        return idle != null ? idle : new byte[PAGE_BYTES + BATCH_PAGES * STORED_PAGE_BYTES];
    }

    private void release(byte[] buffer) {
        if (buffers.size() < MAX_IDLE_BUFFERS) {
            buffers.add(buffer);
        }
    }

    /** An open file. The monitor guards all mutable fields. */
    private final class EncryptedFile implements FileHandle {
        private final Path path;
        private final FileHandle file;
        private final ByteBuffer context = ByteBuffer.allocate(Long.BYTES);

        /** The ID in the first authentic page, which all pages must have. */
        private byte[] id = {};

        private @Nullable Sealer sealer;

        /** The content size after a successful write, or -1. It saves the next write a system call. */
        private long writtenSize = -1;

        EncryptedFile(Path path, FileHandle file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public synchronized int read(long position, byte[] target, int offset, int length) {
            identify(position / PAGE_BYTES);
            return readPages(position, target, offset, length);
        }

        /** Looks for the ID in the leading pages. Damage to them must not make the later ones unreadable. */
        private void identify(long pages) {
            for (long page = 0; sealer == null && page < pages; page++) {
                try {
                    if (readPages(page * PAGE_BYTES, new byte[1], 0, 1) == 0) {
                        return;
                    }
                } catch (TarnException e) {
                    if (e.code() != ErrorCode.FILE_CORRUPTED && e.code() != ErrorCode.IO_ERROR) {
                        throw e;
                    }
                }
            }
        }

        private int readPages(long position, byte[] target, int offset, int length) {
            byte[] buffer = takeBuffer();
            long lastPage = (position + length - 1) / PAGE_BYTES;
            int done = 0;
            for (boolean more = true; more && done < length; ) {
                long page = (position + done) / PAGE_BYTES;
                int wanted = (int) Math.min(BATCH_PAGES, lastPage + 1 - page) * STORED_PAGE_BYTES;
                int end = PAGE_BYTES + file.read(page * STORED_PAGE_BYTES, buffer, PAGE_BYTES, wanted);
                for (int start = PAGE_BYTES; start < end; start += STORED_PAGE_BYTES, page++) {
                    int stored = Math.min(STORED_PAGE_BYTES, end - start);
                    int skipped = (int) (position + done - page * PAGE_BYTES);
                    int count = Math.max(0, Math.min(length - done, stored - OVERHEAD_BYTES - skipped));
                    if (count == PAGE_BYTES) {
                        openPage(page, buffer, start, stored, target, offset + done);
                    } else {
                        openPage(page, buffer, start, stored, buffer, 0);
                        System.arraycopy(buffer, skipped, target, offset + done, count);
                    }
                    done += count;
                }
                more = end == PAGE_BYTES + wanted;
            }
            release(buffer);
            return done;
        }

        private void openPage(long page, byte[] buffer, int start, int stored, byte[] target, int to) {
            Sealer opener = sealer;
            if (opener == null) {
                id = Arrays.copyOfRange(buffer, start, start + ID_BYTES);
                opener = encryption.sealer("file", id);
            }
            if (!Arrays.equals(buffer, start, start + ID_BYTES, id, 0, ID_BYTES)
                    || !opener.open(contextOf(page), buffer, start + ID_BYTES, stored - ID_BYTES, target, to)) {
                throw Encryption.notAuthentic(
                        "file \"" + path + "\" is corrupted at offset " + page * STORED_PAGE_BYTES);
            }
            sealer = opener;
        }

        private byte[] contextOf(long page) {
            return context.putLong(0, page).array();
        }

        @Override
        public synchronized void write(long position, byte[] source, int offset, int length) {
            long oldSize = size();
            if (position > oldSize) {
                throw TarnException.internal("write to \"" + path + "\" would leave a gap");
            }
            identify((oldSize + PAGE_BYTES - 1) / PAGE_BYTES);
            if (sealer == null) {
                id = encryption.entropy.nextBytes(ID_BYTES);
                sealer = encryption.sealer("file", id);
            }
            writtenSize = -1;
            byte[] buffer = takeBuffer();
            long end = position + length;
            for (long page = position / PAGE_BYTES; length > 0 && page * PAGE_BYTES < end; ) {
                long firstPage = page;
                int filled = 0;
                for (; page < firstPage + BATCH_PAGES && page * PAGE_BYTES < end; page++) {
                    long start = page * PAGE_BYTES;
                    int pageBytes = (int) Math.min(PAGE_BYTES, Math.max(end, oldSize) - start);
                    int kept = (int) Math.max(0, position - start);
                    int count = (int) Math.min(pageBytes, end - start) - kept;
                    int from = offset + (int) (start + kept - position);
                    if (count == pageBytes) {
                        filled = sealPage(page, source, from, pageBytes, buffer, filled);
                    } else {
                        byte[] merged = new byte[pageBytes];
                        readPages(start, merged, 0, pageBytes);
                        System.arraycopy(source, from, merged, kept, count);
                        filled = sealPage(page, merged, 0, pageBytes, buffer, filled);
                    }
                }
                file.write(firstPage * STORED_PAGE_BYTES, buffer, 0, filled);
            }
            release(buffer);
            writtenSize = Math.max(end, oldSize);
        }

        private int sealPage(long page, byte[] content, int from, int length, byte[] buffer, int to) {
            System.arraycopy(id, 0, buffer, to, ID_BYTES);
            return Objects.requireNonNull(sealer).seal(contextOf(page), content, from, length, buffer, to + ID_BYTES);
        }

        @Override
        public synchronized long size() {
            if (writtenSize >= 0) {
                return writtenSize;
            }
            long stored = file.size();
            return stored / STORED_PAGE_BYTES * PAGE_BYTES + Math.max(0, stored % STORED_PAGE_BYTES - OVERHEAD_BYTES);
        }

        @Override
        public synchronized void truncate(long size) {
            if (size < size()) {
                byte[] tail = new byte[(int) (size % PAGE_BYTES)];
                read(size - tail.length, tail, 0, tail.length);
                writtenSize = -1;
                file.truncate(size / PAGE_BYTES * STORED_PAGE_BYTES);
                write(size - tail.length, tail, 0, tail.length);
            }
        }

        @Override
        public void force() {
            file.force();
        }

        @Override
        public void close() {
            file.close();
        }
    }
}

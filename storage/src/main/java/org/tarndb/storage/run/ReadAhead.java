package org.tarndb.storage.run;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.Encryption;
import org.tarndb.storage.error.TarnException;

/**
 * The buffers of a scan, which save it most of its system calls and allocations once it has read several adjacent
 * pages. Not thread-safe.
 */
final class ReadAhead {
    private static final int BUFFER_BYTES = 32 << 10;
    private static final int MIN_STREAK = 4;

    private @Nullable RunFile file;
    private byte[] buffer = Run.NO_VALUE;
    private byte[] page = Run.NO_VALUE;
    private int bufferOffset;
    private int bufferEnd;
    private int nextOffset;
    private int streak;

    /** Returns a stored page that is valid until the next call, or null if the caller must read it. */
    @Nullable
    StoredPage read(Run run, PageHandle handle) {
        streak = handle.offset() == nextOffset ? streak + 1 : 0;
        nextOffset = handle.offset() + handle.length();
        if (file != run.file || handle.offset() < bufferOffset || nextOffset > bufferEnd) {
            if (streak < MIN_STREAK || handle.length() > BUFFER_BYTES / 2) {
                return null;
            }
            buffer = buffer.length == 0 ? new byte[BUFFER_BYTES] : buffer;
            // Consecutive reads meet at a boundary of the file system's pages, so that none is decrypted twice.
            int kept =
                    file == run.file && handle.offset() >= bufferOffset ? Math.max(0, bufferEnd - handle.offset()) : 0;
            System.arraycopy(buffer, bufferEnd - bufferOffset - kept, buffer, 0, kept);
            file = null;
            bufferOffset = handle.offset();
            bufferEnd = (int) Math.min(((long) bufferOffset + BUFFER_BYTES) & -Encryption.PAGE_BYTES, run.sizeBytes());
            try {
                run.directory.read(run.file, bufferOffset + kept, buffer, kept, bufferEnd - bufferOffset - kept);
            } catch (TarnException e) {
                streak = 0;
                return null; // Damage to a later page must not fail this one.
            }
            file = run.file;
        }
        return new StoredPage(buffer, handle.offset() - bufferOffset, handle.length());
    }

    /** Returns the array for the contents of a page that is needed only until the next call, or null if it is large. */
    byte @Nullable [] pageBuffer(int length) {
        if (length > BUFFER_BYTES / 2) {
            return null;
        }
        page = length <= page.length ? page : new byte[length + length / 8];
        return page;
    }
}

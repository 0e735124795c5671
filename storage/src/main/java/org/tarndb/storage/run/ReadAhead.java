package org.tarndb.storage.run;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.NotInlined;
import org.tarndb.storage.error.TarnException;

/** A buffer that saves a scan most of its system calls once it has read several adjacent pages. Not thread-safe. */
final class ReadAhead {
    private static final int BUFFER_BYTES = 32 << 10;
    private static final int MIN_STREAK = 4;

    private @Nullable RunFile file;
    private byte[] buffer = Run.NO_VALUE;
    private int bufferOffset;
    private int nextOffset;
    private int streak;

    /** Returns the stored bytes of a page, or null if the caller must read them. */
    byte @Nullable [] read(Run run, PageHandle page) {
        streak = page.offset() == nextOffset ? streak + 1 : 0;
        nextOffset = page.offset() + page.length();
        if (file != run.file || page.offset() < bufferOffset || nextOffset > bufferOffset + buffer.length) {
            if (streak < MIN_STREAK || page.length() > BUFFER_BYTES / 2) {
                return null;
            }
            try {
                int length = (int) Math.min(BUFFER_BYTES, run.sizeBytes() - page.offset());
                buffer = NotInlined.get(() -> run.directory.read(run.file, page.offset(), length));
            } catch (TarnException e) {
                streak = 0;
                return null; // Damage to a later page must not fail this one.
            }
            file = run.file;
            bufferOffset = page.offset();
        }
        return Arrays.copyOfRange(buffer, page.offset() - bufferOffset, nextOffset - bufferOffset);
    }
}

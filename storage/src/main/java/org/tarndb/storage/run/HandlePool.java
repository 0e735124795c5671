package org.tarndb.storage.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.env.FileHandle;
import org.tarndb.storage.env.FileSystem;
import org.tarndb.storage.env.FileSystem.OpenMode;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The open handles of run files. A reader borrows a handle, so concurrent reads of one file do not block each other.
 * The number of idle handles is bounded. Thread-safe.
 */
final class HandlePool {
    static final int MAX_IDLE_HANDLES = 200;

    private final FileSystem files;

    /** In order of last use. */
    @GuardedBy("this")
    private final Map<RunFile, Deque<FileHandle>> idle = new LinkedHashMap<>();

    @GuardedBy("this")
    private int idleCount;

    HandlePool(FileSystem files) {
        this.files = files;
    }

    /** Fills a part of an array and returns true, or returns false if the file is too short. */
    boolean read(RunFile file, long position, byte[] target, int start, int length) {
        FileHandle pooled = take(file);
        FileHandle handle = pooled == null ? open(file, OpenMode.READ) : pooled;
        try {
            return handle.read(position, target, start, length) == length;
        } finally {
            FileHandle surplus = put(file, handle);
            if (surplus != null) {
                surplus.close();
            }
        }
    }

    /** Opens a file, closing the idle handles if the process has run out of descriptors. */
    FileHandle open(RunFile file, OpenMode mode) {
        try {
            return files.open(file.path, mode);
        } catch (TarnException e) {
            if (e.code() != ErrorCode.TOO_MANY_OPEN_FILES) {
                throw e;
            }
            for (FileHandle handle; (handle = takeOldest()) != null; ) {
                handle.close();
            }
            return files.open(file.path, mode);
        }
    }

    /** Closes a file's idle handles now, and its borrowed handles when they are returned. */
    void close(RunFile file) {
        file.closed = true;
        for (FileHandle handle; (handle = take(file)) != null; ) {
            handle.close();
        }
    }

    private synchronized @Nullable FileHandle take(RunFile file) {
        Deque<FileHandle> handles = idle.remove(file);
        if (handles == null) {
            return null;
        }
        if (handles.size() > 1) {
            idle.put(file, handles);
        }
        idleCount--;
        return handles.poll();
    }

    private synchronized @Nullable FileHandle takeOldest() {
        return idle.isEmpty() ? null : take(idle.keySet().iterator().next());
    }

    /** Adds an idle handle, and returns a handle that the caller must close, if any. */
    private synchronized @Nullable FileHandle put(RunFile file, FileHandle handle) {
        if (file.closed) {
            return handle;
        }
        idle.computeIfAbsent(file, key -> new ArrayDeque<>(2)).push(handle);
        return ++idleCount > MAX_IDLE_HANDLES ? takeOldest() : null;
    }
}

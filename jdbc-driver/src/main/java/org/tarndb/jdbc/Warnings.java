package org.tarndb.jdbc;

import java.sql.SQLWarning;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Notice;

/** The chain of warnings of a statement or a connection. Its size is limited. Thread-safe. */
final class Warnings implements Consumer<Notice> {
    private static final long MAX_BYTES =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 64);
    private static final int WARNING_BYTES = 128;

    private volatile @Nullable SQLWarning first;
    private @Nullable SQLWarning last;
    private long bytes;

    /** A warning without a stack trace, which would take most of its time and memory. */
    private static final class NoticeWarning extends SQLWarning {
        private static final long serialVersionUID = 1;

        NoticeWarning(String message, String sqlState) {
            super(message, sqlState);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    @Override
    public void accept(Notice notice) {
        add(
                notice.message()
                        + (notice.detail() == null ? "" : "\n  Detail: " + notice.detail())
                        + (notice.hint() == null ? "" : "\n  Hint: " + notice.hint()),
                notice.sqlState());
    }

    synchronized void add(String message, String sqlState) {
        if (bytes > MAX_BYTES) {
            return;
        }
        bytes += WARNING_BYTES + (long) Character.BYTES * message.length();
        SQLWarning warning = bytes > MAX_BYTES
                ? new NoticeWarning("too many warnings; the remaining ones are discarded", "01000")
                : new NoticeWarning(message, sqlState);
        if (last == null) {
            first = warning;
        } else {
            last.setNextWarning(warning);
        }
        last = warning;
    }

    @Nullable
    SQLWarning first() {
        return first;
    }

    void clear() {
        if (first != null) {
            synchronized (this) {
                first = null;
                last = null;
                bytes = 0;
            }
        }
    }
}

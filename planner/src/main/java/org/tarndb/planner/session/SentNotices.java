package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.planner.api.Notice;

/** The notices that a session's running statements have sent, which a restart must not send again. Not thread-safe. */
final class SentNotices {
    private static final int MAX_RECORDED = 10_000;

    private final Runnable preventRestart;
    private final List<Integer> hashes = new ArrayList<>();

    /** The number of recorded notices that the current attempts have reached. */
    private int position;

    private int statements;

    SentNotices(Runnable preventRestart) {
        this.preventRestart = preventRestart;
    }

    /** Starts a statement that may restart. */
    void enter() {
        statements++;
    }

    void exit() {
        if (--statements == 0 && !hashes.isEmpty()) {
            hashes.clear();
            position = 0;
        }
    }

    int position() {
        return position;
    }

    /** Starts an attempt of a statement, given the {@link #position} before its first attempt. */
    void rewind(int start) {
        position = start;
    }

    /** Records a notice, and returns false if an earlier attempt has sent it at the same point. */
    boolean add(Notice notice) {
        if (position == MAX_RECORDED) {
            preventRestart.run();
        } else if (position < hashes.size() && hashes.get(position) == notice.hashCode()) {
            position++;
            return false;
        } else if (statements > 0) {
            hashes.subList(position++, hashes.size()).clear();
            hashes.add(notice.hashCode());
        }
        return true;
    }
}

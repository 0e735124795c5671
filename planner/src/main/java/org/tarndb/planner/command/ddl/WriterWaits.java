package org.tarndb.planner.command.ddl;

import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.ObjectAddress;

/** The Writers line of EXPLAIN. The locks that the transaction holds take precedence over the statement's effect. */
public final class WriterWaits {
    public static final String NONE = "do not wait";

    private WriterWaits() {}

    /** Returns the line for a statement that has the given effect in a transaction without locks. */
    public static String line(SessionControl session, String effect) {
        Set<Long> locked = new TreeSet<>(session.blockedTableIds());
        locked.addAll(session.readLockedTableIds());
        String held = heldLockReason(session, locked);
        return "  Writers: " + (held == null ? effect : untilEnd(held));
    }

    /** Returns the effect of locks that last until the transaction ends. */
    public static String untilEnd(String reason) {
        return "wait until the transaction ends. " + reason;
    }

    /** Returns a sentence that names the first of the blocked tables, or null if there are none. */
    static @Nullable String heldLockReason(SessionControl session, Set<Long> blocked) {
        if (blocked.isEmpty()) {
            return null;
        }
        ObjectAddress table = ObjectAddress.table(blocked.iterator().next());
        return "The transaction blocks the writers of "
                + session.database()
                        .confirmedVersion()
                        .catalog()
                        .containerOf(table)
                        .describe() + ".";
    }
}

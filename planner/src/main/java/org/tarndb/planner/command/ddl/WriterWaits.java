package org.tarndb.planner.command.ddl;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;

/** The Writers line of EXPLAIN. It describes the locks that the transaction holds, and then the statement's effect. */
public final class WriterWaits {
    public static final String NONE = "do not wait";

    private WriterWaits() {}

    /** Returns the line for a statement that has the given effect in a transaction without locks. */
    public static String line(SessionControl session, String effect) {
        Set<Long> locked = new TreeSet<>(session.blockedTableIds());
        locked.addAll(session.readLockedTableIds());
        String held = heldLockReason(session, locked);
        String others = effect.equals(NONE) ? "" : " Other writers " + effect;
        return "  Writers: " + (held == null ? effect : untilEnd(held) + others);
    }

    /** Returns the effect of locks that last until the transaction ends. */
    public static String untilEnd(String reason) {
        return "wait until the transaction ends. " + reason;
    }

    /** Returns a sentence that names the blocked tables, or null if there are none. */
    static @Nullable String heldLockReason(SessionControl session, Set<Long> blocked) {
        if (blocked.isEmpty()) {
            return null;
        }
        Catalog catalog = session.database().confirmedVersion().catalog();
        return blocked.stream()
                .map(id -> catalog.containerOf(ObjectAddress.table(id)).describe())
                .collect(Collectors.joining(", ", "The transaction blocks the writers of ", "."));
    }
}

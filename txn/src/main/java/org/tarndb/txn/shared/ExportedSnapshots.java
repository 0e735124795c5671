package org.tarndb.txn.shared;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.status.TransactionId;

/** The read snapshots that open transactions have exported. Thread-safe. */
public final class ExportedSnapshots {
    /** A read snapshot, and a pin that keeps its data. */
    public record Exported(DatabaseVersion version, Pin pin) {}

    private final Map<String, Exported> byId = new ConcurrentHashMap<>();

    /** Exports a transaction's read snapshot, and returns its ID. The pin must stay open until {@link #removeAll}. */
    public String add(TransactionId exporter, DatabaseVersion version, Pin pin) {
        String id = exporter + "-" + version.csn();
        byId.put(id, new Exported(version, pin));
        return id;
    }

    /** Returns a read snapshot with a new pin, which the caller must close. */
    public Exported open(String id) {
        Pin[] copy = new Pin[1];
        // The exporter removes the entry before it closes its pin, so it waits for the copy.
        Exported found = byId.computeIfPresent(id, (unused, exported) -> {
            copy[0] = exported.pin.copy();
            return exported;
        });
        if (found == null) {
            throw id.matches("[0-9A-F-]+")
                    ? new TarnException(ErrorCode.UNDEFINED_OBJECT, "snapshot \"" + id + "\" does not exist")
                    : new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE, "invalid snapshot identifier: \"" + id + "\"");
        }
        return new Exported(found.version, copy[0]);
    }

    public void removeAll(TransactionId exporter) {
        byId.keySet().removeIf(id -> id.startsWith(exporter + "-"));
    }
}

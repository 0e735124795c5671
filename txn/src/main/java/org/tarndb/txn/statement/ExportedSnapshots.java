package org.tarndb.txn.statement;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.txn.isolation.IsolationLevel;

/** The read snapshots that open transactions have exported. Thread-safe. */
public final class ExportedSnapshots {
    private record Exported(DatabaseVersion version, Pin pin) {}

    private final Map<String, Exported> byId = new ConcurrentHashMap<>();

    /** Exports a transaction's read snapshot, and returns its ID. The pin must stay open until {@link #removeAll}. */
    public String add(TransactionState exporter, Pin pin) {
        DatabaseVersion version = exporter.isolation() == IsolationLevel.READ_COMMITTED
                ? exporter.context().pipeline.confirmed()
                : exporter.versionToRead();
        String id = exporter.id() + "-" + version.csn();
        byId.put(id, new Exported(version, pin));
        return id;
    }

    /** Sets a transaction's read snapshot, and returns a new pin for it. */
    public Pin importInto(TransactionState importer, String id) {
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
        importer.setSnapshot(found.version);
        return copy[0];
    }

    public void removeAll(TransactionState exporter) {
        byId.keySet().removeIf(id -> id.startsWith(exporter.id() + "-"));
    }
}

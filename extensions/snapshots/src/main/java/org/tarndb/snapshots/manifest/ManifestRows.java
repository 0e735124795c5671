package org.tarndb.snapshots.manifest;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * A manifest store wrapper that reports I/O failures as MANIFEST_STORE_FAILED. Rows of a different table format raise
 * OBJECT_NOT_IN_STATE, because finalizing them would write a manifest to the wrong path.
 */
final class ManifestRows {
    private final ExternalManifestStore store;

    ManifestRows(ExternalManifestStore store) {
        this.store = store;
    }

    Optional<ManifestRow> get(ManifestTable table, long version) {
        return perform("read a row for", table, () -> store.get(table.base(), version))
                .map(row -> requireSameFormat(table, row));
    }

    Optional<ManifestRow> latest(ManifestTable table) {
        return perform("read the latest row for", table, () -> store.getLatestVersion(table.base()))
                .map(row -> requireSameFormat(table, row));
    }

    private static ManifestRow requireSameFormat(ManifestTable table, ManifestRow row) {
        if (!row.path().startsWith(table.naming().directory())) {
            throw ProtocolErrors.wrongFormat(table, row);
        }
        return row;
    }

    /** Returns the latest version, or 0 if the table has no rows. */
    long latestVersion(ManifestTable table) {
        return latest(table).map(ManifestRow::version).orElse(0L);
    }

    List<ManifestRow> list(ManifestTable table) {
        return perform("list the rows for", table, () -> store.list(table.base()));
    }

    /** Submits the claims. {@code table} is used only in error messages. */
    boolean putIfNotExists(ManifestTable table, List<ManifestClaim> claims) {
        return perform("add a row for", table, () -> store.putIfNotExists(claims));
    }

    boolean putIfExists(ManifestTable table, ManifestRow row, String expectedPath) {
        return perform("change a row for", table, () -> store.putIfExists(row, expectedPath));
    }

    void delete(ManifestTable table, ManifestRow row) {
        perform("delete a row for", table, () -> {
            store.delete(table.base(), row.version(), row.path());
            return true;
        });
    }

    void deleteAll(ManifestTable table) {
        perform("delete the rows for", table, () -> {
            store.delete(table.base());
            return true;
        });
    }

    int maxTables() {
        return store.maxTables();
    }

    private interface Action<T> {
        T run() throws IOException;
    }

    private static <T> T perform(String operation, ManifestTable table, Action<T> action) {
        try {
            return action.run();
        } catch (IOException e) {
            throw new TarnException(
                            ErrorCode.MANIFEST_STORE_FAILED,
                            "could not " + operation + " \"" + table + "\" in the manifest store: " + e.getMessage(),
                            e)
                    .withHint("Check the manifest store and retry.");
        }
    }
}

package org.tarndb.snapshots.manifest;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** Factory methods for the errors of the manifest protocol. */
final class ProtocolErrors {
    private ProtocolErrors() {}

    static TarnException corrupted(ManifestTable table, long version, String path, String reason) {
        return new TarnException(
                        ErrorCode.SNAPSHOT_CORRUPTED,
                        "manifest \"" + path + "\" for " + name(table, version) + " is corrupted: " + reason)
                .withHint("Restore the object, or read another version.");
    }

    static TarnException notFound(ManifestTable table, long version, String path) {
        return new TarnException(
                        ErrorCode.SNAPSHOT_NOT_FOUND,
                        "manifest \"" + path + "\" for " + name(table, version) + " does not exist")
                .withHint("Restore the object, or read another version.");
    }

    static TarnException replaced(ManifestDraft draft) {
        return new TarnException(
                        ErrorCode.PUBLICATION_TARGET_REPLACED,
                        "could not publish " + draft + ": previous version no longer exists")
                .withDetail("The table was dropped or recreated.")
                .withHint("Reload the table and retry.");
    }

    static TarnException bypassed(ManifestTable table, ManifestLocation manifest) {
        return new TarnException(
                        ErrorCode.MANIFEST_STORE_BYPASSED,
                        "manifest store has no row for " + name(table, manifest.version()))
                .withDetail("The store was restored to an earlier state, or a writer has bypassed it.")
                .withHint("Stop any such writer. Then run PUBLISH TABLE once with takeover = true.");
    }

    static TarnException unstableRow(ManifestTable table, long version) {
        return new TarnException(ErrorCode.MANIFEST_STORE_INCONSISTENT, "manifest store is inconsistent")
                .withDetail("The row for " + name(table, version) + " changes on every read.");
    }

    static TarnException wrongFormat(ManifestTable table, ManifestRow row) {
        return new TarnException(
                        ErrorCode.OBJECT_NOT_IN_STATE, "location \"" + table + "\" contains a table in another format")
                .withDetail("Manifest \"" + row.path() + "\" of version " + Long.toUnsignedString(row.version())
                        + " is not in \"" + table.naming().directory() + "\".")
                .withHint("Use another location.");
    }

    static TarnException tooManyTables(int tables, int max) {
        return new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot publish " + tables + " tables atomically")
                .withDetail("The manifest store supports at most " + max + ".")
                .withHint("Publish fewer tables together, or use another manifest store.");
    }

    static String name(ManifestTable table, long version) {
        return "version " + Long.toUnsignedString(version) + " of " + table;
    }
}

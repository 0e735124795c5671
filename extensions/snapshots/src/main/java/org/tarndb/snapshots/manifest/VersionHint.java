package org.tarndb.snapshots.manifest;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.tarndb.snapshots.manifest.ProtocolListener.Step;
import org.tarndb.storage.error.TarnException;

/**
 * The object that names a table's latest version for readers that do not list manifests. Failures are only warnings,
 * and naming schemes without a hint are ignored. Thread-safe.
 */
public final class VersionHint {
    /** Limits a repair that races with commits. Each of those commits checks the hint too. */
    private static final int MAX_WRITES = 5;

    private final ProtocolListener listener;

    public VersionHint(ProtocolListener listener) {
        this.listener = listener;
    }

    /** Sets the hint to a version that was just committed (W6). */
    void write(ManifestTable table, long version) {
        if (!ManifestNaming.isDetached(version)) {
            update(table, version, path -> ManifestObjects.put(table, path, text(version)));
        }
    }

    /**
     * Returns whether the hint names {@code latest}. A hint is written after its manifest, so one that is ahead of all
     * manifests proves that a version was lost.
     *
     * @throws TarnException SNAPSHOT_CORRUPTED in that case
     */
    public static boolean verify(ManifestTable table, long latest) {
        String path = table.naming().hintPath().orElseThrow();
        long hinted;
        try {
            hinted = Long.parseLong(new String(ManifestObjects.get(table, path).orElse(new byte[0]), US_ASCII));
        } catch (TarnException | NumberFormatException e) {
            return false;
        }
        if (hinted > latest && ManifestObjects.versions(table).tailSet(hinted).isEmpty()) {
            throw ProtocolErrors.corrupted(table, hinted, table.naming().finalPath(hinted), "the file is missing")
                    .withHint("Restore the file, or delete \"" + path + "\" to continue with the previous version.");
        }
        return hinted == latest;
    }

    /**
     * Corrects the hint unless it names {@code latest}. The put is unconditional and may overwrite a newer hint, so the
     * manifests are listed again after each put.
     */
    public void repair(ManifestTable table, long latest) {
        update(table, latest, path -> {
            byte[] hint = ManifestObjects.get(table, path).orElse(null);
            if (Arrays.equals(hint, text(latest))) {
                return;
            }
            for (int writes = 0; writes < MAX_WRITES; writes++) {
                SortedSet<Long> versions = ManifestObjects.versions(table);
                if (versions.isEmpty() || Arrays.equals(hint, text(versions.last()))) {
                    return;
                }
                hint = text(versions.last());
                ManifestObjects.put(table, path, hint);
            }
        });
    }

    /** Repairs the hint after a commit, whose own put may have failed or overwritten the hint of a later commit. */
    public void repairAfterCommit(ManifestLog log, ManifestTable table, long committed) {
        update(
                table,
                committed,
                path -> log.getLatestManifestLocation(table).ifPresent(latest -> repair(table, latest.version())));
    }

    private void update(ManifestTable table, long version, Consumer<String> action) {
        try {
            table.naming().hintPath().ifPresent(action);
        } catch (TarnException e) {
            listener.warning(table, version, Step.WRITE_HINT, e);
        }
    }

    private static byte[] text(long version) {
        return Long.toString(version).getBytes(US_ASCII);
    }
}

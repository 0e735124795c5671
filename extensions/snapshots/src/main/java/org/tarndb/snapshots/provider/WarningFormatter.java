package org.tarndb.snapshots.provider;

import java.util.function.Consumer;
import org.tarndb.snapshots.manifest.ManifestTable;
import org.tarndb.snapshots.manifest.ProtocolListener;
import org.tarndb.storage.error.TarnException;

/** A listener that formats non-fatal protocol failures as warning messages. */
record WarningFormatter(Consumer<String> sink) implements ProtocolListener {
    @Override
    public void warning(ManifestTable table, long version, Step step, TarnException cause) {
        sink.accept(text(table, version, step) + ": " + cause.primaryMessage());
    }

    private static String text(ManifestTable table, long version, Step step) {
        return switch (step) {
            case UPDATE_ROW ->
                "version " + version + " of " + table
                        + " is published, but its manifest store row could not be updated (the next access repairs it)";
            case DELETE_STAGING ->
                "could not delete staging manifest for version " + version + " of " + table
                        + " (a later EXPIRE SNAPSHOTS deletes it)";
            case WRITE_HINT ->
                "version " + version + " of " + table
                        + " is published, but the version hint could not be updated (the next commit rewrites it)";
            case ADOPT_VERSION ->
                "version " + version + " of " + table
                        + " could not be added to the manifest store (the next read retries)";
            case COLLECT_ORPHAN ->
                "could not delete an orphan file of " + table + " (the next EXPIRE SNAPSHOTS retries)";
        };
    }
}

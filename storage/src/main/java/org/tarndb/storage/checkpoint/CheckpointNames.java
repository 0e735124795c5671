package org.tarndb.storage.checkpoint;

import java.nio.file.Path;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The naming scheme for checkpoint files. Each name starts with the checkpoint's sequence number. */
final class CheckpointNames {
    private static final Pattern MANIFEST = Pattern.compile("(\\d{10,19})\\.manifest");

    private CheckpointNames() {}

    static String manifest(long sequence) {
        return String.format(Locale.ROOT, "%010d.manifest", sequence);
    }

    static String temporaryManifest(long sequence) {
        return manifest(sequence) + ".tmp";
    }

    static String run(long sequence, TreeRef tree) {
        return String.format(Locale.ROOT, "%010d-%d-%d.run", sequence, tree.tableId(), tree.indexId());
    }

    static OptionalLong manifestSequence(Path path) {
        Matcher matcher = MANIFEST.matcher(nameOf(path));
        return matcher.matches() ? OptionalLong.of(Long.parseLong(matcher.group(1))) : OptionalLong.empty();
    }

    /** Returns whether the name follows the scheme. Cleanup never deletes other files. */
    static boolean isCheckpointFile(Path path) {
        return nameOf(path).matches("\\d{10,19}(-\\d+-\\d+\\.run|\\.manifest(\\.tmp)?)");
    }

    static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }
}

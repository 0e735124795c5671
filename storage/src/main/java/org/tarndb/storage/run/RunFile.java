package org.tarndb.storage.run;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The state of a run's file. It refers to the {@link Run} only weakly, so that an unreachable run can be deleted. */
final class RunFile {
    final long number;
    final Path path;
    final boolean temporary;

    /** Whether the file was deleted or its database was closed. */
    volatile boolean closed;

    /** Set before the file is registered with its directory. */
    @Nullable
    WeakReference<Run> run;

    /** The number of grace periods begun since a root last referred to the run. Confined to the sweeping thread. */
    int gracePeriods;

    /** The last epoch whose pins the current grace period waits for. Confined to the sweeping thread. */
    long graceEpoch;

    RunFile(long number, Path path, boolean temporary) {
        this.number = number;
        this.path = path;
        this.temporary = temporary;
    }

    boolean isUnreachable() {
        return run == null || run.refersTo(null);
    }
}

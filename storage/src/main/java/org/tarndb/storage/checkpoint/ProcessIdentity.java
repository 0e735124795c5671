package org.tarndb.storage.checkpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A description of this process for "database is in use" errors. */
final class ProcessIdentity {
    private static final Path LINUX_HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    private ProcessIdentity() {}

    /** Returns a string such as "process 4711 on host build-7". */
    static String describe() {
        return "process " + ProcessHandle.current().pid() + " on host " + hostName();
    }

    /** Returns the host name without a DNS lookup, which can take seconds. */
    private static String hostName() {
        try {
            if (Files.isReadable(LINUX_HOST_NAME)) {
                return Files.readString(LINUX_HOST_NAME).strip();
            }
        } catch (IOException e) {
            return fromEnvironment();
        }
        return fromEnvironment();
    }

    private static String fromEnvironment() {
        @Nullable String windows = System.getenv("COMPUTERNAME");
        @Nullable String unix = System.getenv("HOSTNAME");
        return windows != null ? windows : unix != null ? unix : "unknown";
    }
}

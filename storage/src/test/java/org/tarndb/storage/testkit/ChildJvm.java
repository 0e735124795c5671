package org.tarndb.storage.testkit;

import java.nio.file.Path;
import java.util.Collections;

/** A second JVM with the tests' class path, tuned for a short run. */
public final class ChildJvm {
    private ChildJvm() {}

    /** Returns a builder for the JVM. The arguments are JVM options, the main class and its arguments. */
    public static ProcessBuilder of(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"));
        Collections.addAll(builder.command(), arguments);
        return builder;
    }
}

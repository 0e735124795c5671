package org.tarndb.storage.env;

import java.io.File;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;

/** A rule that lets a number of matching file operations succeed and then fails a number of them. */
final class FaultRule {
    private final SimulatedFileSystem.Operation operation;
    private final PathMatcher paths;
    final SimulatedFileSystem.Fault fault;
    private long skipCount;
    private long failCount;

    FaultRule(
            SimulatedFileSystem.Operation operation,
            String glob,
            long skipCount,
            long failCount,
            SimulatedFileSystem.Fault fault) {
        this.operation = operation;
        // An absolute path starts with a drive on Windows.
        this.paths = FileSystems.getDefault().getPathMatcher("glob:{,?:}" + glob.replace(File.separatorChar, '/'));
        this.skipCount = skipCount;
        this.failCount = failCount;
        this.fault = fault;
    }

    boolean shouldFail(SimulatedFileSystem.Operation attempted, Path path) {
        if (attempted != operation || !paths.matches(path) || failCount == 0) {
            return false;
        }
        if (skipCount > 0) {
            skipCount--;
            return false;
        }
        failCount--;
        return true;
    }
}

package org.tarndb.cli.support;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of commands. {@link #call} returns the exit code. */
public abstract class BaseCommand implements Callable<Integer> {
    @Spec
    @Nullable
    CommandSpec spec;

    /** Returns a console for standard output. The launcher script sets {@code tarn.terminal} if that is a terminal. */
    protected final Console console() {
        return new Console(commandLine().getOut(), Boolean.getBoolean("tarn.terminal"));
    }

    /** Throws a usage error unless the condition holds. */
    public final void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(commandLine(), message);
        }
    }

    /** Validates an optional output path, so that a typing error is reported before a long run starts. */
    public final void requireOutputFile(String option, @Nullable Path file) {
        if (file != null) {
            Path parent = file.toAbsolutePath().getParent();
            require(
                    parent != null && Files.isDirectory(parent) && !Files.isDirectory(file),
                    option + " must name a file in an existing directory");
        }
    }

    protected final CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }
}

package org.tarndb.cli.support;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ParameterException;

/** Factory methods for running a command in this JVM or in a child JVM. */
public final class Commands {
    private static final List<String> BROKEN_PIPE_MESSAGES =
            List.of("Broken pipe", "The pipe is being closed", "The pipe has been ended");

    private Commands() {}

    /** Creates a parser that adds {@code --help} and {@code --version} and prints errors without a stack trace. */
    public static CommandLine create(Object command) {
        CommandLine commandLine = new CommandLine(command);
        addStandardOptions(commandLine);
        return commandLine
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((error, args) -> reportUsageError(error))
                .setExecutionExceptionHandler(
                        (error, failedCommand, parseResult) -> reportFailure(error, failedCommand));
    }

    private static void addStandardOptions(CommandLine commandLine) {
        commandLine
                .getCommandSpec()
                .mixinStandardHelpOptions(true)
                .versionProvider(() -> new String[] {"tarn " + version()})
                .usageMessage()
                .sortOptions(false)
                .abbreviateSynopsis(true);
        commandLine.getSubcommands().values().forEach(Commands::addStandardOptions);
    }

    private static String version() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:tarn:mem:")) {
            return connection.getMetaData().getDriverVersion();
        }
    }

    private static int reportUsageError(ParameterException error) {
        CommandLine command = error.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        command.getErr().println(name + ": " + withoutSecrets(String.valueOf(error.getMessage())));
        command.getErr().println("Try \"" + name + " --help\" for more information.");
        return ExitCode.USAGE;
    }

    private static int reportFailure(Exception error, CommandLine command) {
        if (!isBrokenPipe(error)) {
            command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + withoutSecrets(describe(error)));
        }
        return command.getCommandSpec().exitCodeOnExecutionException();
    }

    /** Masks the secrets in a message that quotes an argument, such as a URL that was given in place of a path. */
    private static String withoutSecrets(String message) {
        return message.replaceAll("(?i)((?:encryption.?key|password|_store\\.[\\w.-]+)(?:\\s*=|', ')).*", "$1***")
                .replaceAll("(://[^:/@\\s]*:)\\S*@", "$1***@");
    }

    /** Formats an error for the user, including its SQLSTATE if it has one. */
    public static String describe(Throwable error) {
        if (error instanceof SQLException sqlError) {
            return "SQLSTATE " + sqlError.getSQLState() + ": " + sqlError.getMessage();
        }
        if (error instanceof NoSuchFileException) {
            return error.getMessage() + ": no such file or directory";
        }
        if (error instanceof AccessDeniedException) {
            return error.getMessage() + ": permission denied";
        }
        if (error instanceof CharacterCodingException) {
            return "the input is not valid UTF-8";
        }
        // The message of a FileSystemException is often just a file name, so include the exception type.
        String message = error.getMessage();
        return message == null || error instanceof FileSystemException ? error.toString() : message;
    }

    /** Returns whether a write failed because the next program in a pipeline, such as {@code head}, has exited. */
    public static boolean isBrokenPipe(@Nullable Throwable error) {
        boolean isConnectionError = error instanceof SQLException sql
                && String.valueOf(sql.getSQLState()).startsWith("08");
        return error != null
                && !isConnectionError
                && ((error instanceof IOException && BROKEN_PIPE_MESSAGES.contains(String.valueOf(error.getMessage())))
                        || isBrokenPipe(error.getCause()));
    }

    /** Returns a latch that Ctrl-C or SIGTERM releases. These signals then no longer end the JVM. */
    public static CountDownLatch stopSignal() {
        CountDownLatch stop = new CountDownLatch(1);
        Signals.register("TERM", stop::countDown);
        Signals.register("INT", stop::countDown);
        return stop;
    }

    /** Converts a file name in which a leading {@code ~/} stands for the home directory. */
    public static Path expandHome(String name) {
        return name.startsWith("~/") ? Path.of(System.getProperty("user.home"), name.substring(2)) : Path.of(name);
    }

    /** Returns a mutable command line for a JVM with this JVM's class path and class data sharing archive. */
    public static List<String> javaCommand() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", // As in the launchers.
                "-Dsun.misc.unsafe.memory.access=allow",
                "-cp",
                System.getProperty("java.class.path")));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-XX:SharedArchiveFile="))
                .forEach(command::add);
        return command;
    }

    /** Starts a child JVM that shares this JVM's class path, maximum heap size and standard error. */
    public static Process startJvm(Class<?> mainClass, List<String> args) throws IOException {
        List<String> command = javaCommand();
        command.add("-XX:TieredStopAtLevel=1"); // The child is short-lived, so favor startup time.
        command.add("-Xmx" + Runtime.getRuntime().maxMemory());
        command.add(mainClass.getName());
        command.addAll(args);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }
}

package org.tarndb.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.pty4j.PtyProcess;
import com.pty4j.PtyProcessBuilder;
import com.pty4j.WinSize;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A shell in a child JVM that is attached to a pseudo-terminal. */
public final class TerminalSession implements AutoCloseable {
    private static final long TIMEOUT_MILLIS = 60_000;
    /** The editor enables bracketed paste while it reads input. */
    private static final String EDITOR_START = "\033[?2004h";

    private static final String EDITOR_END = "\033[?2004l";

    private final PtyProcess process;

    @GuardedBy("this")
    private final StringBuilder unread = new StringBuilder();

    /** Starts the shell in a working directory and waits for the prompt. */
    public TerminalSession(Path directory, String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Duser.home=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                TarnCommand.class.getName(),
                "shell"));
        command.addAll(List.of(args));
        process = new PtyProcessBuilder(command.toArray(String[]::new))
                .setDirectory(directory.toString())
                .setEnvironment(Map.of(
                        "TERM",
                        "xterm",
                        "PAGER",
                        "head -n 4",
                        "PATH",
                        System.getenv().getOrDefault("PATH", "")))
                .setInitialColumns(160)
                .setInitialRows(24)
                .setRedirectErrorStream(true)
                .start();
        Thread reader = new Thread(this::readOutput);
        reader.setDaemon(true);
        reader.start();
        awaitPrompt();
    }

    private void readOutput() {
        try (Reader in = new InputStreamReader(process.getInputStream(), UTF_8)) {
            char[] buffer = new char[4096];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                synchronized (this) {
                    unread.append(buffer, 0, count);
                    notifyAll();
                }
            }
        } catch (IOException e) {
            // The terminal was closed.
        }
    }

    public void type(String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(UTF_8));
        process.getOutputStream().flush();
    }

    /** Consumes and returns the raw output up to the end of the first match. */
    public synchronized String expect(String regex) throws InterruptedException {
        long deadline = System.currentTimeMillis() + TIMEOUT_MILLIS;
        Matcher matcher = Pattern.compile(regex).matcher(unread);
        while (!matcher.reset().find()) {
            long remaining = deadline - System.currentTimeMillis();
            assertTrue(remaining > 0, "expected " + regex + " in: " + unread);
            wait(remaining);
        }
        String consumed = unread.substring(0, matcher.end());
        unread.delete(0, consumed.length());
        return consumed;
    }

    /** Waits for the next prompt, and returns the visible text that was printed since the editor accepted a line. */
    public String awaitPrompt() throws InterruptedException {
        String raw = expect(Pattern.quote(EDITOR_START));
        return raw.substring(Math.max(0, raw.lastIndexOf(EDITOR_END)))
                .replaceAll("\\e(\\[[0-9;?]*[a-zA-Z]|[=>])", "")
                .replaceAll("\r+\n", "\n")
                .replaceAll(".*\r", "");
    }

    /** Types some keys and Enter, and returns the visible output. */
    public String run(String keys) throws IOException, InterruptedException {
        type(keys + "\r");
        return awaitPrompt();
    }

    void resize(int columns) {
        process.setWinSize(new WinSize(columns, 24));
    }

    int awaitExit() throws InterruptedException {
        assertTrue(process.waitFor(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS), "the shell did not exit");
        return process.exitValue();
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}

package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The Markdown page with the current results. Each table follows a shell block that consists of a comment and a
 * command. Only a run of that command, with the same options, replaces the table. A shorter or partial run therefore
 * changes nothing, and all figures in a table come from one run.
 */
public final class ResultsPage {
    /** The system property in which the {@code tarn} script passes the page. Without it, nothing is recorded. */
    private static final String FILE_PROPERTY = "tarn.bench.page";

    private static final Pattern REGION =
            Pattern.compile("```sh\\R# .*\\R(?<command>[^`]+)```\\R(?:\\R(?:\\|.*\\R)+)?");

    /** The options that only locate files, and do not affect the results. */
    private static final Set<String> LOCATIONS = Set.of("--output", "--programs", "--class-path", "--json", "--csv");

    private final @Nullable Path file;
    private final CommandLine commandLine;
    private final Map<String, String> environment;
    private final Map<String, String> options = new LinkedHashMap<>();

    /** Creates the page for a run of a command whose arguments have been parsed. */
    public ResultsPage(CommandLine commandLine) {
        this(configuredFile(), commandLine, System.getenv());
    }

    ResultsPage(@Nullable Path file, CommandLine commandLine, Map<String, String> environment) {
        this.file = file;
        this.commandLine = commandLine;
        this.environment = environment;
        for (OptionSpec option : commandLine.getParseResult().matchedOptions()) {
            boolean flag = option.arity().max() == 0;
            options.put(option.longestName(), flag ? "" : String.join(",", option.originalStringValues()));
        }
        options.keySet().removeAll(LOCATIONS);
    }

    private static @Nullable Path configuredFile() {
        String name = System.getProperty(FILE_PROPERTY);
        return name == null ? null : Path.of(name);
    }

    /** Sets the value that an option has for the next table, so that one run can record several suites. */
    ResultsPage with(String option, String value) {
        options.put(option, value);
        return this;
    }

    /** Replaces the table of this run's command, if the page has one. The run must have succeeded. */
    public void record(String table) throws IOException {
        if (file == null) {
            return;
        }
        String page = Files.readString(file);
        Set<String> run = parts(command());
        for (Matcher region = REGION.matcher(page); region.find(); ) {
            String command = region.group("command");
            if (parts(command).equals(run)) {
                String replacement = "```sh\n# " + conditions() + "\n" + command + "```\n\n" + table;
                Files.writeString(file, page.substring(0, region.start()) + replacement + page.substring(region.end()));
                commandLine.getOut().println("Recorded in " + file);
                return;
            }
        }
        commandLine.getOut().println("Not recorded: " + file + " has no table for these options");
    }

    private String command() {
        String javaOptions = environment.getOrDefault("TARN_JAVA_OPTS", "");
        StringBuilder command = new StringBuilder(javaOptions.isBlank() ? "" : "TARN_JAVA_OPTS=" + javaOptions + " ");
        if (!environment.getOrDefault("TARN_ENCRYPTION_KEY", "").isEmpty()) {
            command.append("TARN_ENCRYPTION_KEY=$KEY ");
        }
        command.append("./").append(commandLine.getCommandSpec().qualifiedName());
        options.forEach((name, value) -> command.append(" " + name + " " + value));
        return command.toString();
    }

    /** Splits a command into its name and its options, so that their order and their spelling do not matter. */
    private static Set<String> parts(String command) {
        return Arrays.stream(command.toLowerCase(Locale.ROOT).split(" (?=--)", -1))
                .map(part -> part.replaceAll("[\\s\\\\=]+", " ").strip())
                .collect(Collectors.toSet());
    }

    private static String conditions() {
        return LocalDate.now(ZoneOffset.UTC) + ", " + Runtime.getRuntime().availableProcessors() + " cores, Java "
                + System.getProperty("java.version");
    }
}

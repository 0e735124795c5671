package org.tarndb.cli.shell;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The backslash commands. Each is spelled as its name in lower case, except {@code \?}. */
enum MetaCommand {
    HELP("", "Show this help"),
    Q("", "Quit"),
    D("[NAME]", "Describe a table or view, or list them all"),
    DT("[PATTERN]", "List tables; * and ? are wildcards"),
    DV("[PATTERN]", "List views"),
    DM("[PATTERN]", "List materialized views"),
    DI("[PATTERN]", "List indexes"),
    DF("[PATTERN]", "List functions and procedures"),
    JOBS("", "List online schema changes"),
    CONNECT("DATABASE", "Switch to another database of the server"),
    CONNECTIONS("", "List the server's connections"),
    IMPORT("FILE TABLE [OPT...]", "Load a CSV, JSON or Parquet file"),
    I("FILE", "Run a script"),
    O("[FILE]", "Send results to a file, or back to standard output"),
    G("", "Run the current or previous statement"),
    WATCH("[SECONDS] [COUNT]", "Repeat that statement until Ctrl-C"),
    FORMAT("NAME", "Use table, vertical, csv, json or markdown"),
    X("[on|off]", "Toggle vertical output"),
    TIMING("[on|off]", "Toggle the display of execution times"),
    PAGER("[on|off]", "Toggle the pager"),
    ECHO("[TEXT...]", "Print text"),
    SET("ON_ERROR_STOP [on|off]", "Stop or continue a script after an error"),
    RESTRICT("KEY", "Reject backslash commands, as pg_dump scripts request"),
    UNRESTRICT("KEY", "Accept backslash commands again");

    private static final Pattern WORD = Pattern.compile("'((?:[^']++|'')*+)'|(?:\"[^\"]*+\"|\\S)++");

    private final String parameters;
    private final String description;

    MetaCommand(String parameters, String description) {
        this.parameters = parameters;
        this.description = description;
    }

    /** A command with its arguments. */
    record Call(MetaCommand command, List<String> arguments) {
        String argument(int index, String fallback) {
            return index < arguments.size() ? arguments.get(index) : fallback;
        }

        /** Returns the new value of an on/off setting. */
        boolean toggle(boolean current) {
            return switch (argument(0, current ? "off" : "on").toLowerCase(Locale.ROOT)) {
                case "on" -> true;
                case "off" -> false;
                default -> throw command.usageError();
            };
        }
    }

    /**
     * Parses a command line. Single quotes are removed from arguments; double quotes stay, as they belong to SQL names.
     *
     * @throws IllegalArgumentException if the command is unknown or has the wrong number of arguments
     */
    static Call parse(String line) {
        List<String> words = WORD.matcher(line.replaceFirst(";$", ""))
                .results()
                .map(match ->
                        match.group(1) == null ? match.group() : match.group(1).replace("''", "'"))
                .toList();
        MetaCommand command = Arrays.stream(values())
                .filter(candidate -> candidate.spelling().equals(words.get(0)))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("unknown command " + words.get(0) + "; type \\? for help"));
        if (!command.accepts(words.size() - 1)) {
            throw command.usageError();
        }
        return new Call(command, words.subList(1, words.size()));
    }

    private boolean accepts(int argumentCount) {
        List<String> names = parameters.isEmpty() ? List.of() : List.of(parameters.split(" ", -1));
        long required = names.stream().filter(name -> !name.startsWith("[")).count();
        return argumentCount >= required && (argumentCount <= names.size() || parameters.contains("..."));
    }

    String spelling() {
        return this == HELP ? "\\?" : "\\" + name().toLowerCase(Locale.ROOT);
    }

    private String synopsis() {
        return (spelling() + " " + parameters).strip();
    }

    IllegalArgumentException usageError() {
        return new IllegalArgumentException("usage: " + synopsis() + "\n" + description + ".");
    }

    static String help() {
        return Arrays.stream(values())
                        .map(command ->
                                String.format(Locale.ROOT, "%-27s %s\n", command.synopsis(), command.description))
                        .collect(Collectors.joining())
                + "\nEnd SQL with a semicolon. Tab completes, Ctrl-R searches, Ctrl-C cancels.";
    }
}

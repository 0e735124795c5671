package org.tarndb.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The options of an import. A null value means that the option was not specified. */
final class ImportOptions {
    enum Format {
        CSV,
        JSON,
        JSONL,
        PARQUET
    }

    private static final List<String> CSV_ONLY =
            List.of("delimiter", "quote", "header", "skip", "footer", "null", "trim", "fill");
    private static final int MAX_LINES = 1000;

    Format format;
    boolean gzip;
    boolean fill;
    Charset encoding = UTF_8;
    /** Zero if fields are never quoted. */
    char quote = '"';

    @Nullable
    Character delimiter;

    @Nullable
    Boolean header;

    @Nullable
    Boolean trim;

    @Nullable
    Integer skip;

    @Nullable
    Integer footer;

    @Nullable
    String nullText;

    @Nullable
    String key;

    @Nullable
    DateOrder dates;

    @Nullable
    DecimalMark decimal;

    ImportOptions(Path path, List<String> options) {
        String name = path.toString().toLowerCase(Locale.ROOT);
        gzip = name.endsWith(".gz");
        format = switch (name.replaceFirst("\\.gz$", "").replaceFirst(".*\\.", "")) {
            case "json" -> Format.JSON;
            case "jsonl", "ndjson" -> Format.JSONL;
            case "parquet", "parq" -> Format.PARQUET;
            default -> Format.CSV;
        };
        List<String> names = options.stream().map(this::set).toList();
        for (String option : names) {
            boolean applies = switch (format) {
                case CSV -> !option.equals("key");
                case JSON, JSONL -> !CSV_ONLY.contains(option);
                case PARQUET ->
                    List.of("format", "dates", "decimal", "compression").contains(option);
            };
            if (!applies) {
                throw new IllegalArgumentException("option " + option + " does not apply to format=" + lower(format));
            }
        }
        if (format == Format.PARQUET && gzip) {
            throw new IllegalArgumentException("a Parquet file must be decompressed before it is imported");
        }
    }

    /** Applies an option and returns its name. */
    private String set(String option) {
        int equals = option.indexOf('=');
        String name = option.substring(0, Math.max(0, equals)).toLowerCase(Locale.ROOT);
        String value = option.substring(equals + 1).replaceFirst("^(['\"])(.+)\\1$", "$2");
        switch (name) {
            case "format" -> format = choice(name, value, Format.values());
            case "compression" -> gzip = choice(name, value, "gzip", "none").equals("gzip");
            case "encoding" -> encoding = parseEncoding(value);
            case "delimiter" -> delimiter = parseDelimiter(value);
            case "quote" ->
                quote = "\"'\0"
                        .charAt(List.of("double", "single", "none")
                                .indexOf(choice(name, value, "double", "single", "none")));
            case "header" -> header = choice(name, value, true, false);
            case "trim" -> trim = choice(name, value, true, false);
            case "fill" -> fill = choice(name, value, true, false);
            case "skip" -> skip = count(name, value);
            case "footer" -> footer = count(name, value);
            case "null" -> nullText = value;
            case "key" -> key = value;
            case "dates" -> dates = choice(name, value, DateOrder.values());
            case "decimal" -> decimal = choice(name, value, DecimalMark.values());
            default ->
                throw new IllegalArgumentException(
                        "unknown option \"" + option + "\"\n  Hint: Write NAME=VALUE with"
                                + " format, compression, encoding, delimiter, quote, header, skip, footer, trim, fill, null, key, dates or decimal.");
        }
        return name;
    }

    @SafeVarargs
    private static <T> T choice(String name, String value, T... choices) {
        StringJoiner names = new StringJoiner(", ");
        for (T choice : choices) {
            if (lower(choice).equalsIgnoreCase(value)) {
                return choice;
            }
            names.add(lower(choice));
        }
        throw new IllegalArgumentException(name + " must be one of " + names);
    }

    static String lower(Object choice) {
        return choice.toString().toLowerCase(Locale.ROOT);
    }

    private static int count(String name, String value) {
        if (!value.matches("\\d{1,4}") || Integer.parseInt(value) > MAX_LINES) {
            throw new IllegalArgumentException(name + " must be a number from 0 to " + MAX_LINES);
        }
        return Integer.parseInt(value);
    }

    private static char parseDelimiter(String value) {
        return switch (value) {
            case "" -> ';'; // The shell removes a semicolon from the end of a command.
            case "tab", "\\t" -> '\t';
            default -> {
                if (value.length() != 1 || value.equals("\"")) {
                    throw new IllegalArgumentException(
                            "delimiter must be \"tab\" or one character other than a double quote");
                }
                yield value.charAt(0);
            }
        };
    }

    private static Charset parseEncoding(String name) {
        try {
            return Charset.forName(name.replaceFirst("(?i)^win(?=\\d)", "windows-"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "unknown encoding \"" + name
                            + "\"\n  Hint: Use a name such as windows-1252, ISO-8859-1 or Shift_JIS.",
                    e);
        }
    }
}

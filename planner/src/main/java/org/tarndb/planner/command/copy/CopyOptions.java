package org.tarndb.planner.command.copy;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.Copy.CopyOption;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The validated options of a COPY statement. Immutable. */
final class CopyOptions {
    enum Header {
        NONE,
        PRESENT,
        MATCH
    }

    private static final Set<String> GENERAL =
            Set.of("format", "delimiter", "null", "header", "encoding", "log_verbosity");
    private static final Set<String> CSV_ONLY =
            Set.of("quote", "escape", "force_quote", "force_not_null", "force_null");
    private static final Set<String> FROM_ONLY =
            Set.of("force_not_null", "force_null", "freeze", "on_error", "reject_limit", "default");

    private final Map<String, CopyOption> options = new LinkedHashMap<>();

    /** The names of the copied columns. The bit sets below are indexed like this list. */
    final List<String> columns;

    final boolean binary;
    final boolean parquet;
    final boolean csv;
    final char delimiter;
    final char quote;
    final char escape;
    final String nullText;
    final @Nullable String defaultText;
    final Header header;
    final Charset encoding;
    final BitSet forceQuote;
    final BitSet forceNotNull;
    final BitSet forceNull;
    final String logVerbosity;

    /** The number of rows with invalid values that may be skipped. */
    final long rejectLimit;

    CopyOptions(Copy node, List<String> columns) {
        for (CopyOption option : node.options()) {
            if (options.put(option.name().text(), option) != null) {
                throw errorAt(option, ErrorCode.SYNTAX_ERROR, "conflicting or redundant options");
            }
        }
        this.columns = columns;
        String format = choice("format", "text", "csv", "binary", "parquet");
        binary = format.equals("binary");
        if (binary && node.file() != null) {
            throw StatementErrors.unsupported("COPY format binary with a file", node);
        }
        parquet = format.equals("parquet");
        csv = format.equals("csv");
        options.values().forEach(option -> requireApplicable(option, node.from()));
        delimiter = character("delimiter", csv ? ',' : '\t');
        quote = character("quote", '"');
        escape = character("escape", quote);
        nullText = text("null", csv ? "" : "\\N");
        defaultText = options.containsKey("default") ? text("default", "") : null;
        header = header(node.from());
        encoding = encoding(text("encoding", "UTF8"));
        forceQuote = columnSet("force_quote");
        forceNotNull = columnSet("force_not_null");
        forceNull = columnSet("force_null");
        logVerbosity = choice("log_verbosity", "default", "verbose", "silent");
        rejectLimit = rejectLimit();
        requireUnambiguous();
        if (binary) {
            rejectTextOptions();
        }
    }

    CopyFormat format() {
        return new CopyFormat(columns.size(), encoding, binary, parquet);
    }

    private void rejectTextOptions() {
        if (rejectLimit > 0 || Stream.of("delimiter", "null", "default").anyMatch(options::containsKey)) {
            throw new TarnException(
                    ErrorCode.SYNTAX_ERROR, "cannot specify DELIMITER, NULL, DEFAULT or ON_ERROR in BINARY mode");
        }
        if (header != Header.NONE) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "cannot specify HEADER in BINARY mode");
        }
    }

    private void requireApplicable(CopyOption option, boolean from) {
        String name = option.name().text();
        String subject = "COPY " + name.toUpperCase(Locale.ROOT);
        if (!GENERAL.contains(name) && !CSV_ONLY.contains(name) && !FROM_ONLY.contains(name)) {
            throw errorAt(option, ErrorCode.SYNTAX_ERROR, "option \"" + name + "\" not recognized");
        }
        if (parquet && Set.of("delimiter", "null", "default", "encoding").contains(name)) {
            throw errorAt(option, ErrorCode.SYNTAX_ERROR, subject + " cannot be used with format parquet");
        }
        if (!csv && CSV_ONLY.contains(name)) {
            throw errorAt(option, ErrorCode.FEATURE_NOT_SUPPORTED, subject + " requires CSV mode");
        }
        if (from ? name.equals("force_quote") : FROM_ONLY.contains(name)) {
            throw errorAt(
                    option,
                    from || name.equals("default")
                            ? ErrorCode.FEATURE_NOT_SUPPORTED
                            : ErrorCode.INVALID_PARAMETER_VALUE,
                    subject + " cannot be used with COPY " + (from ? "FROM" : "TO"));
        }
    }

    private void requireUnambiguous() {
        String markers = nullText + Objects.requireNonNullElse(defaultText, "");
        String all = markers + delimiter + quote + escape;
        require(all.indexOf('\n') < 0 && all.indexOf('\r') < 0, "options cannot contain newline or carriage return");
        require(
                csv || "\\.abcdefghijklmnopqrstuvwxyz0123456789".indexOf(delimiter) < 0,
                "delimiter cannot be \"" + delimiter + "\"");
        require(!csv || delimiter != quote, "delimiter and quote must be different");
        require(markers.indexOf(delimiter) < 0, "delimiter must not appear in the NULL or DEFAULT specification");
        require(!csv || markers.indexOf(quote) < 0, "quote must not appear in the NULL or DEFAULT specification");
        if (nullText.equals(defaultText)) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "NULL specification and DEFAULT specification cannot be the same");
        }
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw new TarnException(ErrorCode.INVALID_PARAMETER_VALUE, "COPY " + problem);
        }
    }

    private String text(String name, String otherwise) {
        CopyOption option = options.get(name);
        if (option == null) {
            return otherwise;
        }
        if (option.value() == null) {
            throw errorAt(option, ErrorCode.SYNTAX_ERROR, name + " requires a parameter");
        }
        return option.value();
    }

    /** Returns one of the choices. The first is the default. */
    private String choice(String name, String... choices) {
        String value = text(name, choices[0]).toLowerCase(Locale.ROOT);
        require(List.of(choices).contains(value), name + " \"" + value + "\" not recognized");
        return value;
    }

    private char character(String name, char otherwise) {
        String value = text(name, String.valueOf(otherwise));
        if (value.length() != 1 || value.charAt(0) > 0x7F) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "COPY " + name + " must be a single one-byte character");
        }
        return value.charAt(0);
    }

    private Header header(boolean from) {
        CopyOption option = options.get("header");
        if (option == null) {
            return Header.NONE;
        }
        return switch (Objects.requireNonNullElse(option.value(), "true").toLowerCase(Locale.ROOT)) {
            case "true", "on", "1" -> Header.PRESENT;
            case "false", "off", "0" -> Header.NONE;
            case "match" -> {
                if (!from) {
                    throw StatementErrors.unsupported("HEADER MATCH in COPY TO", option);
                }
                yield Header.MATCH;
            }
            default -> throw errorAt(option, ErrorCode.SYNTAX_ERROR, "header requires a Boolean value or \"match\"");
        };
    }

    private static Charset encoding(String name) {
        try {
            Charset charset = Charset.forName(name.replaceFirst("(?i)^WIN(?=\\d)", "cp"));
            require(charset.canEncode(), "encoding \"" + name + "\" not recognized");
            return charset;
        } catch (IllegalArgumentException e) {
            throw new TarnException(
                    ErrorCode.INVALID_PARAMETER_VALUE, "COPY encoding \"" + name + "\" not recognized", e);
        }
    }

    private BitSet columnSet(String name) {
        BitSet set = new BitSet();
        CopyOption option = options.get(name);
        if (option == null) {
            return set;
        }
        if (option.columns().isEmpty()) {
            require("*".equals(option.value()), name + " requires a list of column names");
            set.set(0, columns.size());
        }
        for (Identifier column : option.columns()) {
            if (!columns.contains(column.text())) {
                throw errorAt(column, ErrorCode.UNDEFINED_COLUMN, "column \"" + column + "\" not referenced by COPY");
            }
            set.set(columns.indexOf(column.text()));
        }
        return set;
    }

    private long rejectLimit() {
        boolean ignore = choice("on_error", "stop", "ignore").equals("ignore");
        if (!options.containsKey("reject_limit")) {
            return ignore ? Long.MAX_VALUE : 0;
        }
        String limit = text("reject_limit", "");
        require(ignore, "REJECT_LIMIT requires ON_ERROR to be set to IGNORE");
        require(limit.matches("[1-9]\\d{0,17}"), "REJECT_LIMIT must be an integer greater than zero");
        return Long.parseLong(limit);
    }
}

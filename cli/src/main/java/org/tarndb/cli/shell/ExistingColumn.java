package org.tarndb.cli.shell;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.Records.Cell;
import org.tarndb.cli.shell.Records.Kind;

/** A column of an existing table. It finds the notation of its values, and rejects those that its type would change. */
final class ExistingColumn implements ImportColumn {
    private static final Pattern ZERO_FRACTION = Pattern.compile("\\.0+$");
    private static final Pattern SCALE = Pattern.compile("(-?\\d+)\\)");
    private static final Pattern DECIMAL = Pattern.compile(" *[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d{1,4})? *");

    /** An offset or a zone name after a time of day. */
    private static final String ZONE =
            "(?i)(:\\d\\d|T\\d{4,6})(\\.\\d+)? *([ap]m *)?([+-]\\d|(?!([ap]m|bc|ad)\\b)[a-z][\\w/+-]* *$)";

    private final String name;
    private final String type;
    private final boolean acceptsEmpty;
    private final boolean isNumber;
    private final boolean isInteger;
    private final boolean isJson;
    private final Predicate<String> lossy;
    private final @Nullable NotationEvidence evidence;
    private boolean onlySqlNotation = true;
    private boolean hasWholeNumber;
    private boolean hasTrailingZero;
    private String currency = "";
    private @Nullable Notation notation;

    /** Creates a column. If it has a domain, {@code type} is the base type. */
    ExistingColumn(String name, String type, boolean acceptsEmpty, ImportOptions options) {
        this.name = name;
        this.type = type;
        isInteger = type.matches("smallint|integer|bigint");
        isNumber = isInteger || type.matches("real|double precision|money|numeric[^\\[]*");
        this.acceptsEmpty = acceptsEmpty && !isNumber; // Empty text is valid as money.
        isJson = type.matches("jsonb?");
        lossy = lossyValues(type);
        if (isNumber) {
            evidence = new NotationEvidence(
                    options.decimal == null ? List.of(DecimalMark.values()) : List.of(options.decimal));
        } else if (type.matches("(date|timestamp|tstz|ts(multi)?range).*")) {
            evidence =
                    new NotationEvidence(options.dates == null ? List.of(DateOrder.values()) : List.of(options.dates));
        } else {
            evidence = null;
        }
    }

    @Override
    public void examine(Cell cell, long line) throws IOException {
        String value = text(cell);
        if (evidence == null || !hasNotation(cell) || value.isEmpty()) {
            return;
        }
        if (isNumber ? value.indexOf('.') < 0 && DecimalMark.isPlain(value) : DateOrder.isPlain(value)) {
            hasWholeNumber |= isNumber;
            return; // All notations read the value in the same way.
        }
        String reading = evidence.add(value, line);
        if (reading == null) {
            throw Records.error(
                    "\"" + value + "\" in column " + name + " is not a valid " + (isNumber ? "number" : "date")
                            + " in the column's notation",
                    line,
                    "Correct the value, or name it with null=TEXT if it stands for NULL. All values must fit "
                            + evidence.options() + ".");
        }
        if (isNumber) {
            onlySqlNotation &= reading.equals(value);
            hasWholeNumber |= value.indexOf('.') < 0;
            hasTrailingZero |= value.indexOf('.') >= 0 && value.endsWith("0");
            String symbol = DecimalMark.currency(value);
            currency = currency.isEmpty() ? symbol : currency;
            if (!symbol.isEmpty() && !symbol.equals(currency)) {
                throw Records.error(
                        "column " + name + " has amounts in " + currency + " and " + symbol,
                        line,
                        "Import the file into a text column.");
            }
        }
    }

    private boolean hasNotation(Cell cell) {
        return ImportColumn.isText(cell) || (cell.kind() == Kind.NESTED && !isNumber);
    }

    @Override
    public boolean proves(DecimalMark mark) {
        return evidence != null && evidence.proves(mark);
    }

    @Override
    public String resolve(boolean pointIsDecimal) {
        if (evidence != null) {
            // A program that writes the fraction 1.200 would not write 950 in the same column.
            boolean isPlain =
                    isNumber && onlySqlNotation && pointIsDecimal && !(hasWholeNumber && hasTrailingZero) && !isInteger;
            notation = isPlain ? null : evidence.resolve(name);
        }
        return type;
    }

    @Override
    public @Nullable String convert(Cell cell, long line) throws IOException {
        String value = text(cell);
        if (!acceptsEmpty && value.isBlank()) {
            return null; // Some programs quote or pad every field.
        }
        if (notation != null && hasNotation(cell)) {
            value = Objects.requireNonNullElse(notation.read(value), value);
        }
        if (isInteger && value.indexOf('.') > 0) {
            value = ZERO_FRACTION.matcher(value).replaceFirst("");
        }
        if (cell.kind() == Kind.DECLARED
                && type.startsWith("interval")
                && DECIMAL.matcher(value).matches()) {
            throw Records.error(
                    "column " + name + " has numbers, whose unit is unknown",
                    line,
                    "Load them into a numeric column, and multiply them by an interval.");
        }
        if (lossy.test(value)) {
            throw Records.error(
                    "column " + name + " of type " + type + " cannot hold \"" + cell.text() + "\" exactly",
                    line,
                    "Change the column's type, or use COPY to convert the values.");
        }
        return value;
    }

    private String text(Cell cell) throws IOException {
        if (cell.kind() == Kind.NESTED && type.endsWith("[]") && cell.text().startsWith("[")) {
            return JsonRecords.toSqlArray(cell.text(), type.matches("jsonb?\\[]"));
        }
        return isJson && cell.kind() == Kind.STRING ? JsonRecords.quote(cell.text()) : cell.text();
    }

    /** Returns a test for the values that a type may accept only by dropping digits, a time of day or an offset. */
    private static Predicate<String> lossyValues(String type) {
        if (type.endsWith("[]")) {
            Predicate<String> lossy = lossyValues(type.substring(0, type.length() - 2));
            return value -> Arrays.stream(value.split("[{},\"]")).anyMatch(lossy);
        }
        if (type.equals("real") || type.equals("double precision")) {
            // A fraction is expected to be approximate, but a whole number may be an identifier.
            return value -> value.length() >= 8
                    && value.indexOf('.') < 0
                    && value.matches("[+-]?\\d{8,38}")
                    && new BigDecimal(type.equals("real") ? Float.parseFloat(value) : Double.parseDouble(value))
                                    .compareTo(new BigDecimal(value))
                            != 0;
        }
        if (type.matches("interval.* (year|month|day|hour|minute)")) {
            String unit = type.substring(type.lastIndexOf(' ') + 1);
            String exact = "|[+-]?\\d+( " + unit + "s?" + (unit.equals("minute") ? "|:\\d\\d(:00)?" : "") + ")?";
            return Pattern.compile(exact).asMatchPredicate().negate();
        }
        if (type.equals("money")) {
            return lossyValues("numeric(19,2)");
        }
        Matcher scale = SCALE.matcher(type);
        if (type.startsWith("numeric") && scale.find()) {
            int digits = Integer.parseInt(scale.group(1));
            return value -> !(DecimalMark.isPlain(value) && value.length() - 1 - value.indexOf('.') <= digits)
                    && DECIMAL.matcher(value.replace("_", "")).matches()
                    && new BigDecimal(value.strip().replace("_", ""))
                                    .stripTrailingZeros()
                                    .scale()
                            > digits;
        }
        if (type.startsWith("time") || type.startsWith("interval")) {
            String fraction = ":\\d\\d\\.\\d{" + (scale.find() ? scale.group(1) : "6") + "}\\d*[1-9]";
            Pattern inexact = Pattern.compile(fraction + (type.contains("without") ? "|" + ZONE : ""));
            return value -> !DateOrder.isPlain(value) && inexact.matcher(value).find();
        }
        if (type.equals("date")) {
            Pattern time = Pattern.compile("( (?=\\d\\d?:)|\\dT)[0:.]*[1-9]");
            return value -> (value.indexOf(':') >= 0 || value.indexOf('T') >= 0)
                    && time.matcher(value).find();
        }
        return value -> false;
    }
}

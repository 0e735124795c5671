package org.tarndb.cli.shell;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.shell.Records.Cell;
import org.tarndb.cli.shell.Records.Kind;

/** A column of a new table. Values in a regional notation stay text unless an option names the notation. */
final class NewColumn implements ImportColumn {
    private static final Pattern NANOSECONDS = Pattern.compile("\\.\\d{7}");

    private final String name;
    private final @Nullable String declaredType;
    private final ImportOptions options;
    private final Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    private final NotationEvidence marks = new NotationEvidence(List.of(DecimalMark.values()));
    private InferredType plain = InferredType.UNKNOWN;
    private InferredType asDate = InferredType.UNKNOWN;
    private InferredType asNumber = InferredType.UNKNOWN;
    private boolean onlyNumbers = true;
    private boolean hasWholeNumber;
    private boolean hasTrailingZero;
    private String currency = "";
    private @Nullable Notation notation;
    private String type = "text";

    NewColumn(String name, @Nullable String declaredType, ImportOptions options) {
        this.name = name;
        this.declaredType = declaredType;
        this.options = options;
    }

    @Override
    public void examine(Cell cell, long line) {
        String value = cell.text();
        kinds.add(cell.kind());
        if (cell.kind() == Kind.NUMBER) {
            plain = plain.widen(plain.widen(value) == InferredType.TEXT ? "0.5" : value);
            return;
        }
        plain = value.isEmpty() && cell.kind() == Kind.STRING ? InferredType.TEXT : plain.widen(value);
        if (!ImportColumn.isText(cell) || value.isEmpty()) {
            return;
        }
        if (options.dates != null && asDate != InferredType.TEXT) {
            // Digits alone are more likely a number than a date.
            asDate = widen(asDate, value.chars().allMatch(Character::isDigit) ? null : options.dates.read(value));
        }
        if (options.decimal != null && asNumber != InferredType.TEXT) {
            String symbol = DecimalMark.currency(value);
            currency = currency.isEmpty() ? symbol : currency;
            asNumber =
                    widen(asNumber, symbol.isEmpty() || symbol.equals(currency) ? options.decimal.read(value) : null);
        } else if (options.decimal == null && onlyNumbers && cell.kind() == Kind.UNTYPED) {
            // Once a notation is proved, more values cannot make the column ambiguous.
            boolean whole = plain == InferredType.BIGINT || (plain == InferredType.NUMERIC && value.indexOf('.') < 0);
            hasWholeNumber |= whole;
            if (!whole && (plain != InferredType.NUMERIC || !marks.proves(DecimalMark.POINT))) {
                hasTrailingZero |= value.endsWith("0");
                onlyNumbers = isNumber(widen(InferredType.UNKNOWN, marks.add(value, line)));
            }
        }
    }

    private static InferredType widen(InferredType type, @Nullable String reading) {
        return reading == null ? InferredType.TEXT : type.widen(reading);
    }

    private static boolean isNumber(InferredType type) {
        return type == InferredType.BIGINT || type == InferredType.NUMERIC;
    }

    @Override
    public boolean proves(DecimalMark mark) {
        return onlyNumbers && marks.proves(mark);
    }

    @Override
    public String resolve(boolean pointIsDecimal) {
        type = declaredType != null
                ? declaredType
                : kinds.contains(Kind.NESTED) ? "jsonb" : infer(pointIsDecimal).sql();
        return type;
    }

    private InferredType infer(boolean pointIsDecimal) {
        boolean isText = kinds.contains(Kind.UNTYPED) || kinds.contains(Kind.STRING);
        if (kinds.size() != 1 || !isText) {
            return kinds.size() == 1 ? plain : InferredType.TEXT;
        }
        if (Set.of(InferredType.DATE, InferredType.TIMESTAMP, InferredType.TIMESTAMPTZ)
                .contains(asDate)) {
            notation = options.dates;
            return asDate;
        }
        if (isNumber(asNumber)) {
            notation = options.decimal;
            return asNumber;
        }
        if (kinds.contains(Kind.STRING)
                ? isNumber(plain) || plain == InferredType.BOOLEAN
                : isNumber(plain) && options.decimal != null) {
            return InferredType.TEXT;
        }
        // A program that writes the fraction 1.200 would not write 950 in the same column.
        if (plain == InferredType.NUMERIC && onlyNumbers && (!pointIsDecimal || (hasWholeNumber && hasTrailingZero))) {
            marks.resolve(name);
        }
        return plain;
    }

    @Override
    public @Nullable String convert(Cell cell, long line) {
        if (type.equals("jsonb") && declaredType == null && cell.kind() == Kind.STRING) {
            return JsonRecords.quote(cell.text());
        }
        if (declaredType != null
                && declaredType.startsWith("time")
                && NANOSECONDS.matcher(cell.text()).find()) {
            throw Records.error(
                    "column " + name + " of type " + declaredType + " cannot hold \"" + cell.text() + "\" exactly",
                    line,
                    "Create the table first, and use a text column, or COPY to round the values.");
        }
        if (cell.text().isEmpty() && declaredType == null && !type.equals("text")) {
            return null;
        }
        return notation == null ? cell.text() : Objects.requireNonNullElse(notation.read(cell.text()), cell.text());
    }
}

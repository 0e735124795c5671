package org.tarndb.planner.function.format;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;

/** A template for numbers, such as {@code FM9,990.00}. Thread-safe after construction. */
public final class NumberTemplate {
    private static final List<String> KEYWORDS = List.of(
            "9", "0", ".", ",", "B", "C", "D", "EEEE", "FM", "G", "L", "MI", "PL", "PR", "RN", "SG", "SP", "S", "TH",
            "V");
    private static final int ROMAN_WIDTH = 15;

    /** A keyword in canonical form, which is empty for literal text, and its spelling. */
    private record Token(String keyword, String text) {
        boolean isNumberPart() {
            return keyword.equals("9") || keyword.equals("0") || keyword.equals(".");
        }
    }

    private final List<Token> tokens = new ArrayList<>();
    private final Set<String> keywords = new HashSet<>();
    private int integerDigits;
    private int fractionDigits;
    /** The number of digits after V. */
    private int shift;
    /** The index of the first integer digit that is padded with a zero. */
    private int firstZero = Integer.MAX_VALUE;
    /** The number of fractional digits that FM does not remove. */
    private int requiredFraction;

    private boolean signLast;

    public NumberTemplate(String template) {
        TemplateScanner scanner = new TemplateScanner(template);
        while (scanner.hasNext()) {
            String text = scanner.keyword(KEYWORDS);
            String upper = text.toUpperCase(Locale.ROOT);
            String keyword = upper.equals("D") ? "." : upper.equals("G") ? "," : upper;
            checkCombination(keyword);
            measure(keyword);
            keywords.add(keyword);
            tokens.add(new Token(keyword, text.isEmpty() ? scanner.literal() : text));
        }
    }

    private void checkCombination(String keyword) {
        List<String> conflicts = switch (keyword) {
            case "9", "0" -> List.of("PR", "RN");
            case "." -> List.of(".", "V");
            case "V" -> List.of(".");
            case "S", "PR" -> List.of("S", "MI", "PL", "SG", "PR");
            case "MI", "PL", "SG" -> List.of("S");
            case "EEEE" -> List.of("FM", "S", "MI", "PL", "SG", "PR", "RN", "V");
            case "RN" -> List.of("RN", "0", ".", "S", "MI", "PL", "SG", "PR", "V");
            default -> List.of();
        };
        for (String earlier : keywords) {
            if (conflicts.contains(earlier) || (earlier.equals("EEEE") && !keyword.isEmpty())) {
                throw new TarnException(
                        ErrorCode.SYNTAX_ERROR,
                        "cannot use \"" + keyword + "\" after \"" + earlier + "\" in a number format");
            }
        }
    }

    private void measure(String keyword) {
        signLast |= keyword.equals("S");
        boolean zero = keyword.equals("0");
        if (!zero && !keyword.equals("9")) {
            return;
        }
        if (has(".")) {
            fractionDigits++;
            requiredFraction = zero ? fractionDigits : requiredFraction;
        } else {
            firstZero = zero ? Math.min(firstZero, integerDigits) : firstZero;
            integerDigits++;
            shift += has("V") && !zero ? 1 : 0;
            signLast = false;
        }
    }

    private boolean has(String keyword) {
        return keywords.contains(keyword);
    }

    /** Returns the padding for one unused position. */
    private String blank() {
        return has("FM") ? "" : " ";
    }

    public String format(BigDecimal value) {
        return format(value, fractionDigits, false);
    }

    /** Formats a floating-point value, omitting fractional digits beyond its precision. */
    public String format(double value, int significantDigits) {
        if (!Double.isFinite(value)) {
            if (has("EEEE")) {
                return " " + "#".repeat(integerDigits) + "." + "#".repeat(fractionDigits + "e+00".length());
            }
            String name = Double.toString(Math.abs(value));
            int scale = Math.max(0, Math.min(fractionDigits, significantDigits - name.length()));
            return layOut(has("RN") ? "#".repeat(ROMAN_WIDTH) : name, scale, value < 0);
        }
        BigDecimal exact = new BigDecimal(value);
        int remaining =
                significantDigits - exact.setScale(0, RoundingMode.HALF_EVEN).precision();
        return format(exact, Math.max(0, Math.min(fractionDigits, remaining)), true);
    }

    private String format(BigDecimal value, int scale, boolean isFloat) {
        if (has("EEEE")) {
            return String.format(
                    Locale.ROOT, "% ." + fractionDigits + "e", value.signum() == 0 ? BigDecimal.ZERO : value);
        }
        BigDecimal rounded =
                value.movePointRight(shift).setScale(scale, isFloat ? RoundingMode.HALF_EVEN : RoundingMode.HALF_UP);
        if (has("RN")) {
            boolean valid = rounded.signum() > 0 && rounded.doubleValue() <= Spelling.MAX_ROMAN;
            return layOut(valid ? Spelling.roman(rounded.intValue()) : "#".repeat(ROMAN_WIDTH), 0, false);
        }
        return layOut(rounded.abs().toPlainString(), scale, (isFloat ? value : rounded).signum() < 0);
    }

    private String layOut(String number, int scale, boolean negative) {
        List<String> cells = cells(number, scale, negative);
        StringBuilder result = new StringBuilder();
        int next = 0;
        boolean afterDigit = false;
        for (Token token : tokens) {
            if (token.isNumberPart()) {
                String cell = cells.get(next++);
                afterDigit = cell.chars().anyMatch(c -> Character.isDigit(c) || c == '#');
                result.append(cell);
            } else {
                result.append(token.keyword.equals(",") && afterDigit ? "," : decoration(token, number, negative));
            }
        }
        return result.toString();
    }

    private String decoration(Token token, String number, boolean negative) {
        return switch (token.keyword) {
            case "" -> token.text;
            case "," -> blank();
            case "L" -> " ";
            case "MI" -> negative ? "-" : blank();
            case "PL" -> negative ? blank() : "+";
            case "SG" -> negative ? "-" : "+";
            case "RN" -> blank().repeat(ROMAN_WIDTH - number.length()) + Spelling.inCaseOf(token.text, number);
            case "TH" ->
                negative || has(".") || number.length() > integerDigits
                        ? ""
                        : Spelling.inCaseOf(token.text, Spelling.ordinalSuffix(number));
            default -> "";
        };
    }

    /** Returns the output for each digit position and the decimal point, with the sign attached to the number. */
    private List<String> cells(String number, int scale, boolean negative) {
        int point = number.indexOf('.');
        String whole = point < 0 ? number : number.substring(0, point);
        boolean overflow = whole.length() > integerDigits;
        String fraction = overflow ? "#".repeat(scale) : point < 0 ? "" : trim(number.substring(point + 1));
        String shown = overflow ? "#".repeat(integerDigits) : whole.equals("0") && !fraction.isEmpty() ? "" : whole;
        int padding = integerDigits - shown.length();
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < integerDigits; i++) {
            cells.add(i >= padding ? String.valueOf(shown.charAt(i - padding)) : i >= firstZero ? "0" : blank());
        }
        if (has(".")) {
            cells.add(point >= 0 || overflow ? "." : "");
        }
        for (int i = 0; i < fractionDigits; i++) {
            cells.add(i < fraction.length() ? fraction.substring(i, i + 1) : "");
        }
        if (!cells.isEmpty() && !has("MI") && !has("SG")) {
            attachSign(cells, Math.min(padding, firstZero), negative);
        }
        return cells;
    }

    private String trim(String fraction) {
        int end = fraction.length();
        while (has("FM") && end > requiredFraction && fraction.charAt(end - 1) == '0') {
            end--;
        }
        return fraction.substring(0, end);
    }

    private void attachSign(List<String> cells, int first, boolean negative) {
        String sign = negative ? (has("PR") ? "<" : "-") : has("S") ? "+" : blank();
        int last = cells.size() - 1;
        if (!signLast) {
            cells.set(first, sign + cells.get(first));
        }
        if (signLast || has("PR")) {
            cells.set(last, cells.get(last) + sign.replace('<', '>'));
        }
    }

    /** Reads a number. As in PostgreSQL, a digit position skips any character that is not part of a number. */
    public BigDecimal parse(String text) {
        if (has("EEEE")) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "\"EEEE\" not supported for input");
        }
        if (has("RN")) {
            String numeral = text.strip();
            return BigDecimal.valueOf(IntStream.rangeClosed(1, Spelling.MAX_ROMAN)
                    .filter(i -> Spelling.roman(i).equalsIgnoreCase(numeral))
                    .findFirst()
                    .orElseThrow(
                            () -> new TarnException(ErrorCode.INVALID_TEXT_REPRESENTATION, "invalid Roman numeral")));
        }
        Reader reader = new Reader(text);
        tokens.forEach(reader::read);
        BigDecimal number =
                (BigDecimal) SqlType.NUMERIC.parse((reader.negative ? "-" : "") + reader.digits, ZoneOffset.UTC);
        if (number.abs().compareTo(BigDecimal.TEN.pow(integerDigits)) >= 0) {
            throw new TarnException(ErrorCode.NUMERIC_OUT_OF_RANGE, "numeric field overflow")
                    .withDetail("The format has " + integerDigits + " digits before the decimal point.");
        }
        // PostgreSQL multiplies by a negative power of ten that has 16 significant digits.
        return shift == 0
                ? number
                : Numbers.round(
                        number.movePointLeft(shift).setScale(shift + 16, RoundingMode.HALF_UP), SqlType.NUMERIC);
    }

    private final class Reader {
        private final String text;
        private final StringBuilder digits = new StringBuilder();
        private int index;
        private boolean negative;

        Reader(String text) {
            this.text = text;
        }

        void read(Token token) {
            switch (token.keyword) {
                case "9", "0", "." -> readDigit();
                case "," -> index += at(",") ? 1 : 0;
                case "L", "TH" -> skipDecoration(token.keyword.length());
                case "MI", "PL", "SG" -> {
                    if (!readSign()) {
                        skipDecoration(1);
                    }
                }
                case "" -> index += token.text.length();
                default -> {}
            }
        }

        private void readDigit() {
            index += at(" ") ? 1 : 0;
            if (digits.isEmpty()) {
                readSign();
            }
            int point = digits.indexOf(".");
            boolean accepted = at(".")
                    ? has(".") && point < 0
                    : at("0123456789") && (point < 0 || digits.length() - point <= fractionDigits);
            if (accepted) {
                digits.append(text.charAt(index));
            }
            negative |= at("-") && (has("MI") || has("PL") || has("SG"));
            index++;
            if (accepted && has("S")) {
                readSign();
            }
        }

        private boolean readSign() {
            boolean found = at(has("PR") ? "+-<" : "+-");
            negative |= found && !at("+");
            index += found ? 1 : 0;
            return found;
        }

        private void skipDecoration(int length) {
            for (int i = 0; i < length && !at("0123456789.,+-"); i++) {
                index++;
            }
        }

        private boolean at(String characters) {
            return index < text.length() && characters.indexOf(text.charAt(index)) >= 0;
        }
    }
}

package org.tarndb.desugar;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rewriter for the source of an ANTLR parser that extends {@code NestingLimitedParser} and stops at the first error.
 * It removes the statements that serve only error recovery, and replaces tests for many tokens with tables. While
 * HotSpot profiles a method, its code for a {@code switch} compares the value with every label.
 */
final class ParserTrimmer {
    private static final int MIN_TABLE_LABELS = 12;

    private static final Pattern TOKEN_TYPE = Pattern.compile("\\b([A-Z]\\w*)=(\\d+)[,;]");

    private static final Pattern CHILD_ACCESS = Pattern.compile("getRuleContext(s?)\\((\\w)(\\w*)Context\\.class");

    /** The method of a rule that has arguments or is left-recursive. */
    private static final Pattern RULE_WITH_ARGUMENTS =
            Pattern.compile("(\\w+)\\([^()]+\\) throws RecognitionException");

    /** A switch on the next token. Its labels and its closing brace have the same indentation as its first line. */
    private static final Pattern SWITCH =
            Pattern.compile("(?ms)^(\\t+)switch \\(nextType\\) \\{(\\R\\1case .*?^\\1\\})");

    /** ANTLR's test for up to 64 token types, which has the first type and a mask. */
    private static final String MASK_TEST =
            "\\(\\(\\((?:_la|\\(_la - (\\d+)\\))\\) & ~0x3f\\) == 0" + " && \\(\\(1L << [^&]+& (-?\\d+)L\\) != 0\\)";

    private static final Pattern MASK = Pattern.compile(MASK_TEST);
    private static final Pattern MASKS = Pattern.compile(MASK_TEST + "(?: \\|\\| " + MASK_TEST + ")+");

    private final Map<String, Integer> tokenTypes = new HashMap<>(Map.of("EOF", -1));

    private ParserTrimmer(String source) {
        TOKEN_TYPE
                .matcher(source)
                .results()
                .forEach(type -> tokenTypes.put(type.group(1), Integer.valueOf(type.group(2))));
    }

    /** Returns the rewritten source. A second run changes nothing. */
    static String trim(String source) {
        Matcher unsupported = RULE_WITH_ARGUMENTS.matcher(source);
        if (unsupported.find()) { // Its calls would lose the states that full LL prediction reads.
            throw new IllegalArgumentException("rule " + unsupported.group(1) + " is left-recursive or has arguments");
        }
        String trimmed = source
                // Prediction reads only the states in which rules were invoked.
                .replaceAll("setState\\(\\d+\\);\\s*(?!(\\S+ = )?\\w+\\(\\);|\\s)", "")
                .replaceAll("_errHandler\\.(sync|reportMatch)\\(this\\);\\s*", "")
                .replaceAll("if \\( _input\\.LA\\(1\\)==Token\\.EOF \\) matchedEOF = true;\\s*", "")
                .replace("\ttry {", "\t{")
                .replaceAll("catch \\(RecognitionException re\\) \\{[^}]*\\}\\s*finally \\{\\s*(\\S+)\\s*\\}", "$1")
                // The verifier and class literals would load the context classes of rules that are never entered.
                .replaceAll("enterRule\\(_localctx, \\d+, ", "enter(_localctx, ")
                .replaceAll("(new \\w+\\(_localctx\\));\\s*enterOuterAlt\\(.*", "enterAlternative($1);")
                .replaceAll("enterOuterAlt\\(_localctx, \\d+\\);\\s*", "")
                .replace("_input.LA(1)", "nextType")
                .replaceAll("getInterpreter\\(\\)\\.adaptivePredict\\(_input,(\\d+),_ctx\\)", "predict($1)");
        trimmed = CHILD_ACCESS.matcher(trimmed).replaceAll(ParserTrimmer::replaceChildAccess);
        return new ParserTrimmer(source)
                .replaceSwitches(MASKS.matcher(trimmed).replaceAll(ParserTrimmer::replaceMasks));
    }

    private static String replaceChildAccess(MatchResult call) {
        String rule = "RULE_" + call.group(2).toLowerCase(Locale.ROOT) + call.group(3);
        return call.group(1).isEmpty() ? "child(" + rule : "children(" + rule;
    }

    private static String replaceMasks(MatchResult masks) {
        StringBuilder table = new StringBuilder();
        for (MatchResult test : MASK.matcher(masks.group()).results().toList()) {
            int first = test.group(1) == null ? 0 : Integer.parseInt(test.group(1));
            for (long mask = Long.parseLong(test.group(2)); mask != 0; mask &= mask - 1) {
                put(table, first + Long.numberOfTrailingZeros(mask), 1);
            }
        }
        return "(lookUp(\"" + table + "\", _la) != 0)";
    }

    private String replaceSwitches(String source) {
        return SWITCH.matcher(source).replaceAll(match -> Matcher.quoteReplacement(replaceSwitch(match)));
    }

    private String replaceSwitch(MatchResult statement) {
        String indent = statement.group(1);
        String body = replaceSwitches(statement.group(2));
        Matcher labels =
                Pattern.compile("(?m)(?:^" + indent + "case \\w+:\\R)++").matcher(body);
        StringBuilder table = new StringBuilder();
        StringBuilder numbered = new StringBuilder();
        int count = 0;
        for (int alternative = 1; labels.find(); alternative++) {
            for (String name : labels.group().replace("case ", "").strip().split(":\\s*")) {
                put(table, Objects.requireNonNull(tokenTypes.get(name), name), alternative);
                count++;
            }
            labels.appendReplacement(numbered, indent + "case " + alternative + ":\n");
        }
        return count < MIN_TABLE_LABELS
                ? indent + "switch (nextType) {" + body
                : indent + "switch (lookUp(\"" + table.toString().replace("\\", "\\\\") + "\", nextType)) {"
                        + labels.appendTail(numbered);
    }

    /** Sets an entry of a table for {@code NestingLimitedParser.lookUp}. */
    private static void put(StringBuilder table, int tokenType, int value) {
        table.append("0".repeat(Math.max(0, tokenType + 2 - table.length())));
        table.setCharAt(tokenType + 1, (char) ('0' + value));
    }
}

package org.tarndb.planner.function.format;

import java.util.List;
import java.util.Locale;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** A tokenizer for templates, which consist of keywords, quoted text and other characters. */
final class TemplateScanner {
    private static final int MAX_LENGTH = 10_000;

    private final String template;
    private int index;

    TemplateScanner(String template) {
        if (template.length() > MAX_LENGTH) {
            throw new TarnException(ErrorCode.LIMIT_EXCEEDED, "format is longer than " + MAX_LENGTH + " characters");
        }
        this.template = template;
    }

    boolean hasNext() {
        return index < template.length();
    }

    boolean atQuote() {
        return template.startsWith("\"", index);
    }

    /** Consumes the first keyword that matches as written or in lower case. Returns its spelling, or an empty string. */
    String keyword(List<String> keywords) {
        for (String keyword : keywords) {
            if (template.startsWith(keyword, index) || template.startsWith(keyword.toLowerCase(Locale.ROOT), index)) {
                index += keyword.length();
                return template.substring(index - keyword.length(), index);
            }
        }
        return "";
    }

    /** Consumes quoted text or one character. */
    String literal() {
        if (!atQuote()) {
            index += template.startsWith("\\\"", index) ? 1 : 0;
            return hasNext() ? String.valueOf(template.charAt(index++)) : "";
        }
        StringBuilder text = new StringBuilder();
        index++;
        while (hasNext() && !atQuote()) {
            index += template.charAt(index) == '\\' && index + 1 < template.length() ? 1 : 0;
            text.append(template.charAt(index++));
        }
        index++;
        return text.toString();
    }
}

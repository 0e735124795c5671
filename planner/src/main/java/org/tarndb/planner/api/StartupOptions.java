package org.tarndb.planner.api;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The parser of PostgreSQL's connection parameter {@code options}, such as {@code -c search_path=app}. */
public final class StartupOptions {
    private static final Pattern OPTION =
            Pattern.compile("\\G(?:-c\\s*+|--)([^=\\s]++)=((?:[^\\s\\\\]++|\\\\.)*+)\\s*+");

    private StartupOptions() {}

    /** Returns a mutable map of the settings, in their order. Throws SYNTAX_ERROR for any other option. */
    public static Map<String, String> parse(String options) {
        String text = options.strip();
        Map<String, String> settings = new LinkedHashMap<>();
        Matcher option = OPTION.matcher(text);
        for (int end = 0; end < text.length(); end = option.end()) {
            if (!option.find()) {
                throw new TarnException(ErrorCode.SYNTAX_ERROR, "invalid startup option: " + text.substring(end))
                        .withHint("Use -c name=value.");
            }
            settings.put(
                    option.group(1).toLowerCase(Locale.ROOT).replace('-', '_'),
                    option.group(2).replaceAll("\\\\(.)", "$1"));
        }
        return settings;
    }
}

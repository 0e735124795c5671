package org.tarndb.planner.analyzer;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** An option that is given twice says two things: it is refused, also where both are the same. */
public final class DoubledOptions {
    private DoubledOptions() {}

    /** Throws SYNTAX_ERROR if an option occurs twice, even with the same value. */
    public static void refuse(List<Option> options) {
        Set<String> names = new HashSet<>();
        for (Option option : options) {
            String name = option.name().text().toLowerCase(Locale.ROOT);
            if (!names.add(name)) {
                throw twice(name)
                        .withPosition(
                                option.position().line(), option.position().column());
            }
        }
    }

    static TarnException twice(String name) {
        return new TarnException(ErrorCode.SYNTAX_ERROR, "option \"" + name + "\" specified more than once");
    }
}

package org.tarndb.liquibase;

import java.util.Map;
import java.util.regex.Pattern;
import liquibase.database.jvm.ConnectionPatterns;

/** The part of a URL that Liquibase must omit from its errors and its log. */
public final class TarnConnectionPatterns extends ConnectionPatterns {
    public TarnConnectionPatterns() {
        // Liquibase masks the second group, which must follow an equals sign.
        addJdbcObfuscatePatterns(Map.entry(Pattern.compile("(?s)jdbc:tarn:.*"), Pattern.compile("(?s)(=)(.+)")));
    }
}

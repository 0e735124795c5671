package org.tarndb.planner.function.search;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.RegconfigType;

/** A text search configuration, which assigns a dictionary to each type of token that is indexed. Immutable. */
public final class Configuration {
    /** The parameter that names the configuration for calls without one. */
    public static final String SETTING = "default_text_search_config";

    private static final Map<NamedOid, Configuration> BUILT_IN = new HashMap<>();

    static {
        RegconfigType.CONFIGURATIONS.forEach(name -> BUILT_IN.put(name, new Configuration(name.name())));
    }

    private final Dictionary words;
    private final Dictionary asciiWords;

    private Configuration(String name) {
        words = name.equals("simple") ? Dictionary.SIMPLE : Dictionary.named(name + "_stem");
        asciiWords = name.equals("russian") || name.equals("hindi") ? Dictionary.named("english_stem") : words;
    }

    /** Returns the configuration for a {@code regconfig} value. Throws UNDEFINED_OBJECT if there is none. */
    public static Configuration of(NamedOid name) {
        Configuration configuration = BUILT_IN.get(name);
        if (configuration == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT, "text search configuration with OID " + name.oid() + " does not exist");
        }
        return configuration;
    }

    void requireAvailable() {
        words.requireAvailable();
    }

    /** Returns the dictionary for a type of token, or null if such tokens are ignored. */
    public @Nullable Dictionary dictionary(TokenType type) {
        return switch (type) {
            case BLANK, TAG, PROTOCOL, ENTITY -> null;
            case ASCIIWORD, ASCIIHWORD, HWORD_ASCIIPART -> asciiWords;
            case WORD, HWORD, HWORD_PART -> words;
            default -> Dictionary.SIMPLE;
        };
    }
}

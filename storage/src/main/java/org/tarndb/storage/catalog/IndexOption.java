package org.tarndb.storage.catalog;

import org.tarndb.storage.error.TarnException;

/** An option of {@code CREATE INDEX ... WITH (name = value)}. Options apply only during the build. */
public enum IndexOption {
    /** The maximum number of rows that an online build reads per second. */
    MAX_ROWS_PER_SECOND {
        @Override
        public String validate(String text) {
            return OptionValues.requireNumber(name(), text, 1, MAX_RATE);
        }
    },
    /** The heap budget for sorting entries, stored in bytes. */
    MEMORY {
        @Override
        public String validate(String text) {
            return OptionValues.requireSize(name(), text, MIN_MEMORY_BYTES);
        }
    };

    private static final long MAX_RATE = 1_000_000_000;
    private static final long MIN_MEMORY_BYTES = 1 << 20;

    /**
     * Validates a value and returns its canonical text.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the value is invalid
     */
    public abstract String validate(String text);

    /**
     * Looks up an option, ignoring case.
     *
     * @throws TarnException UNDEFINED_OBJECT if the name is unknown
     */
    public static IndexOption forName(String name) {
        return OptionValues.find(values(), name, "index option");
    }
}

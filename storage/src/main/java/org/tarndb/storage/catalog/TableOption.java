package org.tarndb.storage.catalog;

import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** An option of {@code CREATE TABLE ... WITH (name = value)}. */
public enum TableOption {
    /** The {@link TableEngine}. */
    ENGINE {
        @Override
        public String validate(String text) {
            return OptionValues.requireEngine(name(), text);
        }
    };

    /**
     * Validates a value and returns its canonical text.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the value is invalid
     */
    public abstract String validate(String text);

    /**
     * Looks up an option, ignoring case.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the name is unknown
     */
    public static TableOption forName(String name) {
        return OptionValues.find(values(), name, "table option", ErrorCode.INVALID_PARAMETER_VALUE);
    }
}

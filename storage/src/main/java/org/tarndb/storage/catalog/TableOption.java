package org.tarndb.storage.catalog;

import org.tarndb.storage.error.TarnException;

/** The options of a table: CREATE TABLE ... WITH (name = value). The one list of what there is and which values it takes. */
public enum TableOption {
    /** Whether a commit that writes to the table waits for the quorum, unless its transaction says otherwise. */
    SYNCHRONOUS {
        @Override
        public String check(String text) {
            return OptionValues.requireBoolean(name(), text);
        }
    };

    /**
     * The value as it is kept.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE
     */
    public abstract String check(String text);

    /** @throws TarnException UNDEFINED_OBJECT naming those that there are */
    public static TableOption named(String name) {
        return OptionValues.find(values(), name, "table option");
    }
}

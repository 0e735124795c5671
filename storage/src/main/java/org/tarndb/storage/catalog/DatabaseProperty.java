package org.tarndb.storage.catalog;

import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;

/** A persistent setting that is changed with {@code SET DATABASE} and stored in the {@link Catalog}. */
public enum DatabaseProperty {

    /** The language tag of the default collation, or C for that of {@link Collation#C}. Without it, strings sort by code point. */
    ICU_LOCALE {
        @Override
        public String validate(String text) {
            return text.equals(Collation.C.locale())
                    ? text
                    : Collation.ofDatabase(Collation.icu().canonicalize(text)).locale();
        }
    },
    /** How long a superseded version remains readable, as a day-time interval. */
    RETENTION {
        @Override
        public String validate(String text) {
            return OptionValues.requireDuration(name(), text);
        }
    },

    /** The size of the unacknowledged changes above which a replication slot becomes invalid. */
    MAX_SLOT_WAL_KEEP_SIZE {
        @Override
        public String validate(String text) {
            return OptionValues.requireSize(name(), text, 1 << 20);
        }
    },

    /** How long the restore point of a migration is kept, as a day-time interval. */
    RESTORE_POINT_RETENTION {
        @Override
        public String validate(String text) {
            return OptionValues.requireDuration(name(), text);
        }
    },
    /** The space that all restore points may use together. */
    MAX_RESTORE_POINT_SIZE {
        @Override
        public String validate(String text) {
            return OptionValues.requireSize(name(), text, 1 << 20);
        }
    },
    /** The backup repository that receives the journal records. Archiving is off without it. */
    ARCHIVE,

    /** The name of the object store that holds the archive. */
    ARCHIVE_OBJECT_STORE,

    /** How often new journal records are archived, as a day-time interval. */
    ARCHIVE_INTERVAL {
        @Override
        public String validate(String text) {
            return OptionValues.requireDuration(name(), text);
        }
    };

    /**
     * Validates a value and returns its canonical text.
     *
     * @throws TarnException INVALID_PARAMETER_VALUE if the value is invalid
     */
    public String validate(String text) {
        return text;
    }

    /**
     * Looks up a property, ignoring case.
     *
     * @throws TarnException UNDEFINED_OBJECT if the name is unknown
     */
    public static DatabaseProperty forName(String name) {
        return OptionValues.find(values(), name, "database property");
    }
}

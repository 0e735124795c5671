package org.tarndb.planner.command.ddl;

import org.tarndb.storage.catalog.ObjectAddress;

/** One statement of a dump, with the object or part that it defines. */
public record Definition(ObjectAddress subject, Definition.Kind kind, String sql) {
    /** The aspect of its subject that a statement defines. */
    public enum Kind {
        /** The creation of a whole object. */
        CREATE,
        /** The place of a table's rows. */
        ROWS,
        /** The attachment of a partition. */
        ATTACH,
        COMMENT,
        /** The owner or a privilege. */
        ACCESS,
        /** A part or an option. */
        OTHER
    }
}

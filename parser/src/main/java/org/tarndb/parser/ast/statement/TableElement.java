package org.tarndb.parser.ast.statement;

import java.util.Set;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/** An item of CREATE TABLE that defines columns. */
public sealed interface TableElement extends Node permits ColumnDefinition, TableElement.LikeClause {

    /** {@code LIKE source [{INCLUDING | EXCLUDING} property]...}. */
    record LikeClause(QualifiedName source, Set<Property> included, Position position) implements TableElement {
        /** The properties that can be copied with the columns. */
        public enum Property {
            COMMENTS,
            COMPRESSION,
            CONSTRAINTS,
            DEFAULTS,
            GENERATED,
            IDENTITY,
            INDEXES,
            STATISTICS,
            STORAGE
        }
    }
}

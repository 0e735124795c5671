package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;

/**
 * A statement that describes catalog objects, such as {@code SHOW TABLES} or {@code DESCRIBE table}.
 *
 * @param name the table or view, or null if the statement applies to the whole database
 * @param tables the tables to which SHOW CREATE DATABASE is limited, or an empty list
 */
public record ShowCatalog(Kind kind, @Nullable QualifiedName name, List<QualifiedName> tables, Position position)
        implements Statement {
    /** The statement's keywords. */
    public enum Kind {
        SHOW_TABLES,
        SHOW_INDEXES,
        DESCRIBE,
        SHOW_CREATE_TABLE,
        SHOW_CREATE_VIEW,
        SHOW_CREATE_DATABASE,
        SHOW_CREATE_SERVER;

        public String sql() {
            return name().replace('_', ' ');
        }
    }

    public ShowCatalog {
        tables = List.copyOf(tables);
    }
}

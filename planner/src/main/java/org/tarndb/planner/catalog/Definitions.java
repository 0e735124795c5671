package org.tarndb.planner.catalog;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.type.Collation;

/** A printer of stored SQL. {@code pretty} omits the parentheses that precedence makes unnecessary. */
public interface Definitions {
    /** Prints the text as it is stored, for statements that copy a definition within the database. */
    Definitions STORED = new Definitions() {
        @Override
        public String expression(String sql, @Nullable SchemaObject owner, @Nullable ColumnDef target, boolean pretty) {
            return sql;
        }

        @Override
        public String query(SchemaObject view, boolean pretty, int wrap) {
            throw new UnsupportedOperationException("the text of a query depends on the catalog");
        }

        @Override
        public String body(RoutineDef routine) {
            return Objects.requireNonNull(PgRoutines.sqlBody(routine));
        }

        @Override
        public String operatorClass(String name) {
            return Identifiers.quote(name);
        }
    };

    /**
     * Prints an expression.
     *
     * @param owner the relation or domain whose values the expression may read
     * @param target the column or parameter that receives the result, or null
     */
    String expression(String sql, @Nullable SchemaObject owner, @Nullable ColumnDef target, boolean pretty);

    /** Prints the condition of a policy, given the query in which the policy stores it. */
    default String policy(String sql, SchemaObject table, boolean pretty) {
        return sql;
    }

    /** Prints the query of a view or materialized view. */
    String query(SchemaObject view, boolean pretty, int wrap);

    /** Prints the unquoted body of a routine. */
    String body(RoutineDef routine);

    /** Prints an identifier. */
    default String quote(String name) {
        return Identifiers.quote(name);
    }

    /** Prints the name of a collation. */
    default String collation(Collation collation) {
        return (collation.isUserDefined() ? quote(collation.schema()) + "." : "") + quote(collation.name());
    }

    /** Prints the name of an operator class. */
    String operatorClass(String name);

    /** Prints the default or generation expression of a column. Returns null if there is none, or for an identity. */
    default @Nullable String defaultOf(ColumnDef column, @Nullable SchemaObject owner) {
        String sql = column.defaultSql();
        return sql == null || column.isIdentity() ? null : expression(sql, owner, column, false);
    }
}

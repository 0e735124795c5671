package org.tarndb.planner.api;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.type.SqlType;

/**
 * A description of a table, view or sequence for client tools. It refers to other objects by name, and omits indexes and
 * foreign keys that are still being built.
 *
 * @param type TABLE, PARTITIONED TABLE, VIEW, MATERIALIZED VIEW or SEQUENCE, preceded by "TEMPORARY " for a temporary
 *     object
 * @param indexes the primary key, if any, followed by the secondary indexes
 * @param rowCount counts the rows on demand, as a read by the session's transaction; 0 if not a table
 */
public record TableInfo(
        String schema,
        String name,
        String type,
        @Nullable String comment,
        List<Column> columns,
        List<Index> indexes,
        List<ForeignKey> foreignKeys,
        List<Grant> grants,
        LongSupplier rowCount) {
    /** The name of the only catalog in a database. */
    public static final String CATALOG = Catalog.SQL_NAME;

    /** The schema that contains the system views. */
    public static final String SYSTEM_SCHEMA = Catalog.INFORMATION_SCHEMA;

    /** A privilege of a user, or of {@link #PUBLIC}. */
    public record Grant(
            String grantor,
            String grantee,
            String privilege,
            boolean grantable,
            @Nullable String column) {
        public static final String PUBLIC = "PUBLIC";

        /** Returns the privileges on a column, given those on its table and on all of the table's columns. */
        public static Stream<Grant> onColumn(List<Grant> grants, String name) {
            return grants.stream()
                    .filter(grant -> grant.column == null
                            ? Privilege.ON_COLUMNS.contains(Privilege.valueOf(grant.privilege))
                            : grant.column.equals(name))
                    .map(grant -> new Grant(grant.grantor, grant.grantee, grant.privilege, grant.grantable, name))
                    .distinct();
        }
    }

    /** A column and the SQL text of its default, if any. */
    public record Column(
            String name,
            SqlType type,
            boolean nullable,
            @Nullable String defaultSql,
            boolean autoIncrement,
            boolean generated,
            @Nullable String comment,
            @Nullable String domain) {}

    /** An index. A partial index has the SQL text of its predicate. The method is a name such as {@code btree}. */
    public record Index(
            String name,
            boolean primary,
            boolean unique,
            List<KeyPart> key,
            @Nullable String predicate,
            String method) {}

    /**
     * One element of an index key.
     *
     * @param text the column name or the expression's SQL text
     * @param column the column, or null for an expression
     */
    public record KeyPart(String text, @Nullable Column column, boolean descending) {}

    /** A foreign key. The referential actions are SQL text, such as {@code SET NULL}. */
    public record ForeignKey(
            String name,
            List<String> columns,
            String referencedSchema,
            String referencedTable,
            String referencedKey,
            List<String> referencedColumns,
            String onUpdate,
            String onDelete,
            boolean deferrable,
            boolean initiallyDeferred) {}

    /**
     * A condition on the schema and name of a table.
     *
     * @param exactName the only name that the condition accepts, which saves testing every table; null if unknown
     */
    public record Filter(@Nullable String exactName, BiPredicate<String, String> condition) {
        public static final Filter ALL = new Filter(null, (schema, name) -> true);
    }
}

package org.tarndb.planner.command.ddl;

import java.util.function.Function;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;

/**
 * The operations that differ between the kinds of schema objects. DROP, RENAME, COMMENT, ownership and dumps are
 * generic, and find the affected objects in the catalog's dependency graph. Implementations are stateless.
 */
interface ObjectHandler<T extends SchemaObject> {
    @SuppressWarnings("unchecked") // Each kind has one class of definition.
    static <T extends SchemaObject> ObjectHandler<T> of(T object) {
        return (ObjectHandler<T>) switch (object.kind()) {
            case TABLE -> new TableHandler();
            case VIEW -> new ViewHandler();
            case SEQUENCE -> new SequenceHandler();
            case TYPE -> new TypeHandler();
            case SCHEMA, DATABASE, INDEX, COLUMN, CONSTRAINT, DEFAULT, PUBLISHED_TABLE -> throw new IllegalArgumentException(object.kind() + " is not a schema object");
        };
    }

    /** Changes the name or the schema of a locked object. The caller updates the SQL that refers to it. */
    void rename(DdlContext ddl, T object, ObjectName name);

    /** Rewrites the SQL that a locked object stores, after a change to an object that it uses. */
    void rewrite(DdlContext ddl, T object, SqlRewriter rewriter);

    /**
     * Rewrites stored SQL with a rewriter that depends on the types of its literals.
     *
     * @param object the definition in the catalog of {@code planner}, in which the SQL is bound
     */
    void rewriteBound(DdlContext ddl, T object, QueryPlanner planner, Function<Coercer, SqlRewriter> rewriters);

    /** Adds the statements that recreate an object and its parts to a dump. */
    void dump(T object, DdlScript script);
}

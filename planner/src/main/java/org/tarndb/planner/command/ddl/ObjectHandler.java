package org.tarndb.planner.command.ddl;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;

/**
 * The operations that differ between the kinds of schema objects. DROP, RENAME, SET SCHEMA, OWNER TO, COMMENT, GRANT
 * and dumps are generic, and find the affected objects in the catalog's dependency graph. Handlers are stateless.
 */
abstract class ObjectHandler<T extends SchemaObject> {
    private final ObjectKind kind;
    private final Class<T> definition;

    ObjectHandler(ObjectKind kind, Class<T> definition) {
        this.kind = kind;
        this.definition = definition;
    }

    /** Returns the handler of the schema objects that a keyword denotes. */
    static ObjectHandler<?> of(ObjectType type) {
        return Objects.requireNonNull(find(type), type.name());
    }

    @SuppressWarnings("unchecked") // The filter checks the class.
    static <T extends SchemaObject> ObjectHandler<T> of(T object) {
        return (ObjectHandler<T>) Stream.concat(
                        Stream.of(ObjectType.values()).map(ObjectHandler::find),
                        Stream.of(new CompositeTypeHandler(), new RangeTypeHandler()))
                .filter(handler -> handler != null && handler.definition.isInstance(object))
                .findFirst()
                .orElseThrow();
    }

    private static @Nullable ObjectHandler<?> find(ObjectType type) {
        // With a more specific type, the bytecode verifier would load every handler.
        Object handler = switch (type) {
            case TABLE -> new TableHandler(ObjectKind.TABLE);
            case MATERIALIZED_VIEW -> new TableHandler(ObjectKind.MATERIALIZED_VIEW);
            case VIEW -> new ViewHandler();
            case SEQUENCE -> new SequenceHandler();
            case TYPE -> new TypeHandler();
            case EXTENSION -> new ExtensionHandler();
            case COLLATION -> new CollationHandler();
            case STATISTICS -> new StatisticsHandler();
            case OPERATOR -> new OperatorHandler();
            case DOMAIN -> new DomainHandler();
            case FUNCTION, PROCEDURE, AGGREGATE, ROUTINE -> new RoutineHandler(type);
            case DATABASE, SCHEMA, INDEX, COLUMN, TRIGGER, POLICY, CONSTRAINT -> null;
        };
        return (ObjectHandler<?>) handler;
    }

    /** Returns whether a name denotes any object in the handler's namespace. */
    boolean exists(NameResolver names, QualifiedName name) {
        return names.find(name) != null;
    }

    /** Looks up the object that a statement names. Throws UNDEFINED_TABLE, UNDEFINED_OBJECT or WRONG_OBJECT_TYPE. */
    SchemaObject resolve(NameResolver names, QualifiedName name) {
        return names.require(name, kind);
    }

    /** Returns whether {@code GRANT ... ON ALL ... IN SCHEMA} with this handler's keyword includes an object. */
    boolean includes(SchemaObject object) {
        return object.kind() == kind;
    }

    /** Changes the name or the schema of a locked object. */
    void rename(DdlContext ddl, T object, ObjectName name) {
        ddl.schema().replaceObject(object.withName(name));
    }

    /** Adds the statements that recreate an object and its parts to a dump. */
    abstract void dump(T object, DdlScript script);
}

package org.tarndb.storage.catalog;

import java.util.List;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.TypeOids;

/** A user-defined collation. Types and index keys embed a copy, whose name the {@link Catalog} keeps current. */
@Stored(110)
public record CollationDef(@Stored(1) Collation definition) implements SchemaObject {
    /** Returns the address of a collation, or nothing for a built-in one. */
    public static List<ObjectAddress> addressesOf(Collation collation) {
        return collation.isUserDefined() ? List.of(ObjectAddress.of(new CollationDef(collation))) : List.of();
    }

    /** Returns a copy of a collation with its current name, and with the same version. */
    static Collation refresh(Collation copy, NameSource names) {
        return copy.isUserDefined() && names.object(TypeOids.objectIdOf(copy.oid())) instanceof CollationDef found
                ? copy.withName(copy.oid(), found.definition.schema(), found.definition.name())
                : copy;
    }

    @Override
    public long id() {
        return TypeOids.objectIdOf(definition.oid());
    }

    @Override
    public ObjectName name() {
        return new ObjectName(definition.schema(), definition.name());
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.COLLATION;
    }

    @Override
    public Namespace namespace() {
        return Namespace.COLLATION;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {}

    @Override
    public CollationDef withName(ObjectName newName) {
        return new CollationDef(definition.withName(definition.oid(), newName.schema(), newName.name()));
    }
}

package org.tarndb.storage.catalog;

import java.util.List;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** A user-defined type. Columns embed a copy of the definition, which the {@link Catalog} keeps current. */
@Stored(4)
public record TypeDef(@Stored(1) EnumDef definition) implements SchemaObject {
    @Override
    public long id() {
        return definition.id();
    }

    @Override
    public ObjectName name() {
        return new ObjectName(definition.schema(), definition.name());
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.TYPE;
    }

    /** Returns the user-defined types that occur in a list of types. */
    public static List<TypeDef> usedBy(List<SqlType> types) {
        return types.stream()
                .map(SqlType::baseType)
                .filter(type -> type.kind() == TypeKind.ENUM)
                .map(type -> new TypeDef(type.enumDef()))
                .toList();
    }

    /** Returns the address of the user-defined type that a type is or has as its element, if any. */
    public static List<ObjectAddress> addressesOf(SqlType type) {
        return usedBy(List.of(type)).stream().map(ObjectAddress::of).toList();
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {}

    public SqlType type() {
        return SqlType.enumOf(definition);
    }

    @Override
    public TypeDef withName(ObjectName newName) {
        return new TypeDef(definition.withName(newName.schema(), newName.name()));
    }

    /** Returns whether a column type is this type or an array of it. */
    public boolean isUsedBy(SqlType columnType) {
        return columnType.baseType().equals(type());
    }

    /** Returns the column type with this version of the definition, or the same instance if it needs no change. */
    public SqlType refresh(SqlType columnType) {
        if (!isUsedBy(columnType) || columnType.baseType().enumDef().equals(definition)) {
            return columnType;
        }
        return columnType.kind() == TypeKind.ARRAY ? SqlType.array(type()) : type();
    }
}

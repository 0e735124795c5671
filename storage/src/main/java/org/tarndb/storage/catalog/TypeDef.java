package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** An enum type. Columns embed a copy of the definition, which the {@link Catalog} keeps current. */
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

    /** Returns the enums that occur in a list of types, at any level. */
    public static List<TypeDef> usedBy(List<SqlType> types) {
        return types.stream()
                .flatMap(SqlType::withNestedTypes)
                .filter(type -> type.kind() == TypeKind.ENUM)
                .map(type -> new TypeDef(type.enumDef()))
                .toList();
    }

    /** Returns the address of the object that defines a type, its element type or its collation, or nothing. */
    public static List<ObjectAddress> addressesOf(SqlType type) {
        SqlType base = type.baseType();
        if (base instanceof ExtensionType added) {
            return List.of(ExtensionDef.address(added.name().extension()));
        }
        if (base.kind() == TypeKind.RANGE) {
            return List.of(ObjectAddress.of(new RangeTypeDef(base)));
        }
        CompositeDef row = base.compositeDef();
        if (row != null) {
            return List.of(ObjectAddress.of(ObjectKind.valueOf(row.kind()), row.id(), 0));
        }
        return base.kind() == TypeKind.ENUM
                ? List.of(ObjectAddress.of(ObjectKind.TYPE, base.enumDef().id(), 0))
                : CollationDef.addressesOf(Collation.of(base));
    }

    /**
     * Returns a catalog's version of a user-defined type, or of an array or a record that contains one. Returns a
     * current type itself.
     */
    public static SqlType refresh(SqlType type, Catalog catalog) {
        if (type.baseType().kind() == TypeKind.ROW && type.baseType().compositeDef() == null) {
            return refreshRecord(type, catalog);
        }
        List<ObjectAddress> used = addressesOf(type);
        SchemaObject found = used.isEmpty() ? null : catalog.object(used.get(0).id());
        if (type.baseType().kind() == TypeKind.RANGE) {
            return type;
        }
        if (found == null || found instanceof CollationDef) {
            return CollationDef.refresh(Collation.of(type), catalog).applyTo(type);
        }
        SqlType current = found instanceof TypeDef definition
                ? definition.type()
                : found instanceof ExtensionDef extension
                        ? extension
                                .type(type.baseType().shortName())
                                .withModifier(type.baseType().precision())
                        : found.rowType();
        if (current.version().equals(type.baseType().version())) {
            return type;
        }
        return type.kind() == TypeKind.ARRAY ? SqlType.array(current) : current;
    }

    /** Refreshes the enums in a record. A field of an altered row type keeps its old type, which its values have. */
    @SuppressWarnings("ReferenceEquality") // The versions of an enum are equal.
    private static SqlType refreshRecord(SqlType type, Catalog catalog) {
        List<SqlType.Field> fields = new ArrayList<>(type.baseType().fields());
        boolean changed = false;
        for (int i = 0; i < fields.size(); i++) {
            SqlType.Field field = fields.get(i);
            SqlType current = refresh(field.type(), catalog);
            if (current != field.type() && current.equals(field.type())) {
                fields.set(i, new SqlType.Field(field.name(), current, field.domain()));
                changed = true;
            }
        }
        return !changed
                ? type
                : type.kind() == TypeKind.ARRAY ? SqlType.array(SqlType.row(fields)) : SqlType.row(fields);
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
}

package org.tarndb.storage.catalog;

import java.util.List;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.ExtensionType;

/**
 * An installed extension. Its functions, types and operator classes come from a provider on the class path. They are
 * not objects of their own, so their users depend on the extension.
 *
 * <p>The ID derives from the name, which makes the name unique in the database rather than in its schema.
 *
 * @param types the names of the types, which the extension occupies in its schema
 * @param requires the names of the extensions that this one needs
 */
@Stored(74)
public record ExtensionDef(
        @Stored(1) ObjectName name,
        @Stored(2) String version,
        @Stored(3) List<String> types,
        @Stored(4) List<String> requires)
        implements SchemaObject {

    /** The name under which the catalog finds all extensions. */
    static final ObjectName ALL = new ObjectName("", "");

    public ExtensionDef {
        types = List.copyOf(types);
        requires = List.copyOf(requires);
    }

    /** Throws FILE_FORMAT_UNKNOWN if the provider is missing. Only a restore point may have such an extension. */
    public void requireProvider() {
        ExtensionType.requireProvider(name.name(), types);
    }

    public static ObjectAddress address(String extension) {
        return ObjectAddress.of(ObjectKind.EXTENSION, ExtensionType.idOf(extension), 0);
    }

    @Override
    public long id() {
        return ExtensionType.idOf(name.name());
    }

    @Override
    public long highestId() {
        return 0;
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.EXTENSION;
    }

    @Override
    public Namespace namespace() {
        return Namespace.EXTENSION;
    }

    @Override
    public String describe() {
        return "extension \"" + name.name() + "\"";
    }

    public ExtensionType type(String typeName) {
        return ExtensionType.of(new ExtensionType.Name(name.name(), name.schema(), typeName));
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        ObjectAddress address = ObjectAddress.of(this);
        outline.names.put(new Outline.Name(Namespace.EXTENSION, ALL), address);
        for (String type : types) {
            outline.names.put(new Outline.Name(Namespace.RELATION, new ObjectName(name.schema(), type)), address);
        }
        for (int i = 1; i < ExtensionType.IDS_PER_EXTENSION; i++) {
            outline.partIds.put(id() + i, id());
        }
        outline.depend(
                address,
                Dependency.Type.NORMAL,
                requires.stream().map(ExtensionDef::address).toList());
    }

    @Override
    public ExtensionDef withName(ObjectName newName) {
        return new ExtensionDef(newName, version, types, requires);
    }
}

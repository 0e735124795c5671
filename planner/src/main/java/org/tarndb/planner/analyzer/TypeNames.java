package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RangeTypeDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SystemDomains;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;

/** Resolution of syntax-tree type names to SQL types. */
public final class TypeNames {
    private TypeNames() {}

    /** Resolves the name of a built-in type. */
    public static SqlType toSqlType(TypeName name) {
        return declare(name, new NameResolver(Catalog.empty(), SearchPath.DEFAULT))
                .type();
    }

    /**
     * Resolves the name of a built-in or user-defined type. Returns a column of the type.
     *
     * @throws TarnException UNDEFINED_OBJECT if the type does not exist, or an error of {@link BuiltinTypes#find}
     */
    public static ColumnDef declare(TypeName written, NameResolver names) {
        TypeName name = expandArrayName(written, names);
        SchemaObject found = find(name, names);
        SqlType type;
        if (found != null && definesType(found)) {
            String schema = found.name().schema();
            // A cached plan is valid only for this user and catalog, so executions need not repeat the check.
            if (!names.path().hasUsage(schema, names.catalog())) {
                throw errorAt(name, ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for schema " + schema);
            }
            if (!name.modifiers().isEmpty() && !(found instanceof ExtensionDef)) {
                throw errorAt(name, ErrorCode.SYNTAX_ERROR, "type modifier is not allowed for " + found.describe());
            }
            if (found instanceof DomainDef domain) {
                type = domain.value().type();
            } else if (found instanceof TypeDef labels) {
                type = labels.type();
            } else if (found instanceof RangeTypeDef range) {
                type = range.type();
            } else if (found instanceof ExtensionDef extension) {
                type = extension.type(name.name().last().text()).withModifiers(name.modifiers());
            } else {
                type = found.rowType();
            }
        } else {
            type = builtin(name);
        }
        Collation collation = name.collation() == null ? Collation.DEFAULT : names.requireCollation(name.collation());
        if (name.collation() != null
                && collation.isDefault()
                && found instanceof DomainDef
                && !Collation.of(type).isDefault()) {
            throw StatementErrors.unsupported("replacing the collation of a domain with the default", name);
        }
        type = collation.isDefault() ? type : collate(type, collation);
        return new ColumnDef("value", name.array() ? SqlType.array(type) : type, true, null)
                .withDomain(found instanceof DomainDef domain ? new DomainDef.Use(domain, name.array()) : null);
    }

    /** Rewrites {@code _t}, the catalog name of an array of a user-defined type, as {@code t[]}. */
    public static TypeName expandArrayName(TypeName name, NameResolver names) {
        String last = name.name().last().text();
        if (name.array() || !last.startsWith("_")) {
            return name;
        }
        Predicate<ObjectName> isType =
                candidate -> exists(candidate, names) || names.catalog().elementTypeOf(candidate) != null;
        ObjectName system = new ObjectName(Catalog.PG_CATALOG, name.builtinName()); // An extension may be there.
        ObjectName resolved = isType.test(system) ? system : names.resolve(name.name(), isType);
        ObjectName element = names.catalog().elementTypeOf(resolved);
        if (element == null) {
            return name;
        }
        QualifiedName written = Identifiers.qualified(List.of(element.schema(), element.name()));
        TypeName array = new TypeName(written, name.modifiers(), null, true, name.collation(), 0, name.position());
        SchemaObject found = find(array, names);
        return found != null && definesType(found) ? array : name;
    }

    private static boolean exists(ObjectName type, NameResolver names) {
        SchemaObject object = names.catalog().object(type);
        return object != null && definesType(object);
    }

    /** Returns the object that a type name denotes, or null if the name is built in or undefined. */
    public static @Nullable SchemaObject find(TypeName name, NameResolver names) {
        if (BuiltinTypes.hasName(name.builtinName())) {
            return null;
        }
        ObjectName resolved = names.resolve(name.name());
        SchemaObject found = resolved.schema().equals(Catalog.INFORMATION_SCHEMA) ? SystemDomains.find(resolved) : null;
        found = found != null ? found : names.catalog().object(resolved);
        return found != null ? found : names.catalog().object(new ObjectName(Catalog.PG_CATALOG, name.builtinName()));
    }

    public static boolean definesType(SchemaObject object) {
        return object.kind() == ObjectKind.TYPE || object instanceof ExtensionDef || object.hasRowType();
    }

    static void requireCollationSupport(SqlType type) {
        if (ExtensionType.isString(type.baseType())) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "a collation for type " + type + " is not supported");
        }
    }

    /** Applies a COLLATE clause. */
    public static SqlType collate(SqlType type, Collation collation) {
        requireCollationSupport(type);
        if (!type.baseType().kind().isCharacter()) {
            throw new TarnException(ErrorCode.DATATYPE_MISMATCH, "collations are not supported by type " + type);
        }
        return collation.applyTo(type);
    }

    private static SqlType builtin(TypeName name) {
        SqlType type;
        try {
            // The parser turns the keyword CHAR into bpchar, so this name was quoted.
            type = name.builtinName().equals("char")
                    ? SqlType.BYTE_CHAR
                    : BuiltinTypes.find(name.builtinName(), name.modifiers());
        } catch (TarnException e) {
            throw StatementErrors.locate(name, e);
        }
        if (type == null
                && name.builtinName().matches("(pg_catalog\\.)?pg_\\w*|information_schema\\.(?!pg_).*")
                && SystemRelation.find(name.name().last().text()) != null) {
            throw StatementErrors.unsupported("the row type of a system view", name);
        }
        if (type == null) {
            AvailableExtension.rejectUnsupported("type " + name.name().last().text());
            throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "type \"" + name.name() + "\" does not exist")
                    .withHint(Suggestions.didYouMean(name.builtinName(), BuiltinTypes.names()));
        }
        return type;
    }
}

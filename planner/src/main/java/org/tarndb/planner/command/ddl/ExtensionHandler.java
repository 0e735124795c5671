package org.tarndb.planner.command.ddl;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.CreateExtension;
import org.tarndb.parser.ast.statement.ObjectType;
import org.tarndb.parser.ast.statement.UpdateExtension;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Extension;
import org.tarndb.planner.function.ViewProvider;
import org.tarndb.storage.catalog.Acl;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SqlReference;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.UserDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.DataType;

/** The handler of extensions, with CREATE EXTENSION and ALTER EXTENSION UPDATE. */
public final class ExtensionHandler extends ObjectHandler<ExtensionDef> {
    /** The address of the comment on the preinstalled extension. */
    static final ObjectAddress PLPGSQL = new ObjectAddress(ObjectKind.EXTENSION, 0, 0, AvailableExtension.PLPGSQL);

    ExtensionHandler() {
        super(ObjectKind.EXTENSION, ExtensionDef.class);
    }

    public static void create(DdlContext ddl, CreateExtension node) {
        String name = node.name().text();
        if (!isInstalled(ddl, name)) {
            install(ddl, node, name, node.version(), List.of());
        } else if (node.ifNotExists()) {
            ddl.skipExisting(ErrorCode.DUPLICATE_OBJECT, "extension \"" + name + "\"");
        } else {
            throw new TarnException(ErrorCode.DUPLICATE_OBJECT, "extension \"" + name + "\" already exists");
        }
    }

    /** Locks the name unless the extension exists, so that IF NOT EXISTS does not wait for its users. */
    private static boolean isInstalled(DdlContext ddl, String name) {
        return name.equals(AvailableExtension.PLPGSQL)
                || (ddl.names().catalog().extension(name) != null
                        && ddl.catalog().extension(name) != null)
                || !ddl.schema().tryReserveExtension(name);
    }

    /** Installs an extension. {@code dependents} are the extensions that wait for it. */
    private static void install(
            DdlContext ddl, CreateExtension node, String name, @Nullable String version, List<String> dependents) {
        AvailableExtension available = AvailableExtension.find(name);
        if (available == null) {
            throw new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, "extension \"" + name + "\" is not available")
                    .withHint(
                            name.equals("vector")
                                    ? "Add org.tarndb:tarn-vector to the class path."
                                    : "pg_available_extensions lists the extensions on the class path.");
        }
        Extension provider = available.provider();
        if (provider.isTrusted()) {
            ddl.session().authorizer().require(ObjectAddress.DATABASE, Privilege.CREATE);
        } else {
            ddl.session().authorizer().requireAdministrator("create extension \"" + name + "\"");
        }
        requireVersion(provider, version);
        available.declares(name); // Reports an invalid declaration.
        for (String required : provider.requires()) {
            if (node.cascade() && !dependents.contains(required) && !isInstalled(ddl, required)) {
                ddl.notice("installing required extension \"" + required + "\"");
                List<String> waiting = new ArrayList<>(dependents);
                waiting.add(name);
                install(ddl, node, required, null, waiting);
            }
        }
        String schema = node.schema() == null
                ? ddl.names().nameForCreate(QualifiedName.of(node.name())).schema()
                : node.schema().text();
        if (schema.startsWith(SearchPath.TEMPORARY_ALIAS) || schema.equals(Catalog.INFORMATION_SCHEMA)) {
            throw StatementErrors.unsupported("an extension in schema " + schema, node);
        }
        ObjectAddress address = put(ddl, provider, schema);
        ddl.schema().access().setOwner(address, ddl.session().authorizer().userId());
        ddl.schema().setComment(address, provider.description());
        if (provider instanceof ViewProvider views) {
            ExtensionDef extension = Objects.requireNonNull(ddl.catalog().extension(name));
            views.views().forEach((view, arguments) -> createView(ddl, extension, view, arguments));
        }
    }

    private static void createView(DdlContext ddl, ExtensionDef extension, String name, String arguments) {
        List<ColumnDef> columns = AvailableExtension.describe(extension).stream()
                .filter(function -> function.name().equals(name))
                .flatMap(function -> function.results().stream())
                .map(result -> new ColumnDef(
                        Objects.requireNonNull(result.name()), Objects.requireNonNull(result.type()), true, null))
                .toList();
        ObjectAddress owner = ObjectAddress.of(extension);
        String schema = extension.name().schema();
        StoredSql query = new StoredSql(
                "SELECT " + String.join(", ", Lists.map(columns, column -> quote(column.name()))) + " FROM "
                        + StoredSql.PLACEHOLDER + "." + name + "(" + arguments + ")",
                List.of(owner),
                List.of(new SqlReference.Name(owner, true, false, schema)));
        Map<String, String> options = Map.of(ViewDef.EXTENSION, extension.name().name());
        ViewDef view = ddl.schema()
                .createObject(
                        id -> new ViewDef(id, new ObjectName(schema, name), columns, query, options, null, List.of()));
        long user = ddl.session().authorizer().userId();
        ddl.schema()
                .access()
                .update(
                        ObjectAddress.of(view),
                        acl -> acl.withOwner(user)
                                .grant(new Acl.Entry(UserDef.PUBLIC_ID, user, Privilege.SELECT, false)));
    }

    private static ObjectAddress put(DdlContext ddl, Extension provider, String schema) {
        ObjectName name = new ObjectName(schema, provider.name());
        List<String> requires = new ArrayList<>(provider.requires());
        requires.remove(AvailableExtension.PLPGSQL);
        for (String required : requires) {
            ExtensionDef installed = ddl.catalog().extension(required);
            if (installed == null) {
                throw new TarnException(
                                ErrorCode.UNDEFINED_OBJECT, "required extension \"" + required + "\" is not installed")
                        .withHint("Create it first, or use CREATE EXTENSION ... CASCADE.");
            }
            ddl.lockUsed(installed, name);
        }
        ExtensionDef extension = new ExtensionDef(
                name,
                provider.version(),
                provider.types().stream().map(DataType::name).toList(),
                requires);
        ddl.schema().putExtension(extension);
        return ObjectAddress.of(extension);
    }

    private static void requireVersion(Extension provider, @Nullable String version) {
        if (version != null && !version.equals(provider.version())) {
            throw new TarnException(
                            ErrorCode.INVALID_PARAMETER_VALUE,
                            "version \"" + version + "\" of extension \"" + provider.name() + "\" is not available")
                    .withHint("The class path has version \"" + provider.version() + "\".");
        }
    }

    /** Records the version on the class path, and adds its new types. */
    public static void update(DdlContext ddl, UpdateExtension node) {
        ExtensionDef installed =
                isPreinstalled(node.name()) ? null : (ExtensionDef) ddl.lock(node.name(), ObjectType.EXTENSION, false);
        Extension provider = Objects.requireNonNull(
                        AvailableExtension.find(node.name().last().text()))
                .provider();
        requireVersion(provider, node.version());
        if (installed == null || installed.version().equals(provider.version())) {
            ddl.notice("version \"" + provider.version() + "\" of extension \"" + provider.name()
                    + "\" is already installed");
        } else {
            put(ddl, provider, installed.name().schema());
        }
    }

    static boolean isPreinstalled(QualifiedName name) {
        return name.texts().equals(List.of(AvailableExtension.PLPGSQL));
    }

    @Override
    boolean exists(NameResolver names, QualifiedName name) {
        return !name.isSimple()
                || isPreinstalled(name)
                || names.catalog().extension(name.last().text()) != null;
    }

    @Override
    SchemaObject resolve(NameResolver names, QualifiedName name) {
        if (!name.isSimple()) {
            throw errorAt(name, ErrorCode.SYNTAX_ERROR, "extension name cannot be qualified");
        } else if (isPreinstalled(name)) {
            throw StatementErrors.unsupported("dropping or altering extension \"plpgsql\"", name);
        }
        ExtensionDef extension = names.catalog().extension(name.last().text());
        if (extension == null) {
            throw errorAt(name, ErrorCode.UNDEFINED_OBJECT, "extension \"" + name.last() + "\" does not exist");
        }
        return extension;
    }

    @Override
    void rename(DdlContext ddl, ExtensionDef extension, ObjectName name) {
        ddl.schema().putExtension(extension.withName(name));
        for (ViewDef view : ddl.catalog().objects(ViewDef.class)) {
            if (name.name().equals(view.extension())) {
                ddl.schema().lock(view);
                ObjectHandler.of(view)
                        .rename(
                                ddl,
                                ddl.current(view),
                                new ObjectName(name.schema(), view.name().name()));
            }
        }
    }

    @Override
    void dump(ExtensionDef extension, DdlScript script) {
        script.create(
                extension,
                "CREATE EXTENSION IF NOT EXISTS " + quote(extension.name().name()) + " WITH SCHEMA "
                        + quote(extension.name().schema()));
    }
}

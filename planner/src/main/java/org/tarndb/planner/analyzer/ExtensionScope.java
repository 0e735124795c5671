package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Precedence;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.FunctionRegistry;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.RegconfigType;
import org.tarndb.storage.type.SqlType;

/**
 * The lookup of functions and operators among the built-in ones and those of extensions.
 *
 * <p>A statement sees the extensions in its search path. Stored SQL has passed that test, and recovery binds it without
 * a catalog. Its functions are therefore qualified, its operators are found through the types of their operands, and
 * any other name is looked up on the class path.
 *
 * @param stored the test for the extensions that stored SQL uses, or null for a statement
 */
record ExtensionScope(NameResolver names, @Nullable Predicate<SchemaObject> stored) {

    /** Returns the registry for the calls of a function. {@code schema} is null if the name is not qualified. */
    FunctionRegistry functions(@Nullable String schema, String name) {
        List<AvailableExtension> found = schema == null && stored != null ? List.of() : visible(schema, name);
        boolean builtIns = schema == null || schema.equals(Catalog.PG_CATALOG);
        return BuiltinFunctions.REGISTRY.with(
                found.isEmpty() && !builtIns && stored != null ? available(name) : found, builtIns);
    }

    /** Chooses the overload of a function. */
    ResolvedCall function(@Nullable String schema, String name, List<SqlType> types, List<String> argumentNames) {
        FunctionRegistry registry = functions(schema, name);
        boolean missing = schema != null && !schema.equals(Catalog.PG_CATALOG) && !registry.contains(name);
        return resolve(registry, missing ? schema + "." + name : name, types, argumentNames);
    }

    /** Chooses the overload of an operator, whose symbol may follow a schema and a dot, or of a subscript. */
    ResolvedCall operator(String operator, List<SqlType> types) {
        int dot = operator.lastIndexOf('.');
        String schema = dot < 0 || stored != null ? null : operator.substring(0, dot);
        String symbol = operator.substring(dot + 1);
        List<AvailableExtension> found = visible(schema, symbol);
        boolean builtIns = schema == null;
        for (int i = 0; i < types.size(); i++) {
            if (types.get(i) instanceof ExtensionType operand) {
                String extension = operand.name().extension();
                if (stored == null && !symbol.startsWith("[")) {
                    requireVisible(operand, schema, symbol);
                }
                builtIns = true; // They include the comparisons of all types.
                found.addAll(available(symbol).stream()
                        .filter(other -> other.name().equals(extension) && !found.contains(other))
                        .toList());
            }
        }
        return resolve(BuiltinFunctions.REGISTRY.with(found, builtIns), symbol, types, List.of());
    }

    /** Checks that the name of the dictionary {@code unaccent} denotes that of an installed extension. */
    void requireUnaccent(String text) {
        List<String> parts = PgNames.split(text, 3);
        ExtensionDef installed = names.catalog().extension(RegconfigType.UNACCENT.name());
        if (stored == null
                && (installed == null
                        || !isVisible(installed, parts.size() > 1 ? parts.get(parts.size() - 2) : null))) {
            throw new TarnException(
                            ErrorCode.UNDEFINED_OBJECT, "text search dictionary \"" + text + "\" does not exist")
                    .withHint("Create the extension \"unaccent\", and put its schema in the search path.");
        }
    }

    private ResolvedCall resolve(
            FunctionRegistry registry, String name, List<SqlType> types, List<String> argumentNames) {
        try {
            return registry.resolve(name, types, argumentNames);
        } catch (TarnException e) {
            List<AvailableExtension> others = available(name);
            if (others.isEmpty()) {
                throw e;
            } else if (stored != null) {
                return BuiltinFunctions.REGISTRY.with(others, true).resolve(name, types, argumentNames);
            }
            throw registry.contains(name)
                    ? e
                    : e.withHint("Extension \"" + others.get(0).name()
                            + "\" defines this name. Create the extension, and put its schema in the search path.");
        }
    }

    /** PostgreSQL would silently apply the operators of {@code text} to a string type whose own are hidden. */
    private void requireVisible(ExtensionType type, @Nullable String schema, String symbol) {
        String extension = type.name().extension();
        boolean visible = names.catalog().object(ExtensionType.idOf(extension)) instanceof ExtensionDef installed
                && isVisible(installed, schema);
        boolean own = !ExtensionType.isString(type)
                || Precedence.isComparison(symbol)
                || available(symbol).stream().anyMatch(other -> other.name().equals(extension));
        if (!visible && own && !symbol.equals("||")) {
            throw new TarnException(
                            ExtensionType.isString(type)
                                    ? ErrorCode.FEATURE_NOT_SUPPORTED
                                    : ErrorCode.UNDEFINED_FUNCTION,
                            "operator " + symbol + " for type " + type + " is not in the search path")
                    .withHint("Add the schema of extension \"" + extension + "\" to search_path.");
        }
    }

    private List<AvailableExtension> visible(@Nullable String schema, String name) {
        List<AvailableExtension> found = new ArrayList<>(0);
        for (ExtensionDef installed : names.catalog().extensions()) {
            AvailableExtension extension = AvailableExtension.of(installed);
            if (extension.declares(name) && isVisible(installed, schema)) {
                found.add(extension);
            }
        }
        return found;
    }

    private boolean isVisible(ExtensionDef installed, @Nullable String schema) {
        String actual = installed.name().schema();
        if (stored != null) {
            return stored.test(installed) && (schema == null || schema.equals(actual));
        } else if (schema == null) {
            return PgNames.lookupOrder(names.path(), names.catalog()).contains(actual);
        } else if (schema.equals(actual) && !names.path().hasUsage(schema, names.catalog())) {
            throw new TarnException(ErrorCode.INSUFFICIENT_PRIVILEGE, "permission denied for schema " + schema);
        }
        return schema.equals(actual);
    }

    private static List<AvailableExtension> available(String name) {
        return AvailableExtension.all().stream()
                .filter(extension -> extension.declares(name))
                .toList();
    }
}

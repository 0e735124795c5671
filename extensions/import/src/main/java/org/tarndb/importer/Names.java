package org.tarndb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.importer.TarnImport.Difference;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.storage.catalog.ColumnDef;

/**
 * The new names of a source's objects. A name that Tarn would truncate, reject or confuse with another is replaced by an
 * unused one. It is replaced wherever it occurs, because expressions are translated without resolving their names.
 */
final class Names {
    /** @param owner the schema, table or view that contains the object, or nothing */
    private record Declaration(String kind, List<String> owner, String name) {}

    private final UnaryOperator<String> fold;
    private final List<Declaration> declarations = new ArrayList<>();
    private final Set<String> taken = new HashSet<>();
    private final Map<String, String> replacements = new HashMap<>();

    /** @param fold the conversion of a name that needs no replacement */
    Names(UnaryOperator<String> fold) {
        this.fold = fold;
    }

    void declare(String kind, List<String> owner, String name) {
        declarations.add(new Declaration(kind, owner, name));
        taken.add(fold.apply(name));
    }

    /** Chooses the replacements once all names are declared, and returns the renamed objects. */
    List<Difference> resolve() {
        Set<List<Object>> folded = new HashSet<>();
        for (Declaration object : declarations) {
            if (!fold.apply(object.name).equals(object.name)) {
                folded.add(List.of(object.owner, fold.apply(object.name)));
            }
        }
        Map<String, String> reasons = new HashMap<>();
        for (Declaration object : declarations) {
            String name = fold.apply(object.name);
            String reason = folded.contains(List.of(object.owner, object.name))
                    ? "differs from another name only in case"
                    : problem(object.kind, name);
            if (reason != null && reasons.putIfAbsent(object.name, reason) == null) {
                taken.add(name);
                replacements.put(object.name, unused(name.startsWith("pg_") ? "_" + name : name));
            }
        }
        List<Difference> renamed = new ArrayList<>();
        for (Declaration object : declarations) {
            if (isReplaced(object.name)) {
                String owner =
                        object.kind.equals("column") ? quoted(object.owner.get(object.owner.size() - 1)) + "." : "";
                renamed.add(new Difference(
                        object.kind + " " + owner + quoted(object.name),
                        "renamed: " + Identifiers.alwaysQuote(object.name) + " " + reasons.get(object.name)));
            }
        }
        return renamed;
    }

    private static @Nullable String problem(String kind, String name) {
        if (name.isEmpty() || !name.equals(storable(name))) {
            return "is not a valid name";
        } else if (!name.equals(Identifier.truncate(name))) {
            return "is longer than " + Identifier.MAX_BYTES + " bytes";
        }
        boolean reserved = switch (kind) {
            case "column" -> ColumnDef.SYSTEM_NAMES.contains(name);
            case "schema" -> name.startsWith("pg_") || name.equals("information_schema");
            default -> name.startsWith("pg_") && SystemRelation.find(name) != null;
        };
        return reserved ? "is reserved for the system" : null;
    }

    /** Replaces NUL and unpaired surrogates. */
    private static String storable(String name) {
        return new String(name.getBytes(UTF_8), UTF_8).replace('\0', '?');
    }

    /** Reserves and returns a valid name that is as close to a proposal as possible. */
    String unused(String proposal) {
        for (int attempt = proposal.isEmpty() ? 1 : 0; ; attempt++) {
            String suffix = attempt == 0 ? "" : attempt == 1 ? "_" : "_" + attempt;
            String name = Identifier.truncate(storable(proposal), Identifier.MAX_BYTES - suffix.length()) + suffix;
            if (taken.add(name)) {
                return name;
            }
        }
    }

    boolean isReplaced(String name) {
        return replacements.containsKey(name);
    }

    String get(String name) {
        return replacements.getOrDefault(name, fold.apply(name));
    }

    /** Returns the new name as SQL text. */
    String quoted(String name) {
        return Identifiers.quote(get(name));
    }
}

package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/** The objects that are dropped together with some targets, according to the dependency graph of one catalog. */
public final class DropSet {
    /** The number of objects that a message lists, as in PostgreSQL. */
    private static final int MAX_REPORTED = 100;

    private final Catalog catalog;
    private final List<ObjectAddress> targets;
    private final Set<ObjectAddress> dropped = new LinkedHashSet<>();
    /** The objects that only normal dependencies lead to, each with the object that it depends on. */
    private final Map<ObjectAddress, ObjectAddress> cascaded = new LinkedHashMap<>();

    /** Follows the dependencies. Throws DEPENDENT_OBJECTS if a target is internal to an object that remains. */
    public DropSet(Catalog catalog, Collection<ObjectAddress> targets) {
        this.catalog = catalog;
        this.targets = targets.stream().filter(catalog::contains).distinct().toList();
        this.targets.forEach(target -> visit(target, null));
        for (ObjectAddress target : this.targets) {
            ObjectAddress inherited = catalog.inheritedFrom(target);
            if (inherited != null && target.kind() == ObjectKind.CONSTRAINT && !dropped.contains(inherited)) {
                throw new TarnException(
                        ErrorCode.INVALID_TABLE_DEFINITION,
                        "cannot drop inherited constraint \"" + catalog.nameOf(target) + "\" of "
                                + catalog.containerOf(target).describeRelation());
            }
            ObjectAddress owner = inherited != null ? inherited : catalog.ownerOf(target);
            if (owner != null && !dropped.contains(owner)) {
                throw new TarnException(
                                ErrorCode.DEPENDENT_OBJECTS,
                                "cannot drop " + describe(target) + " because " + describe(owner) + " requires it")
                        .withHint("You can drop " + describe(owner) + " instead.");
            }
        }
    }

    /** Adds an object and its dependents. {@code cause} is null unless a normal dependency leads to the object. */
    private void visit(ObjectAddress address, @Nullable ObjectAddress cause) {
        if (cause == null) {
            cascaded.remove(address);
        }
        if (!dropped.add(address)) {
            return;
        }
        if (cause != null) {
            cascaded.put(address, cause);
        }
        List<ObjectAddress> parts = catalog.partsOf(address);
        List<Dependency> dependents = new ArrayList<>(catalog.dependentsOf(address));
        for (ObjectAddress part : parts) {
            if (part.kind() == ObjectKind.COLUMN) {
                dependents.addAll(catalog.dependentsOf(part));
            }
        }
        dependents.sort((a, b) -> Long.compare(a.dependent().id(), b.dependent().id()));
        for (Dependency dependency : dependents) {
            visit(unitOf(dependency), dependency.type() == Dependency.Type.NORMAL ? address : null);
        }
        parts.forEach(part -> visit(part, null));
    }

    /** Returns the object to drop for a dependency. An internal object or a view's column cannot be dropped alone. */
    private ObjectAddress unitOf(Dependency dependency) {
        ObjectAddress dependent = dependency.dependent();
        if (dependent.kind() == ObjectKind.COLUMN
                && catalog.containerOf(dependent).kind() != ObjectKind.TABLE
                && !(catalog.containerOf(dependent) instanceof CompositeTypeDef)) {
            return ObjectAddress.of(catalog.containerOf(dependent));
        }
        ObjectAddress owner = dependency.type() == Dependency.Type.INTERNAL ? null : catalog.ownerOf(dependent);
        return owner == null ? dependent : owner;
    }

    /** Returns the catalog that contains the objects. */
    public Catalog catalog() {
        return catalog;
    }

    /** Returns the objects to drop, except for the parts of objects that are dropped whole. */
    public List<ObjectAddress> addresses() {
        return dropped.stream()
                .filter(address ->
                        !address.kind().isPart() || !dropped.contains(ObjectAddress.of(catalog.containerOf(address))))
                .toList();
    }

    public boolean needsCascade() {
        return !cascaded.isEmpty();
    }

    /** Creates the error for a statement that {@linkplain #needsCascade needs CASCADE} but lacks it. */
    public TarnException restrictError() {
        return new TarnException(
                        ErrorCode.DEPENDENT_OBJECTS,
                        targets.size() == 1
                                ? "cannot drop " + describe(targets.get(0)) + " because other objects depend on it"
                                : "cannot drop desired object(s) because other objects depend on them")
                .withDetail(list(entry -> describe(entry.getKey()) + " depends on " + describe(entry.getValue())))
                .withHint("Use DROP ... CASCADE to drop the dependent objects too.");
    }

    /** Returns the notice about the objects that need CASCADE. If there are several, further lines list them. */
    public String cascadeNotice() {
        return (cascaded.size() == 1 ? "" : "drop cascades to " + cascaded.size() + " other objects\n")
                + list(entry -> "drop cascades to " + describe(entry.getKey()));
    }

    private String list(Function<Map.Entry<ObjectAddress, ObjectAddress>, String> line) {
        return cascaded.entrySet().stream().limit(MAX_REPORTED).map(line).collect(Collectors.joining("\n"))
                + (cascaded.size() > MAX_REPORTED
                        ? "\nand " + (cascaded.size() - MAX_REPORTED) + " other objects"
                        : "");
    }

    private String describe(ObjectAddress address) {
        String name = catalog.nameOf(address);
        return switch (address.kind()) {
            case SCHEMA, DATABASE, EXTENSION -> address.describe(catalog);
            case FUNCTION, PROCEDURE -> catalog.containerOf(address).describe();
            case COLUMN ->
                "column " + name + " of "
                        + (catalog.containerOf(address) instanceof CompositeTypeDef ? "composite " : "")
                        + describe(ObjectAddress.of(catalog.containerOf(address)));
            case CONSTRAINT ->
                "constraint " + name
                        + (catalog.table(address.id()) == null
                                ? ""
                                : " on " + describe(ObjectAddress.table(address.id())));
            case TRIGGER, POLICY ->
                address.kind().label() + " " + name + " on " + describe(ObjectAddress.of(catalog.containerOf(address)));
            case DEFAULT -> "default value for " + describe(address.as(ObjectKind.COLUMN));
            case PUBLISHED_TABLE ->
                "publication of " + describe(ObjectAddress.table(address.part())) + " in publication " + address.name();
            default ->
                address.kind().label() + " "
                        + new ObjectName(catalog.containerOf(address).name().schema(), Objects.requireNonNull(name));
        };
    }
}

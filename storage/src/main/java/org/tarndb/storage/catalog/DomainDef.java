package org.tarndb.storage.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;

/**
 * A domain: a base type with a default and constraints. Values have the base type in rows and expressions, and are
 * checked when they are assigned or cast. Columns embed a copy of the definition, which the {@link Catalog} keeps current.
 *
 * @param value the base type and the default, in the form of the column that the conditions read
 * @param checks the constraints, including NOT NULL. Stored values may violate one that is not validated.
 */
@Stored(5)
public record DomainDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) ColumnDef value,
        @Stored(4) List<CheckDef> checks) implements SchemaObject {
    /** The condition of a NOT NULL constraint, which no CHECK constraint can have. */
    public static final StoredSql NOT_NULL = new StoredSql("NOT NULL VALUE");

    /** The declared type of a column or cast: a domain, or an array with domain elements. */
    public record Use(
            @Stored(1) DomainDef definition, @Stored(2) boolean array) implements SqlType.Domain {
        @Override
        public long oid() {
            return TypeOids.ofObject(definition.id) + (array ? 1 : 0);
        }

        /** Returns the uses that a value must satisfy: this one, then those of the base types. */
        public List<Use> chain() {
            Use base = definition.value.domain();
            return Stream.concat(Stream.of(this), base == null ? Stream.empty() : base.chain().stream())
                    .toList();
        }

        @Override
        public String toString() {
            return definition.name + (array ? "[]" : "");
        }

        public boolean hasConstraints() {
            return chain().stream().anyMatch(use -> !use.definition.checks.isEmpty());
        }
    }

    public DomainDef {
        checks = List.copyOf(checks);
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.TYPE;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        ObjectAddress address = ObjectAddress.of(this);
        outline.depend(address, Dependency.Type.NORMAL, value.typeAddresses());
        if (value.expression() != null) {
            ObjectAddress part = outline.add(ObjectKind.DEFAULT, 0, name.name(), null);
            outline.depend(part, Dependency.Type.INTERNAL, List.of(address));
            outline.depend(part, Dependency.Type.NORMAL, value.expression().uses());
        }
        checks.forEach(outline::addCheck);
    }

    @Override
    public long highestId() {
        return checks.stream().map(CheckDef::id).reduce(id, Math::max);
    }

    @Override
    public DomainDef withTypes(UnaryOperator<ColumnDef> replacement) {
        List<ColumnDef> changed = ColumnDef.withTypes(List.of(value), replacement);
        return changed == null ? this : withValue(changed.get(0));
    }

    @Override
    public DomainDef resolve(NameSource names) {
        return new DomainDef(
                id,
                name,
                value.resolve(names),
                checks.stream().map(check -> check.resolve(names)).toList());
    }

    @Override
    public String describe() {
        return "domain \"" + name + "\"";
    }

    /** Returns a table with the single column {@code value}, over which the conditions are bound. */
    public TableDef asTable() {
        return TableDef.builder(id, name).columns(List.of(value)).checks(checks).build();
    }

    /** Returns the domain's own NOT NULL constraint, or null. */
    public @Nullable CheckDef notNull() {
        return checks.stream()
                .filter(check -> check.condition().equals(NOT_NULL))
                .findFirst()
                .orElse(null);
    }

    @Override
    public DomainDef withName(ObjectName newName) {
        return new DomainDef(id, newName, value, checks);
    }

    public DomainDef withValue(ColumnDef newValue) {
        return new DomainDef(id, name, newValue, checks);
    }

    /** Returns a copy with a constraint added, replacing any with the same ID. */
    public DomainDef withCheck(CheckDef check) {
        return new DomainDef(
                id,
                name,
                value,
                Stream.concat(withoutPart(check.id()).checks.stream(), Stream.of(check))
                        .sorted(Comparator.comparingLong(CheckDef::id))
                        .toList());
    }

    @Override
    public DomainDef withoutPart(long checkId) {
        return new DomainDef(
                id,
                name,
                value,
                checks.stream().filter(check -> check.id() != checkId).toList());
    }
}

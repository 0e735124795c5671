package org.tarndb.storage.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.SqlType;

/**
 * The row-level security settings of a table.
 *
 * @param forced whether the policies also apply to the table's owner
 * @param policies the policies in name order, in which they are tested
 */
public record RowSecurity(
        @Stored(1) boolean enabled,
        @Stored(2) boolean forced,
        @Stored(3) List<PolicyDef> policies) {
    private static final RowSecurity NONE = new RowSecurity(false, false, List.of());

    public RowSecurity {
        policies = policies.stream()
                .sorted(Comparator.comparing(PolicyDef::name, SqlType.TEXT::compare))
                .toList();
    }

    /** Returns the settings of any object. */
    public static RowSecurity of(@Nullable SchemaObject object) {
        return Objects.requireNonNullElse(object instanceof TableDef table ? table.rowSecurity() : null, NONE);
    }

    /** Returns a copy with the policy that has an ID set, or removed if it is null. */
    public RowSecurity withPolicy(long id, @Nullable PolicyDef policy) {
        return new RowSecurity(
                enabled,
                forced,
                Stream.concat(policies.stream().filter(old -> old.id() != id), Stream.ofNullable(policy))
                        .toList());
    }

    public @Nullable PolicyDef policy(String name) {
        return policies.stream()
                .filter(policy -> policy.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    void outline(Outline outline, ObjectAddress table) {
        for (PolicyDef policy : policies) {
            ObjectAddress address = outline.add(ObjectKind.POLICY, policy.id(), policy.name(), null);
            outline.partIds.put(policy.id(), table.id());
            outline.depend(address, Dependency.Type.AUTOMATIC, List.of(table));
            outline.depend(
                    address,
                    Dependency.Type.NORMAL,
                    policy.uses().filter(used -> !used.equals(table)).distinct().toList());
        }
    }
}

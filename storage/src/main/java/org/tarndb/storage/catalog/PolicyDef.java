package org.tarndb.storage.catalog;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * A row-level security policy, which is a part of a table. Each condition is stored as the query {@code SELECT FROM
 * table WHERE condition}, so that it follows renames as a view does. Its text is outdated until it is resolved.
 *
 * @param roles the IDs of the users to which the policy applies, or {@link UserDef#PUBLIC_ID}
 */
public record PolicyDef(
        @Stored(1) long id,
        @Stored(2) String name,
        @Stored(3) Command command,
        @Stored(4) boolean permissive,
        @Stored(5) List<Long> roles,
        @Stored(value = 6, nullable = true) @Nullable StoredSql using,
        @Stored(value = 7, nullable = true) @Nullable StoredSql check) {
    /** The commands to which a policy can apply. */
    public enum Command {
        ALL,
        SELECT,
        INSERT,
        UPDATE,
        DELETE
    }

    public PolicyDef {
        roles = List.copyOf(roles);
    }

    public ObjectAddress address(TableDef table) {
        return ObjectAddress.of(ObjectKind.POLICY, table.id(), id);
    }

    public PolicyDef withRoles(List<Long> changed) {
        return new PolicyDef(id, name, command, permissive, changed, using, check);
    }

    /** Returns the objects and columns on which the conditions depend. */
    public Stream<ObjectAddress> uses() {
        return Stream.concat(Stream.ofNullable(using), Stream.ofNullable(check)).flatMap(sql -> sql.uses().stream());
    }
}

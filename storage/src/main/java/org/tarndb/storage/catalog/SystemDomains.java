package org.tarndb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * The domains of {@code information_schema}. No catalog contains them, so they never change and need no dependencies.
 * Their IDs, which files store, are negative and thus yield OIDs in the built-in range.
 */
public final class SystemDomains {
    public static final List<DomainDef> ALL = List.of(
            domain(-360, "cardinal_number", SqlType.INTEGER, null)
                    .withCheck(check(-359, "cardinal_number_domain_check", "value >= 0")),
            domain(-358, "character_data", SqlType.of(TypeKind.VARCHAR), null),
            domain(-357, "sql_identifier", SqlType.NAME, null),
            domain(
                    -356,
                    "time_stamp",
                    SqlType.of(TypeKind.TIMESTAMP_WITH_TIME_ZONE, 2, 0),
                    new StoredSql("CURRENT_TIMESTAMP(2)")),
            domain(-355, "yes_or_no", SqlType.of(TypeKind.VARCHAR, 3, 0), null)
                    .withCheck(check(-354, "yes_or_no_check", "value IN ('YES', 'NO')")));

    private SystemDomains() {}

    private static DomainDef domain(long id, String name, SqlType type, @Nullable StoredSql defaultValue) {
        return new DomainDef(
                id,
                new ObjectName(Catalog.INFORMATION_SCHEMA, name),
                new ColumnDef("value", Collation.C.applyTo(type), true, null).withDefault(defaultValue),
                List.of());
    }

    private static CheckDef check(long id, String name, String condition) {
        return new CheckDef(name, new StoredSql(condition)).withId(id);
    }

    public static @Nullable DomainDef find(ObjectName name) {
        for (DomainDef domain : ALL) {
            if (domain.name().equals(name)) {
                return domain;
            }
        }
        return null;
    }

    public static @Nullable DomainDef withOid(long oid) {
        return ALL.stream()
                .filter(domain -> TypeOids.ofObject(domain.id()) == oid)
                .findFirst()
                .orElse(null);
    }

    public static boolean contains(SchemaObject object) {
        return object instanceof DomainDef && object.id() < 0;
    }
}

package org.tarndb.storage.catalog;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/**
 * A column definition.
 *
 * @param expression the default, an identity column's {@code nextval} call, a generated column's expression, or null
 * @param domain the declared type if it is a domain or an array of one; {@code type} is then the underlying type
 * @param dimensions the number of array dimensions in the declaration, which does not restrict the values
 * @param tuning PostgreSQL's statistics and storage settings as {@code name=value}, which have no effect
 */
public record ColumnDef(
        @Stored(1) String name,
        @Stored(2) SqlType type,
        @Stored(3) boolean nullable,
        @Stored(value = 4, nullable = true) @Nullable StoredSql expression,
        @Stored(5) Generation generation,
        @Stored(value = 6, nullable = true) DomainDef.@Nullable Use domain,
        @Stored(7) int dimensions,
        @Stored(8) List<String> tuning) {
    /** The names of PostgreSQL's system columns. */
    public static final Set<String> SYSTEM_NAMES = Set.of("ctid", "tableoid", "xmin", "xmax", "cmin", "cmax");

    private static final int MAX_TYPE_FIELDS = 10_000;
    private static final int MAX_TYPE_DEPTH = 40;

    /** The GENERATED clause. */
    public enum Generation {
        NONE,
        IDENTITY_BY_DEFAULT,
        IDENTITY_ALWAYS,
        STORED,
        /** Stored like {@link #STORED}, but computed again when the type of the column changes. */
        VIRTUAL
    }

    public ColumnDef {
        tuning = List.copyOf(tuning);
    }

    /** Creates a column without a GENERATED clause, whose default uses no object. */
    public ColumnDef(String name, SqlType type, boolean nullable, @Nullable String defaultSql) {
        this(
                name,
                type,
                nullable,
                defaultSql == null ? null : new StoredSql(defaultSql),
                Generation.NONE,
                null,
                0,
                List.of());
    }

    /** Returns a column with the name and the declared type of a field. */
    public static ColumnDef of(SqlType.Field field) {
        return new ColumnDef(field.name(), field.type(), true, null).withDomain((DomainDef.Use) field.domain());
    }

    /** Returns the columns with their types updated, or null if the function returns each of its arguments. */
    @SuppressWarnings("ReferenceEquality") // The versions of a user-defined type are equal.
    static @Nullable List<ColumnDef> withTypes(List<ColumnDef> columns, UnaryOperator<ColumnDef> replacement) {
        for (int i = 0; i < columns.size(); i++) {
            if (replacement.apply(columns.get(i)) != columns.get(i)) {
                return columns.stream().map(replacement).toList();
            }
        }
        return null;
    }

    /**
     * Returns the column with the catalog's version of its user-defined type, or this instance if the type is already
     * current.
     */
    @SuppressWarnings("ReferenceEquality") // The versions of a user-defined type are equal.
    public ColumnDef refresh(Catalog catalog) {
        SqlType current = TypeDef.refresh(type, catalog);
        ColumnDef column = current == type ? this : withType(current);
        return domain != null
                        && catalog.object(domain.definition().id()) instanceof DomainDef newest
                        && newest != domain.definition()
                ? column.withDomain(new DomainDef.Use(newest, domain.array()))
                : column;
    }

    /** Throws DUPLICATE_COLUMN if the name is that of a system column. */
    public static void rejectSystemName(String name) {
        if (SYSTEM_NAMES.contains(name)) {
            throw new TarnException(
                    ErrorCode.DUPLICATE_COLUMN, "column name \"" + name + "\" conflicts with a system column name");
        }
    }

    /** Returns the addresses of the column's declared type and of its collation, unless they are built in. */
    public List<ObjectAddress> typeAddresses() {
        return domain == null || SystemDomains.contains(domain.definition())
                ? TypeDef.addressesOf(type)
                : Stream.concat(
                                Stream.of(ObjectAddress.of(domain.definition())),
                                CollationDef.addressesOf(Collation.of(type)).stream())
                        .toList();
    }

    /** Returns the IDs of all user-defined types that the column embeds: its domains, and the types of its fields. */
    public Set<Long> embeddedTypeIds() {
        Set<Long> ids = new LinkedHashSet<>(0);
        for (ObjectAddress address : typeAddresses()) {
            ids.add(address.id());
        }
        if (domain != null) {
            ids.addAll(domain.definition().value().embeddedTypeIds());
        } else if (type.baseType().kind() == TypeKind.ROW) {
            type.baseType().fields().forEach(field -> ids.addAll(of(field).embeddedTypeIds()));
        }
        return ids;
    }

    /** Throws STATEMENT_TOO_COMPLEX if the type is too large to embed. Nested row types can grow exponentially. */
    public void checkTypeSize() {
        sizeOf(this, 0, 0);
    }

    private static int sizeOf(ColumnDef column, int depth, int counted) {
        if (depth > MAX_TYPE_DEPTH || counted > MAX_TYPE_FIELDS) {
            throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "type is too complex")
                    .withDetail("The limits are " + MAX_TYPE_FIELDS + " fields and " + MAX_TYPE_DEPTH + " levels.");
        }
        int size = column.domain == null
                ? counted + 1
                : sizeOf(column.domain.definition().value(), depth + 1, counted);
        SqlType base = column.type.baseType();
        for (SqlType.Field field : base.kind() == TypeKind.ROW ? base.fields() : List.<SqlType.Field>of()) {
            size = sizeOf(of(field), depth + 1, size);
        }
        return size;
    }

    public boolean containsType(long id) {
        return embeddedTypeIds().contains(id);
    }

    /** Returns the OID of the declared type. */
    public long typeOid() {
        return domain == null ? TypeOids.of(type) : domain.oid();
    }

    /** Returns the declared type if it is a domain and not an array of one, or null. */
    public @Nullable DomainDef scalarDomain() {
        return domain == null || domain.array() ? null : domain.definition();
    }

    /** Returns the text of the column's expression or else of its domain's default, or null. */
    public @Nullable String effectiveDefault() {
        DomainDef declared = scalarDomain();
        return expression == null && declared != null ? declared.value().defaultSql() : defaultSql();
    }

    /** Returns whether neither the column nor its domain is declared NOT NULL. */
    public boolean isReportedNullable() {
        DomainDef declared = scalarDomain();
        return nullable && (declared == null || declared.notNull() == null);
    }

    public ColumnDef withDomain(DomainDef.@Nullable Use newDomain) {
        return new ColumnDef(name, type, nullable, expression, generation, newDomain, dimensions, tuning);
    }

    /** Returns the text of the {@link #expression}, or null. */
    public @Nullable String defaultSql() {
        return expression == null ? null : expression.text();
    }

    public ColumnDef withName(String newName) {
        return new ColumnDef(newName, type, nullable, expression, generation, domain, dimensions, tuning);
    }

    public ColumnDef withType(SqlType newType) {
        return new ColumnDef(name, newType, nullable, expression, generation, domain, dimensions, tuning);
    }

    public ColumnDef withNullable(boolean newNullable) {
        return new ColumnDef(name, type, newNullable, expression, generation, domain, dimensions, tuning);
    }

    /** Returns a copy with the default expression replaced, or removed if {@code sql} is null. */
    public ColumnDef withDefault(@Nullable StoredSql sql) {
        return new ColumnDef(name, type, nullable, sql, generation, domain, dimensions, tuning);
    }

    ColumnDef resolve(NameSource names) {
        StoredSql resolved = expression == null ? null : expression.resolve(names);
        return Objects.equals(resolved, expression) ? this : withDefault(resolved);
    }

    public ColumnDef withGeneration(Generation newGeneration) {
        return new ColumnDef(name, type, nullable, expression, newGeneration, domain, dimensions, tuning);
    }

    public ColumnDef withDimensions(int count) {
        return new ColumnDef(name, type, nullable, expression, generation, domain, count, tuning);
    }

    public ColumnDef withTuning(List<String> settings) {
        return new ColumnDef(name, type, nullable, expression, generation, domain, dimensions, settings);
    }

    /** Returns whether the default is the next value of a sequence. */
    public boolean isAutoIncrement() {
        return expression != null && expression.text().startsWith("nextval(");
    }

    public boolean isIdentity() {
        return generation == Generation.IDENTITY_ALWAYS || generation == Generation.IDENTITY_BY_DEFAULT;
    }

    /** Returns whether the value is computed from other columns whenever the row is written. */
    public boolean isGenerated() {
        return generation == Generation.STORED || generation == Generation.VIRTUAL;
    }
}

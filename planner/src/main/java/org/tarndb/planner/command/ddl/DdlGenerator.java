package org.tarndb.planner.command.ddl;

import static java.util.Objects.requireNonNull;
import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgPartitions;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgRoutines;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.CompositeTypeDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.OperatorDef;
import org.tarndb.storage.catalog.PublicationDef;
import org.tarndb.storage.catalog.RangeTypeDef;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.Interval;
import org.tarndb.storage.type.Numbers;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.job.JobSettings;

/** The SQL text of individual catalog objects. Names are schema-qualified, and statements have no semicolon. */
public final class DdlGenerator {
    final Catalog catalog;
    final Definitions definitions;

    /** Creates a generator of statements that copy a definition within the database. */
    DdlGenerator(Catalog catalog) {
        this.catalog = catalog;
        this.definitions = Definitions.STORED;
    }

    /** Creates a generator of statements for users and other databases. */
    public DdlGenerator(Catalog catalog, SessionCatalog session) {
        this.catalog = catalog;
        this.definitions = new DumpDefinitions(catalog, session);
    }

    public static String name(SchemaObject object) {
        return sibling(object, object.name().name());
    }

    /** Qualifies a name with the schema of an object. */
    public static String sibling(SchemaObject object, String name) {
        return (object.name().isTemporary() ? "pg_temp" : quote(object.name().schema())) + "." + quote(name);
    }

    static String sequenceOptions(SequenceOptions options) {
        boolean ascending = options.increment() > 0;
        return (options.increment() == 1 ? "" : " INCREMENT BY " + options.increment())
                + (ascending && options.min() == 1 ? "" : " MINVALUE " + options.min())
                + (ascending && options.max() == Numbers.max(options.type().kind()) ? "" : " MAXVALUE " + options.max())
                + (ascending && options.start() == options.min() ? "" : " START WITH " + options.start())
                + (options.cache() == 1 ? "" : " CACHE " + options.cache())
                + (options.cycle() ? " CYCLE" : "");
    }

    /** Returns CREATE TABLE with the given column definitions, the primary key and the given CHECK clauses. */
    String createTable(TableDef table, List<ColumnDef> columns, List<String> checks) {
        StringJoiner elements = new StringJoiner(",\n    ", " (\n    ", "\n)");
        columns.forEach(column -> elements.add(column(table, column)));
        if (table.hasPrimaryKey() && table.indexesBeforeKey().isEmpty()) {
            elements.add(constraint(table.primaryKeyName()) + primaryKey(table));
        }
        checks.forEach(elements::add);
        return (table.isUnlogged() ? "CREATE UNLOGGED TABLE " : "CREATE TABLE ")
                + name(table)
                + elements
                + (table.isPartitioned() ? " PARTITION BY " + new PgPartitions(catalog, table, definitions).key() : "");
    }

    /** Returns the definition of a column. */
    public String column(TableDef table, ColumnDef column) {
        String definition = quote(column.name()) + " " + declaredType(column) + (column.nullable() ? "" : " NOT NULL");
        String source = valueSource(table, column);
        if (source == null) {
            return definition;
        }
        if (column.isIdentity()) {
            return definition + " " + identity(table, column);
        }
        return definition + (column.isGenerated() ? " " + source : defaultClause(source));
    }

    /** Returns the GENERATED clause of an identity column, with the name and the options of its sequence. */
    public String identity(TableDef table, ColumnDef column) {
        SequenceDef sequence = requireNonNull(catalog.sequenceOf(table, column.name()));
        return valueSource(table, column) + " (SEQUENCE NAME " + name(sequence) + sequenceOptions(sequence.options())
                + (sequence.unlogged() == table.isUnlogged() ? "" : sequence.unlogged() ? " UNLOGGED" : " LOGGED")
                + ")";
    }

    public static String declaredType(ColumnDef column) {
        Collation collation = Collation.of(column.type());
        DomainDef.Use domain = column.domain();
        return (domain == null ? type(column.type()) : name(domain.definition()) + (domain.array() ? "[]" : ""))
                + "[]".repeat(Math.max(0, column.dimensions() - 1))
                + (collation.isDefault() ? "" : " COLLATE " + Definitions.STORED.collation(collation));
    }

    /** Returns the name of a type that is valid under every search path. */
    public static String type(SqlType type) {
        if (type.kind() == TypeKind.ARRAY) {
            return type(type.element()) + "[]";
        }
        if (type.equals(SqlType.of(TypeKind.BIT))) {
            return "\"bit\""; // Without quotes, the length is 1.
        }
        if (type instanceof ExtensionType added) {
            return (added.name().schema().isEmpty() ? "" : quote(added.name().schema()) + ".")
                    + quote(added.shortName())
                    + (added.precision() == SqlType.UNSPECIFIED ? "" : "(" + added.precision() + ")");
        }
        if (type.kind() == TypeKind.RANGE) {
            return name(new RangeTypeDef(type));
        }
        CompositeDef row = type.compositeDef();
        if (row != null) {
            return name(CompositeTypeDef.of(row));
        }
        return type.kind() == TypeKind.ENUM ? name(new TypeDef(type.enumDef())) : type.toString();
    }

    /** Returns a column's default expression or GENERATED clause, or null if it has neither. */
    public @Nullable String valueSource(SchemaObject owner, ColumnDef column) {
        String sql = definitions.defaultOf(column, owner);
        return switch (column.generation()) {
            case NONE -> sql;
            case IDENTITY_BY_DEFAULT -> "GENERATED BY DEFAULT AS IDENTITY";
            case IDENTITY_ALWAYS -> "GENERATED ALWAYS AS IDENTITY";
            case STORED, VIRTUAL -> "GENERATED ALWAYS AS (" + sql + ") " + column.generation();
        };
    }

    /** Returns the DEFAULT clause of a column or domain that has a default. */
    String defaultClause(SchemaObject owner, ColumnDef column) {
        return defaultClause(requireNonNull(definitions.defaultOf(column, owner)));
    }

    /** Returns a DEFAULT clause. Text with a space may be a predicate, which needs parentheses. */
    static String defaultClause(String sql) {
        return " DEFAULT " + (sql.contains(" ") ? "(" + sql + ")" : sql);
    }

    /** Returns whether the NOT NULL clause of a column creates a constraint with its current name. */
    boolean isImplied(TableDef table, CheckDef check) {
        return check.isEnforcedByColumn()
                && check.name()
                        .equals(PgNames.compose(
                                table.name().name(),
                                table.columns().get(check.column(table)).name(),
                                ConstraintNames.NOT_NULL))
                && catalog.find(
                                        Namespace.CONSTRAINT,
                                        new ObjectName(table.name().schema(), check.name()))
                                .size()
                        == 1;
    }

    /** Returns the clause that declares a constraint of a table or domain. */
    String check(SchemaObject owner, CheckDef check) {
        if (owner instanceof TableDef table && check.notNull()) {
            return "NOT NULL " + quote(table.columns().get(check.column(table)).name());
        }
        return check.condition().equals(DomainDef.NOT_NULL)
                ? "NOT NULL"
                : "CHECK (" + definitions.expression(check.sql(), owner, null, false) + ")";
    }

    public String primaryKey(TableDef table) {
        return "PRIMARY KEY " + indexColumns(table, table.primaryKeyIndex().shape());
    }

    /** Returns the statement that creates an index or a unique constraint. An unfinished index gets ONLINE NOWAIT. */
    String createIndex(TableDef table, IndexDef index) {
        IndexShape shape = index.shape();
        String build =
                index.isActive() ? "" : " ONLINE NOWAIT" + options(" WITH ", JobSettings.resume(index.options()));
        String target = (catalog.isOnAllPartitions(table, index.id()) ? "" : "ONLY ") + name(table);
        String add = "ALTER TABLE " + target + " ADD " + constraint(index.name());
        if (shape.isExclusion()) {
            return add
                    + PgRelation.exclusion(
                            table,
                            shape,
                            i -> keyPart(table, shape.declaredColumns().get(i)),
                            definitions,
                            false)
                    + index.deferral().sql()
                    + build;
        }
        if (index.isUniqueConstraint()) {
            return add
                    + (shape.primary() ? "PRIMARY KEY" : "UNIQUE")
                    + (shape.nullsDistinct() ? " " : " NULLS NOT DISTINCT ")
                    + indexColumns(table, shape)
                    + index.deferral().sql()
                    + build;
        }
        return "CREATE " + (index.unique() ? "UNIQUE " : "") + "INDEX " + quote(index.name()) + " ON " + target
                + " "
                + (shape.parameters().isEmpty() || index.isActive()
                        ? shape(table, shape) + build
                        : shape(table, shape.withMethod(shape.method(), shape.isInverted(), withBuildOptions(index)))
                                + " ONLINE NOWAIT");
    }

    /** A statement has only one WITH clause. */
    private static List<String> withBuildOptions(IndexDef index) {
        List<String> all = new ArrayList<>(index.shape().parameters());
        index.options().forEach((name, value) -> all.add(name.toLowerCase(Locale.ROOT) + "=" + value));
        return all;
    }

    public String shape(TableDef table, IndexShape shape) {
        return (shape.method() == IndexMethod.BTREE
                        ? ""
                        : "USING " + shape.method().sqlName() + " ")
                + indexColumns(table, shape)
                + PgRelation.indexOptions(table, shape, definitions, false);
    }

    private String indexColumns(TableDef table, IndexShape shape) {
        return list(shape.declaredColumns().stream().map(part -> keyPart(table, part)))
                + PgRelation.included(table, shape, definitions);
    }

    private String keyPart(TableDef table, IndexColumn part) {
        String key = part.expression() != null
                ? "(" + definitions.expression(part.expression(), table, null, false) + ")"
                : quote(table.columns().get(part.ordinal()).name());
        return key + PgRelation.keyOptions(part, definitions);
    }

    String addForeignKey(TableDef table, ForeignKeyDef key) {
        TableDef parent = requireNonNull(catalog.table(key.referencedTableId()));
        boolean listSelectsOtherKey =
                key.referencesPrimaryKey() && !parent.indexesBeforeKey().isEmpty();
        return addConstraint(table, key.name()) + "FOREIGN KEY "
                + columns(table, listSelectsOtherKey ? key.columns() : key.inDeclaredOrder(key.columns()))
                + " REFERENCES " + name(parent)
                + (listSelectsOtherKey ? "" : " " + columns(parent, key.inDeclaredOrder(parent.referencedColumns(key))))
                + (key.matchFull() ? " MATCH FULL" : "") + PgConstraint.action("DELETE", key.onDelete())
                + (key.onDeleteColumns().isEmpty() ? "" : " " + columns(table, key.onDeleteColumns()))
                + PgConstraint.action("UPDATE", key.onUpdate())
                + key.deferral().sql()
                + (key.isValidated() ? "" : key.isActive() ? " NOT VALID" : " ONLINE NOWAIT");
    }

    public static String addConstraint(TableDef table, String name) {
        return "ALTER TABLE " + name(table) + " ADD " + constraint(name);
    }

    static String constraint(String name) {
        return "CONSTRAINT " + quote(name) + " ";
    }

    /** Returns the name of an object in the form that COMMENT ON and OWNED BY expect. */
    public String address(ObjectAddress address) {
        String name = requireNonNull(catalog.nameOf(address));
        return switch (address.kind()) {
            case SCHEMA, DATABASE, PUBLISHED_TABLE, EXTENSION -> quote(name);
            case FUNCTION, PROCEDURE ->
                name(catalog.containerOf(address)) + "("
                        + PgRoutines.arguments(
                                (RoutineDef) catalog.containerOf(address), false, definitions, RoutineHandler::typeName)
                        + ")";
            case OPERATOR -> OperatorHandler.signature((OperatorDef) catalog.containerOf(address), catalog);
            case COLUMN, DEFAULT -> name(catalog.containerOf(address)) + "." + quote(name);
            case CONSTRAINT ->
                quote(name)
                        + (catalog.table(address.id()) == null ? " ON DOMAIN " : " ON ")
                        + name(catalog.containerOf(address));
            case TRIGGER, POLICY -> quote(name) + " ON " + name(catalog.containerOf(address));
            default -> sibling(catalog.containerOf(address), name);
        };
    }

    /** Returns the statement that sets or removes a comment. */
    public String comment(ObjectAddress address, @Nullable String text) {
        return "COMMENT ON " + address.kind() + " " + address(address) + " IS "
                + (text == null ? "NULL" : quoteLiteral(text));
    }

    String createPublication(PublicationDef publication) {
        List<TableDef> tables = publication.tableIds().stream()
                .map(id -> requireNonNull(catalog.table(id)))
                .toList();
        String location = publication.location();
        if (publication.isParent() && tables.size() == 1) {
            // The other tables were dropped. A new publication of one table would not use a subdirectory.
            String subdirectory = "/" + tables.get(0).name().name().toLowerCase(Locale.ROOT);
            location = location.replaceFirst("/?(?=\\?|$)", Matcher.quoteReplacement(subdirectory));
        }
        StringJoiner retention = new StringJoiner(" AND ", " RETAIN ", "").setEmptyValue("");
        if (publication.keepVersions() > 0) {
            retention.add(publication.keepVersions() + " VERSIONS");
        }
        if (publication.keepMillis() > 0) {
            retention.add(interval(publication.keepMillis()));
        }
        return "CREATE PUBLICATION " + quote(publication.name()) + " FOR TABLE "
                + tables.stream().map(DdlGenerator::name).collect(Collectors.joining(", "))
                + " TO " + quoteLiteral(location) + " EVERY " + interval(publication.everyMillis()) + retention
                + options(" WITH ", publication.options());
    }

    private static String interval(long millis) {
        return "INTERVAL '" + Interval.ofMicros(millis * 1000) + "'";
    }

    /** Returns a prefix and an option list, or an empty string if there are no options. */
    static String options(String prefix, Map<String, String> options) {
        Stream<String> items = options.entrySet().stream()
                .map(option ->
                        quote(option.getKey().toLowerCase(Locale.ROOT)) + " = " + quoteLiteral(option.getValue()));
        return options.isEmpty() ? "" : prefix + list(items);
    }

    private String columns(TableDef table, List<Integer> ordinals) {
        return PgRelation.columnList(table, ordinals, definitions);
    }

    /** Returns a column list after a space, or an empty string if there are no columns. */
    static String optionalColumnNames(List<ColumnDef> columns) {
        return columns.isEmpty() ? "" : " " + columnNames(columns.stream());
    }

    static String columnNames(Stream<ColumnDef> columns) {
        return list(columns.map(column -> quote(column.name())));
    }

    static String list(Stream<String> items) {
        return items.collect(Collectors.joining(", ", "(", ")"));
    }
}

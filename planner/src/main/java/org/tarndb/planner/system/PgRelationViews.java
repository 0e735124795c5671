package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.ColumnTuning.Kind;
import org.tarndb.planner.catalog.IndexKeyTypes;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgPartitions;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgTuning;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.optimizer.statistics.TableSample;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.planner.system.ViewBuilder.Scan;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.PartitionKey;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.catalog.RowSecurity;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.SequenceOptions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.storage.type.TypedElement;
import org.tarndb.txn.view.TableView;

/** The views of {@code pg_catalog} that describe tables, views, sequences and their columns. */
final class PgRelationViews {
    static final NamedOid HEAP = new NamedOid(2, "heap");

    private static final long GLOBAL_TABLESPACE_OID = 1664;

    /** The catalogs that all databases share. */
    private static final Pattern SHARED = Pattern.compile(
            "pg_(auth.*|database|db_role_setting|parameter_acl|replication_origin|sh(depend|description|seclabel)|subscription|tablespace)");

    private static final List<ColumnDef> SYSTEM_COLUMNS = List.of(
            new ColumnDef("ctid", SystemType.TID, false, null),
            new ColumnDef("xmin", SystemType.XID, false, null),
            new ColumnDef("cmin", SystemType.CID, false, null),
            new ColumnDef("xmax", SystemType.XID, false, null),
            new ColumnDef("cmax", SystemType.CID, false, null),
            new ColumnDef("tableoid", SqlType.OID, false, null));

    private record Attribute(PgRelation relation, int number, ColumnDef column, boolean dropped) {
        long relationOid() {
            return relation.oid();
        }

        SqlType type() {
            return column.type();
        }

        /** Returns the type that PostgreSQL's index stores for this column, or null if it is the column's type. */
        @Nullable
        PgType keyType(PgObjects objects) {
            IndexShape shape =
                    relation.index() == null ? null : relation.index().shape();
            if (shape == null || number > shape.columns().size()) {
                return null;
            }
            PgType key = shape.method() == IndexMethod.HASH
                    ? objects.type(TypeOids.of(SqlType.INTEGER))
                    : IndexKeyTypes.ofClass(
                            shape.method(),
                            OperatorViews.className(
                                    shape.method(),
                                    shape.declaredColumns().get(number - 1).operatorClass(),
                                    type()),
                            objects);
            if (key != null && key.oid() == PseudoType.ANYELEMENT.oid()) {
                DomainDef.Use domain = column.domain();
                return objects.type(
                        domain != null && domain.array()
                                ? PgObjects.typeOid(domain.definition())
                                : TypeOids.of(type().element()));
            }
            return key == null || key.oid() == column.typeOid() ? null : key;
        }

        /** Returns the OID of the collation, which is 0 for a non-key column of an index. */
        long collation() {
            if (relation.index() == null) {
                return SystemType.isSerialized(type()) ? Collation.C.oid() : PgTypeViews.collation(type());
            }
            List<IndexColumn> key = relation.parts();
            return number > key.size() ? 0 : PgConstraintViews.collation(key.get(number - 1), type());
        }

        /** Returns the column's value in the rows that are older than the column, or null. */
        @Nullable
        Object missingValue() {
            return relation.isStored() && number > 0 && !dropped
                    ? relation.table().missingValue(relation.table().ordinalOfNumber(number))
                    : null;
        }

        boolean isInherited() {
            return relation.isStored() && relation.table().partitionBound() != null && number > 0;
        }

        boolean hasDefault() {
            return column.defaultSql() != null && !column.isIdentity();
        }
    }

    private PgRelationViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(
                statistics(),
                classes(),
                inherits(),
                partitionedTables(),
                attributes(),
                defaults(),
                tables(),
                views(),
                materializedViews(),
                sequence(),
                sequences());
    }

    private static ViewBuilder<?> classes() {
        return view("pg_class", scan -> scan.selected().relations())
                .column("oid", PgRelation::oid)
                .column("relname", r -> r.name().name())
                .column("relnamespace", (r, scan) -> scan.schemaOid(r.name()))
                .column("reltype", PgRelationViews::rowType)
                .column("relisshared", PgRelationViews::isShared)
                .column("reltablespace", r -> isShared(r) ? GLOBAL_TABLESPACE_OID : 0)
                .column("relowner", (r, scan) -> scan.ownerOid(r.object()))
                .column("relam", r -> switch (r.kind()) {
                    case 'r', 'm' -> r.isPartitioned() ? 0 : HEAP.oid();
                    case 'i' -> (long) r.requireIndex().shape().method().oid();
                    default -> 0L;
                })
                .column("relfilenode", r -> r.kind() == 'v' || r.kind() == 'c' || r.isPartitioned() ? 0 : r.oid())
                .column("relfrozenxid", r -> r.relkind() == 'r' || r.kind() == 'm' ? "3" : "0")
                .column("relminmxid", r -> r.relkind() == 'r' || r.kind() == 'm' ? "1" : "0")
                .column("relhasrules", r -> r.kind() == 'v' || r.kind() == 'm')
                .column("reltuples", PgRelationViews::rowCount)
                .column("relhasindex", PgRelationViews::hasIndex)
                .column("relpersistence", r -> r.name().isTemporary() ? 't' : isUnlogged(r) ? 'u' : 'p')
                .column("relkind", PgRelation::relkind)
                .column(
                        "relhassubclass",
                        (r, scan) -> !r.partitions(scan.catalog()).isEmpty())
                .column("relispartition", (r, scan) -> r.parent(scan.catalog()) != null)
                .column("relpartbound", r -> r.isStored() ? PgExpressions.bound(r.table()) : null)
                .column(
                        "relnatts",
                        r -> r.columns().size() + r.droppedColumnNumbers().size())
                .column(
                        "relchecks",
                        r -> r.isStored()
                                ? r.table().checks().stream()
                                        .filter(check -> !check.notNull())
                                        .count()
                                : 0)
                .column("relhastriggers", PgRelationViews::hasTriggers)
                .column(
                        "relrowsecurity",
                        r -> r.isStored() && RowSecurity.of(r.object()).enabled())
                .column(
                        "relforcerowsecurity",
                        r -> r.isStored() && RowSecurity.of(r.object()).forced())
                .column("relispopulated", r -> !r.isStored() || r.table().isPopulated())
                .column("relreplident", r -> {
                    String identity = r.isStored() ? r.table().option(TableOption.REPLICA_IDENTITY) : "NOTHING";
                    return identity == null ? 'd' : Character.toLowerCase(identity.charAt(0));
                })
                .column("relacl", PgRelationViews::acl)
                .column("reloptions", PgRelationViews::options)
                .key(Key.OID, "oid")
                .key(Key.NAME, "relname");
    }

    private static ViewBuilder<?> inherits() {
        return view("pg_inherits", scan -> scan.selected().relations().filter(r -> r.parent(scan.catalog()) != null))
                .column("inhrelid", PgRelation::oid)
                .column(
                        "inhparent",
                        (r, scan) ->
                                Objects.requireNonNull(r.parent(scan.catalog())).oid())
                .column("inhseqno", r -> 1)
                .column("inhdetachpending", r -> false)
                .key(Key.OID, "inhrelid");
    }

    private static ViewBuilder<?> partitionedTables() {
        return view(
                        "pg_partitioned_table",
                        scan -> scan.selected(TableDef.class)
                                .filter(TableDef::isPartitioned)
                                .map(table -> PgPartitions.keyOf(scan.catalog(), table)))
                .column("partrelid", key -> TypeOids.ofObject(key.table().id()))
                .column(
                        "partstrat",
                        (key, scan) ->
                                Character.toLowerCase(strategy(key, scan).name().charAt(0)))
                .column("partnatts", key -> key.parts().size())
                .column("partdefid", (key, scan) -> {
                    long id = scan.catalog()
                            .partitions(scan.catalog().requireTable(key.table().id()))
                            .defaultId();
                    return id == Partitions.NONE ? 0 : TypeOids.ofObject(id);
                })
                .column(
                        "partattrs",
                        key -> PgConstraintViews.numbers(key.table(), PgRelation.ordinals(key.requireIndex())))
                .column(
                        "partclass",
                        (key, scan) -> PgConstraintViews.ofKeyParts(
                                key,
                                (part, type) -> OperatorViews.classOid(
                                        strategy(key, scan) == PartitionKey.Strategy.HASH
                                                ? IndexMethod.HASH
                                                : IndexMethod.BTREE,
                                        part.operatorClass(),
                                        type)))
                .column("partcollation", key -> PgConstraintViews.ofKeyParts(key, PgConstraintViews::collation))
                .column("partexprs", PgConstraintViews::expressions)
                .key(Key.OID, "partrelid");
    }

    private static PartitionKey.Strategy strategy(PgRelation key, Scan scan) {
        return Objects.requireNonNull(
                        scan.catalog().requireTable(key.table().id()).partitionKey())
                .strategy();
    }

    private static long rowType(PgRelation relation, Scan scan) {
        SchemaObject object = relation.object();
        if (object == null) {
            return Objects.requireNonNull(scan.objects().type(relation.name())).oid();
        }
        return relation.index() == null && object.hasRowType() ? TypeOids.ofRowType(object.id()) : 0;
    }

    private static boolean isShared(PgRelation relation) {
        return relation.object() == null
                && SHARED.matcher(relation.name().name()).matches();
    }

    private static @Nullable List<String> acl(PgRelation relation, Scan scan) {
        if (relation.object() == null) {
            return scan.objects()
                    .systemAclItems(
                            "arwdDxtm",
                            SystemRelation.isRestricted(relation.name().name()) ? "" : "r");
        }
        return relation.index() == null ? scan.objects().aclItems(ObjectAddress.of(relation.object())) : null;
    }

    private static double rowCount(PgRelation relation, Scan scan) {
        return relation.object() instanceof TableDef table
                ? (float) scan.catalog().leavesOf(table).stream()
                        .mapToDouble(
                                leaf -> scan.context().view().statistics(leaf).estimate(KeyRange.all()))
                        .sum()
                : -1;
    }

    private record ColumnStatistics(TableDef table, String column, double rows, TableSample.Column sample) {
        /** Follows PostgreSQL, where a negative number is a fraction of the rows. */
        double distinct() {
            double values = sample.distinctValues();
            return (float) (values > rows / 10 ? -Math.min(1, values / rows) : Math.rint(values));
        }
    }

    private static ViewBuilder<?> statistics() {
        return view(
                        "pg_stats",
                        scan -> scan.selected(TableDef.class)
                                .filter(table -> scan.services().authorizer().policiesOf(table) == null)
                                .flatMap(table -> sample(table, scan)))
                .column("schemaname", s -> s.table.name().schema())
                .column("tablename", s -> s.table.name().name())
                .column("attname", s -> s.column)
                .column("inherited", s -> false)
                .column("null_frac", s -> (double) (float) s.sample.nullFraction())
                .column("avg_width", s -> s.sample.width())
                .column("n_distinct", ColumnStatistics::distinct)
                .key(Key.NAME, "tablename");
    }

    private static Stream<ColumnStatistics> sample(TableDef table, Scan scan) {
        TableView rows = scan.context().view().statistics(table);
        long count = rows.scan(KeyRange.all(), false).next() ? Math.max(1, rows.estimate()) : 0;
        return IntStream.range(0, count == 0 ? 0 : table.columns().size())
                .filter(i -> table.columns().get(i).generation() != ColumnDef.Generation.VIRTUAL)
                .filter(i -> scan.services()
                        .authorizer()
                        .has(
                                table,
                                Privilege.SELECT,
                                List.of(table.columns().get(i).name())))
                .mapToObj(i -> new ColumnStatistics(
                        table,
                        table.columns().get(i).name(),
                        (double) count,
                        TableSample.of(table, rows, TableSample.Size.SMALL, false)
                                .column(i)));
    }

    static boolean hasIndex(PgRelation relation) {
        return relation.isStored()
                && (relation.table().hasPrimaryKey()
                        || !relation.table().indexes().stream().allMatch(IndexDef::isOwnedByForeignKey));
    }

    /** PostgreSQL enforces foreign keys with triggers, so psql looks for them only if a table has triggers. */
    private static boolean hasTriggers(PgRelation relation, Scan scan) {
        SchemaObject object = relation.index() == null ? relation.object() : null;
        return object != null
                && (scan.objects().triggersOf(object).findAny().isPresent()
                        || !(object instanceof TableDef table ? scan.catalog().referencesToRowsOf(table) : List.of())
                                .isEmpty());
    }

    private static boolean isUnlogged(PgRelation relation) {
        return relation.object() instanceof SequenceDef sequence
                ? sequence.unlogged()
                : (relation.isStored() || relation.index() != null)
                        && relation.table().isUnlogged();
    }

    /** Omits the engine of a table, which only Tarn knows, so that PostgreSQL can restore a dump. */
    private static @Nullable List<String> options(PgRelation relation) {
        if (relation.index() != null && !relation.index().shape().parameters().isEmpty()) {
            return relation.index().shape().parameters();
        }
        if (relation.isStored() && !relation.table().parameters().isEmpty()) {
            return relation.table().parameters();
        }
        Map<String, String> options = relation.object() instanceof ViewDef view ? view.options() : Map.of();
        return options.isEmpty()
                ? null
                : options.entrySet().stream()
                        .map(option -> option.getKey() + "=" + option.getValue())
                        .toList();
    }

    private static Stream<Attribute> allAttributes(Scan scan) {
        return scan.selected().relations().mapMulti((relation, attributes) -> {
            List<ColumnDef> columns = relation.columns();
            for (int i = 0; i < columns.size(); i++) {
                attributes.accept(new Attribute(relation, relation.columnNumber(i), columns.get(i), false));
            }
            for (int i = 0; "rmS".indexOf(relation.kind()) >= 0 && i < SYSTEM_COLUMNS.size(); i++) {
                attributes.accept(new Attribute(relation, -1 - i, SYSTEM_COLUMNS.get(i), false));
            }
            relation.droppedColumnNumbers().forEach(number -> attributes.accept(droppedAttribute(relation, number)));
        });
    }

    private static Attribute droppedAttribute(PgRelation relation, int number) {
        String name = "........pg.dropped." + number + "........";
        return new Attribute(relation, number, new ColumnDef(name, SqlType.INTEGER, true, null), true);
    }

    /** Returns a property of the {@linkplain Attribute#keyType key type} if there is one, or else of the column. */
    private static ViewBuilder.ScanProperty<Attribute> stored(
            ViewBuilder.Property<PgType> ofKey, ViewBuilder.Property<Attribute> ofColumn) {
        return (attribute, scan) -> {
            PgType key = attribute.keyType(scan.objects());
            return key != null ? ofKey.of(key) : ofColumn.of(attribute);
        };
    }

    private static ViewBuilder<?> attributes() {
        return view("pg_attribute", PgRelationViews::allAttributes)
                .column("attrelid", Attribute::relationOid)
                .column("attname", a -> a.column.name())
                .column("atttypid", stored(PgType::oid, a -> a.dropped ? 0 : a.column.typeOid()))
                .column("attlen", stored(PgType::length, a -> TypeOids.length(a.type())))
                .column("attnum", Attribute::number)
                .column(
                        "atttypmod",
                        stored(key -> -1, a -> a.column.domain() == null ? TypeOids.modifier(a.type()) : -1))
                .column(
                        "attndims",
                        a -> a.relation.object() == null
                                        && a.relation.kind() == 'r'
                                        && a.type().kind() == TypeKind.ARRAY
                                        && !a.type().equals(SystemType.ANYARRAY)
                                ? 1
                                : a.column.dimensions())
                .column(
                        "attbyval",
                        stored(key -> PgTypeViews.isByValue(key.type()), a -> PgTypeViews.isByValue(a.type())))
                .column("attalign", stored(PgTypeViews::alignment, a -> PgTypeViews.alignment(a.type())))
                .column("attstorage", stored(PgTypeViews::storage, a -> PgTuning.storage(a.type(), a.column.tuning())))
                .column("attcompression", a -> {
                    String method = PgTuning.value(a.column.tuning(), Kind.COMPRESSION);
                    return method == null ? "" : method.substring(0, 1);
                })
                .column("attstattarget", a -> {
                    String target = PgTuning.value(a.column.tuning(), Kind.STATISTICS);
                    return target == null ? null : Integer.valueOf(target);
                })
                .column("attoptions", a -> {
                    List<String> options = PgTuning.only(a.column.tuning(), Kind.PARAMETERS);
                    return options.isEmpty() ? null : options;
                })
                .column("attnotnull", a -> !a.column.nullable())
                .column("atthasdef", Attribute::hasDefault)
                .column("atthasmissing", a -> a.missingValue() != null)
                .column("attmissingval", a -> {
                    Object value = a.missingValue();
                    return value == null ? null : List.of(new TypedElement(a.type(), a.column.domain(), value).pack());
                })
                .column("attidentity", a -> switch (a.column.generation()) {
                    case IDENTITY_ALWAYS -> "a";
                    case IDENTITY_BY_DEFAULT -> "d";
                    default -> "";
                })
                .column("attgenerated", a -> switch (a.column.generation()) {
                    case STORED -> "s";
                    case VIRTUAL -> "v";
                    default -> "";
                })
                .column("attislocal", a -> !a.isInherited())
                .column("attinhcount", a -> a.isInherited() ? 1 : 0)
                .column("attisdropped", Attribute::dropped)
                .column(
                        "attacl",
                        (a, scan) -> a.relation.object() == null || a.relation.index() != null
                                ? null
                                : scan.objects()
                                        .aclItems(ObjectAddress.of(
                                                ObjectKind.COLUMN,
                                                a.relation.object().id(),
                                                a.number)))
                .column("attcollation", Attribute::collation)
                .key(Key.OID, "attrelid");
    }

    private static ViewBuilder<?> defaults() {
        return view("pg_attrdef", scan -> allAttributes(scan).filter(Attribute::hasDefault))
                .column("oid", a -> PgObjects.defaultOid(a.relationOid(), a.number()))
                .column("adrelid", Attribute::relationOid)
                .column("adnum", Attribute::number)
                .column("adbin", a -> PgExpressions.defaults(a.relation.object(), List.of(a.column)))
                .key(Key.OID, "adrelid");
    }

    /** Starts a view such as {@code pg_tables}, whose first columns are the schema, the name and the owner. */
    private static ViewBuilder<PgRelation> listOf(String noun, char kind) {
        return view("pg_" + noun + "s", scan -> scan.selected().relations(kind))
                .column("schemaname", r -> r.name().schema())
                .column(noun + "name", r -> r.name().name())
                .column(noun + "owner", (r, scan) -> scan.ownerName(r.object()))
                .key(Key.NAME, noun + "name");
    }

    private static ViewBuilder<?> tables() {
        return listOf("table", 'r')
                .column("hasindexes", PgRelationViews::hasIndex)
                .column("hastriggers", PgRelationViews::hasTriggers)
                .column("rowsecurity", r -> RowSecurity.of(r.object()).enabled());
    }

    private static ViewBuilder<?> views() {
        return listOf("view", 'v').column("definition", (view, scan) -> view.query(scan.definitions(), false, 0));
    }

    private static ViewBuilder<?> materializedViews() {
        return listOf("matview", 'm')
                .column("hasindexes", PgRelationViews::hasIndex)
                .column("ispopulated", r -> r.table().isPopulated())
                .column("definition", (view, scan) -> view.query(scan.definitions(), false, 0));
    }

    private static SequenceOptions optionsOf(PgRelation sequence) {
        return ((SequenceDef) Objects.requireNonNull(sequence.object())).options();
    }

    private static ViewBuilder<?> sequence() {
        return view("pg_sequence", scan -> scan.selected().relations('S'))
                .column("seqrelid", PgRelation::oid)
                .column("seqtypid", s -> TypeOids.of(optionsOf(s).type()))
                .column("seqstart", s -> optionsOf(s).start())
                .column("seqincrement", s -> optionsOf(s).increment())
                .column("seqmax", s -> optionsOf(s).max())
                .column("seqmin", s -> optionsOf(s).min())
                .column("seqcache", s -> optionsOf(s).cache())
                .column("seqcycle", s -> optionsOf(s).cycle())
                .key(Key.OID, "seqrelid");
    }

    private static ViewBuilder<?> sequences() {
        return listOf("sequence", 'S')
                .column(
                        "data_type",
                        s -> new NamedOid(
                                TypeOids.of(optionsOf(s).type()),
                                optionsOf(s).type().toString()))
                .column("start_value", s -> optionsOf(s).start())
                .column("min_value", s -> optionsOf(s).min())
                .column("max_value", s -> optionsOf(s).max())
                .column("increment_by", s -> optionsOf(s).increment())
                .column("cycle", s -> optionsOf(s).cycle())
                .column("cache_size", s -> optionsOf(s).cache())
                .column(
                        "last_value",
                        (s, scan) -> scan.services()
                                .sequences()
                                .lastValue(Objects.requireNonNull(s.object()).id()));
    }
}

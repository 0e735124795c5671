package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.catalog.PgExpressions;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgObjects.Location;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.planner.catalog.PgTrigger;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.function.builtin.PgFunctions;
import org.tarndb.planner.function.builtin.PgOperators;
import org.tarndb.planner.system.ViewBuilder.Key;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;

/** The views of {@code pg_catalog} that describe indexes, constraints and dependencies. */
final class PgConstraintViews {
    private record Edge(Location dependent, Location referenced, char type) {
        Edge(Location dependent, Location referenced, Dependency.Type type) {
            this(dependent, referenced, Character.toLowerCase(type.name().charAt(0)));
        }
    }

    private PgConstraintViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(index(), indexes(), constraints(), dependencies(), rules());
    }

    /** Returns the numbers of columns, with 0 for an index expression. */
    static List<Long> numbers(TableDef table, List<Integer> ordinals) {
        return ordinals.stream()
                .map(ordinal -> (long) table.columnNumber(ordinal))
                .toList();
    }

    private static ViewBuilder<?> index() {
        return view("pg_index", scan -> scan.selected().relations('i'))
                .column("indexrelid", PgRelation::oid)
                .column("indrelid", i -> TypeOids.ofObject(i.table().id()))
                .column("indnatts", i -> i.columns().size())
                .column("indnkeyatts", i -> i.requireIndex().columns().size())
                .column("indisunique", i -> i.requireIndex().shape().isKey())
                .column("indisexclusion", i -> i.requireIndex().shape().isExclusion())
                .column("indnullsnotdistinct", i -> !i.requireIndex().shape().nullsDistinct())
                .column("indisprimary", PgRelation::isPrimaryKey)
                .column("indimmediate", i -> !i.requireIndex().deferral().isDeferrable())
                .column(
                        "indisvalid",
                        (i, scan) -> i.requireIndex().isActive()
                                && scan.catalog()
                                        .isOnAllPartitions(
                                                i.table(), i.requireIndex().id()))
                .column("indisready", i -> i.requireIndex().isActive())
                .column("indkey", i -> numbers(i.table(), PgRelation.ordinals(i.requireIndex())))
                .column("indcollation", i -> ofKeyParts(i, PgConstraintViews::collation))
                .column(
                        "indclass",
                        i -> ofKeyParts(
                                i,
                                (part, type) -> OperatorViews.classOid(
                                        i.requireIndex().shape().method(), part.operatorClass(), type)))
                .column("indoption", PgConstraintViews::sortOptions)
                .column("indexprs", PgConstraintViews::expressions)
                .column(
                        "indpred",
                        i -> PgExpressions.tree(
                                i.table(),
                                Stream.ofNullable(i.requireIndex().shape().predicate())
                                        .toList()))
                .key(Key.OID, "indexrelid", "indrelid");
    }

    static long collation(IndexColumn part, SqlType type) {
        return part.collation() == null
                ? PgTypeViews.collation(type)
                : part.collation().oid();
    }

    static List<Long> ofKeyParts(PgRelation index, BiFunction<IndexColumn, SqlType, Long> property) {
        List<ColumnDef> columns = index.columns();
        List<IndexColumn> parts = index.parts();
        return IntStream.range(0, parts.size())
                .mapToObj(i -> property.apply(parts.get(i), columns.get(i).type()))
                .toList();
    }

    private static List<Long> sortOptions(PgRelation index) {
        return index.parts().stream()
                .map(part -> (part.descending() ? 1L : 0) | (part.nullsFirst() ? 2 : 0))
                .toList();
    }

    static @Nullable String expressions(PgRelation index) {
        List<String> texts = index.parts().stream()
                .flatMap(part -> Stream.ofNullable(part.expression()))
                .toList();
        return PgExpressions.tree(index.table(), texts);
    }

    private static ViewBuilder<?> indexes() {
        return view("pg_indexes", scan -> scan.selected().relations('i'))
                .column("schemaname", i -> i.name().schema())
                .column("tablename", i -> i.table().name().name())
                .column("indexname", i -> i.name().name())
                .column("indexdef", (i, scan) -> i.indexDefinition(scan.names(), scan.definitions(), false))
                .key(Key.NAME, "indexname", "tablename");
    }

    /** Returns the operators with which a foreign key compares its columns. True stands for the referenced side. */
    private static @Nullable List<Long> equalityOperators(PgConstraint c, boolean left, boolean right) {
        if (c.foreignKey() == null) {
            return null;
        }
        List<Long> oids = new ArrayList<>();
        for (int ordinal : c.columns()) {
            SqlType key = Objects.requireNonNull(c.index())
                    .table()
                    .columns()
                    .get(c.indexColumns().get(oids.size()))
                    .type();
            SqlType own = c.table().columns().get(ordinal).type();
            SqlType compared = PgOperators.equality(key, own).isPresent() ? own : key;
            oids.add(PgOperators.equality(left ? key : compared, right ? key : compared)
                    .map(PgOperators.Operator::oid)
                    .orElse(0L));
        }
        return oids;
    }

    private static List<Long> exclusionOperators(PgRelation index) {
        List<String> operators = index.requireIndex().shape().operators();
        return ofKeyParts(
                index,
                (part, type) -> PgOperators.find(operators.get(index.parts().indexOf(part)), type, type)
                        .map(PgOperators.Operator::oid)
                        .orElse(0L));
    }

    private static ViewBuilder<?> constraints() {
        return view("pg_constraint", scan -> scan.selected().constraints())
                .column("oid", PgConstraint::oid)
                .column("conname", PgConstraint::name)
                .column("connamespace", (c, scan) -> scan.schemaOid(c.table().name()))
                .column("contype", PgConstraint::type)
                .column("condeferrable", c -> c.deferral().isDeferrable())
                .column("condeferred", c -> c.deferral().isInitiallyDeferred())
                .column("convalidated", PgConstraint::isValidated)
                .column(
                        "conrelid",
                        c -> c.onDomain() ? 0 : TypeOids.ofObject(c.table().id()))
                .column(
                        "contypid",
                        c -> c.onDomain() ? TypeOids.ofObject(c.table().id()) : 0)
                .column("conindid", c -> c.index() == null ? 0 : c.index().oid())
                .column("confrelid", ofForeignKey(key -> TypeOids.ofObject(key.referencedTableId()), 0))
                .column("confupdtype", ofForeignKey(key -> letter(key.onUpdate()), ' '))
                .column("confdeltype", ofForeignKey(key -> letter(key.onDelete()), ' '))
                .column("confmatchtype", ofForeignKey(key -> key.matchFull() ? 'f' : 's', ' '))
                .column("conparentid", (c, scan) -> c.check() == null ? parentOid(c, scan) : 0)
                .column("conislocal", (c, scan) -> parentOid(c, scan) == 0)
                .column("coninhcount", (c, scan) -> parentOid(c, scan) == 0 ? 0 : 1)
                .column(
                        "connoinherit",
                        (c, scan) -> c.check() == null
                                && parentOid(c, scan) == 0
                                && !(c.foreignKey() != null && c.table().isPartitioned()))
                .column("conkey", c -> c.onDomain() || c.columns().isEmpty() ? null : numbers(c.table(), c.columns()))
                .column(
                        "confkey",
                        c -> c.foreignKey() == null
                                ? null
                                : numbers(Objects.requireNonNull(c.index()).table(), c.indexColumns()))
                .column("conpfeqop", c -> equalityOperators(c, true, false))
                .column("conppeqop", c -> equalityOperators(c, true, true))
                .column("conffeqop", c -> equalityOperators(c, false, false))
                .column(
                        "confdelsetcols",
                        c -> c.foreignKey() == null
                                        || c.foreignKey().onDeleteColumns().isEmpty()
                                ? null
                                : numbers(c.table(), c.foreignKey().onDeleteColumns()))
                .column(
                        "conexclop",
                        c -> c.type() == 'x' ? exclusionOperators(Objects.requireNonNull(c.index())) : null)
                .column(
                        "conbin",
                        c -> c.check() == null || c.type() == 'n'
                                ? null
                                : PgExpressions.tree(
                                        c.table(), List.of(c.check().sql())))
                .key(Key.OID, "oid")
                .key(Key.NAME, "conname")
                .key(Key.OPTIONAL_OID, "conrelid")
                .key(Key.REFERENCED_OID, "confrelid", "conindid")
                .key(Key.OPTIONAL_OID, "contypid");
    }

    /** Returns the constraint from which a partition has inherited one, or 0. */
    private static long parentOid(PgConstraint constraint, ViewBuilder.Scan scan) {
        ObjectAddress own = constraint.table().partitionBound() == null || constraint.trigger() != null
                ? null
                : scan.catalog().findPart(constraint.table().id(), Namespace.CONSTRAINT, constraint.name());
        ObjectAddress source = own == null ? null : scan.catalog().inheritedFrom(own);
        Location parent = source == null || !scan.catalog().contains(source.as(ObjectKind.CONSTRAINT))
                ? null
                : scan.objects().locate(source.as(ObjectKind.CONSTRAINT));
        return parent == null ? 0 : parent.oid();
    }

    private static ViewBuilder.Property<PgConstraint> ofForeignKey(
            ViewBuilder.Property<ForeignKeyDef> property, Object otherwise) {
        return constraint -> constraint.foreignKey() == null ? otherwise : property.of(constraint.foreignKey());
    }

    private static char letter(ReferentialAction action) {
        return switch (action) {
            case NO_ACTION -> 'a';
            case RESTRICT -> 'r';
            case CASCADE -> 'c';
            case SET_NULL -> 'n';
            case SET_DEFAULT -> 'd';
        };
    }

    /** Lists the rule that implements each view in PostgreSQL, through which clients find the view's dependencies. */
    private static ViewBuilder<?> rules() {
        return view("pg_rewrite", scan -> scan.selected(SchemaObject.class).filter(object -> object.query() != null))
                .column("oid", view -> ruleOf(view).oid())
                .column("ev_class", view -> TypeOids.ofObject(view.id()))
                .key(Key.OID, "oid", "ev_class");
    }

    private static Location ruleOf(SchemaObject view) {
        return new Location(PgObjects.PG_REWRITE_OID, TypeOids.ofObject(view.id()) + 1, 0);
    }

    private static ViewBuilder<?> dependencies() {
        return view(
                        "pg_depend",
                        scan -> scan.selected().objects().flatMap(object -> edgesOf(object, scan.objects()).stream()))
                .column("classid", edge -> edge.dependent.classOid())
                .column("objid", edge -> edge.dependent.oid())
                .column("objsubid", edge -> edge.dependent.column())
                .column("refclassid", edge -> edge.referenced.classOid())
                .column("refobjid", edge -> edge.referenced.oid())
                .column("refobjsubid", edge -> edge.referenced.column())
                .column("deptype", Edge::type)
                .key(Key.OPTIONAL_OID, "objid")
                .key(Key.REFERENCED_OID, "refobjid");
    }

    /** Translates the dependencies of an object. PostgreSQL also has objects for array types and the rules of views. */
    private static List<Edge> edgesOf(SchemaObject object, PgObjects objects) {
        List<Edge> edges = new ArrayList<>();
        Location own = Objects.requireNonNull(objects.locate(ObjectAddress.of(object)));
        Location element = new Location(PgObjects.PG_TYPE_OID, PgObjects.typeOid(object), 0);
        PgType type = objects.type(element.oid());
        if (type != null && type.arrayOid() != 0) {
            edges.add(new Edge(
                    new Location(PgObjects.PG_TYPE_OID, type.arrayOid(), 0), element, Dependency.Type.INTERNAL));
        }
        if (object instanceof ExtensionDef extension) {
            OperatorViews.membersOf(extension)
                    .forEach(member -> edges.add(new Edge(member, own, Dependency.Type.EXTENSION)));
            Stream.concat(
                            objects.typesOf(extension).stream()
                                    .map(member -> new Location(PgObjects.PG_TYPE_OID, member.oid(), 0)),
                            PgFunctions.of(extension).keySet().stream()
                                    .map(oid -> new Location(PgObjects.PG_PROC_OID, oid, 0)))
                    .forEach(member -> edges.add(new Edge(member, own, Dependency.Type.EXTENSION)));
        }
        if (object.hasRowType()) {
            Location relation = new Location(PgObjects.PG_CLASS_OID, TypeOids.ofObject(object.id()), 0);
            edges.add(new Edge(own.equals(relation) ? element : relation, own, Dependency.Type.INTERNAL));
        }
        if (object.query() != null) {
            edges.add(new Edge(ruleOf(object), own, Dependency.Type.INTERNAL));
        }
        for (PgConstraint constraint : objects.constraintsOf(object)) {
            Location location = new Location(PgObjects.PG_CONSTRAINT_OID, constraint.oid(), 0);
            if (constraint.type() == 'n' && !constraint.onDomain()) {
                edges.add(new Edge(
                        location,
                        new Location(
                                PgObjects.PG_CLASS_OID,
                                own.oid(),
                                numbers(constraint.table(), constraint.columns())
                                        .get(0)),
                        Dependency.Type.AUTOMATIC));
            }
            PgTrigger.enforcing(constraint)
                    .forEach(trigger -> edges.add(new Edge(
                            new Location(PgObjects.PG_TRIGGER_OID, trigger.oid(), 0),
                            location,
                            Dependency.Type.INTERNAL)));
        }
        if (object instanceof RoutineDef routine && routine.language().equals("plpgsql")) {
            edges.add(new Edge(own, PgObjects.PLPGSQL, Dependency.Type.NORMAL));
        }
        List<Dependency> dependencies = objects.catalog().dependenciesOf(object);
        for (Dependency dependency : dependencies) {
            ObjectAddress source = dependency.dependent();
            ObjectAddress target = dependency.referenced();
            if (object instanceof ViewDef view && view.extension() != null && target.kind() == ObjectKind.EXTENSION) {
                edges.add(new Edge(own, Objects.requireNonNull(objects.locate(target)), Dependency.Type.EXTENSION));
                continue;
            }
            if (dependency.type() == Dependency.Type.PARTITION) {
                addInherited(source, target, own, objects, edges);
                continue;
            }
            if (source.kind() == ObjectKind.TABLE
                    && target.kind() == ObjectKind.COLUMN
                    && target.id() == source.id()) { // A partition key
                edges.add(new Edge(Objects.requireNonNull(objects.locate(target)), own, Dependency.Type.INTERNAL));
                continue;
            }
            boolean isRule = object.query() != null && !source.kind().isPart();
            Location from =
                    isRule && !target.equals(ObjectAddress.schema(object.name().schema()))
                            ? ruleOf(object)
                            : objects.locate(source);
            ColumnDef typed = null;
            if (source.kind() == ObjectKind.COLUMN) {
                typed = object.columns().get(object.ordinalOfNumber(source.part()));
            } else if (object instanceof DomainDef domain
                    && source.kind() == ObjectKind.TYPE
                    && target.kind() != ObjectKind.SCHEMA) {
                typed = domain.value();
            }
            Location to = typed == null || target.kind() == ObjectKind.COLLATION
                    ? objects.locate(target)
                    : new Location(PgObjects.PG_TYPE_OID, typed.typeOid(), 0);
            if (object instanceof RoutineDef routine
                    && target.kind().hasRows()
                    && !routine.body().uses().contains(target)) {
                to = new Location(PgObjects.PG_TYPE_OID, TypeOids.ofRowType(target.id()), 0);
            }
            boolean impliedByColumn = (isRule
                            || source.kind().isRoutine()
                            || (source.kind() == ObjectKind.POLICY && dependency.type() == Dependency.Type.NORMAL))
                    && target.kind().hasRows()
                    && dependencies.stream()
                            .anyMatch(other -> other.dependent().equals(source)
                                    && other.referenced().kind() == ObjectKind.COLUMN
                                    && other.referenced().id() == target.id());
            if (from != null
                    && to != null
                    && !from.equals(to)
                    && !impliedByColumn
                    && !isNotNull(from, objects)
                    && !target.equals(target.inRowValue())
                    && !target.equals(target.inColumnList())) {
                edges.add(new Edge(from, to, dependency.type()));
            }
        }
        return edges;
    }

    /** Adds the edges from an inherited part and its constraint, if any, to the original and to the partition. */
    private static void addInherited(
            ObjectAddress part, ObjectAddress original, Location partition, PgObjects objects, List<Edge> edges) {
        Catalog catalog = objects.catalog();
        if (catalog.requireTable(part.id()).checks().stream().noneMatch(check -> check.id() == part.part())) {
            for (ObjectKind kind : part.kind() == ObjectKind.INDEX
                    ? List.of(ObjectKind.INDEX, ObjectKind.CONSTRAINT)
                    : List.of(part.kind())) {
                if (catalog.contains(original.as(kind))) {
                    Location from = Objects.requireNonNull(objects.locate(part.as(kind)));
                    edges.add(new Edge(from, Objects.requireNonNull(objects.locate(original.as(kind))), 'P'));
                    edges.add(new Edge(from, partition, 'S'));
                }
            }
        }
    }

    private static boolean isNotNull(Location location, PgObjects objects) {
        PgConstraint constraint =
                location.classOid() == PgObjects.PG_CONSTRAINT_OID ? objects.constraint(location.oid()) : null;
        return constraint != null && constraint.type() == 'n' && !constraint.onDomain();
    }
}

package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgConstraint;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgRelation;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.TypeOids;

/** The views of {@code pg_catalog} that describe indexes, constraints and dependencies. */
final class PgConstraintViews {
    /** The dependency of an object on a table column, whose number is 0 for the whole table. */
    private record Dependency(long classOid, long oid, TableDef table, long column, char type) {}

    private PgConstraintViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(index(), indexes(), constraints(), dependencies());
    }

    /** Returns the numbers of columns, with 0 for an index expression. */
    private static List<Long> numbers(TableDef table, List<Integer> ordinals) {
        return ordinals.stream()
                .map(ordinal -> (long) table.columnNumber(ordinal))
                .toList();
    }

    private static ViewBuilder<?> index() {
        return view("pg_index", scan -> scan.objects().relations('i'))
                .column("indexrelid oid", PgRelation::oid)
                .column("indrelid oid", i -> TypeOids.ofObject(i.table().id()))
                .column("indnatts int2", i -> i.columns().size())
                .column("indnkeyatts int2", i -> i.requireIndex().columns().size())
                .column("indisunique bool", i -> i.requireIndex().unique())
                .column(
                        "indnullsnotdistinct bool",
                        i -> !i.requireIndex().shape().nullsDistinct())
                .column("indisprimary bool", PgRelation::isPrimaryKey)
                .constants("indisexclusion bool=f, indimmediate bool=t, indisclustered bool=f")
                .column("indisvalid bool", i -> i.requireIndex().isActive())
                .column("indisready bool", i -> i.requireIndex().isActive())
                .constants("indislive bool=t, indisreplident bool=f")
                .column("indkey int2vector", i -> numbers(i.table(), PgRelation.ordinals(i.requireIndex())))
                .column("indoption int2vector", PgConstraintViews::sortOptions)
                .column("indexprs text", PgConstraintViews::expressions)
                .column("indpred text", i -> i.requireIndex().shape().predicate());
    }

    private static List<Long> sortOptions(PgRelation index) {
        return index.requireIndex().columns().stream()
                .map(part -> (part.descending() ? 1L : 0) | (part.nullsFirst() ? 2 : 0))
                .toList();
    }

    private static @Nullable String expressions(PgRelation index) {
        List<String> texts = index.requireIndex().shape().withPredicate(null).expressions();
        return texts.isEmpty() ? null : String.join(", ", texts);
    }

    private static ViewBuilder<?> indexes() {
        return view("pg_indexes", scan -> scan.objects().relations('i'))
                .column("schemaname name", i -> i.name().schema())
                .column("tablename name", i -> i.table().name().name())
                .column("indexname name", i -> i.name().name())
                .constants("tablespace name")
                .column(
                        "indexdef text",
                        (i, scan) -> i.indexDefinition(new PgNames(scan.objects(), SearchPath.DEFAULT), false));
    }

    private static ViewBuilder<?> constraints() {
        return view("pg_constraint", scan -> scan.objects().constraints())
                .column("oid oid", PgConstraint::oid)
                .column("conname name", PgConstraint::name)
                .column(
                        "connamespace oid",
                        (c, scan) -> scan.schemaOid(c.table().name()))
                .column("contype text", PgConstraint::type)
                .column("condeferrable bool", ofForeignKey(ForeignKeyDef::deferrable, false))
                .column("condeferred bool", ofForeignKey(ForeignKeyDef::initiallyDeferred, false))
                .column("conenforced bool", ofForeignKey(ForeignKeyDef::isEnforced, true))
                .column("convalidated bool", PgConstraint::isValidated)
                .column("conrelid oid", c -> TypeOids.ofObject(c.table().id()))
                .constants("contypid oid=0")
                .column("conindid oid", c -> c.index() == null ? 0 : c.index().oid())
                .constants("conparentid oid=0")
                .column("confrelid oid", ofForeignKey(key -> TypeOids.ofObject(key.referencedTableId()), 0))
                .column("confupdtype text", ofForeignKey(key -> letter(key.onUpdate()), ' '))
                .column("confdeltype text", ofForeignKey(key -> letter(key.onDelete()), ' '))
                .column("confmatchtype text", ofForeignKey(key -> 's', ' '))
                .constants("conislocal bool=t, coninhcount int2=0")
                .column("connoinherit bool", c -> c.check() == null)
                .constants("conperiod bool=f")
                .column("conkey int2[]", c -> numbers(c.table(), c.columns()))
                .column(
                        "confkey int2[]",
                        c -> c.foreignKey() == null
                                ? null
                                : numbers(Objects.requireNonNull(c.index()).table(), c.indexColumns()))
                .column("conbin text", c -> c.check() == null ? null : c.check().sql());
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

    private static ViewBuilder<?> dependencies() {
        return view("pg_depend", scan -> dependenciesIn(scan.objects()).stream())
                .column("classid oid", Dependency::classOid)
                .column("objid oid", Dependency::oid)
                .constants("objsubid int4=0")
                .column("refclassid oid", d -> PgObjects.PG_CLASS_OID)
                .column("refobjid oid", d -> TypeOids.ofObject(d.table.id()))
                .column("refobjsubid int4", Dependency::column)
                .column("deptype text", Dependency::type);
    }

    /** Returns the sequences, indexes and constraints that are dropped with a column. */
    private static List<Dependency> dependenciesIn(PgObjects objects) {
        List<Dependency> rows = new ArrayList<>();
        Catalog catalog = objects.catalog();
        for (SequenceDef sequence : catalog.objects(SequenceDef.class)) {
            ObjectAddress owner = sequence.owner();
            if (owner != null && catalog.object(owner.id()) instanceof TableDef table) {
                rows.add(new Dependency(
                        PgObjects.PG_CLASS_OID,
                        TypeOids.ofObject(sequence.id()),
                        table,
                        table.columnNumber(table.ordinalOf(owner.name())),
                        sequence.isIdentityIn(catalog) ? 'i' : 'a'));
            }
        }
        for (PgRelation index : objects.relations('i')
                .filter(i -> !i.requireIndex().constraint())
                .toList()) {
            for (long column : numbers(index.table(), PgRelation.ordinals(index.requireIndex()))) {
                rows.add(new Dependency(PgObjects.PG_CLASS_OID, index.oid(), index.table(), column, 'a'));
            }
        }
        for (PgConstraint constraint : objects.constraints().toList()) {
            for (long column : numbers(constraint.table(), constraint.columns())) {
                rows.add(
                        new Dependency(PgObjects.PG_CONSTRAINT_OID, constraint.oid(), constraint.table(), column, 'a'));
            }
        }
        return rows;
    }
}

package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.IndexKeyTypes;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgType;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.planner.function.builtin.PgOperators;
import org.tarndb.planner.function.builtin.PgOperators.Operator;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.OperatorDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.NamedOid;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The views of {@code pg_catalog} that describe Tarn's operators, operator classes and casts. */
final class OperatorViews {
    private static final long FIRST_OID = 10000;

    private record IndexClass(IndexMethod method, OperatorClass definition, String schema) {}

    private record Conversion(long oid, SqlType from, SqlType to) {}

    private OperatorViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(classes(), operators(), casts());
    }

    private static long oidOf(IndexMethod method, String name) {
        return PgObjects.hashedOid(method.oid(), name);
    }

    /** Returns the OID of an operator class. A null name stands for the default class of the type. */
    static long classOid(IndexMethod method, @Nullable String name, SqlType type) {
        return oidOf(method, className(method, name, type));
    }

    static String className(IndexMethod method, @Nullable String name, SqlType type) {
        return name != null
                ? name
                : OperatorClasses.find(
                                Stream.concat(
                                                OperatorClasses.of(List.of()).stream(),
                                                AvailableExtension.all().stream()
                                                        .flatMap(extension -> extension.operatorClasses().stream()))
                                        .toList(),
                                method,
                                null,
                                type)
                        .name();
    }

    private static Stream<IndexClass> classesOf(List<OperatorClass> classes, String schema) {
        return classes.stream()
                .flatMap(definition -> definition.methods().stream()
                        .sorted()
                        .map(method -> new IndexClass(method, definition, schema)));
    }

    private static Stream<IndexClass> classesOf(ExtensionDef extension) {
        return classesOf(
                AvailableExtension.of(extension).operatorClasses(),
                extension.name().schema());
    }

    /** Returns the operator classes and families that are members of an extension. */
    static Stream<PgObjects.Location> membersOf(ExtensionDef extension) {
        return Stream.of("pg_opclass", "pg_opfamily")
                .map(name -> Objects.requireNonNull(SystemRelation.find(name)).oid())
                .flatMap(catalog -> classesOf(extension)
                        .map(c -> new PgObjects.Location(catalog, oidOf(c.method, c.definition.name()), 0)));
    }

    private static ViewBuilder<?> classes() {
        return view(
                        "pg_opclass",
                        scan -> Stream.concat(
                                classesOf(OperatorClasses.of(List.of()), Catalog.PG_CATALOG),
                                scan.catalog().extensions().stream().flatMap(OperatorViews::classesOf)))
                .column("oid", c -> oidOf(c.method, c.definition.name()))
                .column("opcmethod", c -> c.method.oid())
                .column("opcname", c -> c.definition.name())
                .column("opcnamespace", (c, scan) -> scan.objects().schemas().get(c.schema))
                .column("opcfamily", c -> oidOf(c.method, c.definition.name()))
                .column("opcintype", c -> inputType(c.definition))
                .column("opckeytype", (c, scan) -> {
                    PgType key = IndexKeyTypes.ofClass(c.method, c.definition.name(), scan.objects());
                    return key == null ? 0 : key.oid();
                })
                .column("opcdefault", c -> c.definition.isDefault());
    }

    private static long inputType(OperatorClass definition) {
        String family = definition.name().replace("_ops", "");
        return Stream.of(PseudoType.values())
                .filter(type ->
                        type.sqlName().equals("any" + family) || type.sqlName().equals(family))
                .map(type -> (long) type.oid())
                .findFirst()
                .or(() -> Stream.concat(types(), ExtensionType.all())
                        .filter(definition::accepts)
                        .max(Comparator.comparing(type -> type.equals(SqlType.TEXT) || type.kind() == TypeKind.INET))
                        .map(type -> (long) TypeOids.of(type)))
                .orElse(0L);
    }

    private static Stream<SqlType> types() {
        return TypeOids.entries().stream()
                .map(TypeOids.Entry::type)
                .filter(type -> type.kind() != TypeKind.UNKNOWN && type.kind() != TypeKind.ROW);
    }

    private static ViewBuilder<?> operators() {
        return view(
                        "pg_operator",
                        scan -> Stream.concat(
                                PgOperators.ALL.stream(),
                                scan.catalog().objects(OperatorDef.class).stream()
                                        .map(operator -> new Operator(
                                                TypeOids.ofObject(operator.id()),
                                                operator.name().name(),
                                                operator.operandOids().get(0),
                                                operator.operandOids().get(1),
                                                operator.function(scan.catalog())
                                                        .result()
                                                        .typeOid()))))
                .column("oid", Operator::oid)
                .column(
                        "oprnamespace",
                        (o, scan) -> definition(o, scan)
                                .map(found -> scan.schemaOid(found.name()))
                                .orElse(scan.objects().schemas().get(Catalog.PG_CATALOG)))
                .column(
                        "oprowner",
                        (o, scan) -> scan.ownerOid(definition(o, scan).orElse(null)))
                .column(
                        "oprcode",
                        (o, scan) -> definition(o, scan)
                                .map(found -> found.function(scan.catalog()))
                                .map(function -> new NamedOid(
                                        TypeOids.ofObject(function.id()),
                                        scan.names().print(function)))
                                .orElse(NamedOid.NONE))
                .column("oprname", Operator::name)
                .column("oprkind", o -> o.left() == 0 ? 'l' : 'b')
                .column("oprleft", Operator::left)
                .column("oprright", Operator::right)
                .column("oprresult", Operator::result)
                .column("oprcom", (o, scan) -> definition(o, scan).isPresent() ? 0 : PgOperators.commutator(o))
                .column("oprnegate", PgOperators::negator);
    }

    private static Optional<OperatorDef> definition(Operator operator, ViewBuilder.Scan scan) {
        return scan.catalog().object(TypeOids.objectIdOf(operator.oid())) instanceof OperatorDef found
                ? Optional.of(found)
                : Optional.empty();
    }

    /** As in PostgreSQL, the casts through the text form are not listed. */
    private static Stream<Conversion> conversions() {
        List<Conversion> all = new ArrayList<>();
        types().forEach(from -> types().filter(to -> !from.equals(to)
                        && from.kind().isCharacter() == to.kind().isCharacter()
                        && Casts.exists(from, to))
                .forEach(to -> all.add(new Conversion(FIRST_OID + all.size(), from, to))));
        return all.stream();
    }

    private static ViewBuilder<?> casts() {
        return view("pg_cast", scan -> conversions())
                .column("oid", Conversion::oid)
                .column("castsource", c -> TypeOids.of(c.from))
                .column("casttarget", c -> TypeOids.of(c.to))
                .column(
                        "castcontext",
                        c -> Coercions.isAllowed(c.from, c.to, Coercions.Context.IMPLICIT)
                                ? 'i'
                                : Coercions.isAllowed(c.from, c.to, Coercions.Context.ASSIGNMENT) ? 'a' : 'e')
                .column(
                        "castmethod",
                        c -> Casts.isIdentity(c.from, c.to) && TypeOids.length(c.from) == TypeOids.length(c.to)
                                ? 'b'
                                : 'f');
    }
}

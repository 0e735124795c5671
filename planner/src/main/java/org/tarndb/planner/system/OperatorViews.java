package org.tarndb.planner.system;

import static org.tarndb.planner.system.ViewBuilder.view;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.function.AvailableExtension;
import org.tarndb.planner.function.Coercions;
import org.tarndb.planner.function.builtin.BuiltinFunctions;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.planner.function.builtin.PgFunctions;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.PseudoType;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;

/** The views of {@code pg_catalog} that describe Tarn's operators, operator classes and casts. */
final class OperatorViews {
    private static final long FIRST_OID = 10000;

    /** The OID of the polymorphic operator {@code =}, which the registry lists first. */
    static final long EQUALITY_OID = FIRST_OID;

    /** An item with its OID. */
    private record Numbered<T>(long oid, T item) {}

    private record IndexClass(IndexMethod method, OperatorClass definition, String schema) {}

    private record Conversion(SqlType from, SqlType to) {}

    private OperatorViews() {}

    static List<ViewBuilder<?>> all() {
        return List.of(classes(), operators(), casts());
    }

    private static <T> ViewBuilder<Numbered<T>> numbered(String name, Supplier<Stream<T>> source) {
        return view(name, scan -> {
                    List<T> items = source.get().toList();
                    return IntStream.range(0, items.size()).mapToObj(i -> new Numbered<>(FIRST_OID + i, items.get(i)));
                })
                .column("oid", Numbered::oid);
    }

    private static long oidOf(IndexMethod method, String name) {
        return PgObjects.hashedOid(method.oid(), name);
    }

    /** Returns the OID of an operator class. A null name stands for the default class of the type. */
    static long classOid(IndexMethod method, @Nullable String name, SqlType type) {
        return oidOf(
                method,
                name != null
                        ? name
                        : OperatorClasses.find(
                                        Stream.concat(
                                                        OperatorClasses.of(List.of()).stream(),
                                                        AvailableExtension.all().stream()
                                                                .flatMap(extension ->
                                                                        extension.operatorClasses().stream()))
                                                .toList(),
                                        method,
                                        null,
                                        type)
                                .name());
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
                .column("opcdefault", c -> c.definition.isDefault());
    }

    private static long inputType(OperatorClass definition) {
        String family = definition.name().replace("_ops", "");
        return Stream.of(PseudoType.values())
                .filter(type ->
                        type.sqlName().equals("any" + family) || type.sqlName().equals(family))
                .map(type -> (long) type.oid())
                .findFirst()
                .or(() -> types().filter(definition::accepts)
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
        return numbered(
                        "pg_operator",
                        () -> BuiltinFunctions.REGISTRY.describe(true).stream()
                                .filter(operator -> !operator.name().startsWith("[")))
                .column("oprname", o -> o.item.name())
                .column("oprkind", o -> o.item.parameters().size() == 1 ? 'l' : 'b')
                .column(
                        "oprleft",
                        o -> o.item.parameters().size() == 1
                                ? 0
                                : PgFunctions.typeOid(o.item.parameters().get(0)))
                .column(
                        "oprright",
                        o -> PgFunctions.typeOid(
                                o.item.parameters().get(o.item.parameters().size() - 1)))
                .column("oprresult", o -> RoutineViews.resultOid(o.item));
    }

    /** As in PostgreSQL, the casts through the text form are not listed. */
    private static ViewBuilder<?> casts() {
        return numbered(
                        "pg_cast",
                        () -> types().flatMap(from -> types().filter(to -> !from.equals(to)
                                        && from.kind().isCharacter()
                                                == to.kind().isCharacter()
                                        && Casts.exists(from, to))
                                .map(to -> new Conversion(from, to))))
                .column("castsource", c -> TypeOids.of(c.item.from))
                .column("casttarget", c -> TypeOids.of(c.item.to))
                .column(
                        "castcontext",
                        c -> Coercions.isAllowed(c.item.from, c.item.to, Coercions.Context.IMPLICIT)
                                ? 'i'
                                : Coercions.isAllowed(c.item.from, c.item.to, Coercions.Context.ASSIGNMENT) ? 'a' : 'e')
                .column(
                        "castmethod",
                        c -> Casts.isIdentity(c.item.from, c.item.to)
                                        && TypeOids.length(c.item.from) == TypeOids.length(c.item.to)
                                ? 'b'
                                : 'f');
    }
}

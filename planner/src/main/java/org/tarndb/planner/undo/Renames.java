package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;
import static org.tarndb.parser.print.SqlPrinter.quoteLiteral;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.planner.function.SessionCatalog;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableAlterations;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.type.EnumDef;

/**
 * The statements that give objects, columns, indexes, constraints and enum labels their earlier names, and the catalog
 * that results. Its dump differs from the earlier one only where more than a name has changed.
 */
final class Renames {
    record Rename(ObjectAddress subject, String sql) {}

    final List<Rename> statements = new ArrayList<>();
    private final Catalog before;
    private final SessionCatalog session;
    private Catalog catalog;
    private int temporaryNames;

    Renames(Catalog before, Catalog after, SessionCatalog session) {
        this.before = before;
        this.session = session;
        this.catalog = after;
        Map<ObjectAddress, String> objects = new LinkedHashMap<>();
        for (SchemaObject old : before.objects()) {
            SchemaObject migrated = after.object(old.id());
            if (migrated == null || old.name().isTemporary()) {
                continue;
            }
            objects.put(ObjectAddress.of(old), old.name().name());
            if (old instanceof TableDef table) {
                renameParts(table, objects);
            } else if (old instanceof TypeDef type) {
                renameLabels(type.definition(), ((TypeDef) migrated).definition());
            }
        }
        Function<ObjectAddress, String> current = address -> Objects.requireNonNull(catalog.nameOf(address));
        Map<String, Long> uses =
                objects.values().stream().collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        Predicate<ObjectAddress> moves = address -> !schemaOf(address, before).equals(schemaOf(address, after));
        List<ObjectAddress> moved = Lists.filter(List.copyOf(objects.keySet()), moves);
        Set<String> taken = new HashSet<>(Lists.map(moved, current));
        objects.forEach((address, name) -> { // No name may be in the way of a move.
            String now = current.apply(address);
            if (taken.contains(now) && (!now.equals(name) || (uses.getOrDefault(now, 0L) > 1 && moves.test(address)))) {
                rename(address, temporaryName());
            }
        });
        for (ObjectAddress address :
                Lists.filter(moved, object -> !object.kind().isPart())) {
            move(catalog.containerOf(address), schemaOf(address, before));
        }
        renameAll(objects, current, this::rename);
    }

    private static String schemaOf(ObjectAddress address, Catalog catalog) {
        return catalog.containerOf(address).name().schema();
    }

    private String temporaryName() {
        return "tarn_undo_name_" + ++temporaryNames;
    }

    /** Returns the catalog after the migration, with the earlier names. */
    Catalog catalog() {
        return catalog;
    }

    /** Renames things that share a namespace. A name that another one needs is first replaced by a temporary one. */
    private <K> void renameAll(Map<K, String> targets, Function<K, String> current, BiConsumer<K, String> rename) {
        Map<K, String> pending = new LinkedHashMap<>(targets);
        pending.entrySet().removeIf(target -> current.apply(target.getKey()).equals(target.getValue()));
        for (K key : pending.keySet()) {
            if (pending.containsValue(current.apply(key))) {
                rename.accept(key, temporaryName());
            }
        }
        pending.forEach(rename);
    }

    private void renameParts(TableDef old, Map<ObjectAddress, String> relations) {
        Map<ObjectAddress, String> columns = new LinkedHashMap<>();
        Map<ObjectAddress, String> constraints = new LinkedHashMap<>();
        for (ObjectAddress part : before.partsOf(ObjectAddress.of(old))) {
            IndexDef index = old.index(part.part());
            boolean isIndex = index != null || part.part() == ForeignKeyDef.PRIMARY_KEY;
            String name = Objects.requireNonNull(before.nameOf(part));
            if (!catalog.contains(part)) {
                continue;
            } else if (part.kind() == ObjectKind.COLUMN) {
                columns.put(part, name);
            } else if (part.kind() == ObjectKind.INDEX && (index == null || !index.isOwnedByForeignKey())) {
                relations.put(part, name);
            } else if (part.kind() == ObjectKind.CONSTRAINT && !isIndex && old.trigger(part.part()) == null) {
                constraints.put(part, name);
            }
        }
        for (Map<ObjectAddress, String> parts : List.of(columns, constraints)) {
            renameAll(parts, address -> Objects.requireNonNull(catalog.nameOf(address)), this::rename);
        }
    }

    private void rename(ObjectAddress address, String name) {
        SchemaObject object = catalog.containerOf(address);
        String old = Objects.requireNonNull(catalog.nameOf(address));
        if (!address.kind().isPart()) {
            add(address, alter(address) + " RENAME TO " + quote(name));
            catalog = catalog.withObject(
                    object.withName(new ObjectName(object.name().schema(), name)));
            return;
        }
        TableDef table = (TableDef) object;
        if (address.kind() == ObjectKind.INDEX) {
            add(address, alter(address) + " RENAME TO " + quote(name));
        } else if (!staysAttached(before.requireTable(table.id()), table)
                || (catalog.inheritedFrom(address) == null && address.kind() != ObjectKind.COLUMN)) {
            add(
                    address,
                    alter(ObjectAddress.of(table)) + " RENAME " + address.kind() + " " + quote(old) + " TO "
                            + quote(name));
        }
        int ordinal = table.ordinalOfNumber(address.part());
        catalog = catalog.withTable(
                address.kind() == ObjectKind.COLUMN
                        ? TableAlterations.withChangedColumn(
                                table, ordinal, table.columns().get(ordinal).withName(name))
                        : table.index(address.part()) != null
                                ? TableAlterations.withChangedIndex(
                                        table, address.part(), index -> index.withName(name))
                                : TableAlterations.withConstraintName(table, old, name));
    }

    /** Returns whether a table is a partition with its earlier parent and bound. The undo detaches any other first. */
    static boolean staysAttached(TableDef old, TableDef table) {
        PartitionBound from = old.partitionBound();
        PartitionBound to = table.partitionBound();
        return from != null
                && to != null
                && from.parentId() == to.parentId()
                && from.values().equals(to.values())
                && from.modulus() == to.modulus()
                && from.remainder() == to.remainder();
    }

    private void move(SchemaObject object, String schema) {
        if (object.owner() == null) { // Otherwise it follows its table.
            add(ObjectAddress.of(object), alter(ObjectAddress.of(object)) + " SET SCHEMA " + quote(schema));
        }
        catalog = (catalog.hasSchema(schema) ? catalog : catalog.withSchema(schema))
                .withObject(object.withName(new ObjectName(schema, object.name().name())));
    }

    private void renameLabels(EnumDef old, EnumDef migrated) {
        Map<Long, String> labels = new LinkedHashMap<>();
        for (int i = 0; i < old.keys().size(); i++) {
            labels.put(old.keys().get(i), old.labels().get(i));
        }
        if (old.keys().equals(migrated.keys())) {
            Function<Long, String> current =
                    key -> enumOf(old).labels().get(old.keys().indexOf(key));
            renameAll(labels, current, (key, label) -> {
                ObjectAddress type = ObjectAddress.of(new TypeDef(old));
                add(
                        type,
                        alter(type) + " RENAME VALUE " + quoteLiteral(current.apply(key)) + " TO "
                                + quoteLiteral(label));
                catalog = catalog.withObject(new TypeDef(enumOf(old).withRenamedLabel(current.apply(key), label)));
            });
        }
    }

    /** Returns whether the values that two versions of an enum share have the same labels. */
    static boolean keepsLabels(EnumDef old, EnumDef migrated) {
        return IntStream.range(0, old.keys().size()).allMatch(i -> {
            int position = migrated.keys().indexOf(old.keys().get(i));
            return position < 0
                    || migrated.labels().get(position).equals(old.labels().get(i));
        });
    }

    private EnumDef enumOf(EnumDef old) {
        return ((TypeDef) Objects.requireNonNull(catalog.object(old.id()))).definition();
    }

    private String alter(ObjectAddress address) {
        return "ALTER " + address.kind() + " " + new DdlGenerator(catalog, session).address(address);
    }

    private void add(ObjectAddress subject, String sql) {
        statements.add(new Rename(subject, sql));
    }
}

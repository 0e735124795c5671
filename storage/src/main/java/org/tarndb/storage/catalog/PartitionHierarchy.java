package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a {@link Catalog} as trees of partitions, and the parts that partitions inherit. */
public sealed interface PartitionHierarchy permits Catalog {
    /** Returns the table or {@linkplain Catalog#shadows shadow table} with an ID, or null. */
    @Nullable
    TableDef table(long id);

    /** Returns a table that must exist. */
    TableDef requireTable(long tableId);

    /** Returns the direct partitions of any table, in creation order. */
    List<TableDef> partitionsOf(TableDef table);

    /** Returns the foreign keys that reference a table, including self-references. */
    List<ForeignKeyReference> referencesTo(long tableId);

    /** Returns the table of which an object is a partition, or null. */
    default @Nullable TableDef parentOf(@Nullable SchemaObject object) {
        return object instanceof TableDef table && table.partitionBound() != null
                ? table(table.partitionBound().parentId())
                : null;
    }

    /** Returns a table followed by its parent and the parent's ancestors. */
    default List<TableDef> withAncestors(TableDef table) {
        return Stream.iterate(table, Objects::nonNull, this::parentOf).toList();
    }

    /** Returns the topmost ancestor of a partition, or else the table itself. */
    default TableDef rootOf(TableDef table) {
        TableDef parent = parentOf(table);
        return parent == null ? table : rootOf(parent);
    }

    /** Returns the partitions of a partitioned table of this catalog. */
    default Partitions partitions(TableDef table) {
        Partitions partitions = table.partitions;
        if (partitions == null) {
            partitions = new Partitions(table, partitionsOf(table));
            if (Objects.equals(table.partitionKey(), requireTable(table.id()).partitionKey())) {
                table.partitions = partitions;
            }
        }
        return partitions;
    }

    /** Returns a table and its partitions at all levels, each before its own partitions. */
    default List<TableDef> withPartitions(TableDef table) {
        List<TableDef> found = new ArrayList<>(List.of(table));
        for (TableDef partition : partitionsOf(table)) {
            found.addAll(withPartitions(partition));
        }
        return found;
    }

    /** Returns the tables that store the rows of a table, which is the table itself unless it is partitioned. */
    default List<TableDef> leavesOf(TableDef table) {
        List<TableDef> leaves = withPartitions(table);
        leaves.removeIf(TableDef::isPartitioned);
        return leaves;
    }

    /** Returns whether a row of a table is within its bound and those of its ancestors. */
    default boolean isInBounds(TableDef table, Partitions.Row row) {
        for (TableDef level = table, parent; (parent = parentOf(level)) != null; level = parent) {
            if (partitions(parent).find(table, row) != level.id()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the part of a parent that an index, constraint or trigger of a partition is a copy of, or null. */
    default @Nullable ObjectAddress inheritedFrom(ObjectAddress part) {
        boolean hasId = part.kind().isPart() && part.kind() != ObjectKind.COLUMN && part.kind() != ObjectKind.DEFAULT;
        TableDef table = hasId ? table(part.id()) : null;
        Long id = table == null ? null : table.parentPart(part.part());
        TableDef parent = parentOf(table);
        return id == null || parent == null ? null : parent.addressOfPart(id);
    }

    /** Returns the address of a part, followed by those of its copies in the partitions at all levels. */
    default List<ObjectAddress> withCopies(ObjectAddress part) {
        List<ObjectAddress> found = new ArrayList<>(List.of(part));
        TableDef table = table(part.id());
        for (TableDef partition : table == null ? List.<TableDef>of() : partitionsOf(table)) {
            long id = partition.inheritedPart(part.part());
            if (id != PartitionBound.NO_PART) {
                found.addAll(withCopies(ObjectAddress.of(part.kind(), partition.id(), id)));
            }
        }
        return found;
    }

    /** Returns whether every leaf partition has a copy of an index or the primary key. This is true of a leaf. */
    default boolean isOnAllPartitions(TableDef table, long indexId) {
        for (TableDef partition : partitionsOf(table)) {
            long id = partition.inheritedPart(indexId);
            if (id == PartitionBound.NO_PART || !isOnAllPartitions(partition, id)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the foreign keys that reference the rows of a table, either directly or through an ancestor. */
    default List<ForeignKeyReference> referencesToRowsOf(TableDef table) {
        List<ForeignKeyReference> own = referencesTo(table.id());
        TableDef parent = parentOf(table);
        List<ForeignKeyReference> above = parent == null ? List.of() : referencesToRowsOf(parent);
        return above.isEmpty()
                ? own
                : Stream.concat(own.stream(), above.stream()).toList();
    }
}

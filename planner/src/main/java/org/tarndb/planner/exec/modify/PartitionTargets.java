package org.tarndb.planner.exec.modify;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.RowWriter;
import org.tarndb.txn.Upsert;

/** The facts that a plan needs to write to a table in a partition tree. Thread-safe. */
public final class PartitionTargets {
    private final TableDef table;
    private final Function<TableDef, RowAssembler> assemblers;
    private final Map<TableDef, Leaf> leaves = new ConcurrentHashMap<>();

    /** Whether a table that the plan can write has triggers. */
    final boolean hasTriggers;

    /** Whether such a table has a foreign key to the same tree. */
    final boolean referencesItself;

    /** A partition that stores rows. */
    static final class Leaf {
        final RowAssembler assembler;

        /** Its ordinal for each column of the plan's table, or null if they are the same. */
        final int @Nullable [] ordinals;

        Leaf(RowAssembler assembler, int[] ordinals) {
            this.assembler = assembler;
            this.ordinals = IntStream.range(0, ordinals.length).allMatch(i -> ordinals[i] == i) ? null : ordinals;
        }
    }

    /** @param assemblers binds the generated columns of a partition */
    public PartitionTargets(Catalog catalog, TableDef table, Function<TableDef, RowAssembler> assemblers) {
        this.table = table;
        this.assemblers = assemblers;
        List<TableDef> written = catalog.withPartitions(table);
        List<TableDef> ancestors = catalog.withAncestors(table);
        TableDef root = ancestors.get(ancestors.size() - 1);
        this.hasTriggers = Lists.anyMatch(written, level -> !level.triggers().isEmpty());
        this.referencesItself = written.stream()
                .flatMap(level -> level.foreignKeys().stream())
                .flatMap(key -> catalog.withAncestors(catalog.requireTable(key.referencedTableId())).stream())
                .anyMatch(referenced -> referenced.id() == root.id());
    }

    Leaf leaf(TableDef partition) {
        Leaf leaf = leaves.get(partition);
        if (leaf == null) {
            leaf = new Leaf(
                    assemblers.apply(partition),
                    IntStream.range(0, table.columns().size())
                            .map(i -> partition.ordinalOf(table, i))
                            .toArray());
            leaves.put(partition, leaf);
        }
        return leaf;
    }

    /** Returns the copies that a partition has of the arbiters of the plan's table. */
    Upsert.Arbiters arbitersIn(TableDef partition, Upsert.Arbiters arbiters, RowWriter rows) {
        if (partition.id() == table.id()) {
            return arbiters;
        }
        Upsert.Arbiters above = arbitersIn(rows.partitions().parentOf(partition), arbiters, rows);
        Set<Long> ids = Stream.concat(
                        above.indexIds().stream(),
                        above.primaryKey() ? Stream.of(ForeignKeyDef.PRIMARY_KEY) : Stream.empty())
                .map(partition::inheritedPart)
                .collect(Collectors.toCollection(HashSet::new));
        return new Upsert.Arbiters(ids.remove(ForeignKeyDef.PRIMARY_KEY), ids);
    }
}

package org.tarndb.storage.catalog;

import java.util.List;
import java.util.stream.Stream;
import org.tarndb.storage.format.Stored;

/**
 * The rule by which a partitioned table divides its rows. See docs/internals/partitioning.md.
 *
 * @param shape the columns and expressions, in the form of an index key
 * @param revision a number that changes whenever the table gains or loses a partition
 */
public record PartitionKey(
        @Stored(1) Strategy strategy,
        @Stored(2) IndexShape shape,
        @Stored(3) long revision) {
    /** The kind of bound that the partitions have. */
    public enum Strategy {
        RANGE,
        LIST,
        HASH
    }

    PartitionKey withShape(IndexShape changed) {
        return changed.equals(shape) ? this : new PartitionKey(strategy, changed, revision);
    }

    PartitionKey nextRevision() {
        return new PartitionKey(strategy, shape, revision + 1);
    }

    /** Returns the ordinals of the columns that the key reads. */
    public List<Integer> inputs(TableDef table) {
        return Stream.concat(
                        shape.ordinals().stream(),
                        shape.uses().stream()
                                .filter(used -> used.kind() == ObjectKind.COLUMN && used.id() == 0)
                                .map(used -> table.ordinalOfNumber(used.part())))
                .toList();
    }
}

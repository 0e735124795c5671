package org.tarndb.storage.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * A sequence. The definition is transactional; the current position is not, and is kept in a separate counter.
 *
 * @param owner the column that the sequence is dropped with, or null
 * @param counterId the ID of the counter. RESTART switches to a new counter, so a rollback restores the old position.
 * @param initialValue the counter's first value
 */
@Stored(3)
public record SequenceDef(
        @Stored(1) long id,
        @Stored(2) ObjectName name,
        @Stored(3) SequenceOptions options,
        @Stored(value = 4, nullable = true) @Nullable ObjectAddress owner,
        @Stored(5) long counterId,
        @Stored(6) long initialValue,
        @Stored(7) boolean unlogged)
        implements SchemaObject {
    /** Creates a logged sequence. */
    public SequenceDef(
            long id,
            ObjectName name,
            SequenceOptions options,
            @Nullable ObjectAddress owner,
            long counterId,
            long initialValue) {
        this(id, name, options, owner, counterId, initialValue, false);
    }

    @Override
    public ObjectKind kind() {
        return ObjectKind.SEQUENCE;
    }

    @Override
    public void outline(Outline outline, ObjectGraph others) {
        SchemaObject table = owner == null ? null : others.object(owner.id());
        if (owner != null && table != null) {
            boolean identity =
                    table.columns().get(table.ordinalOfNumber(owner.part())).isIdentity();
            outline.depend(
                    ObjectAddress.of(this),
                    identity ? Dependency.Type.INTERNAL : Dependency.Type.AUTOMATIC,
                    List.of(owner));
        }
    }

    @Override
    public long highestId() {
        return counterId;
    }

    /** Returns whether the sequence belongs to an identity column. */
    public boolean isIdentityIn(Catalog catalog) {
        return catalog.ownerOf(ObjectAddress.of(this)) != null;
    }

    @Override
    public SequenceDef withName(ObjectName newName) {
        return new SequenceDef(id, newName, options, owner, counterId, initialValue, unlogged);
    }

    public SequenceDef withOptions(SequenceOptions newOptions) {
        return new SequenceDef(id, name, newOptions, owner, counterId, initialValue, unlogged);
    }

    public SequenceDef withOwner(@Nullable ObjectAddress newOwner) {
        return new SequenceDef(id, name, options, newOwner, counterId, initialValue, unlogged);
    }

    /** Records UNLOGGED or LOGGED, which has no effect. */
    public SequenceDef withUnlogged(boolean changed) {
        return new SequenceDef(id, name, options, owner, counterId, initialValue, changed);
    }

    public SequenceDef withCounter(long newCounterId, long newInitialValue) {
        return new SequenceDef(id, name, options, owner, newCounterId, newInitialValue, unlogged);
    }
}

package org.tarndb.storage.catalog;

import java.util.List;
import org.tarndb.storage.format.Stored;

/**
 * A FOREIGN KEY constraint with MATCH SIMPLE semantics: rows with a NULL referencing column are not checked.
 *
 * @param id the object ID, which is never reused
 * @param name the constraint name, unique within the table
 * @param columns the ordinals of the referencing columns, in the order of the referenced key
 * @param referencedIndexId the ID of the referenced unique index, or {@link #PRIMARY_KEY}
 * @param initiallyDeferred whether the constraint is deferred when a transaction starts; requires {@code deferrable}
 * @param supportingIndexId the ID of the index used to find referencing rows, or {@link #PRIMARY_KEY}; its leading
 *     columns are the referencing columns, in any order
 * @param state ACTIVE unless the constraint is being added online or was added as NOT VALID
 * @param matchFull whether the columns must be all NULL or all non-NULL
 * @param declaredOrder the position in {@code columns} of each column as declared, or empty if the orders are the same
 * @param onDeleteParts the positions in {@code columns} that ON DELETE SET NULL or SET DEFAULT lists, or empty for all
 */
public record ForeignKeyDef(
        @Stored(1) long id,
        @Stored(2) String name,
        @Stored(3) List<Integer> columns,
        @Stored(4) long referencedTableId,
        @Stored(5) long referencedIndexId,
        @Stored(6) ReferentialAction onDelete,
        @Stored(7) ReferentialAction onUpdate,
        @Stored(8) boolean deferrable,
        @Stored(9) boolean initiallyDeferred,
        @Stored(10) long supportingIndexId,
        @Stored(11) ForeignKeyState state,
        @Stored(12) boolean matchFull,
        @Stored(13) List<Integer> declaredOrder,
        @Stored(14) List<Integer> onDeleteParts,
        @Stored(15) boolean rejectsMixedNulls)
        implements Deferral.Constraint {
    /** The index ID that denotes the primary key. */
    public static final long PRIMARY_KEY = 0;

    public ForeignKeyDef {
        columns = List.copyOf(columns);
        declaredOrder = List.copyOf(declaredOrder);
        onDeleteParts = List.copyOf(onDeleteParts);
        rejectsMixedNulls = matchFull && columns.size() > 1; // A release that would not enforce it rejects the field.
    }

    public ForeignKeyDef(
            long id,
            String name,
            List<Integer> columns,
            long referencedTableId,
            long referencedIndexId,
            ReferentialAction onDelete,
            ReferentialAction onUpdate,
            boolean deferrable,
            boolean initiallyDeferred,
            long supportingIndexId,
            ForeignKeyState state,
            boolean matchFull,
            List<Integer> declaredOrder,
            List<Integer> onDeleteParts) {
        this(
                id,
                name,
                columns,
                referencedTableId,
                referencedIndexId,
                onDelete,
                onUpdate,
                deferrable,
                initiallyDeferred,
                supportingIndexId,
                state,
                matchFull,
                declaredOrder,
                onDeleteParts,
                false);
    }

    /** Returns the ordinals of the columns that the ON DELETE action lists. */
    public List<Integer> onDeleteColumns() {
        return onDeleteParts.stream().map(columns::get).toList();
    }

    /** Returns the ordinals of the columns that ON DELETE SET NULL or SET DEFAULT assigns. */
    public List<Integer> assignedOnDelete() {
        return onDeleteParts.isEmpty() ? columns : onDeleteColumns();
    }

    /** Rearranges a list with one item for each column of the referenced key into the order of the declaration. */
    public <T> List<T> inDeclaredOrder(List<T> items) {
        return declaredOrder.isEmpty()
                ? items
                : declaredOrder.stream().map(items::get).toList();
    }

    ForeignKeyDef withColumns(List<Integer> ordinals) {
        return with(name, ordinals, supportingIndexId, state, deferral());
    }

    public ForeignKeyDef withName(String changed) {
        return with(changed, columns, supportingIndexId, state, deferral());
    }

    public ForeignKeyDef withSupportingIndex(long indexId) {
        return with(name, columns, indexId, state, deferral());
    }

    public ForeignKeyDef withState(ForeignKeyState changed) {
        return with(name, columns, supportingIndexId, changed, deferral());
    }

    public ForeignKeyDef withDeferral(Deferral changed) {
        return with(name, columns, supportingIndexId, state, changed);
    }

    @Override
    public Deferral deferral() {
        return initiallyDeferred
                ? Deferral.INITIALLY_DEFERRED
                : deferrable ? Deferral.INITIALLY_IMMEDIATE : Deferral.NOT_DEFERRABLE;
    }

    private ForeignKeyDef with(
            String newName, List<Integer> newColumns, long newIndexId, ForeignKeyState newState, Deferral newDeferral) {
        return new ForeignKeyDef(
                id,
                newName,
                newColumns,
                referencedTableId,
                referencedIndexId,
                onDelete,
                onUpdate,
                newDeferral.isDeferrable(),
                newDeferral.isInitiallyDeferred(),
                newIndexId,
                newState,
                matchFull,
                declaredOrder,
                onDeleteParts);
    }

    /** Returns false while the constraint is being added online. */
    public boolean isActive() {
        return state == ForeignKeyState.ACTIVE || state == ForeignKeyState.NOT_VALID;
    }

    /** Returns whether all existing rows are known to satisfy the constraint. */
    public boolean isValidated() {
        return state == ForeignKeyState.ACTIVE;
    }

    public boolean referencesPrimaryKey() {
        return referencedIndexId == PRIMARY_KEY;
    }
}

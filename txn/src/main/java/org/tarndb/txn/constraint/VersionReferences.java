package org.tarndb.txn.constraint;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.TableVersion;

/** The lookups of one foreign key in versions of its tables, which need no locks. Not thread-safe. */
public final class VersionReferences {
    private final ForeignKeyMapping mapping;
    private final TableDef child;

    public VersionReferences(Catalog catalog, ForeignKeyReference reference) {
        this.mapping = ForeignKeyMapping.of(catalog, reference);
        this.child = reference.table();
    }

    private byte[] withReference(TableVersion children, byte[] row) {
        return children.largeValues().attach(child, row, mapping.key().columns()::contains);
    }

    /** Returns the key that a row references, or null. Throws FOREIGN_KEY_VIOLATION if no key can match. */
    public byte @Nullable [] referencedBy(TableVersion children, byte[] row) {
        return mapping.referencedByStored(withReference(children, row));
    }

    /** Returns whether an earlier version of a referencing row exists and has the same reference. */
    public boolean haveSameReference(TableVersion before, byte @Nullable [] oldRow, TableVersion after, byte[] row) {
        return oldRow != null && mapping.haveSameReference(withReference(before, oldRow), withReference(after, row));
    }

    /** Returns the key of a referenced row, or null if the row is null or has no key. */
    public byte @Nullable [] keyOf(TableVersion parents, byte @Nullable [] row) {
        TableDef parent = mapping.referenced();
        return row == null ? null : mapping.keyOf(parents.largeValues().attach(parent, row, parent::isKeyColumn));
    }

    /** Returns whether a referenced row has a key. */
    public boolean exists(TableVersion parents, byte[] key) {
        return mapping.rowsWith(key).firstIn(parents) != null;
    }

    /** Visits the key and content of each row that references a key. */
    public void forEachReferencing(TableVersion children, byte[] key, BiConsumer<byte[], byte[]> action) {
        RowLookup lookup = mapping.rowsReferencing(key);
        if (lookup != null) {
            lookup.forEachIn(children, found -> action.accept(found.key(), found.row()));
        }
    }

    /**
     * Creates the error for a row whose key is missing.
     *
     * @param removed whether the referenced table has lost the key
     */
    public TarnException violation(byte[] key, byte[] rowKey, boolean removed) {
        return RowConversion.inRow(
                removed
                        ? mapping.stillReferencedError(key, mapping.key().onDelete() == ReferentialAction.RESTRICT)
                        : mapping.missingKeyError(key),
                child,
                rowKey);
    }

    /** Returns the values of a row after ON DELETE SET NULL. Throws NOT_NULL_VIOLATION or FOREIGN_KEY_VIOLATION. */
    public byte[] withoutReference(byte[] rowKey, byte[] row) {
        @Nullable Object[] values = child.layout().decodeInline(row);
        for (int ordinal : mapping.key().assignedOnDelete()) {
            if (!child.columns().get(ordinal).nullable()) {
                throw mapping.notNullError(child.columns().get(ordinal), rowKey);
            }
            values[ordinal] = null;
        }
        byte[] changed = child.layout().encode(values);
        if (mapping.mixesNulls(changed)) {
            throw mapping.mixedNullsError();
        }
        return changed;
    }
}

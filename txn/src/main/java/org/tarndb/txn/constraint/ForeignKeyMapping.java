package org.tarndb.txn.constraint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.ReferenceCodec;
import org.tarndb.storage.catalog.RowConversion;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.constraint.RowLookup.FoundRow;
import org.tarndb.txn.lock.LockMode;
import org.tarndb.txn.statement.RunningStatement;

/**
 * A foreign key resolved against its two tables. Translates between referencing rows and referenced keys, and creates
 * violation errors. Not thread-safe.
 */
final class ForeignKeyMapping {
    private final Catalog catalog;
    private final TableDef referencing;
    private final ForeignKeyDef key;
    private final TableDef referenced;
    private final @Nullable IndexEntries referencedIndex;
    private final KeyCodec referencedCodec;
    private final ReferenceCodec referencingCodec;

    private final @Nullable IndexEntries supportingIndex;
    private final KeyCodec supportingCodec;
    /** The layout of a row with only the key columns, created on first use. */
    private @Nullable RowLayout keyLayout;

    private ForeignKeyMapping(Catalog catalog, TableDef referencing, ForeignKeyDef key, TableDef referenced) {
        this.catalog = catalog;
        this.referencing = referencing;
        this.key = key;
        this.referenced = referenced;
        this.referencedIndex = index(referenced, key.referencedIndexId());
        this.referencedCodec = referencedIndex == null ? referenced.keyCodec() : referencedIndex.codec();
        this.referencingCodec = new ReferenceCodec(referencing, key, referencedCodec);
        this.supportingIndex = index(referencing, SupportingIndex.forLookups(referencing, key));
        this.supportingCodec = supportingIndex == null ? referencing.keyCodec() : supportingIndex.codec();
    }

    static ForeignKeyMapping of(Catalog catalog, ForeignKeyReference reference) {
        TableDef referenced = catalog.table(reference.key().referencedTableId());
        if (referenced == null) {
            throw TarnException.internal("foreign key " + reference.key().name() + " references a missing table");
        }
        return new ForeignKeyMapping(catalog, reference.table(), reference.key(), referenced);
    }

    private static @Nullable IndexEntries index(TableDef table, long indexId) {
        if (indexId == ForeignKeyDef.PRIMARY_KEY) {
            return null;
        }
        IndexDef index = table.index(indexId);
        if (index == null) {
            throw TarnException.internal("table " + table.name() + " lacks the index " + indexId + " of a foreign key");
        }
        return table.entries(index);
    }

    TableDef referencing() {
        return referencing;
    }

    ForeignKeyDef key() {
        return key;
    }

    TableDef referenced() {
        return referenced;
    }

    /** Returns the key that a row references, or null if any of the columns is NULL. */
    byte @Nullable [] referencedBy(byte[] referencingRow) {
        try {
            return referencedByStored(referencingRow);
        } catch (TarnException e) {
            throw e.code() == ErrorCode.FOREIGN_KEY_VIOLATION ? rejection(e) : e;
        }
    }

    /** Acts like {@link #referencedBy} for a row that is being validated rather than written. */
    byte @Nullable [] referencedByStored(byte[] referencingRow) {
        if (referencingCodec.hasNull(referencingRow)) {
            if (mixesNulls(referencingRow)) {
                throw mixedNulls();
            }
            return null;
        }
        byte[] referencedKey = referencingCodec.keyOf(referencingRow);
        if (referencedKey == null) {
            throw insertError().withDetail("The value does not fit the key of table \"" + referenced.name() + "\".");
        }
        return referencedKey;
    }

    /** Returns whether a row violates MATCH FULL, because only some of its columns are NULL. */
    boolean mixesNulls(byte[] referencingRow) {
        return key.rejectsMixedNulls()
                && referencingCodec.hasNull(referencingRow)
                && !key.columns().stream()
                        .allMatch(column -> referencing.layout().isNull(referencingRow, column));
    }

    private TarnException mixedNulls() {
        return insertError().withDetail("MATCH FULL does not allow mixing of null and nonnull key values.");
    }

    TarnException mixedNullsError() {
        return rejection(mixedNulls());
    }

    /** Returns the same key as {@link #referencedBy}, but null for an out-of-range row that predates the constraint. */
    byte @Nullable [] existingReference(byte[] referencingRow) {
        return referencingCodec.hasNull(referencingRow) ? null : referencingCodec.keyOf(referencingRow);
    }

    /** Returns whether two versions of a referencing row have equal values in the foreign key's columns. */
    boolean haveSameReference(byte[] first, byte[] second) {
        byte[] reference = existingReference(first);
        RowLayout layout = referencing.layout();
        return reference != null
                ? Arrays.equals(reference, existingReference(second))
                : key.columns().stream()
                        .allMatch(column -> Objects.deepEquals(layout.get(first, column), layout.get(second, column)));
    }

    /** Returns the key of a referenced row, or null if any key column is NULL. */
    byte @Nullable [] keyOf(byte[] referencedRow) {
        return referencedCodec.hasNull(referenced.layout(), referencedRow)
                ? null
                : referencedCodec.keyOf(referenced.layout(), referencedRow);
    }

    /** Returns a lookup for the referenced row with the key. */
    RowLookup rowsWith(byte[] referencedKey) {
        return rowsWith(referencedKey, null);
    }

    /** Like {@link #rowsWith(byte[])}, but a statement that is not null locks the partition for the key. */
    RowLookup rowsWith(byte[] referencedKey, @Nullable RunningStatement statement) {
        if (!referenced.isPartitioned()) {
            return new RowLookup(referenced, referencedIndex, referencedKey);
        }
        Partitions.UniqueKey found = new Partitions.UniqueKey(referenced, referencedIndex, referencedKey)
                .inPartition(id -> {
                    if (statement == null || id == referenced.id()) {
                        return catalog;
                    }
                    statement.locks().lockBeforeReading(id, LockMode.ROW_SHARE);
                    return statement.catalog();
                });
        return new RowLookup(found.table(), found.index(), found.key());
    }

    /** Returns a lookup for the rows that reference the key, or null if their column types cannot hold it. */
    @Nullable
    RowLookup rowsReferencing(byte[] referencedKey) {
        @Nullable Object[] values = referencedCodec.decode(referencedKey);
        @Nullable Object[] prefix = new @Nullable Object[key.columns().size()];
        List<byte[]> prefixes = new ArrayList<>(1);
        for (int i = 0; i < prefix.length; i++) {
            int column = supportingCodec.column(i);
            int part = key.columns().indexOf(column);
            Object value = referencingCodec.referencingValue(part, values[part]);
            if (value == null) {
                return null;
            }
            if (referencingCodec.ignoresTrailingSpaces(part)) {
                prefixes.add(paddedPrefix(prefix, i, (String) value));
            }
            prefix[i] = value;
        }
        prefixes.add(supportingCodec.encodePrefix(prefix, prefix.length));
        return new RowLookup(
                referencing, supportingIndex, prefixes, row -> Arrays.equals(existingReference(row), referencedKey));
    }

    /** Returns the prefix of the keys that have the given leading values, and then a text followed by a space. */
    private byte[] paddedPrefix(@Nullable Object[] leading, int count, String text) {
        @Nullable Object[] values = leading.clone();
        values[count] = text + " ";
        byte[] shorter = supportingCodec.encodePrefix(values, count + 1);
        values[count] = text + "  ";
        return Arrays.copyOf(shorter, Arrays.mismatch(shorter, supportingCodec.encodePrefix(values, count + 1)));
    }

    /** Returns whether two referenced rows have keys that are also written alike, unlike 1.5 and 1.50. */
    boolean haveIdenticalKeys(byte[] first, byte[] second) {
        if (keyLayout == null) {
            keyLayout = new RowLayout(IntStream.range(0, referencedCodec.parts())
                    .mapToObj(this::referencedType)
                    .toList());
        }
        return Arrays.equals(keyLayout.encode(keyValues(first)), keyLayout.encode(keyValues(second)));
    }

    /** Returns the key column values of a referenced row, in key order. */
    @Nullable
    Object[] keyValues(byte[] referencedRow) {
        @Nullable Object[] values = new @Nullable Object[referencedCodec.parts()];
        for (int i = 0; i < values.length; i++) {
            values[i] = referenced.layout().get(referencedRow, referencedCodec.column(i));
        }
        return values;
    }

    /** Returns the referencing columns whose domain is not that of the referenced column. */
    List<Integer> columnsOfOtherDomains() {
        return IntStream.range(0, key.columns().size())
                .filter(part -> !Objects.equals(
                        referencing.columns().get(key.columns().get(part)).domain(),
                        referenced.columns().get(referencedCodec.column(part)).domain()))
                .mapToObj(key.columns()::get)
                .toList();
    }

    SqlType referencedType(int part) {
        return referencedCodec.part(part).type();
    }

    /** Formats a key with the referenced column names, such as {@code (id)=(7)}. */
    private String describe(byte[] referencedKey) {
        return RowText.key(referenced, referencedCodec, referencedKey, key.declaredOrder());
    }

    /** Formats a key with the referencing column names, such as {@code (customer_id)=(7)}. */
    private String describeReferencing(byte[] referencedKey) {
        return referencingCodec.describe(referencedKey);
    }

    private TarnException insertError() {
        return new TarnException(
                        ErrorCode.FOREIGN_KEY_VIOLATION,
                        "insert or update on table \"" + referencing.name() + "\" violates foreign key constraint \""
                                + key.name() + "\"")
                .withSubject(referencing.name().constraintSubject(key.name()));
    }

    private TarnException rejection(TarnException violation) {
        return referencing.jobs().rejection(key.id(), violation);
    }

    TarnException missingKeyError(byte[] referencedKey) {
        return rejection(missingKey(referencedKey));
    }

    private TarnException missingKey(byte[] referencedKey) {
        return insertError()
                .withDetail("Key " + describeReferencing(referencedKey) + " is not present in table \""
                        + referenced.name() + "\".");
    }

    /** Creates the error for a stored row that a new foreign key rejects. */
    TarnException missingKeyError(byte[] referencedKey, FoundRow row) {
        return RowConversion.inRow(missingKey(referencedKey), referencing, row.key());
    }

    TarnException stillReferencedError(byte[] referencedKey, boolean restrict) {
        return rejection(new TarnException(
                        restrict ? ErrorCode.RESTRICT_VIOLATION : ErrorCode.FOREIGN_KEY_VIOLATION,
                        "update or delete on table \"" + referenced.name() + "\" violates "
                                + (restrict ? "RESTRICT setting of " : "") + "foreign key constraint \""
                                + key.name() + "\" on table \"" + referencing.name() + "\"")
                .withSubject(referencing.name().constraintSubject(key.name()))
                .withDetail("Key " + describe(referencedKey) + (restrict ? " is" : " is still")
                        + " referenced from table \"" + referencing.name() + "\"."));
    }

    TarnException notNullError(ColumnDef column, byte[] rowKey) {
        return new TarnException(
                        ErrorCode.NOT_NULL_VIOLATION,
                        "null value in column \"" + column.name() + "\" of relation \"" + referencing.name()
                                + "\" violates not-null constraint")
                .withDetail("Foreign key \"" + key.name() + "\" would set the column to NULL in row "
                        + RowText.key(referencing, rowKey) + ".");
    }
}

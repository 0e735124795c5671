package org.tarndb.txn.constraint;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyReference;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.store.SortedStore;
import org.tarndb.storage.tree.Cursor;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.version.DatabaseVersion;
import org.tarndb.storage.version.TableVersion;
import org.tarndb.txn.constraint.RowLookup.FoundRow;

/**
 * A lock-free scan of one version for rows whose referenced key is missing. Not thread-safe.
 *
 * <p>Once a foreign key is enforced, no commit can cause a key to be missing. Scanning one version is therefore enough:
 * if each key missing from it is resolved in some later version, the last of those versions has no violations.
 */
public final class ReferenceScan {
    private final ForeignKeyMapping mapping;
    private final DatabaseVersion version;
    private final Cursor<byte[]> rows;
    private byte @Nullable [] referencedKey;

    private ReferenceScan(ForeignKeyMapping mapping, DatabaseVersion version, SortedStore rows) {
        this.mapping = mapping;
        this.version = version;
        this.rows = rows.cursor(KeyRange.all());
    }

    /**
     * Starts a scan, or returns null if the version does not contain the foreign key.
     *
     * @param version a version in which the foreign key is enforced
     * @param tableId the referencing table
     */
    public static @Nullable ReferenceScan of(DatabaseVersion version, long tableId, long keyId) {
        ForeignKeyMapping mapping = mappingIn(version.catalog(), tableId, keyId);
        TableVersion table = version.table(tableId);
        return mapping == null || table == null
                ? null
                : new ReferenceScan(
                        mapping,
                        version,
                        table.rows(mapping.referencing(), mapping.key().columns()::contains));
    }

    /**
     * Checks the foreign keys that a cut-over adds without having enforced them. All rows have the same values in their
     * columns, so the first row decides.
     *
     * @param committed the table before the cut-over
     * @param rows its rows after the cut-over
     * @param after computes the version after the cut-over
     * @throws TarnException FOREIGN_KEY_VIOLATION
     */
    public static void checkConstantKeys(
            TableDef committed, TableDef target, SortedStore rows, Supplier<DatabaseVersion> after) {
        Cursor<byte[]> first = rows.cursor(KeyRange.all());
        for (ForeignKeyDef key : first.next() ? target.foreignKeys() : List.<ForeignKeyDef>of()) {
            if (key.isValidated()
                    && committed.foreignKey(key.id()) == null
                    && (key.matchFull()
                            || key.columns().stream()
                                    .noneMatch(column -> target.layout().isNull(first.value(), column)))) {
                DatabaseVersion version = after.get();
                ReferenceScan scan = Objects.requireNonNull(of(version, target.id(), key.id()));
                if (scan.next() && scan.isMissing()) {
                    throw scan.violation(version);
                }
            }
        }
    }

    private static @Nullable ForeignKeyMapping mappingIn(Catalog catalog, long tableId, long keyId) {
        TableDef table = catalog.table(tableId);
        ForeignKeyDef key = table == null ? null : table.foreignKey(keyId);
        return table == null || key == null ? null : ForeignKeyMapping.of(catalog, new ForeignKeyReference(table, key));
    }

    /** Advances to the next row, or returns false at the end. */
    public boolean next() {
        return rows.next();
    }

    /** Returns whether the current row's referenced key is missing from the scanned version. */
    public boolean isMissing() {
        byte[] key = mapping.referencedByStored(rows.value());
        referencedKey = key;
        return key != null && mapping.rowsWith(key).firstIn(version) == null;
    }

    /** Returns whether the key is still referenced and missing in a later version that has the foreign key. */
    public boolean isMissingIn(DatabaseVersion later) {
        return findOrphan(later) != null;
    }

    private @Nullable FoundRow findOrphan(DatabaseVersion later) {
        ForeignKeyMapping laterMapping = mappingIn(
                later.catalog(), mapping.referencing().id(), mapping.key().id());
        byte[] key = referencedKey;
        if (laterMapping == null || key == null || laterMapping.rowsWith(key).firstIn(later) != null) {
            return null;
        }
        RowLookup found = laterMapping.rowsReferencing(key);
        return found == null ? null : found.firstIn(later);
    }

    /** Creates the FOREIGN_KEY_VIOLATION for a version in which {@link #isMissingIn} is true. */
    public TarnException violation(DatabaseVersion later) {
        ForeignKeyMapping laterMapping = mappingIn(
                later.catalog(), mapping.referencing().id(), mapping.key().id());
        FoundRow row = findOrphan(later);
        byte[] key = referencedKey;
        if (laterMapping == null || row == null || key == null) {
            throw TarnException.internal("expected a foreign key violation");
        }
        return laterMapping.missingKeyError(key, row);
    }
}

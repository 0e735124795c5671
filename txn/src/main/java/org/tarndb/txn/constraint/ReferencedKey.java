package org.tarndb.txn.constraint;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.ForeignKeyState;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.ddl.ForeignKeySpec;

/**
 * The primary key or unique index that a new foreign key references.
 *
 * @param indexId the unique index, or {@link ForeignKeyDef#PRIMARY_KEY}
 * @param columns the ordinals of the referencing columns, in the order of the referenced key
 * @param declaredOrder see {@link ForeignKeyDef#declaredOrder}
 */
public record ReferencedKey(TableDef table, long indexId, List<Integer> columns, List<Integer> declaredOrder) {
    /**
     * Resolves and validates the target of a foreign key.
     *
     * @throws TarnException UNDEFINED_TABLE, UNDEFINED_COLUMN, UNDEFINED_OBJECT, INVALID_FOREIGN_KEY or OBJECT_NOT_IN_STATE
     */
    public static ReferencedKey find(Catalog catalog, TableDef referencing, ForeignKeySpec spec) {
        TableDef table = catalog.table(spec.referencedTable());
        if (table == null) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_TABLE,
                    "table \"" + spec.referencedTable() + "\" referenced in foreign key \"" + spec.name()
                            + "\" does not exist");
        }
        if (table.name().isTemporary() != referencing.name().isTemporary()) {
            throw new TarnException(
                    ErrorCode.INVALID_TABLE_DEFINITION,
                    "foreign keys between temporary and permanent tables are not allowed");
        }
        List<Integer> referenced = spec.referencedColumns().isEmpty() ? primaryKey(table) : ordinals(table, spec);
        if (referenced.size() != spec.columns().size()) {
            throw invalid(
                    spec,
                    "It has " + spec.columns().size() + " referencing columns but references " + referenced.size()
                            + " of table \"" + table.name() + "\".");
        }
        List<Integer> key = table.primaryKey();
        long indexId = ForeignKeyDef.PRIMARY_KEY;
        // As in PostgreSQL, a column list selects the oldest key.
        if (!haveSameColumns(key, referenced)
                || !(spec.referencedColumns().isEmpty()
                        || table.indexesBeforeKey().isEmpty())) {
            IndexDef index = uniqueIndex(table, referenced, spec);
            indexId = index.id();
            key = ordinalsOf(index);
        }
        if (!catalog.isOnAllPartitions(table, indexId)) {
            throw invalid(spec, "A partition of table \"" + table.name() + "\" lacks the referenced key.");
        }
        List<Integer> columns = new ArrayList<>();
        for (int ordinal : key) {
            int column = spec.columns().get(referenced.indexOf(ordinal));
            requireCompatible(referencing, column, table, ordinal, spec.name());
            columns.add(column);
        }
        return new ReferencedKey(
                table,
                indexId,
                columns,
                key.equals(referenced)
                        ? List.of()
                        : referenced.stream().map(key::indexOf).toList());
    }

    /** Returns the definition of a validated foreign key to this key. */
    public ForeignKeyDef define(long id, ForeignKeySpec spec, long supportingIndexId) {
        List<Integer> onDelete = new ArrayList<>();
        for (int column : spec.onDeleteColumns()) {
            onDelete.add(columns.indexOf(column));
        }
        return new ForeignKeyDef(
                id,
                spec.name(),
                columns,
                table.id(),
                indexId,
                spec.onDelete(),
                spec.onUpdate(),
                spec.deferrable(),
                spec.initiallyDeferred(),
                supportingIndexId,
                ForeignKeyState.ACTIVE,
                spec.matchFull(),
                declaredOrder,
                onDelete);
    }

    private static List<Integer> primaryKey(TableDef table) {
        if (!table.hasPrimaryKey() && table.declaredPrimaryKey() != null) {
            throw deferrableError(table);
        }
        if (!table.hasPrimaryKey()) {
            throw new TarnException(
                    ErrorCode.UNDEFINED_OBJECT,
                    "there is no primary key for referenced table \"" + table.name() + "\"");
        }
        return table.primaryKey();
    }

    private static TarnException deferrableError(TableDef table) {
        return new TarnException(
                ErrorCode.OBJECT_NOT_IN_STATE,
                "a foreign key cannot reference a deferrable key of " + table.describe());
    }

    private static List<Integer> ordinals(TableDef table, ForeignKeySpec spec) {
        List<Integer> ordinals = new ArrayList<>();
        for (String name : spec.referencedColumns()) {
            int ordinal = table.ordinalOf(name);
            if (ordinal < 0) {
                throw new TarnException(
                        ErrorCode.UNDEFINED_COLUMN,
                        "column \"" + name + "\" referenced in foreign key \"" + spec.name()
                                + "\" does not exist in table \"" + table.name() + "\"");
            }
            ordinals.add(ordinal);
        }
        return ordinals;
    }

    private static IndexDef uniqueIndex(TableDef table, List<Integer> referenced, ForeignKeySpec spec) {
        List<IndexDef> candidates = table.uniqueIndexesOn(referenced);
        for (IndexDef index : candidates) {
            if (index.isActive() && index.isImmediateKey()) {
                return index;
            }
        }
        if (candidates.stream().anyMatch(IndexDef::isActive)) {
            throw deferrableError(table);
        }
        if (!candidates.isEmpty()) {
            throw new TarnException(
                            ErrorCode.OBJECT_NOT_IN_STATE,
                            "unique index of table \"" + table.name() + "\" required by foreign key \"" + spec.name()
                                    + "\" is still being built")
                    .withHint("Retry after the build has finished.");
        }
        List<String> names = referenced.stream()
                .map(ordinal -> table.columns().get(ordinal).name())
                .toList();
        throw invalid(
                spec,
                "There is no unique constraint matching (" + String.join(", ", names) + ") for referenced table \""
                        + table.name() + "\".");
    }

    private static List<Integer> ordinalsOf(IndexDef index) {
        return index.columns().stream().map(IndexColumn::ordinal).toList();
    }

    private static boolean haveSameColumns(List<Integer> key, List<Integer> columns) {
        return key.size() == columns.size() && new HashSet<>(key).equals(new HashSet<>(columns));
    }

    /** Throws DATATYPE_MISMATCH or FEATURE_NOT_SUPPORTED unless a column can reference another. */
    public static void requireCompatible(TableDef from, int column, TableDef to, int referenced, String keyName) {
        SqlType type = from.columns().get(column).type();
        SqlType referencedType = to.columns().get(referenced).type();
        if (!isCompatible(type, referencedType)) {
            // PostgreSQL allows these pairs.
            boolean comparable = (type.kind().isNumeric()
                            && referencedType.kind().isApproximate())
                    || (type.kind().isDateTime() && referencedType.kind().isDateTime());
            throw new TarnException(
                            comparable ? ErrorCode.FEATURE_NOT_SUPPORTED : ErrorCode.DATATYPE_MISMATCH,
                            "foreign key constraint \"" + keyName + "\" cannot be implemented")
                    .withDetail("Key columns \"" + from.columns().get(column).name() + "\" and \""
                            + to.columns().get(referenced).name() + "\" are of incompatible types: " + type
                            + " and " + referencedType + ".")
                    .withHint("Use the same type for both columns.");
        }
        Collation collation = Collation.of(type);
        if (!collation.hasEqualityOf(Collation.of(referencedType))) {
            throw new TarnException(
                            ErrorCode.COLLATION_MISMATCH,
                            "foreign key constraint \"" + keyName + "\" cannot be implemented")
                    .withDetail("If either collation is nondeterministic, then both collations have to be the same.");
        } else if (collation.nondeterministic()
                && (type.kind() == TypeKind.CHAR
                        || referencedType.kind() == TypeKind.CHAR
                        || type.kind() == TypeKind.ARRAY)
                && !type.equals(referencedType)) {
            // The conversion of a key needs its text, which such a key lacks.
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "a foreign key between types " + type + " and " + referencedType
                            + " with a nondeterministic collation is not supported");
        }
    }

    private static boolean isCompatible(SqlType type, SqlType referenced) {
        TypeKind kind = type.kind();
        TypeKind target = referenced.kind();
        return (kind.isInteger() && (target.isInteger() || target == TypeKind.DECIMAL))
                || (kind.isCharacter() && target.isCharacter())
                || type.unconstrained().equals(referenced.unconstrained());
    }

    private static TarnException invalid(ForeignKeySpec spec, String detail) {
        return new TarnException(
                        ErrorCode.INVALID_FOREIGN_KEY,
                        "foreign key constraint \"" + spec.name() + "\" cannot be implemented")
                .withDetail(detail);
    }
}

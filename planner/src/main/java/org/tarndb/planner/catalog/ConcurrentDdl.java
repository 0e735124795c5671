package org.tarndb.planner.catalog;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * The schema changes that other transactions have committed while a client's statement has been running.
 *
 * <p>A variable, parameter or result keeps its type, whereas each nested statement resolves its names again. A type is
 * <em>outdated</em> if its name now denotes a type to or from which an assignment can misplace, drop or round a value.
 *
 * @param before the committed catalog at the start of the statement, or that of the transaction's read snapshot
 * @param after the newest committed catalog
 * @param readsBefore whether queries still use {@code before}
 * @param mayChangeTypes whether any type can be outdated
 */
public record ConcurrentDdl(Catalog before, Catalog after, boolean readsBefore, boolean mayChangeTypes) {
    /** Compares two catalogs. */
    public static ConcurrentDdl between(Catalog before, Catalog after, boolean readsBefore) {
        boolean mayChangeTypes = Stream.concat(
                        after.idsNotSharedWith(before).stream(), before.idsNotSharedWith(after).stream())
                .anyMatch(id -> !Objects.equals(declaredBy(before.object(id)), declaredBy(after.object(id))));
        return new ConcurrentDdl(before, after, readsBefore, mayChangeTypes);
    }

    /** Returns the part of an object that the declarations of other sessions can depend on, or null. */
    private static @Nullable Object declaredBy(@Nullable SchemaObject object) {
        if (object == null || object.name().isTemporary()) {
            return null;
        }
        return object.hasRowType()
                ? List.of(object.name(), object.rowType())
                : object.kind() == ObjectKind.SEQUENCE ? object.name() : object;
    }

    /**
     * Throws MIGRATION_CONFLICT if a type contains an outdated row type.
     *
     * @param failure the error of the call that has used the type, or null
     */
    public void requireCurrent(SqlType type, @Nullable TarnException failure) {
        type.withNestedTypes().forEach(nested -> {
            CompositeDef row = nested.compositeDef();
            if (row != null) {
                requireCurrent(nested, catalog -> rowTypeOf(row, catalog), failure);
            }
        });
    }

    /**
     * Throws MIGRATION_CONFLICT if a type is outdated. Any change counts if it may have caused the failure.
     *
     * @param lookup returns the type that the same name denotes in a catalog, or null
     */
    public void requireCurrent(
            SqlType type, Function<Catalog, @Nullable SqlType> lookup, @Nullable TarnException failure) {
        if (failure != null
                && failure.code() != ErrorCode.SCHEMA_CHANGED
                && ErrorCategory.of(failure.sqlState())
                        .isOneOf(ErrorCategory.ENVIRONMENT, ErrorCategory.LIMIT, ErrorCategory.OBJECT_STATE)) {
            return; // No type has caused the error.
        }
        SqlType old = lookup.apply(before);
        SqlType current = lookup.apply(after);
        if (old != null
                && current != null
                && !old.equals(current)
                && !(suits(type, current, failure) && (!readsBefore || suits(type, old, failure)))) {
            throw TarnException.migrationConflict(failure)
                    .withDetail(
                            "Another transaction changed the definition behind a variable, parameter or result of type "
                                    + type + ".")
                    .withHint("Retry the transaction.");
        }
    }

    private static @Nullable SqlType rowTypeOf(CompositeDef row, Catalog catalog) {
        SchemaObject object = catalog.object(new ObjectName(row.schema(), row.name()));
        return object != null && object.hasRowType() ? object.rowType() : null;
    }

    private static boolean suits(SqlType type, SqlType other, @Nullable TarnException failure) {
        // Even a widened or added field can cause an overflow, a mismatch or a missing value.
        boolean isSuspect = failure != null
                && (failure.code() == ErrorCode.SCHEMA_CHANGED
                        || failure.sqlState().equals(ErrorCode.NOT_NULL_VIOLATION.sqlState())
                        || ErrorCategory.of(failure.sqlState())
                                .isOneOf(ErrorCategory.UNSUPPORTED, ErrorCategory.DATA, ErrorCategory.STATEMENT));
        return isSuspect ? type.equals(other) : keepsValues(type, other);
    }

    /** Returns whether assignments in both directions either fail, or keep each value under the same field name. */
    private static boolean keepsValues(SqlType a, SqlType b) {
        if (a.kind() == TypeKind.ARRAY && b.kind() == TypeKind.ARRAY) {
            return keepsValues(a.element(), b.element());
        }
        CompositeDef first = a.compositeDef();
        CompositeDef second = b.compositeDef();
        if (first == null || second == null) {
            return a.equals(b)
                    || (a.kind().isInteger() && b.kind().isInteger())
                    || (a.kind().isUnpaddedCharacter() && b.kind().isUnpaddedCharacter())
                    || (isFixedPoint(a) && isFixedPoint(b) && a.scale() == b.scale());
        }
        // The versions of one type are converted by field number, and different types by position.
        boolean byNumber = first.id() == second.id();
        return (byNumber || a.fields().size() == b.fields().size())
                && IntStream.range(0, a.fields().size()).allMatch(i -> {
                    SqlType.Field field = a.fields().get(i);
                    int named = b.fields().stream()
                            .map(SqlType.Field::name)
                            .toList()
                            .indexOf(field.name());
                    int assigned = byNumber ? second.positionOf(first.numberOf(i)) : i;
                    return (named == assigned || (byNumber && named < 0))
                            && (assigned < 0
                                    || keepsValues(
                                            field.type(),
                                            b.fields().get(assigned).type()));
                });
    }

    private static boolean isFixedPoint(SqlType type) {
        return type.kind() == TypeKind.DECIMAL && !type.equals(type.unconstrained());
    }
}

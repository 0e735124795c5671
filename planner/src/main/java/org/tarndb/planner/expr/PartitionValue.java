package org.tarndb.planner.expr;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowAddresses;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;
import org.tarndb.storage.type.TypeOids;

/**
 * A value that involves the {@linkplain Partitions#qualify qualified key} of a row of a partitioned table.
 *
 * @param children the operands that the kind lists
 * @param version the catalog with the partitions of a table that is read with AS OF, or null
 */
public record PartitionValue(
        Kind kind, List<Expr> children, @Nullable Catalog version) implements CompositeExpr {
    /** The value to compute. */
    public enum Kind {
        /** The qualified key, from the row's key and the ID of its partition. */
        KEY,
        /** The system column {@code tableoid}, from the qualified key. */
        TABLEOID,
        /** The system column {@code ctid}, from the qualified key and the encoded row. */
        CTID
    }

    /** Returns the qualified key for a key of a partition. */
    public static Expr key(Expr rowKey, TableDef partition) {
        return new PartitionValue(Kind.KEY, List.of(rowKey, new Literal(SqlType.BIGINT, partition.id())), null);
    }

    @Override
    public SqlType type() {
        return kind == Kind.KEY ? SqlType.BYTEA : kind == Kind.TABLEOID ? SqlType.OID : SystemType.TID;
    }

    @Override
    public boolean nullable() {
        return children.get(0).nullable();
    }

    @Override
    public Expr withChildren(List<Expr> changed) {
        return new PartitionValue(kind, changed, version);
    }

    @Override
    public CompiledExpr compile() {
        return new RowWiseEvaluator(
                this,
                (values, context) -> values[0] instanceof byte[] key
                        ? evaluate(key, Objects.requireNonNull(values[values.length - 1]), context)
                        : null);
    }

    private @Nullable Object evaluate(byte[] key, Object last, EvaluationContext context) {
        return switch (kind) {
            case KEY -> Partitions.qualify(key, (Long) last);
            case TABLEOID -> TypeOids.ofObject(Partitions.partitionId(key));
            case CTID -> {
                Catalog catalog = version != null
                        ? version
                        : context.session().services().catalog().catalog();
                TableDef partition = catalog.table(Partitions.partitionId(key));
                yield partition == null
                        ? null
                        : RowAddresses.of(partition.layout(), Partitions.rowKey(key), (byte[]) last);
            }
        };
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + "(" + children.get(0) + ")";
    }
}

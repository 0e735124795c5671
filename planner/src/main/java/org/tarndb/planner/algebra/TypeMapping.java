package org.tarndb.planner.algebra;

import com.google.common.collect.ImmutableList;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeDigest;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rel.type.RelDataTypeFieldImpl;
import org.apache.calcite.rel.type.RelDataTypeImpl;
import org.apache.calcite.rel.type.RelDataTypeSystem;
import org.apache.calcite.rel.type.StructKind;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Conversion between Tarn's SQL types and Calcite's types. The binder has made all type decisions, so every type except
 * BOOLEAN is opaque to Calcite. All types are nullable, which avoids casts around outer joins.
 */
public final class TypeMapping {
    /** The type factory for all statements. Thread-safe. */
    public static final RelDataTypeFactory FACTORY = new SqlTypeFactoryImpl(RelDataTypeSystem.DEFAULT) {
        @Override
        public RelDataType leastRestrictive(List<RelDataType> types) {
            return types.get(0); // The inputs of a set operation already have the same types.
        }

        @Override
        public RelDataType createStructType(StructKind kind, List<RelDataType> types, List<String> names) {
            return structType(types, Function.identity());
        }

        @Override
        public RelDataType createTypeWithNullability(RelDataType type, boolean nullable) {
            return type instanceof RowType ? type : super.createTypeWithNullability(type, nullable);
        }
    };

    private static final RelDataType BOOLEAN =
            FACTORY.createTypeWithNullability(FACTORY.createSqlType(SqlTypeName.BOOLEAN), true);
    /** Calcite compares types by identity. An entry lasts as long as its value, which refers to the key. */
    private static final Map<Object, WeakReference<OpaqueType>> OPAQUE = new WeakHashMap<>();

    /** A lock-free cache of {@link #OPAQUE}, indexed by hash code. */
    private static final AtomicReferenceArray<@Nullable WeakReference<?>> RECENT = new AtomicReferenceArray<>(256);

    /** The number of leading positions whose fields and references are shared by all relations. */
    private static final int SHARED_POSITIONS = 1024;

    private static final Positions BOOLEAN_POSITIONS = new Positions();

    /** The objects that denote a column of some type at some position. */
    record Position(RelDataTypeField field, RexInputRef reference, ColumnRef column) {
        Position(int index, RelDataType type) {
            this(
                    new RelDataTypeFieldImpl("$" + index, index, type),
                    new RexInputRef(index, type),
                    new ColumnRef(index, fromCalcite(type), true));
        }
    }

    private TypeMapping() {}

    public static RelDataType toCalcite(SqlType type) {
        if (type.kind() == TypeKind.BOOLEAN) {
            return BOOLEAN;
        }
        int slot = type.hashCode() & (RECENT.length() - 1);
        WeakReference<?> recent = RECENT.get(slot);
        return recent != null && recent.get() instanceof OpaqueType same && same.version.equals(type.version())
                ? same
                : intern(type, slot);
    }

    private static OpaqueType intern(SqlType type, int slot) {
        Object version = type.version();
        synchronized (OPAQUE) {
            WeakReference<OpaqueType> known = OPAQUE.get(version);
            OpaqueType opaque = known == null ? null : known.get();
            if (opaque == null) {
                opaque = new OpaqueType(type, version);
                known = new WeakReference<>(opaque);
                OPAQUE.remove(version); // The entry must have the key to which the new value refers.
                OPAQUE.put(version, known);
            }
            RECENT.set(slot, known);
            return opaque;
        }
    }

    public static SqlType fromCalcite(RelDataType type) {
        return type.getSqlTypeName() == SqlTypeName.BOOLEAN ? SqlType.BOOLEAN : ((OpaqueType) type).type;
    }

    static Position position(int index, RelDataType type) {
        Positions positions =
                type instanceof OpaqueType opaque ? opaque.positions : type == BOOLEAN ? BOOLEAN_POSITIONS : null;
        return positions == null ? new Position(index, type) : positions.get(index, type);
    }

    /** The positions of one type that have been used. A race only creates equal objects. */
    private static final class Positions {
        private volatile @Nullable Position[] known = {};

        Position get(int index, RelDataType type) {
            @Nullable Position[] all = known;
            Position position = index < all.length ? all[index] : null;
            return position != null ? position : add(new Position(index, type), index);
        }

        private Position add(Position position, int index) {
            if (index < SHARED_POSITIONS) {
                @Nullable Position[] all = known;
                all = index < all.length ? all : Arrays.copyOf(all, 2 * index + 1);
                all[index] = position;
                known = all;
            }
            return position;
        }
    }

    public static RelDataType rowType(List<SqlType> types) {
        return structType(types, TypeMapping::toCalcite);
    }

    /** Returns the row type of a projection. The list must not change. */
    public static RelDataType rowTypeOf(List<? extends RexNode> nodes) {
        return new RowType(nodes.size(), () -> fields(nodes, RexNode::getType));
    }

    /** Returns a row type whose column types are computed on demand. */
    static RelDataType rowType(int width, Supplier<List<RelDataType>> types) {
        return new RowType(width, () -> fields(types.get(), Function.identity()));
    }

    /** Returns the row type with the fields of two others. */
    public static RelDataType concat(RelDataType left, RelDataType right) {
        return new RowType(left.getFieldCount() + right.getFieldCount(), new Concatenation(left, right));
    }

    /** Returns an equal row type. Threads must not share one, because it computes its digest on demand. */
    static RelDataType copy(RelDataType rowType) {
        return new RowType(rowType.getFieldCount(), rowType::getFieldList);
    }

    private static <T> RelDataType structType(List<T> columns, Function<? super T, RelDataType> type) {
        return new RowType(fields(columns, type));
    }

    private static <T> List<RelDataTypeField> fields(List<T> columns, Function<? super T, RelDataType> type) {
        RelDataTypeField[] fields = new RelDataTypeField[columns.size()];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = position(i, type.apply(columns.get(i))).field;
        }
        return List.of(fields);
    }

    /** The fields of a join. It does not list those of the joins below, which would be quadratic in a chain. */
    private record Concatenation(RelDataType left, RelDataType right) implements Supplier<List<RelDataTypeField>> {

        @Override
        public List<RelDataTypeField> get() {
            List<RelDataTypeField> all = new ArrayList<>();
            collect(left, all);
            collect(right, all);
            return fields(all, RelDataTypeField::getType);
        }

        private static void collect(RelDataType part, List<RelDataTypeField> all) {
            if (part instanceof RowType row && row.fields == null && row.source instanceof Concatenation both) {
                collect(both.left, all);
                collect(both.right, all);
            } else {
                all.addAll(part.getFieldList());
            }
        }
    }

    /**
     * The type of a relation. Calcite's factory would hash, print and index the fields of each one to share it. This
     * type can list its fields on demand, because most callers only count them.
     */
    private static final class RowType extends RelDataTypeImpl {

        private final int count;
        private final Supplier<List<RelDataTypeField>> source;
        private @Nullable List<RelDataTypeField> fields;
        private boolean hasDigest;

        RowType(List<RelDataTypeField> fields) {
            this(fields.size(), () -> fields);
            this.fields = fields;
        }

        RowType(int count, Supplier<List<RelDataTypeField>> source) {
            super(ImmutableList.of());
            this.count = count;
            this.source = source;
        }

        @Override
        public int getFieldCount() {
            return count;
        }

        @Override
        public List<RelDataTypeField> getFieldList() {
            if (fields == null) {
                fields = source.get();
            }
            return fields;
        }

        @Override
        public List<String> getFieldNames() {
            return Lists.map(getFieldList(), RelDataTypeField::getName);
        }

        @Override
        public @Nullable RelDataTypeField getField(String name, boolean caseSensitive, boolean elideRecord) {
            int index = getFieldNames().indexOf(name);
            return index < 0 ? null : getFieldList().get(index);
        }

        @Override
        public RelDataTypeDigest getDigest() {
            if (!hasDigest) {
                hasDigest = true;
                computeDigest();
            }
            return super.getDigest();
        }

        @Override
        protected void generateTypeString(StringBuilder text, boolean withDetail) {
            text.append(getFieldList());
        }

        @Override
        public SqlTypeName getSqlTypeName() {
            return SqlTypeName.ROW;
        }
    }

    private static final class OpaqueType extends RelDataTypeImpl {
        private static final AtomicLong NEXT_ID = new AtomicLong();

        private final SqlType type;
        /** Distinguishes types of the same name in different databases. */
        private final long id = NEXT_ID.getAndIncrement();

        /** The key in {@link #OPAQUE}. This reference keeps the entry alive. */
        private final Object version;

        private final Positions positions = new Positions();

        OpaqueType(SqlType type, Object version) {
            this.version = version;
            this.type = type;
            computeDigest();
        }

        @Override
        protected void generateTypeString(StringBuilder text, boolean withDetail) {
            text.append(type).append('#').append(id);
        }

        @Override
        public SqlTypeName getSqlTypeName() {
            return SqlTypeName.OTHER;
        }

        @Override
        public boolean isNullable() {
            return true;
        }
    }
}

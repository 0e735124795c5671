package org.tarndb.planner.algebra;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeImpl;
import org.apache.calcite.rel.type.RelDataTypeSystem;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.sql.type.SqlTypeMappingRule;
import org.apache.calcite.sql.type.SqlTypeName;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Conversion between Tarn's SQL types and Calcite's types. The binder has made all type decisions, so every type except
 * BOOLEAN is opaque to Calcite. All types are nullable, which spares Calcite's rules from casts around outer joins.
 */
public final class TypeMapping {
    /** The type factory for all statements. Thread-safe. */
    public static final RelDataTypeFactory FACTORY = new SqlTypeFactoryImpl(RelDataTypeSystem.DEFAULT) {
        @Override
        public RelDataType leastRestrictive(List<RelDataType> types, SqlTypeMappingRule rule) {
            return types.get(0); // The inputs of a set operation already have the same types.
        }
    };

    private static final RelDataType BOOLEAN =
            FACTORY.createTypeWithNullability(FACTORY.createSqlType(SqlTypeName.BOOLEAN), true);
    /** Calcite compares types by identity. */
    private static final Cache<Object, RelDataType> OPAQUE =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build();

    /** The factory hashes and compares the names of every row type, which is fast if they are the same objects. */
    private static final List<String> FIELD_NAMES =
            IntStream.range(0, 256).mapToObj(i -> "$" + i).toList();

    private TypeMapping() {}

    public static RelDataType toCalcite(SqlType type) {
        return type.kind() == TypeKind.BOOLEAN ? BOOLEAN : OPAQUE.get(type.version(), unused -> new OpaqueType(type));
    }

    public static SqlType fromCalcite(RelDataType type) {
        return type.getSqlTypeName() == SqlTypeName.BOOLEAN ? SqlType.BOOLEAN : ((OpaqueType) type).type;
    }

    public static RelDataType rowType(List<SqlType> types) {
        return structType(types.stream().map(TypeMapping::toCalcite).toList());
    }

    /** Returns the row type of a projection. */
    public static RelDataType rowTypeOf(List<? extends RexNode> nodes) {
        return structType(RexUtil.types(nodes));
    }

    /** Returns the row type with the fields of two others. */
    public static RelDataType concat(RelDataType left, RelDataType right) {
        List<RelDataType> types = new ArrayList<>(left.getFieldCount() + right.getFieldCount());
        left.getFieldList().forEach(field -> types.add(field.getType()));
        right.getFieldList().forEach(field -> types.add(field.getType()));
        return structType(types);
    }

    private static RelDataType structType(List<RelDataType> types) {
        List<String> names = new ArrayList<>(types.size());
        for (int i = 0; i < types.size(); i++) {
            names.add(i < FIELD_NAMES.size() ? FIELD_NAMES.get(i) : "$" + i);
        }
        return FACTORY.createStructType(types, names);
    }

    private static final class OpaqueType extends RelDataTypeImpl {
        private static final AtomicLong NEXT_ID = new AtomicLong();

        private final SqlType type;
        /** Distinguishes types of the same name in different databases. */
        private final long id = NEXT_ID.getAndIncrement();

        OpaqueType(SqlType type) {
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

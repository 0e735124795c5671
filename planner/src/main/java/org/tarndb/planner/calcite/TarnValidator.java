package org.tarndb.planner.calcite;

import org.apache.calcite.config.NullCollation;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlCallBinding;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.sql.validate.SqlConformanceEnum;
import org.apache.calcite.sql.validate.SqlDelegatingConformance;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorCatalogReader;
import org.apache.calcite.sql.validate.SqlValidatorImpl;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.calcite.sql.validate.implicit.TypeCoercionImpl;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.calcite.operator.Operators;
import org.tarndb.planner.calcite.schema.TypeMapping;
import org.tarndb.storage.type.SqlType;

/** Calcite's validator, extended to apply declared parameter types and to record inferred ones. */
final class TarnValidator extends SqlValidatorImpl {
    private final ParameterInference parameters;

    TarnValidator(SqlValidatorCatalogReader catalog, RelDataTypeFactory factory, ParameterInference parameters) {
        super(
                Operators.table(),
                catalog,
                factory,
                SqlValidator.Config.DEFAULT
                        .withConformance(TarnConformance.INSTANCE)
                        .withDefaultNullCollation(NullCollation.HIGH)
                        .withTypeCoercionFactory(TarnTypeCoercion::new)
                        .withIdentifierExpansion(true));
        this.parameters = parameters;
    }

    @Override
    public RelDataType deriveType(SqlValidatorScope scope, SqlNode node) {
        RelDataType declaredType = declaredType(node);
        if (declaredType != null) {
            setValidatedNodeType(node, declaredType);
            return declaredType;
        }
        return super.deriveType(scope, node);
    }

    @Override
    protected void inferUnknownTypes(RelDataType inferred, SqlValidatorScope scope, SqlNode node) {
        if (node instanceof SqlDynamicParam parameter) {
            RelDataType declaredType = declaredType(node);
            RelDataType type = declaredType != null ? declaredType : parameterType(inferred);
            parameters.recordInferred(parameter.getIndex(), TypeMapping.fromCalcite(type));
            setValidatedNodeType(node, type);
            return;
        }
        super.inferUnknownTypes(inferred, scope, node);
    }

    private RelDataType parameterType(RelDataType inferred) {
        if (inferred.equals(getUnknownType())) {
            return TypeMapping.toCalcite(getTypeFactory(), SqlType.VARCHAR, true);
        }
        return TypeMapping.toCalcite(
                getTypeFactory(), ParameterInference.widen(TypeMapping.fromCalcite(inferred)), true);
    }

    private @Nullable RelDataType declaredType(SqlNode node) {
        if (!(node instanceof SqlDynamicParam parameter)) {
            return null;
        }
        SqlType type = parameters.declaredType(parameter.getIndex());
        return type == null ? null : TypeMapping.toCalcite(getTypeFactory(), type, true);
    }

    /**
     * Implicit cast rules that leave comparisons within one type family unchanged. The executor compares such values
     * directly, and a cast around a column would prevent the use of an index.
     */
    private static final class TarnTypeCoercion extends TypeCoercionImpl {
        TarnTypeCoercion(RelDataTypeFactory factory, SqlValidator validator) {
            super(factory, validator);
        }

        @Override
        public boolean binaryComparisonCoercion(SqlCallBinding binding) {
            boolean isComparison = binding.getOperator().getKind() == SqlKind.BETWEEN
                    || SqlKind.BINARY_COMPARISON.contains(binding.getOperator().getKind());
            return !(isComparison && (sameFamily(binding) || comparesRows(binding)))
                    && super.binaryComparisonCoercion(binding);
        }

        /** Returns whether both operands are rows. Row comparisons are later expanded field by field. */
        private static boolean comparesRows(SqlCallBinding binding) {
            return binding.getOperandType(0).isStruct()
                    && binding.getOperandType(1).isStruct();
        }

        private static boolean sameFamily(SqlCallBinding binding) {
            RelDataType first = binding.getOperandType(0);
            for (int i = 1; i < binding.getOperandCount(); i++) {
                RelDataType other = binding.getOperandType(i);
                boolean same = (SqlTypeUtil.isNumeric(first) && SqlTypeUtil.isNumeric(other))
                        || (SqlTypeUtil.inCharFamily(first) && SqlTypeUtil.inCharFamily(other))
                        || (SqlTypeUtil.isDatetime(first) && SqlTypeUtil.isDatetime(other));
                if (!same) {
                    return false;
                }
            }
            return true;
        }
    }

    /** The SQL dialect options for Calcite's validator. They follow PostgreSQL. */
    private static final class TarnConformance extends SqlDelegatingConformance {
        static final TarnConformance INSTANCE = new TarnConformance();

        private TarnConformance() {
            super(SqlConformanceEnum.PRAGMATIC_2003);
        }

        @Override
        public boolean isGroupByAlias() {
            return true;
        }

        @Override
        public boolean isGroupByOrdinal() {
            return true;
        }

        @Override
        public boolean isHavingAlias() {
            return false;
        }

        @Override
        public boolean isSortByOrdinal() {
            return true;
        }

        @Override
        public boolean isSortByAlias() {
            return true;
        }

        @Override
        public boolean isSortByAliasObscures() {
            return true;
        }

        @Override
        public boolean isPercentRemainderAllowed() {
            return true;
        }

        @Override
        public boolean isFromRequired() {
            return false;
        }

        @Override
        public boolean allowNiladicParentheses() {
            return true;
        }

        @Override
        public boolean allowQualifyingCommonColumn() {
            return true;
        }

        @Override
        public boolean allowExplicitRowValueConstructor() {
            return true;
        }

        @Override
        public boolean shouldConvertRaggedUnionTypesToVarying() {
            return true;
        }

        @Override
        public boolean isValueAllowed() {
            return true;
        }
    }
}

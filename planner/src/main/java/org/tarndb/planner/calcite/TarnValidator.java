package org.tarndb.planner.calcite;

import org.apache.calcite.config.NullCollation;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorCatalogReader;
import org.apache.calcite.sql.validate.SqlValidatorImpl;
import org.apache.calcite.sql.validate.SqlValidatorScope;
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
            parameters.inferred(parameter.getIndex(), TypeMapping.fromCalcite(type));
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
}
